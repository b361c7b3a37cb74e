/** The decision about one plan on one cluster. Untrusted text may stand in every string. Durations are in milliseconds. */
import type { Extents, NarrowEntry } from './concern.js';
import type { Place } from './place.js';
import type { Suppression } from './suppression.js';
import type { ImpactKind } from './impacts/kinds.js';
import type { Allowance, Toleration } from './toleration.js';
import type { UnconfirmedVolumes } from './declaration.js';

/** Worst first. */
export const RESULTS = ['data loss', 'blocked', 'downtime', 'unknown', 'safe'] as const;
export type Result = (typeof RESULTS)[number];

/** The harms that no impact of the simulation shows. `failed-requests` are some of those for a Service that has endpoints, `rule` is any other finding, and `unknown` is a doubt. */
type OtherHarm = 'pod-data' | 'no-ready-pod' | 'protected-pod' | 'failed-requests' | 'rule' | 'unknown';

/** What a plan does to one target. A harm with the result `safe` is a note. */
export interface Harm {
  readonly result: Result;
  readonly kind: ImpactKind | OtherHarm;
  readonly target: string;
  /** A clause that names the target. */
  readonly message: string;
  /** Tells apart the harms of the kinds `rule` and `unknown`, however their messages are worded. */
  readonly identity?: string;
  readonly from: number;
  /** The longest interval. Null if the harm does not end by itself. */
  readonly lasts: number | null;
  /** `lasts` is only the time until a pod without a readiness probe is Ready. */
  readonly isAtLeast?: true;
  /** The `feltRank` of its impacts. */
  readonly rank?: number;
  /** The harm rests on an unknown fact or duration. */
  readonly isPossible: boolean;
  /** The target has one pod, or its pods can run on only one node. */
  readonly isAlone: boolean;
  /** The namespace/name under which a toleration applies to the harm. Absent if the harm concerns the whole cluster. */
  readonly subject?: string;
  /** Why a note says that requests may fail. */
  readonly cause?: 'terminating-pod' | 'no-readiness-probe' | 'no-readiness-gate' | 'local-policy';
  /** The lost data is in the container or in an emptyDir of a pod. */
  readonly isPodData?: true;
  /** The lost data is that of an emptyDir. */
  readonly isEmptyDir?: true;
  /** The volumes that a doubt is about. Their confirmation settles it. */
  readonly unconfirmed?: readonly UnconfirmedVolumes[];
  /** What is lost is the work of a Job that has no emptyDir. It ranks and is tolerated as `data loss`, but is not called so. */
  readonly isWorkOfJob?: true;
  /** What keeps an evicted pod of a blocked or failed drain in the API. */
  readonly heldBy?: string;
  /** A pod without a controller makes the drain fail. */
  readonly hasUnmanagedPod?: true;
  /** The rule of the finding that reports the harm. A note may have none. */
  readonly rule?: string;
  /** What a toleration must allow. Absent if no toleration can accept the harm. */
  readonly needs?: Allowance;
  /** The entries of `ignores` that accept this harm, and nothing more. */
  readonly entries?: readonly NarrowEntry[];
  /** The harm occurs only once a blocked drain proceeds. */
  readonly isBehindBlock?: true;
  /** The rule is `locked`, so nothing can accept the harm. */
  readonly isLocked?: true;
  /** Set if policy has turned the harm into a note. `result` is what the harm would be otherwise. */
  readonly accepted?: AcceptedBy & Extents & { readonly result: Result };
}

/** The entry, comment, annotation or option that accepts a harm. */
export interface AcceptedBy extends Pick<Suppression, 'until' | 'owner' | 'ticket'> {
  readonly by: Suppression['by'] | Toleration['by'];
  readonly reason: string;
  /** Absent for an option. */
  readonly place?: Place;
  /** Set if a toleration's downtime covers the likely scenario but not the worst one. Both are durations. */
  readonly likelyOnly?: { readonly tolerated: string; readonly worst: string };
}

/** The reason of an acceptance, and the scenario that its bound was compared with if the worst one exceeds it. */
export const reasonWithScenario = ({ reason, likelyOnly }: AcceptedBy): string =>
  likelyOnly ? `${reason}; ${likelyOnly.tolerated} covers the likely scenario, but the worst takes ${likelyOnly.worst}` : reason;

export function acceptedBy(entry: Suppression | Toleration): AcceptedBy {
  const { by, reason = '', place, until } = entry;
  const { owner, ticket } = 'rules' in entry ? entry : {};
  return { by, reason, ...(place && { place }), ...(until && { until }), ...(owner && { owner }), ...(ticket && { ticket }) };
}

export interface Decision {
  /** The worst result of the harms. */
  readonly result: Result;
  /** Worst first, with the notes last. */
  readonly harms: readonly Harm[];
}

/** Sorts results, worst first. */
export const rankOf = ({ result }: { readonly result: Result }): number => RESULTS.indexOf(result);

export const worstResult = (all: readonly { readonly result: Result }[]): Result =>
  RESULTS[all.reduce((worst, one) => Math.min(worst, rankOf(one)), RESULTS.length - 1)]!;

/** The words with which text names a result, worst first. JSON has only `RESULTS`. */
export const RESULT_WORDS = ['data loss', 'lost work', 'blocked', 'downtime', 'unknown', 'safe'] as const;
export type ResultWord = (typeof RESULT_WORDS)[number];

export const wordOfHarm = ({ result, isWorkOfJob }: Harm): ResultWord => (result === 'data loss' && isWorkOfJob ? 'lost work' : result);

export function wordOfDecision({ result, harms }: Decision): ResultWord {
  const words = harms.map(wordOfHarm);
  return result === 'data loss' && words.includes('lost work') && !words.includes('data loss') ? 'lost work' : result;
}

/** Whether a harm makes its plan unsafe or unknown. */
export const counts = ({ result }: Harm): boolean => result !== 'safe';

/** Whether a toleration has accepted the harm, as opposed to a suppression of its finding. */
export const isTolerated = ({ accepted }: Harm): boolean =>
  accepted?.by === 'toleration' || accepted?.by === 'annotation' || accepted?.by === 'option';

/** Whether a harm counts, and has a target of its own instead of standing for the whole finding of a rule. */
export const isPredicted = (harm: Harm): boolean => counts(harm) && harm.kind !== 'rule';
