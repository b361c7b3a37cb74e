import { POD_FACT_NAMES } from '../../../input/read/kubectl/pod-facts.js';
import { compareText } from '../../../model/compare-text.js';
import {
  type Dns,
  type Inventory,
  someNodeHasLabels,
  isDns,
  type Pod,
  type Service,
  type Workload,
  workloadPath,
} from '../../../model/inventory.js';
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { conflictingHostPort } from '../../../kubernetes/host-ports.js';
import { memoize } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { dnsNames, dnsNamespaces, runsOnEveryNode } from '../../../kubernetes/platforms/cluster-dns.js';
import { omit } from '../../../model/values.js';
import { defaultToleration } from '../nodes/eviction-policy.js';
import { POD_GRACE_PERIOD } from '../engine/timing.js';
import { runsOnce } from '../../../kubernetes/pod-owners.js';
import { servicesSelecting } from '../../../kubernetes/dependencies/selected-pods.js';
import type { StaticField } from '../../../kubernetes/scheduler/framework.js';

/** The facts of a pod, except those that have another form here. */
const FROM_PODS = POD_FACT_NAMES.filter((name) => name !== 'priority' && name !== 'terminationGracePeriodSeconds');

const COPIED_FIELDS = [
  ...FROM_PODS,
  'budget',
  'roleBudgets',
  'strategy',
  'partition',
  'paused',
  'progressDeadlineSeconds',
  'podManagementPolicy',
  'managedBy',
  'deleted',
  'labels',
  'namespaceLabels',
  'attachedVolume',
  'observedStart',
  'hasContainerStatuses',
] as const;

/** These fields are documented on `Workload`. */
type Copied = { readonly [Field in (typeof COPIED_FIELDS)[number]]: Workload[Field] | undefined };

/** An inventory with patches shares most workloads with the original, and so these copies. */
const copyOf = memoize((workload: Workload): Copied => {
  const copy: Record<string, unknown> = { ...ABSENT_FIELDS };
  for (const field of COPIED_FIELDS) copy[field] = workload[field];
  return copy as Copied;
});
const ABSENT_FIELDS = Object.fromEntries(COPIED_FIELDS.map((field) => [field, undefined]));

/** The initial state of a workload, of cluster DNS, or of the endpoints of a Service without a known workload. */
export interface WorkloadFacts extends Copied {
  /** Unique: `dns`, or namespace/Kind/name. */
  readonly key: string;
  /** Its name in messages. */
  readonly label: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly kind: string | undefined;
  /** Whether its pods have no controller. */
  readonly unmanaged: boolean;
  /** Whether --ignore-daemonsets skips its pods: their controller is a DaemonSet of the apps group that exists. */
  readonly ignoredByDrain: boolean;
  /** Whether something other than a controller recreates its pods. */
  readonly recreated: boolean;
  /** Whether its pods run once and serve nothing, so that no replacement is simulated. */
  readonly isTask: boolean;
  readonly replicas: number;
  /** How long pods without a toleration stay on a NotReady node, milliseconds; 0 if admission added none. */
  readonly defaultToleration: number;
  /** Whether some node is known to match the nodeSelector. */
  readonly selectorIsKnown: boolean;
  readonly priority: number;
  /** The DaemonSets with unlisted pods that use one of its host ports. */
  readonly daemons: readonly Daemon[] | undefined;
  /** The termination grace period, milliseconds. */
  readonly grace: number;
  readonly dns: boolean;
  readonly pods: readonly Pod[];
  readonly place: Place;
  readonly requestsAt: Place;
  readonly unsealedAt: Place;
  /** Set once a step has changed the workload: the inventory that has it in this form. */
  readonly editedIn?: Inventory;
}

/** What the static filters read. */
export type SchedulingConstraints = Pick<WorkloadFacts, 'selectorIsKnown'> & Partial<Pick<WorkloadFacts, StaticField | 'daemons'>>;

type Daemon = SchedulingConstraints & Pick<WorkloadFacts, 'label' | 'hostPorts'>;

/** Kinds that replace a pod as soon as it is terminating, so that a dump lists both. */
export const REPLACES_AT_ONCE: ReadonlySet<string | undefined> = new Set(['Deployment', 'ReplicaSet', 'ReplicationController']);

const labelOf = ({ namespace, name }: Pick<Workload, 'namespace' | 'name'>): string => [namespace, name].filter(Boolean).join('/');

function factsOf(inventory: Inventory, workload: Workload, pods: readonly Pod[]): WorkloadFacts {
  const { terminationGracePeriodSeconds: grace, shutdownSeconds = Infinity } = workload;
  const unmanaged = workload.kind === 'Pod' || (pods.length > 0 && pods.every((pod) => pod.unmanaged));
  return {
    key: workloadPath(workload),
    label: labelOf(workload),
    ...copyOf(workload),
    name: workload.name,
    namespace: workload.namespace,
    kind: workload.kind,
    unmanaged,
    ignoredByDrain: workload.kind === 'DaemonSet' && !workload.deleted && workload.apiGroup === undefined && !unmanaged,
    // An operator may own pods without being their controller.
    recreated:
      workload.recreated === true ||
      (unmanaged && workload.kind !== 'Pod' && installationsByWorkload(inventory).has(workloadPath(workload))),
    isTask: runsOnce(inventory, workload) && servicesSelecting(inventory, workload).length === 0,
    replicas: workload.replicas ?? (REPLACES_AT_ONCE.has(workload.kind) ? pods.filter((pod) => !pod.terminating) : pods).length,
    defaultToleration: workload.defaultTolerations === false ? 0 : defaultToleration(inventory),
    selectorIsKnown: someNodeHasLabels(inventory, workload.nodeSelector),
    priority: workload.priority ?? 0,
    daemons: daemonsWith(inventory, workload.hostPorts),
    grace: grace === undefined ? POD_GRACE_PERIOD : Math.min(grace, shutdownSeconds) * 1000,
    dns: false,
    pods,
    place: placeOf(workload),
    requestsAt: placeOf(workload, 'requests'),
    unsealedAt: placeOf(workload, 'unsealedBy'),
    spreading: workload.hostPorts?.length ? 'required' : workload.spreading,
  };
}

/** The key of the facts of cluster DNS, whichever workload runs it. */
export const DNS_KEY = 'dns';

/** Cluster DNS; undefined if none of its pods is known. */
export const dnsFacts = memoize((inventory: Inventory): WorkloadFacts | undefined => {
  const { dns, workloads } = inventory;
  const workload = dns && workloads.find((candidate) => isDns(candidate, dns));
  const pods = dns?.pods ?? workload?.pods;
  return dns && pods && pods.length > 0 ? dnsFactsOf(inventory, dns, workload, pods) : undefined;
});

/** Whether a reference in a step has a name, and if any a namespace, that some platform gives its DNS workload. */
function hasDnsName(reference: string): boolean {
  const [, namespace = 'kube-system', name = ''] = /^(?:([a-z]+-[a-z-]+)\/)?(?:[A-Za-z]+\/)?([^/]+)$/.exec(reference) ?? [];
  return dnsNamespaces().has(namespace) && dnsNames().has(name);
}

/** kubeadm's number of DNS pods (kubernetes `cmd/kubeadm/app/phases/addons/dns/manifests.go`). */
const DEFAULT_DNS_REPLICAS = 2;

/** Cluster DNS on unknown nodes, if the inventory or a step mentions it and its pods are not listed. */
export function unlistedDns(inventory: Inventory, named: ReadonlySet<string>): WorkloadFacts | undefined {
  const { dns, workloads } = inventory;
  const workload = dns && workloads.find((candidate) => isDns(candidate, dns));
  const onEachNode =
    (workload?.kind ?? dns?.workload?.split('/')[1]) === 'DaemonSet' || (dns?.replicas === undefined && runsOnEveryNode(dns?.provider));
  if (dns?.pods !== undefined || workload?.pods !== undefined || onEachNode) return undefined;
  const own = new Set([dns?.workload, dns?.workload?.split('/').pop(), dns?.provider]);
  const reference = [...named].find((name) => own.has(name) || hasDnsName(name));
  if (reference === undefined && dns === undefined) return undefined;
  const at = { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/dns` };
  const described: Dns = dns ?? { at };
  const count = described.replicas ?? workload?.replicas ?? DEFAULT_DNS_REPLICAS;
  const pods = Array.from({ length: count }, (_, index): Pod => ({ name: `DNS pod ${index + 1}`, at: placeOf(described, 'replicas') }));
  if (count === 0) return undefined;
  const facts = dnsFactsOf(inventory, described, workload, pods);
  return described.workload === undefined && reference !== undefined ? { ...facts, name: reference.split('/').pop()! } : facts;
}

/**
 * system-cluster-critical, the default for DNS pods (kubernetes `cmd/kubeadm/app/phases/addons/dns/manifests.go`,
 * `pkg/apis/scheduling/types.go`).
 */
const CRITICAL = 2_000_000_000;

function dnsFactsOf(inventory: Inventory, dns: Dns, workload: Workload | undefined, pods: readonly Pod[]): WorkloadFacts {
  const [namespace, kind, name] = dns.workload?.split('/') ?? [];
  const facts = factsOf(inventory, workload ?? { name: 'DNS', at: dns.at }, pods);
  const nodeSelector = dns.nodeSelector ?? facts.nodeSelector;
  return {
    ...facts,
    key: DNS_KEY,
    label: dns.workload ?? 'DNS',
    name: name ?? dns.provider ?? 'DNS',
    namespace,
    kind: kind ?? facts.kind,
    replicas: dns.replicas ?? pods.length,
    budget: dns.budget ?? facts.budget,
    tolerations: dns.tolerations ?? facts.tolerations,
    nodeSelector,
    selectorIsKnown: someNodeHasLabels(inventory, nodeSelector),
    priority: workload?.priority ?? CRITICAL,
    spreading: dns.spreading ?? facts.spreading,
    // CoreDNS has its own start and lameduck times.
    minStartSeconds: undefined,
    dns: true,
    place: placeOf(dns),
    requestsAt: workload ? facts.requestsAt : placeOf(dns),
  };
}

/** A DaemonSet is assumed to run only on nodes that are known to match its nodeSelector. */
function daemonsWith({ workloads }: Inventory, ports: Workload['hostPorts']): readonly Daemon[] | undefined {
  if (!ports) return undefined;
  const daemons = workloads.filter(({ kind, pods, hostPorts }) => kind === 'DaemonSet' && !pods && conflictingHostPort(ports, hostPorts));
  if (daemons.length === 0) return undefined;
  return daemons.map((daemon) => {
    const { hostPorts, nodeSelector, requiredLabels, nodeAffinity, tolerations } = daemon;
    return { label: labelOf(daemon), hostPorts, nodeSelector, selectorIsKnown: true, requiredLabels, nodeAffinity, tolerations };
  });
}

/** The listed pods or, without a list, `replicas` pods on unknown nodes. Unlisted DaemonSet pods are not simulated. */
function podsOf(workload: Workload): readonly Pod[] {
  const { kind, name, replicas = 0, pods } = workload;
  if (pods !== undefined || kind === 'DaemonSet') return pods ?? [];
  const at = placeOf(workload, 'replicas');
  return Array.from(
    { length: replicas },
    (_, index): Pod => ({ name: kind === 'StatefulSet' ? `${name}-${index}` : `pod ${index + 1} of ${name}`, at }),
  );
}

/** Whether a running pod has no known node. */
export const hasUnknownPlacement = ({ pods }: WorkloadFacts): boolean =>
  pods.some(({ node, ready }) => node === undefined && ready !== false);

/** The workloads that have pods, except cluster DNS, in the order in which the API lists them. */
export const workloadFacts = memoize((inventory: Inventory): readonly WorkloadFacts[] => {
  const { workloads, dns } = inventory;
  return workloads
    .flatMap((workload): WorkloadFacts[] => {
      const pods = podsOf(workload);
      return pods.length === 0 || (dns && isDns(workload, dns)) ? [] : [factsOf(inventory, workload, pods)];
    })
    .sort((a, b) => compareText(a.key, b.key));
});

/** The endpoints of a Service without a known workload, as if they were one. */
export function endpointFacts(inventory: Inventory, service: Service): WorkloadFacts | undefined {
  const { name, namespace, endpoints, at } = service;
  if (!endpoints?.length) return undefined;
  const label = qualifiedName(service);
  const place = placeOf(service, 'endpoints');
  return { ...factsOf(inventory, { name, at }, endpoints), key: `endpoints of ${label}`, label, namespace, place, requestsAt: place };
}

/** A workload that has no pod until a step creates it or scales it up. */
export const factsWithoutPods = (inventory: Inventory, workload: Workload): WorkloadFacts =>
  factsOf(inventory, { ...omit(workload, ['budget']), replicas: 0 }, []);

/** The facts of a workload in an edited inventory. Its initial pods and replicas stay. */
export const editedFacts = memoize((inventory: Inventory) =>
  memoize((old: WorkloadFacts): WorkloadFacts => {
    const workload = inventory.workloads.find((one) => workloadPath(one) === old.key);
    const facts = old.dns ? dnsFacts(inventory) : workload && factsOf(inventory, workload, old.pods);
    return facts ? { ...facts, replicas: old.replicas, editedIn: inventory } : old;
  }),
);
