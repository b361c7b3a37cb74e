/** A property that several outage kinds share. Test for a trait instead of listing kinds. */
export type ImpactTrait =
  /** Users notice it. Stale Service rules or a stale watch alone are only a risk. */
  | 'isUserVisible'
  /** Affects individual nodes, so reports count them. */
  | 'affectsNodes'
  /** Can last longer on some nodes than on others. */
  | 'variesByNode'
  /** Concerns the API servers or etcd as a whole. */
  | 'affectsControlPlane'
  /** Comes from a stale watch, which only a restart of the client ends. */
  | 'endsOnRestart'
  /** Can be avoided by waiting until the pods that a step moved are Ready. */
  | 'needsReadyPods'
  /** Its target is what blocks a drain, not what is affected. */
  | 'stopsDrain';

export interface ImpactDefinition {
  readonly traits: readonly ImpactTrait[];
  /** The outage as a clause. */
  readonly noun: string;
  /** The same clause for an outage that is only possible. */
  readonly possibleNoun: string;
  /** The outage as a noun phrase, after "a new". */
  readonly outage: string;
  /** The heading of a table column or chart row. */
  readonly head: string;
  /** What `Impact.fraction` is a fraction of. */
  readonly share: string;
  /** The mark in the chart, and its entry in the legend. */
  readonly letter: string;
  readonly legend: string;
  /** Whom a change ticket tells the operator to notify. */
  readonly notify: string;
  /** Among outages of equal length, the lower rank gets a column of the mitigation table first. */
  readonly rank: number;
  /** The plural noun for its targets, used when there are too many to name. */
  readonly targets?: string;
  /** What ends it if it does not end by itself: as a clause, and as an instruction. */
  readonly recovery?: { readonly until: string; readonly action: string };
}

const DEFINITIONS = {
  'dns-resolution': {
    traits: ['isUserVisible', 'affectsNodes', 'variesByNode', 'needsReadyPods'],
    noun: 'DNS lookups fail',
    possibleNoun: 'DNS lookups may fail',
    outage: 'DNS outage',
    head: 'DNS',
    share: 'lookups',
    letter: '#',
    legend: 'all DNS lookups fail',
    notify: 'every team that runs workloads',
    rank: 2,
  },
  'service-routing-stale': {
    traits: ['affectsNodes', 'variesByNode', 'endsOnRestart'],
    noun: 'Service routing is stale',
    possibleNoun: 'Service routing may be stale',
    outage: 'period of stale Service rules',
    head: 'routing',
    share: 'endpoints',
    letter: '.',
    legend: 'kube-proxy receives no endpoint updates',
    notify: 'every team that runs workloads',
    rank: 8,
    targets: 'Services',
    recovery: { until: 'until kube-proxy is restarted there', action: 'restart kube-proxy on the nodes with stale rules' },
  },
  'service-unreachable': {
    traits: ['isUserVisible', 'affectsNodes', 'variesByNode', 'needsReadyPods'],
    noun: 'a Service is unreachable',
    possibleNoun: 'a Service may be unreachable',
    outage: 'Service outage',
    head: 'Services',
    share: 'connections',
    letter: 'S',
    legend: 'a Service is unreachable',
    notify: 'the owners of the affected Services',
    rank: 7,
    targets: 'Services',
  },
  'api-unavailable': {
    traits: ['isUserVisible', 'affectsControlPlane'],
    noun: 'the API server is unavailable',
    possibleNoun: 'the API server may be unavailable',
    outage: 'API outage',
    head: 'API',
    share: 'new connections',
    letter: 'A',
    legend: 'the API server is unavailable',
    notify: 'every team that deploys, and the owners of controllers and operators',
    rank: 4,
  },
  'api-overloaded': {
    traits: ['isUserVisible', 'affectsControlPlane'],
    noun: 'API servers are overloaded',
    possibleNoun: 'API servers may be overloaded',
    outage: 'overload of the API servers',
    head: 'API load',
    share: 'requests',
    letter: 'O',
    legend: 'API servers may be overloaded',
    notify: 'the owners of the control plane, and every team that deploys',
    rank: 5,
    recovery: { until: 'until fewer kubelets connect at once', action: 'stop the kubelets and start them again in batches' },
  },
  'etcd-no-quorum': {
    traits: ['isUserVisible', 'affectsControlPlane'],
    noun: 'etcd has no quorum',
    possibleNoun: 'etcd may have no quorum',
    outage: 'loss of etcd quorum',
    head: 'etcd',
    share: 'writes',
    letter: 'Q',
    legend: 'etcd has no quorum',
    notify: 'the owners of the control plane',
    rank: 3,
  },
  'node-not-ready': {
    traits: ['isUserVisible', 'affectsNodes', 'endsOnRestart'],
    noun: 'nodes are NotReady',
    possibleNoun: 'nodes may be NotReady',
    outage: 'period of NotReady nodes',
    head: 'NotReady',
    share: 'nodes',
    letter: 'N',
    legend: 'NotReady',
    notify: 'the platform on-call engineer',
    rank: 6,
    recovery: { until: 'until the kubelets are restarted there', action: 'restart the kubelet of the nodes that stay NotReady' },
  },
  'pod-eviction': {
    traits: ['isUserVisible', 'affectsNodes'],
    noun: 'pods are evicted',
    possibleNoun: 'pods may be evicted',
    outage: 'eviction of pods',
    head: 'evictions',
    share: 'pods',
    letter: 'E',
    legend: 'pods are evicted',
    notify: 'the owners of the evicted workloads',
    rank: 17,
  },
  'workload-below-budget': {
    traits: ['isUserVisible', 'needsReadyPods'],
    noun: 'a workload is below its PodDisruptionBudget',
    possibleNoun: 'a workload may be below its PodDisruptionBudget',
    outage: 'workload below its budget',
    head: 'PDB',
    share: 'pods',
    letter: 'B',
    legend: 'below its PodDisruptionBudget',
    notify: 'the owners of the affected workloads',
    rank: 9,
    targets: 'workloads',
  },
  'workload-no-majority': {
    traits: ['isUserVisible', 'needsReadyPods'],
    noun: 'a workload loses quorum',
    possibleNoun: 'a workload may lose quorum',
    outage: 'workload without quorum',
    head: 'quorum',
    share: 'pods',
    letter: 'M',
    legend: 'workload has no quorum',
    notify: 'the owners of the affected workloads',
    rank: 10,
    targets: 'workloads',
  },
  'drain-blocked': {
    traits: ['isUserVisible', 'stopsDrain'],
    noun: 'a drain is blocked',
    possibleNoun: 'a drain may be blocked',
    outage: 'blocked drain',
    head: 'drains',
    share: 'pods',
    letter: 'D',
    legend: 'a drain is blocked',
    notify: 'the owners of the workloads that block the drain',
    rank: 13,
    targets: 'budgets',
  },
  'drain-failed': {
    traits: ['isUserVisible', 'stopsDrain'],
    noun: 'a drain fails',
    possibleNoun: 'a drain may fail',
    outage: 'failed drain',
    head: 'drains',
    share: 'pods',
    letter: 'F',
    legend: 'a drain has failed',
    notify: 'the operator, and the owners of the pods that block the drain',
    rank: 12,
  },
  'client-stale': {
    traits: ['affectsNodes', 'endsOnRestart'],
    noun: 'an API client receives no updates',
    possibleNoun: 'an API client may receive no updates',
    outage: 'stale API client',
    head: 'clients',
    share: 'changes',
    letter: 'C',
    legend: 'an API client receives no updates',
    notify: 'the owners of the affected API clients',
    rank: 18,
    recovery: { until: 'until it is restarted there', action: 'restart the client that receives no updates' },
  },
  'pod-network': {
    traits: ['isUserVisible', 'affectsNodes'],
    noun: 'pod traffic between nodes fails',
    possibleNoun: 'pod traffic between nodes may fail',
    outage: 'outage of the pod network',
    head: 'network',
    share: 'connections',
    letter: 'P',
    legend: 'pod traffic between nodes fails',
    notify: 'every team that runs workloads',
    rank: 1,
  },
  'admission-refused': {
    traits: ['isUserVisible', 'needsReadyPods'],
    noun: 'new pods are rejected',
    possibleNoun: 'new pods may be rejected',
    outage: 'period of rejected pod creation',
    head: 'new pods',
    share: 'new pods',
    letter: 'W',
    legend: 'new pods are rejected: a webhook is unavailable',
    notify: 'the owners of the webhook, and every team that deploys during the change',
    rank: 14,
    targets: 'webhooks',
  },
  'pods-pending': {
    traits: ['isUserVisible'],
    noun: 'pods cannot be scheduled',
    possibleNoun: 'pods may be unschedulable',
    outage: 'period of unschedulable pods',
    head: 'Pending',
    share: 'pods',
    letter: 'R',
    legend: 'pods stay Pending: no node fits',
    notify: 'the owners of the workloads whose pods cannot be scheduled',
    rank: 15,
    targets: 'workloads',
  },
  'dependency-unavailable': {
    traits: ['isUserVisible'],
    noun: 'pods cannot start',
    possibleNoun: 'pods may be unable to start',
    outage: 'period of blocked pod starts',
    head: 'pod starts',
    share: 'pods',
    letter: 'I',
    legend: 'pods cannot start: a dependency is unavailable',
    notify: 'the owners of the registry, network or storage that pods wait for',
    rank: 16,
    targets: 'dependencies',
  },
  'data-unavailable': {
    traits: ['isUserVisible'],
    noun: 'data is unavailable',
    possibleNoun: 'data may be unavailable',
    outage: 'unavailable data',
    head: 'data',
    share: 'data',
    letter: 'V',
    legend: 'data is unavailable',
    notify: 'the owners of the affected data',
    rank: 11,
    targets: 'data stores',
  },
  'dependency-down': {
    traits: ['isUserVisible'],
    noun: 'a dependency is down',
    possibleNoun: 'a dependency may be down',
    outage: 'outage of a dependency',
    head: 'needed',
    share: 'requests',
    letter: 'X',
    legend: 'something that workloads need is down',
    notify: 'the owners of the workloads that need it',
    rank: 20,
    targets: 'dependencies',
  },
  'irreversible-loss': {
    traits: ['isUserVisible'],
    noun: 'something is lost irreversibly',
    possibleNoun: 'something may be lost irreversibly',
    outage: 'irreversible loss',
    head: 'loss',
    share: 'pods',
    letter: 'L',
    legend: 'a Job, data or the ability to start is lost',
    notify: 'the owners of the affected Jobs, data and workloads',
    rank: 19,
    targets: 'workloads',
  },
  'client-disconnected': {
    traits: ['isUserVisible'],
    noun: 'a client cannot reach the API',
    possibleNoun: 'a client may be unable to reach the API',
    outage: 'outage of an API endpoint',
    head: 'endpoint',
    share: 'requests',
    letter: 'K',
    legend: "a client's own API endpoint is down",
    notify: 'the owners of the affected API clients',
    rank: 21,
    recovery: { until: 'until its endpoint is back or changed', action: 'point the client at an address that leads to every API server' },
  },
} as const;

export type ImpactKind = keyof typeof DEFINITIONS;

/** Every outage kind. A new one needs an entry here, an observer in `simulate/observe/` and a rule `outage/<kind>`. */
export const KINDS: Readonly<Record<ImpactKind, ImpactDefinition>> = DEFINITIONS;

/** In the order in which reports list them. */
export const IMPACT_KINDS = Object.keys(DEFINITIONS) as readonly ImpactKind[];

export const kindHas = (kind: ImpactKind, trait: ImpactTrait): boolean => KINDS[kind].traits.includes(trait);

export const kindsWith = (trait: ImpactTrait): readonly ImpactKind[] => IMPACT_KINDS.filter((kind) => kindHas(kind, trait));
