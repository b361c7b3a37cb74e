/** What one step does to pods in the likely scenario. Times are milliseconds from the start of the plan. */
export interface StepPods {
  /** The id of a `TimelineStep`. */
  readonly step: string;
  /** Those that need attention come first. DaemonSet pods are included only if the step stops them. */
  readonly pods: readonly StepPod[];
  /** Why a drain fails or never ends, as clauses. */
  readonly blockers: readonly string[];
}

/**
 * `moved`: a replacement becomes Ready. `restarted`: a pod becomes Ready on the same node. `pending`: the replacement never becomes Ready.
 * `gone`: there is no replacement. `stays`: the drain never evicts the pod. `reconnected`: the pod outlasts a network cut.
 */
export type PodOutcome = 'moved' | 'restarted' | 'reconnected' | 'pending' | 'gone' | 'stays';

export interface StepPod {
  /** Its name in the input. */
  readonly name: string;
  readonly namespace?: string;
  /** namespace/name. */
  readonly workload: string;
  /** An earlier step has already replaced the pod with this name, and this is its replacement. */
  readonly isReplacement?: true;
  /** Where it runs before the step, if that is known. */
  readonly node?: string;
  readonly outcome: PodOutcome;
  /** When it stops. */
  readonly stoppedAt?: number;
  /** When it, or its replacement, is Ready again. */
  readonly readyAt?: number;
  /** The likely node of the replacement. Absent if that is one of several equivalent nodes, or a new node. */
  readonly to?: string;
  /** If there are several: their number, and their names if they are few. */
  readonly toOneOf?: { readonly count: number; readonly nodes?: readonly string[] };
  /** What refuses its eviction, such as `PodDisruptionBudget shop/web`. */
  readonly blockedBy?: string;
  /** For how long, if the eviction succeeds in the end. */
  readonly blockedFor?: number;
  /** Why the replacement cannot be scheduled or cannot start. */
  readonly waitsFor?: string;
  /** Its workload has no Ready pod once it has stopped. */
  readonly isLastReady?: true;
  /** A Service of the pod is unreachable, and that outage has the length to report. */
  readonly hasOutage?: true;
  /** For how long it still answers the requests of its Services then. */
  readonly servesFor?: number;
  /** The Services that send requests to its replacement before that is known to listen, because it has no readiness probe. */
  readonly unprobedFor?: readonly string[];
  /** The Services whose load balancer its replacement does not wait for, with the namespace label that adds a readiness gate. */
  readonly ungatedFor?: readonly { readonly service: string; readonly namespaceLabel: string }[];
  /** The Services that do not send the requests of its node to a pod on another node, each with the field that says so. */
  readonly localFor?: readonly { readonly service: string; readonly policy: 'internalTrafficPolicy' | 'externalTrafficPolicy' }[];
  /** What does not come back, as a noun phrase. */
  readonly loses?: string;
  readonly isJob?: true;
  /** The emptyDir volumes that are deleted with it, including scratch space. */
  readonly emptyDirs?: readonly string[];
  /** The input lacks the PersistentVolume of a claim, which may keep the pod from moving. */
  readonly hasUnseenVolume?: true;
}

const CONCERNS: readonly ((pod: StepPod) => boolean)[] = [
  ({ outcome, blockedBy }) => outcome === 'stays' && blockedBy !== undefined,
  ({ outcome, loses }) => outcome === 'gone' || loses !== undefined,
  ({ outcome }) => outcome === 'pending' || outcome === 'stays',
  ({ isLastReady }) => isLastReady === true,
];

/** Sorts pods, lowest first: what blocks, what is lost, what does not come back, what leaves a gap, and what is delayed. */
export function concernOf(pod: StepPod): number {
  const index = CONCERNS.findIndex((applies) => applies(pod));
  return index >= 0 ? index : CONCERNS.length + ((pod.blockedBy ?? pod.waitsFor) === undefined ? 1 : 0);
}

/** Whether more happens to a pod than a replacement while other replicas serve. */
export const needsAttention = (pod: StepPod): boolean => concernOf(pod) < CONCERNS.length;

/** The workloads whose pods one step stops or waits for, as namespace/name. */
export interface StoppedWorkloads {
  readonly step: string;
  readonly workloads: readonly string[];
  /** Those of which only a terminating pod serves for a time. */
  readonly terminating: readonly string[];
}

const workloadsOf = (pods: readonly StepPod[]): string[] => [...new Set(pods.map(({ workload }) => workload))];

export const stoppedWorkloadsOf = (all: readonly StepPods[]): StoppedWorkloads[] =>
  all.map(({ step, pods }) => ({
    step,
    workloads: workloadsOf(pods),
    terminating: workloadsOf(pods.filter(({ servesFor }) => servesFor !== undefined)),
  }));
