/** What an operator chooses in `review` to prepare a maintenance. Plain data, which crosses threads. Untrusted text may stand in every string. */
import { groupBy } from './collections.js';
import { type Harm, rankOf } from './decision.js';
import type { Declared } from './declaration.js';
import type { NodeResult } from './maintenance.js';
import { type Allowance, combineAllowances } from './toleration.js';

/** A choice that is saved in `premortem.yaml`. Workloads are named as namespace/name. */
export type Setting =
  | { readonly kind: 'tolerate'; readonly name: string; readonly allowance: Allowance; readonly reason: string }
  | { readonly kind: 'ignore'; readonly rule: string; readonly paths: readonly string[]; readonly until: string; readonly reason: string }
  | { readonly kind: 'declare'; readonly workload: string; readonly fact: keyof Declared; readonly answer: boolean };

/** A choice about the script, which stands for an option of `waves`. */
export type WorkChoice =
  | { readonly kind: 'run'; readonly command: string }
  | { readonly kind: 'max-wave'; readonly size: number }
  | { readonly kind: 'no-reboot' | 'prepare-all' | 'in-place' };

export type Choice = Setting | WorkChoice | { readonly kind: 'patch' | 'prepare'; readonly workloads: readonly string[] };

export const isSetting = (choice: Choice): choice is Setting => ['tolerate', 'ignore', 'declare'].includes(choice.kind);

export const workloadsWith = (choices: readonly Choice[], kind: 'patch' | 'prepare'): string[] =>
  [...new Set(choices.flatMap((choice) => (choice.kind === kind ? choice.workloads : [])))].sort();

/** A harm that counts, and the nodes whose maintenance causes it. */
export interface Obstacle {
  /** The harmed workload or Service. For a harm to the whole cluster, its rule. */
  readonly workload: string;
  readonly topic: string;
  readonly harm: Harm;
  readonly nodes: readonly string[];
}

const lengthOf = ({ harm }: Obstacle): number => harm.lasts ?? Number.MAX_SAFE_INTEGER;

/** One obstacle for each topic, worst first. It has the worst harm, and needs a toleration that covers the others too. */
export function mergeObstacles(all: readonly Obstacle[]): Obstacle[] {
  const worstFirst = all.toSorted((a, b) => rankOf(a.harm) - rankOf(b.harm) || lengthOf(b) - lengthOf(a));
  return [...groupBy(worstFirst, ({ workload, topic }) => `${workload} ${topic}`).values()].map((own) => {
    const { harm } = own[0]!;
    const needs = harm.needs && combineAllowances(own.flatMap((one) => one.harm.needs ?? []));
    return { ...own[0]!, harm: { ...harm, ...(needs && { needs }) }, nodes: [...new Set(own.flatMap(({ nodes }) => nodes))] };
  });
}

/** A choice as it is shown. */
export interface Offer {
  readonly choice: Choice;
  /** An imperative clause. */
  readonly label: string;
  /** Sentences. */
  readonly remarks: readonly string[];
  readonly commands: readonly string[];
  /** Absent for a choice about the script. */
  readonly obstacle?: Obstacle;
}

export interface ObstacleOffers {
  readonly obstacle: Obstacle;
  readonly offers: readonly Offer[];
  /** Why nothing else is offered, as sentences. */
  readonly refusals: readonly string[];
}

export interface NodeRow extends NodeResult {
  readonly obstacles: readonly Obstacle[];
  /** namespace/name of each pod on the node. */
  readonly podNames: readonly string[];
}
