/** Which of the hosts that a runbook names are part of its cluster, and in which role. */
import { distributionNames, nodeApiClients, nodePrograms, serverUnits } from '../../../kubernetes/platforms/names.js';
import { hasTrait } from '../../../model/actions.js';
import { INVENTED_NODE, namesInventedObject } from '../../../model/assumed-cluster.js';
import { lazy } from '../../../model/memoize.js';
import { registered } from '../../../model/registry.js';
import type { ActionStep } from '../../../model/plan.js';
import { isPattern } from '../../../model/pattern.js';
import { escapeRegex, lazyRegex } from '../../../model/regex.js';
import { hasGuessedRole } from '../../runbooks/ansible/listed-hosts.js';
import { roleInHostName } from '../../runbooks/host-roles.js';
import type { HostRole, ListedHost } from '../../runbooks/runbook.js';
import { type Host, isNode } from './outline.js';
import { platformIn } from './products.js';
import type { HostUse, Trial } from './trial.js';

/** The project's own limit. Further hosts stay unknown. */
const MAX_HOSTS = 500;

/** A DNS subdomain or an IPv4 address. An unknown value is neither. */
const HOST_NAME = /^[a-z\d][\w.-]{0,252}$/i;
const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

const controlPlanePattern = lazyRegex`etcd|apiserver|kube-scheduler|controller-manager|/etc/kubernetes/(?:manifests|pki/(?!ca\.crt))|upgrade apply|certs renew|--control-plane|(?:restart|stop|start) (?:-\S+ )*${serverUnits}(?![\w-])`;
const nodeSoftwarePattern = lazyRegex`kubelet|containerd|crictl|/etc/kubernetes|${nodePrograms}|${nodeApiClients}`;

const restartPattern = lazyRegex`^(?=[^]*\brestart(?:ed)?\b)[^]*\b${distributionNames}\b`;
/** The keys of the caveats that an installer of a server gets on a worker. */
const serverInstallations = lazy(() => registered('platformInstaller').flatMap(({ serverOnAgent }) => serverOnAgent?.key ?? []));

/** What is done on a host or to it, as words. */
const wordsOf = ({ steps, commands }: HostUse): string =>
  [...commands, ...steps.flatMap(({ component, command }) => component ?? command ?? [])].join('\n');

const awaitsControlPlane = ({ gates }: ActionStep): boolean => gates.includes('etcd-healthy') || gates.includes('apiserver-ready');

const installsServer = ({ action, role, caveats = [] }: ActionStep): boolean =>
  (action === 'add' && role === 'control-plane') || caveats.some(({ key }) => serverInstallations().includes(key));

const isSetUpAsServer = (use: HostUse): boolean => use.steps.some(installsServer) || wordsOf(use).includes('upgrade apply');

export const actsOnControlPlane = (use: HostUse): boolean => controlPlanePattern().test(wordsOf(use)) || use.steps.some(installsServer);

export const isNodeObject = ({ steps }: HostUse): boolean => steps.some(({ action }) => hasTrait(action, 'targetsNodeObject'));
/** `remove` may be only the deletion of a Node object. */
const stops = ({ action, affects }: ActionStep): boolean =>
  action === 'run'
    ? affects?.nodes !== undefined
    : action !== 'remove' && (hasTrait(action, 'stopsHost') || hasTrait(action, 'restartsProcess'));
export const isStopped = ({ steps }: HostUse): boolean => steps.some(stops);
const isAwaited = ({ steps }: HostUse): boolean => steps.some(({ gates }) => gates.includes('node-ready'));

const isRestarted = ({ commands }: HostUse): boolean => commands.some((text) => restartPattern().test(text));

/** A runbook that restarts the distribution on all hosts of a role installs and upgrades alike, so it also runs on the existing cluster. */
function isRunAgain(use: HostUse, { listed, uses }: Trial): boolean {
  if (!isRestarted(use)) return false;
  const restarted = uses.filter(isRestarted);
  if (!listed) return restarted.filter(actsOnControlPlane).length > 1;
  const role = listed.find(({ name }) => name === use.name)?.role;
  return listed.every((host) => host.role !== role || restarted.some(({ name }) => name === host.name));
}

/**
 * Whether the runbook joins a host that was no node before. It may prepare the host first, but one that it drains is rebuilt.
 * An installer on an unknown host also reads as a join, but only a real one is told where to join. Beside an upgrade, it is one too.
 */
function joins(use: HostUse, trial: Trial): boolean {
  const { upgrades } = trial;
  const join = use.steps.findIndex(({ action }) => action === 'add');
  const wasNode = ({ action }: ActionStep): boolean => hasTrait(action, 'targetsNodeObject');
  const isInstalledAgain = upgrades.length > 0 && !/\bjoin\b/.test(use.commands.map((text) => text.split(' ', 2).join(' ')).join());
  const isNew = join >= 0 && !isInstalledAgain && !use.steps.slice(0, join).some(wasNode);
  return isNew && /join|token|_URL=/i.test(wordsOf(use)) && !isRunAgain(use, trial);
}

/** The same for a join command that may be an unknown value. */
export const mayJoin = (use: HostUse): boolean =>
  /join/i.test(wordsOf(use)) && !use.steps.some(({ action }) => action === 'drain' || action === 'cordon');

/** The role in the first line that lists a host under one, as in `MASTERS="10.0.0.1 10.0.0.2"`. */
function roleInLines(name: string, text: string): HostRole | undefined {
  const mention = new RegExp(`(?<![\\w.-])${escapeRegex(name)}(?![\\w-])`);
  const lines = text.split('\n').filter((line) => line.includes(name) && mention.test(line));
  const lists = lines.filter((line) => /^\s*(?:\||(?:\w+ (?:-\w+ )?)?\w+=)/.test(line));
  const roles = lists.map((line) => roleInHostName(line.startsWith('|') ? line.replace(mention, '') : line.split('=', 1)[0]!));
  return roles.find((role) => role === 'control-plane' || role === 'worker');
}

function roleOf(use: HostUse, text: string): HostRole | undefined {
  const named = roleInHostName(use.name) ?? roleInLines(use.name, text);
  const words = wordsOf(use);
  const isKnownNode = isNodeObject(use) || isAwaited(use) || nodeSoftwarePattern().test(words);
  if (named === 'control-plane' || named === 'worker' || (named && !isKnownNode)) return named;
  if (actsOnControlPlane(use) || (!isNodeObject(use) && use.steps.some(awaitsControlPlane))) return 'control-plane';
  return isKnownNode || /node|kube|k8s/i.test(use.name) ? 'worker' : undefined;
}

const stemOf = (name: string): string => name.replaceAll(/\d+/g, '');

/**
 * Whether a machine may be one of the Node objects under another name, as after `kubectl drain worker-1; ssh 10.0.0.21 reboot`.
 * As a node of its own it would seem to lack its drain, so it stays unknown.
 */
function mayBeAlias(use: HostUse, { uses }: Trial): boolean {
  if (isNodeObject(use) || use.steps.length + use.commands.length === 0) return false;
  const role = roleInHostName(use.name);
  const unmatched = uses.filter((other) => isNodeObject(other) && !isStopped(other) && other.commands.length === 0);
  const alike = unmatched.filter(({ name }) => (roleInHostName(name) ?? role) === (role ?? roleInHostName(name)));
  const isOfSameSeries = ({ name }: HostUse): boolean => stemOf(name) === stemOf(use.name);
  return alike.length > 0 && !uses.some((other) => isNodeObject(other) && isOfSameSeries(other));
}

/** `worker-1.example.com` and `worker-1` are one host. The name of the Node object is kept. */
function isOtherSpelling(use: HostUse, all: readonly HostUse[]): boolean {
  const isQualified = (long: HostUse, short: HostUse): boolean => long.name.startsWith(`${short.name}.`);
  const other = all.find((one) => isQualified(one, use) || isQualified(use, one));
  if (!other) return false;
  return isNodeObject(other) === isNodeObject(use) ? isQualified(use, other) : isNodeObject(other);
}

const hostOf = ({ name, address }: ListedHost, role: HostRole): Host => ({
  name,
  role,
  address: address ?? (ADDRESS.test(name) ? name : undefined),
});

/** The hosts of an Ansible inventory whose groups or tasks show a role. */
function listedHosts(trial: Trial, fallback: HostRole | undefined): Host[] {
  const { listed = [], uses, text } = trial;
  return listed.flatMap((host) => {
    const use = uses.find(({ name }) => name === host.name);
    if (use && joins(use, trial)) return [];
    if (use && hasGuessedRole(host) && isSetUpAsServer(use)) return hostOf(host, 'control-plane');
    const role = host.role ?? (use && (roleOf(use, text) ?? (isStopped(use) ? fallback : undefined)));
    return role ? hostOf(host, role) : [];
  });
}

function namedHosts(trial: Trial, fallback: HostRole | undefined): Host[] {
  const isWritten = ({ name }: HostUse): boolean => !isPattern(name) && !namesInventedObject(name);
  const unknown = trial.uses.filter((use) => !use.isKnown && isWritten(use) && !joins(use, trial)).slice(0, MAX_HOSTS);
  return unknown.flatMap((use) => {
    const role = roleOf(use, trial.text) ?? (isStopped(use) ? fallback : undefined);
    if (!role || isOtherSpelling(use, unknown)) return [];
    return role === 'balancer' || role === 'etcd' || !mayBeAlias(use, trial) ? hostOf(use, role) : [];
  });
}

/**
 * The hosts that a trial has found. The other machines that the runbook stops are taken for workers if it acts on no evident node,
 * or if it manages them through the API of their operating system.
 */
export function hostsIn(trial: Trial): Host[] {
  const find = (fallback?: HostRole): Host[] =>
    (trial.listed ? listedHosts(trial, fallback) : namedHosts(trial, fallback)).filter(({ name }) => HOST_NAME.test(name));
  const evident = find();
  const hasNodes = evident.some(isNode) || trial.uses.some(({ isKnown }) => isKnown);
  const hasOnlyNodes = platformIn(trial.text)?.commands?.nodeApi !== undefined;
  return (hasNodes && !hasOnlyNodes ? evident : find('worker')).slice(0, MAX_HOSTS);
}

export interface Affixes {
  readonly prefix: string;
  readonly suffix: string;
}

/** What a runbook for people writes around the placeholder of a node. In `ssh <node>-bmc` that makes another host, but a domain does not. */
export function affixesIn({ uses, isProse }: Trial): Affixes | undefined {
  if (!isProse) return undefined;
  const extended = uses.flatMap((use) => {
    const [prefix, suffix] = HOST_NAME.test(use.name) ? use.name.split(INVENTED_NODE) : [];
    if (prefix === undefined || suffix === undefined || prefix + suffix === '') return [];
    const isDomain = prefix === '' && suffix.startsWith('.');
    return isDomain || isNodeObject(use) || isAwaited(use) ? { prefix, suffix } : [];
  });
  return extended[0];
}
