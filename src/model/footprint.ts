/** What a call touches. The reader of a program states this, and `judgeFootprint` decides what it means. */
import { firstOf, list } from './list.js';

/** The parts of a host, each with the predicate for a call that changes it. */
export const HOST_PARTS = {
  caches: 'changes caches or unused data',
  'client tools': 'changes client tools or their settings',
  'package sources': 'changes the sources of packages',
  'boot files': 'regenerates the boot menu or the initial RAM disk',
  capacity: 'grows a volume, takes a snapshot of one or turns swap off',
  'package versions': 'upgrades packages and may restart their services',
  firmware: 'upgrades firmware',
  containers: 'stops or removes containers',
  'startup settings': 'changes settings that are checked at startup',
  'node services': 'restarts the host, the kubelet or its runtime',
  'component settings': 'changes settings of a Kubernetes component',
  'new packages': 'installs packages',
  'removed packages': 'removes packages',
  'unused packages': 'removes unused packages',
  firewall: 'changes firewall rules',
  'open ports': 'opens the firewall',
  network: 'changes the network configuration',
  connections: 'closes connections or kills processes',
  processes: 'signals processes',
  sysctl: 'changes kernel parameters',
  'new modules': 'loads kernel modules',
  modules: 'unloads kernel modules',
  'blocked modules': 'blocks kernel modules',
  services: 'changes services',
  'stopped services': 'stops or disables services',
  storage: 'changes disks, volumes or mounts',
  'boot settings': 'changes how the host boots',
  hardware: 'changes settings of the hardware',
  security: 'changes accounts or security settings',
  clock: 'sets the clock',
  'host name': 'changes the host name',
  swap: 'turns swap on',
  anything: 'runs generated or downloaded text as commands',
} as const;
export type HostPart = keyof typeof HOST_PARTS;

/** What a call asks of a service beyond its host, with the predicate for it. */
export const REQUESTS = {
  query: 'queries a service',
  login: 'logs in to a service',
  notice: 'informs people',
  backup: 'stores or expires copies',
  cluster: 'changes objects of the cluster',
  infrastructure: 'changes machines or cloud resources',
  data: 'changes data in a service',
  lock: 'locks the tables of a database',
  unknown: 'may act beyond its host',
} as const;
export type Request = keyof typeof REQUESTS;

export interface PartChange {
  readonly part: HostPart;
  /** The kernel parameter, module, unit or package. */
  readonly name?: string;
  /** The new value of a kernel parameter. */
  readonly value?: string;
}

/**
 * A path stands for everything below it too. It may be relative, a glob or partly unknown, and `**` is any number of folders.
 * A path on another host is written `HOST:PATH`.
 */
export interface Footprint {
  /** The files that must exist. This list need not be complete. */
  readonly reads?: readonly string[];
  readonly writes?: readonly string[];
  readonly deletes?: readonly string[];
  /** Where it saves a backup, if its reader does not list that among the paths that it writes. */
  readonly saves?: readonly string[];
  /** The objects of a remote store that it creates or overwrites. */
  readonly uploads?: readonly string[];
  readonly changes?: readonly PartChange[];
  readonly calls?: readonly Request[];
  /** The call may touch more than is listed. */
  readonly isUnknown?: true;
  /** It changes only the timestamps, owners or modes of the paths that it writes, or creates them empty. */
  readonly keepsContent?: true;
  /** It also takes no access away from their owner. Only a program that checks the mode of its data can then object. */
  readonly keepsAccess?: true;
  /** It deletes only files that have not changed for a day. */
  readonly sparesNewFiles?: true;
  /** The paths and parts are those of a pod. */
  readonly isInContainer?: true;
}

export const UNKNOWN_FOOTPRINT: Footprint = { isUnknown: true };

export const changing = (part: HostPart, names: readonly string[] = []): Footprint => ({
  changes: names.length === 0 ? [{ part }] : names.map((name) => ({ part, name })),
});

/** Empty lists are left out. */
export function joinFootprints(all: readonly Footprint[]): Footprint {
  const lists = (['reads', 'writes', 'deletes', 'saves', 'uploads', 'changes', 'calls'] as const)
    .map((key) => [key, [...new Set(all.flatMap<unknown>((one) => one[key] ?? []))]] as const)
    .filter(([, items]) => items.length > 0);
  return { ...Object.fromEntries(lists), ...(all.some(({ isUnknown }) => isUnknown) && UNKNOWN_FOOTPRINT) };
}

export const changedPaths = ({ writes = [], deletes = [] }: Footprint): string[] => [...writes, ...deletes];

export function onlyReads(footprint: Footprint): boolean {
  const { isUnknown, changes = [], calls = [] } = footprint;
  return !isUnknown && changes.length === 0 && changedPaths(footprint).length === 0 && calls.every((request) => request === 'query');
}

/** Something in a footprint that is not on an allow list. */
export interface WorkRisk {
  /**
   * `routine`: its usual failure keeps the node from being Ready. `hidden`: the cluster relies on it, and it can break while the node stays
   * Ready. `unlisted`: nothing says who relies on it. `remote`: it lies beyond the host. `unknown`: the footprint is incomplete.
   * `needed-later`: only a later command relies on it.
   */
  readonly kind: 'routine' | 'hidden' | 'unlisted' | 'remote' | 'unknown' | 'needed-later';
  /** A predicate: `changes firewall rules`, or `deletes` before a path. */
  readonly action?: string;
  readonly path?: string;
  /** The kernel parameter, module, unit or package. */
  readonly name?: string;
  /** What a wait for Ready would not notice: `a broken pod network`. */
  readonly damage?: string;
  /** `node`: the node or Kubernetes depends on it. `at-once`: it can also cut the node off immediately. `datastore`: it destroys the data of etcd. */
  readonly threat?: 'node' | 'at-once' | 'datastore';
  /** Set if the cluster is known to need what the call removes. `effect` is a clause. */
  readonly harm?: { readonly effect: string; readonly isCertain: boolean };
}

export const leavesHost = (risks: readonly WorkRisk[]): boolean => risks.some(({ kind }) => kind === 'remote');
export const threatensNode = (risks: readonly WorkRisk[]): boolean => risks.some(({ threat }) => threat !== undefined);
export const destroysData = (risks: readonly WorkRisk[]): boolean => risks.some(({ threat }) => threat === 'datastore');

/** Certificates and keys, as kubeadm, etcd and the distributions name their files and folders. */
const CREDENTIAL = /\/(?:pki|ssl|tls)(?:\/|$)|\.(?:crt|key|pem)$/;

function isDestructive({ kind, threat, action, path = '', damage }: WorkRisk): boolean {
  if (kind !== 'hidden' || threat === undefined) return false;
  if (threat !== 'node') return true;
  const takesAway = action === 'deletes' || action === HOST_PARTS['stopped services'];
  return takesAway || damage === 'lost data' || CREDENTIAL.test(path);
}

/** Whether some work can destroy the datastore, the certificates, the runtime or the network of a node. An edit of settings does not count. */
export const destroysNode = (risks: readonly WorkRisk[]): boolean => risks.some(isDestructive);

/** Whether a wait for Ready notices the usual failure of some work. */
export const isRoutine = (risks: readonly WorkRisk[]): boolean => risks.length > 0 && risks.every(({ kind }) => kind === 'routine');

const MAX_LISTED = 3;

function describeAction(action: string, risks: readonly WorkRisk[]): string {
  const listed = (key: 'path' | 'name'): string => firstOf([...new Set(risks.flatMap((risk) => risk[key] ?? []))], MAX_LISTED);
  if (risks[0]!.path !== undefined) return `${action} ${listed('path')}`;
  return risks.some(({ name }) => name !== undefined) ? `${action} (${listed('name')})` : action;
}

/** A predicate for the work. Undefined if nothing is known about it. */
export function describeRisks(risks: readonly WorkRisk[]): string | undefined {
  const known = risks.filter(({ action }) => action !== undefined && action !== REQUESTS.unknown);
  const actions = [...Map.groupBy(known, ({ action }) => action!)].map(([action, same]) => describeAction(action, same));
  if (actions.length === 0) return undefined;
  const isIncomplete = actions.length > MAX_LISTED || risks.some(({ action }) => action === undefined);
  return list([...actions.slice(0, MAX_LISTED), ...(isIncomplete ? ['may do more'] : [])]);
}
