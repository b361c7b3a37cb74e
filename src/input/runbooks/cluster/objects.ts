/** Objects as kubectl would list them, and the nodes among them. */
import { findNode, type Inventory, isControlPlane, MASTER_LABEL, type Node, ROLE_LABEL } from '../../../model/inventory.js';
import { CONTROLLERS } from '../../../kubernetes/platforms/components.js';
import { distributionOf, platformOf } from '../../../kubernetes/platforms/detect.js';
import { poolLabels } from '../../../kubernetes/platforms/rollouts.js';
import { addressOf, nodesOf } from '../hosts.js';
import { giveUp } from '../text/evaluation.js';
import { UNKNOWN_FIELD } from '../text/fields.js';
import { EVERY, hasUpdates, isOutdated } from './outdated.js';
import { bootIdOf, type ClusterView, hasInitialVersions, healthOf } from './view.js';

type Strings = Readonly<Record<string, string>>;

export interface Listed {
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Strings | undefined;
  /** Built only for the objects that a query selects, because it observes their health. */
  readonly details: () => Details;
}

/** A table cannot be printed without its columns. */
export interface Details {
  readonly spec: object;
  readonly status: object;
  readonly columns: Strings | undefined;
  readonly wide?: Strings;
}

const UNSCHEDULABLE = { key: 'node.kubernetes.io/unschedulable', value: undefined, effect: 'NoSchedule' };

const HAS_MASTER_ROLE = /^oc |[ =,]node-role\.kubernetes\.io\/master(?:[= ]|$)/;
/** Labels for roles whose name or value differs between installers. */
const SERVER_LABEL = /[ =,](node-role\.kubernetes\.io\/(?:etcd|controlplane)|kubernetes\.io\/role(?=={1,2}master))(?:==?(\w*))?(?=[ ,]|$)/g;
const WORKER_LABEL =
  /[ =,](node-role\.kubernetes\.io\/(?:worker|node)|kubernetes\.io\/role(?=={1,2}(?:node|worker|agent)))(?:==?(\w*))?(?=[ ,]|$)/g;

/** The labels of a dump are complete; a hand-written inventory implies some. */
export const hasAllLabels = ({ labels }: Node): boolean => labels?.['kubernetes.io/hostname'] !== undefined;

/** RKE1 sets `controlplane` (https://github.com/rancher/rke2/issues/653), and it, k3s and RKE2 set `etcd` (rancher/rke2#5077). */
function installerMaySet(label: string, inventory: Inventory | undefined): boolean {
  const platform = inventory && !inventory.assumed ? platformOf(inventory) : undefined;
  if (!platform) return true;
  if (label === MASTER_LABEL) return !platform.lacksMasterLabel?.(inventory!.kubernetesVersion);
  if (label === `${ROLE_LABEL}etcd`) return platform.hasTrueRoleLabels === true;
  return label !== `${ROLE_LABEL}controlplane`;
}

function nodeLabels(name: string, node: Node, { changes, inventory, query = '', mentions }: ClusterView): Strings {
  const labels = new Map([['kubernetes.io/hostname', name]]);
  if (!hasAllLabels(node)) {
    const isTrue = inventory && distributionOf(inventory, node)?.hasTrueRoleLabels;
    for (const role of node.roles ?? [])
      if (role !== 'worker' || !mentions?.('<none>') || mentions(`${ROLE_LABEL}worker`))
        labels.set(ROLE_LABEL + role, isTrue ? 'true' : '');
    const isMaster = isTrue || (HAS_MASTER_ROLE.test(query) && installerMaySet(MASTER_LABEL, inventory));
    if (isControlPlane(node) && isMaster) labels.set(MASTER_LABEL, isTrue ? 'true' : '');
    for (const [, key = '', value = ''] of query.matchAll(isControlPlane(node) ? SERVER_LABEL : WORKER_LABEL))
      if (installerMaySet(key, inventory)) labels.set(key, value);
    if (query.includes('kubernetes.io/os=linux')) labels.set('kubernetes.io/os', 'linux');
    if (node.zone !== undefined) labels.set('topology.kubernetes.io/zone', node.zone);
  }
  for (const [key, value] of Object.entries(node.labels ?? {})) labels.set(key, value);
  for (const change of changes.get(name)?.labels ?? []) {
    const [key = '', value] = change.split('=');
    if (value === undefined) labels.delete(key.slice(0, -1));
    else labels.set(key, value);
  }
  return Object.fromEntries(labels);
}

/** A kubelet that has started reports `False` at first (`ReadyCondition` in kubernetes `pkg/kubelet/nodestatus/setters.go`). */
const READY_CONDITIONS = {
  silent: { status: 'Unknown', reason: 'NodeStatusUnknown' },
  failing: { status: 'False', reason: 'KubeletNotReady' },
  healthy: { status: 'True', reason: 'KubeletReady' },
};

function nodeDetails(name: string, node: Node, labels: Strings, view: ClusterView): Details {
  const change = view.changes.get(name);
  const observed = healthOf(view, 'node-ready', name);
  const health = observed === 'healthy' && node.ready === false && change?.reboots === undefined ? 'silent' : observed;
  const isReady = health === 'healthy';
  const pressure = health === 'silent' ? 'Unknown' : 'False';
  const isCordoned = change?.cordoned ?? node.unschedulable ?? false;
  const old = change?.oldVersion ?? UNKNOWN_FIELD;
  const reported: Partial<Node> = hasInitialVersions(view, name)
    ? { kubeletVersion: view.inventory?.kubernetesVersion ?? old, kernelVersion: old, ...node }
    : {};
  const address = addressOf(name, node);
  const taints = [...(node.taints ?? []).filter(({ key }) => key !== UNSCHEDULABLE.key), ...(isCordoned ? [UNSCHEDULABLE] : [])];
  const roles = Object.keys(labels).flatMap((key) => (key.startsWith(ROLE_LABEL) ? key.slice(ROLE_LABEL.length) : []));
  const { kubeletVersion: version = UNKNOWN_FIELD, kernelVersion = UNKNOWN_FIELD } = reported;
  const { osImage = UNKNOWN_FIELD, containerRuntimeVersion = UNKNOWN_FIELD } = reported;
  return {
    spec: {
      ...(node.providerID !== undefined && { providerID: node.providerID }),
      unschedulable: isCordoned || null,
      taints: taints.length > 0 ? taints.map(({ key, value = null, effect }) => ({ key, value, effect })) : null,
    },
    status: {
      addresses: [
        { type: 'InternalIP', address },
        // Whatever the external address is, it leads to the same node.
        ...(view.mentions?.('ExternalIP') ? [{ type: 'ExternalIP', address }] : []),
        { type: 'Hostname', address: name },
      ],
      conditions: [
        ...['MemoryPressure', 'DiskPressure', 'PIDPressure'].map((type) => ({ type, status: pressure, reason: '' })),
        { type: 'Ready', ...READY_CONDITIONS[health] },
      ],
      nodeInfo: { bootID: bootIdOf(view, name), kubeletVersion: version, kernelVersion, osImage, containerRuntimeVersion },
    },
    columns: {
      STATUS: `${isReady ? 'Ready' : 'NotReady'}${isCordoned ? ',SchedulingDisabled' : ''}`,
      ROLES: roles.sort().join() || '<none>',
      AGE: UNKNOWN_FIELD,
      VERSION: version,
    },
    wide: {
      'INTERNAL-IP': address,
      'EXTERNAL-IP': address,
      'OS-IMAGE': osImage,
      'KERNEL-VERSION': kernelVersion,
      'CONTAINER-RUNTIME': containerRuntimeVersion,
    },
  };
}

/** A Node stays Ready without these. */
const STATIC_PODS: readonly unknown[] = ['etcd', 'kube-apiserver', ...CONTROLLERS];

/** Leaves out what earlier steps have changed in an unknown way. */
function withoutOutdated(details: Details, name: string, { changes, isPolled }: ClusterView): Details {
  const { isOff, stoppedUnits = [] } = changes.get(name) ?? {};
  const mayBeNotReady = !isPolled && (isOff === true || stoppedUnits.some((unit) => !STATIC_PODS.includes(unit)));
  const hasUnknownCordon = isOutdated(changes, 'cordon', name);
  const hasUnknownTaints = mayBeNotReady || hasUnknownCordon || isOutdated(changes, 'taints', name);
  const hasUnknownColumns = mayBeNotReady || (!isPolled && (hasUnknownCordon || isOutdated(changes, 'labels', name)));
  return {
    ...details,
    spec: {
      ...details.spec,
      ...(hasUnknownTaints && { taints: UNKNOWN_FIELD }),
      ...(hasUnknownCordon && { unschedulable: UNKNOWN_FIELD }),
    },
    status: { ...details.status, ...(mayBeNotReady && { conditions: UNKNOWN_FIELD }) },
    columns: hasUnknownColumns ? undefined : details.columns,
  };
}

/** Whether a query may select nodes that steps have added. One that names a node pool sees only the changes of that pool. */
function mayListNewNodes({ changes, query = '' }: ClusterView): boolean {
  const selected = [...query.matchAll(/[ =,]([\w./-]+)==?([\w.-]+)/g)].find(([, key]) => poolLabels().includes(key!));
  if (isOutdated(changes, 'nodes', EVERY)) return true;
  return selected ? isOutdated(changes, 'pool', selected[2]!) : hasUpdates(changes, 'pool');
}

export function listNodes(view: ClusterView, names: readonly string[]): Listed[] {
  const { changes, isPolled } = view;
  const inventory = view.inventory ?? giveUp();
  if (names.some((name) => changes.get(name)?.wasDeleted)) giveUp();
  if (names.length === 0 && !isPolled && mayListNewNodes(view)) giveUp();
  const nodes = names.length === 0 ? nodesOf(inventory) : names.map((name) => ({ name, node: findNode(inventory, name) ?? giveUp() }));
  return nodes.map(({ name, node }) => {
    const labels = nodeLabels(name, node, view);
    const details = (): Details =>
      changes.get(name)?.wasDeleted && !isPolled ? giveUp() : withoutOutdated(nodeDetails(name, node, labels, view), name, view);
    return { name, labels: isOutdated(changes, 'labels', name) ? undefined : labels, details };
  });
}
