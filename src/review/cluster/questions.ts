/** What the screens ask about a cluster, always with the choices that are staged. */
import type { ClusterAnswer, Drainable, Waves } from '../../model/maintenance.js';
import type { Choice, NodeRow, Obstacle, ObstacleOffers, Recommendation } from '../../model/staging.js';
import type { Change } from '../../advice/repair/change.js';
import type { Masked } from '../../model/masked.js';

export type Topic =
  | { readonly asks: 'nodes' }
  | { readonly asks: 'drain'; readonly nodes: readonly string[] }
  | { readonly asks: 'offers'; readonly workload: string; readonly nodes: readonly string[]; readonly ofWaves: readonly Obstacle[] }
  | { readonly asks: 'recommendations'; readonly nodes: readonly string[] }
  | { readonly asks: 'waves' }
  | { readonly asks: 'files'; readonly onlySettings: boolean };

export interface Staging {
  /** Undefined if the files describe only one cluster. */
  readonly cluster: string | undefined;
  /** The configuration that gets the settings. It may not exist yet. */
  readonly configFile: string;
  readonly choices: readonly Choice[];
}

export type Question = Topic & Staging;

export interface Answers {
  /** `isThorough` is false if only likely durations were simulated. */
  readonly nodes: ClusterAnswer & { readonly rows: readonly NodeRow[]; readonly isThorough: boolean };
  /** `row` is the same result after the staged steps that precede the drain. */
  readonly drain: Drainable & { readonly row: NodeRow };
  readonly offers: { readonly harms: readonly ObstacleOffers[] };
  readonly recommendations: { readonly recommendations: readonly Recommendation[] };
  /** `refusal` says why there is no script, as a clause. */
  readonly waves: Masked<Waves> & { readonly obstacles: readonly Obstacle[]; readonly refusal: string | undefined };
  readonly files: { readonly summary: readonly string[]; readonly changes: readonly Change[] };
}

/** Why a question has no answer, such as an input that `drainable` refuses. */
export interface Failure {
  readonly why: string;
  /** The workloads whose staged patches do not pass with the other choices. */
  readonly unverified?: readonly string[];
}

export type Answer = Answers[keyof Answers] | Failure;
