/** Nodes, pods and workloads as kubectl would list them. */
import { referenceOf } from '../commands/resolve/workloads.js';
import { findNode, type Inventory, isControlPlane, isDns, type Node, ROLE_LABEL, type Workload } from '../../../model/inventory.js';
import { distributionOf } from '../../../kubernetes/platforms/detect.js';
import { addressOf, nodesOf } from '../hosts.js';
import { giveUp } from '../text/evaluation.js';
import { UNKNOWN_FIELD } from '../text/fields.js';
import { bootIdOf, type ClusterView, hasInitialVersions, healthOf } from './view.js';

type Strings = Readonly<Record<string, string>>;

export interface Listed {
  readonly name: string;
  readonly namespace?: string;
  readonly labels: Strings | undefined;
  /** Built only for the objects that a query selects, because it observes their health. */
  readonly details: () => { readonly spec: object; readonly status: object; readonly columns: Strings; readonly wide?: Strings };
}

const UNSCHEDULABLE = { key: 'node.kubernetes.io/unschedulable', value: undefined, effect: 'NoSchedule' };

const HAS_MASTER_ROLE = /^oc |[ =,]node-role\.kubernetes\.io\/master(?:[= ]|$)/;
/** Labels for roles whose name or value differs between installers. */
const SERVER_LABEL = /[ =,](node-role\.kubernetes\.io\/(?:etcd|controlplane)|kubernetes\.io\/role(?=={1,2}master))(?:==?(\w*))?(?=[ ,]|$)/g;
const WORKER_LABEL =
  /[ =,](node-role\.kubernetes\.io\/(?:worker|node)|kubernetes\.io\/role(?=={1,2}(?:node|worker|agent)))(?:==?(\w*))?(?=[ ,]|$)/g;

/** The labels of a dump are complete; a hand-written inventory implies some. */
export const hasAllLabels = ({ labels }: Node): boolean => labels?.['kubernetes.io/hostname'] !== undefined;

function nodeLabels(name: string, node: Node, { changes, inventory, query = '', mentions }: ClusterView): Strings {
  const labels = new Map([['kubernetes.io/hostname', name]]);
  if (!hasAllLabels(node)) {
    const isTrue = inventory && distributionOf(inventory, node)?.hasTrueRoleLabels;
    for (const role of node.roles ?? [])
      if (role !== 'worker' || !mentions?.('<none>') || mentions(`${ROLE_LABEL}worker`))
        labels.set(ROLE_LABEL + role, isTrue ? 'true' : '');
    if (isControlPlane(node) && (isTrue || HAS_MASTER_ROLE.test(query))) labels.set(`${ROLE_LABEL}master`, isTrue ? 'true' : '');
    for (const [, key = '', value = ''] of query.matchAll(isControlPlane(node) ? SERVER_LABEL : WORKER_LABEL)) labels.set(key, value);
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

function nodeDetails(name: string, node: Node, labels: Strings, view: ClusterView): ReturnType<Listed['details']> {
  const change = view.changes.get(name);
  const observed = healthOf(view, 'node-ready', name);
  const health = observed === 'healthy' && node.ready === false && change?.reboots === undefined ? 'silent' : observed;
  const isReady = health === 'healthy';
  const pressure = health === 'silent' ? 'Unknown' : 'False';
  const isCordoned = change?.cordoned ?? node.unschedulable ?? false;
  const reported: Partial<Node> = hasInitialVersions(view, name)
    ? { kubeletVersion: view.inventory?.kubernetesVersion ?? UNKNOWN_FIELD, ...node }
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

export function listNodes(view: ClusterView, names: readonly string[]): Listed[] {
  const inventory = view.inventory ?? giveUp();
  if (names.some((name) => view.changes.get(name)?.wasDeleted)) giveUp();
  const nodes = names.length === 0 ? nodesOf(inventory) : names.map((name) => ({ name, node: findNode(inventory, name) ?? giveUp() }));
  return nodes.map(({ name, node }) => {
    const labels = nodeLabels(name, node, view);
    return { name, labels, details: () => nodeDetails(name, node, labels, view) };
  });
}

function workloadsOf({ workloads, dns }: Inventory): readonly Workload[] {
  if (!dns?.pods || workloads.some((workload) => isDns(workload, dns))) return workloads;
  return [
    ...workloads,
    { at: dns.at, name: 'coredns', namespace: 'kube-system', kind: 'Deployment', labels: { 'k8s-app': 'kube-dns' }, pods: dns.pods },
  ];
}

export function listPods(view: ClusterView): Listed[] {
  return workloadsOf(view.inventory ?? giveUp()).flatMap((workload): Listed[] => {
    const { pods, namespace = 'default', labels, kind } = workload;
    if (!pods) return [{ name: UNKNOWN_FIELD, namespace, labels, details: giveUp }];
    return pods.map(({ name, node = UNKNOWN_FIELD, ip = UNKNOWN_FIELD, ...pod }) => ({
      name,
      namespace,
      labels,
      details() {
        const isSettled = view.observe('pods-ready', undefined, { workload: referenceOf(workload), pod: name });
        const ready = isSettled && pod.ready !== false;
        const phase = isSettled ? (pod.phase ?? 'Running') : 'Pending';
        const nodeName = kind !== 'DaemonSet' && view.changes.get(node)?.drained ? '<rescheduled>' : node;
        return {
          spec: { nodeName },
          status: { phase, podIP: ip, containerStatuses: [{ ready }], conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }] },
          columns: { READY: `${Number(ready)}/1`, STATUS: phase, RESTARTS: UNKNOWN_FIELD, AGE: UNKNOWN_FIELD },
          wide: { IP: ip, NODE: nodeName },
        };
      },
    }));
  });
}

export function listWorkloads(view: ClusterView, kind: string): Listed[] {
  const workloads = workloadsOf(view.inventory ?? giveUp()).filter((workload) => (workload.kind ?? 'Deployment') === kind);
  return workloads.map(({ name, namespace = 'default', labels, pods, replicas = pods?.length ?? UNKNOWN_FIELD }, index) => ({
    name,
    namespace,
    labels,
    details() {
      // One pod that is not ready must hold a loop that waits for all of them.
      const isSettled = view.observe('pods-ready', undefined, { workload: referenceOf(workloads[index]!) });
      const ready = isSettled ? replicas : Math.max(0, Number(replicas) - 1 || 0);
      const missing = { unavailableReplicas: ready === replicas ? null : 1 };
      return {
        spec: { replicas },
        status: {
          replicas,
          readyReplicas: ready,
          availableReplicas: ready,
          desiredNumberScheduled: replicas,
          numberReady: ready,
          ...missing,
        },
        columns:
          kind === 'DaemonSet'
            ? { DESIRED: `${replicas}`, CURRENT: `${replicas}`, READY: `${ready}` }
            : {
                READY: `${ready}/${replicas}`,
                ...(kind === 'Deployment' && { 'UP-TO-DATE': `${replicas}`, AVAILABLE: `${ready}` }),
                AGE: UNKNOWN_FIELD,
              },
      };
    },
  }));
}

/** Only the namespaces that have workloads. */
export function listNamespaces(view: ClusterView): Listed[] {
  const names = new Set(workloadsOf(view.inventory ?? giveUp()).map(({ namespace = 'default' }) => namespace));
  const details = () => ({ spec: {}, status: { phase: 'Active' }, columns: { STATUS: 'Active', AGE: UNKNOWN_FIELD } });
  return [...names].map((name) => ({ name, labels: undefined, details }));
}
