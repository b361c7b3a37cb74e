import type { ImpactKind } from './impacts/kinds.js';

/** The results of `simulate` beyond the timeline. Times are integer milliseconds since the start of the plan. */

/** When a service has no redundancy left in the likely scenario, so that one more failure causes an outage. */
export interface Spare {
  /** `etcd`, `DNS`, a workload, or an API balancer: its members for kind `api`, its own hosts for kind `balancer`. */
  readonly service: string;
  readonly kind: 'etcd' | 'api' | 'balancer' | 'dns' | 'workload';
  /** The number of instances before the plan. `spare` of them may be lost without an outage. */
  readonly copies: number;
  readonly spare: number;
  /** The intervals without a spare instance, in order. `to` is null if one never ends. Empty if the service never had a spare. */
  readonly without: readonly { readonly from: number; readonly to: number | null }[];
}

/** The shortest safe wait between two steps, given the waits listed for the other gaps. */
export interface SafeWait {
  /** Timeline ids of the steps around the gap, such as `reboot#2` for a batch. */
  readonly after: string;
  readonly before: string;
  /** The plan's current wait. `least` is the shortest one that achieves all that waiting can. */
  readonly now: number;
  readonly least: number;
}

/** An outage kind that the waits shorten, with its longest duration before and after. Null means endless. */
export interface Shorter {
  readonly kind: ImpactKind;
  readonly was: number | null;
  readonly is: number | null;
}

/** What longer waits alone can achieve. */
export interface Waits {
  /** Empty if no wait helps. */
  readonly gaps: readonly SafeWait[];
  /** The outage kinds that the waits remove. `leaves` lists the others, and `shortens` those among them that get shorter. */
  readonly removes: readonly ImpactKind[];
  readonly leaves: readonly ImpactKind[];
  readonly shortens: readonly Shorter[];
  /** The kinds in `removes` and `leaves` that are only possible. */
  readonly possible: readonly ImpactKind[];
  /** The total time added to the plan. `fits` says whether it still ends in its window, if it has one. */
  readonly adds: number;
  readonly fits?: boolean;
  /** If the waits exceed the window: the result without the longest ones, so that the rest fit. */
  readonly within?: Pick<Waits, 'gaps' | 'removes' | 'shortens' | 'adds'>;
  /** The number of scenarios tried for each wait: likely, shortest and longest durations, and those with a possible outage. */
  readonly timings: number;
  /** Why some gaps were not tried. */
  readonly bound?: string;
}

/** The additional outages if one more host fails abruptly and permanently as a step starts. */
export interface OneMoreFault {
  readonly host: string;
  readonly step: string;
  readonly breaks: readonly Break[];
}

export interface Break {
  readonly kind: ImpactKind;
  /** This kind does not occur without the fault. Otherwise the fault makes it longer or wider. */
  readonly fresh: boolean;
  /** The expected number of affected nodes across all classes. */
  readonly nodes: number;
  /** The start of the first of its `times`. `to` is the end of the last. */
  readonly from: number;
  readonly to: number | null;
  readonly fraction: number;
  /** The separate intervals, in order. */
  readonly times: readonly { readonly from: number; readonly to: number | null; readonly fraction: number }[];
}

/** The injected faults, most severe first. Those that break nothing are only counted. */
export interface Faults {
  readonly faults: readonly OneMoreFault[];
  readonly tried: number;
  /** The number of candidates: every individually simulated host at every step. */
  readonly of: number;
}

/** Compares stopping the plan after a step with continuing. */
export interface StopAfter {
  readonly step: string;
  /** The remaining impact of stopping, in milliseconds of total outage. `goOn` is that of continuing. Null means endless. */
  readonly stop: number | null;
  readonly goOn: number | null;
  /** Stopping is worse than continuing. */
  readonly worse: boolean;
  /** The outage kinds after a stop here. `byStopping` and `byGoingOn` list those that each choice causes or worsens. */
  readonly fails: readonly ImpactKind[];
  readonly byStopping: readonly ImpactKind[];
  readonly byGoingOn: readonly ImpactKind[];
  /** Clauses that describe the state that a stop leaves behind. */
  readonly leaves: readonly string[];
  /** The same clauses without node names, so that they are equal for all batches of a step. */
  readonly general?: readonly string[];
}

export interface Answers {
  readonly spare: readonly Spare[];
  readonly waits: Waits;
  readonly faults: Faults;
  /** One for each step or batch except the last. */
  readonly stops: readonly StopAfter[];
  /** The total number of stopping points, if not all were tried. */
  readonly stopsOf?: number;
  /** The first step after which stopping is worse than continuing. */
  readonly noReturn?: string;
}
