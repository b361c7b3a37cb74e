/** Compares the runs of a mitigation with those of the plan as written. */
import { exceeds, isWorse } from '../compare.js';
import { isExpectedAndSevere, isSevere } from './ranking.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import { memoize } from '../../model/memoize.js';
import { type Counterfactual, type Impact, OPERATOR, type Residue, type Timeline } from '../../model/timeline.js';
import { type ImpactKind } from '../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { definedFields } from '../../model/values.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import { type ImpactTotals, impactTotalsOf, outageKey } from '../../engine/simulate/results/impact-totals.js';
import { shareStillBlocking } from './blocked-plans.js';
import { formatNames, type MitigationContext } from '../catalogue/mitigation.js';
import type { Proposal } from '../catalogue/registry.js';
import { lengthOf } from '../../engine/simulate/results/representative-scenarios.js';

/** The longest outage of each kind in milliseconds, or null if it does not end. */
export type Longest = NonNullable<Timeline['written']>;

/** Both plans in the same scenarios. Times are milliseconds, and infinite for a plan that is blocked. */
interface Comparison {
  readonly before: ImpactTotals;
  readonly after: ImpactTotals;
  /** The plan as written, in all scenarios. */
  readonly written: Longest;
  readonly likely: { readonly before: Run; readonly after: Run };
  readonly adds: number;
  /** When the changed plan ends in the likely scenario, and at the latest. */
  readonly end: number;
  readonly latest: number;
  readonly stalls: boolean;
  /** The budgets that block a drain of the changed plan. */
  readonly blocking: ReadonlySet<string>;
  readonly compared: Counterfactual['compared'] | undefined;
}

const uncovered = memoize((impacts: readonly Impact[]) => [...impacts.entries()].filter(([, { covered }]) => !covered));
const byKind = memoize((impacts: readonly Impact[]) => Map.groupBy(uncovered(impacts), ([, { kind }]) => kind));
const byOutage = memoize((impacts: readonly Impact[]) => Map.groupBy(uncovered(impacts), ([, impact]) => outageKey(impact)));

/** Whether all predicted outages of a kind affect only flows that reuse a source port. */
export const isOnlyPortReuse = (kind: ImpactKind, impacts: readonly Impact[]): boolean =>
  byKind(impacts)
    .get(kind)
    ?.every(([, impact]) => affectsOnlyReusedPorts(impact)) ?? false;

/**
 * Sorts the reported impacts by what the mitigation does to them. An impact is also judged together with the others of its outage: it is no
 * gain if one cause goes and another takes its place.
 */
function compare(
  { impacts: reported, inventory }: MitigationContext,
  { before, after, blocking }: Comparison,
): Pick<Counterfactual, 'removes' | 'shortens' | 'leaves' | 'residues'> {
  const [removes, shortens, leaves, residues]: [number[], number[], number[], Residue[]] = [[], [], [], []];
  const stillBlocked = (impact: Impact): number => shareStillBlocking(impact, inventory, blocking);
  for (const [index, impact] of uncovered(reported)) {
    const former = before.on(impact);
    const left = Math.max(after.on(impact), former * stillBlocked(impact));
    (!exceeds(former, left) ? leaves : left === 0 ? removes : shortens).push(index);
  }
  const changed = new Set([...removes, ...shortens]);
  for (const [key, own] of byOutage(reported)) {
    if (!own.some(([index]) => changed.has(index))) continue;
    const [impacts, left] = [own.map(([index]) => index), after.outage(key)];
    const blocked = own.reduce((most, [, impact]) => Math.max(most, stillBlocked(impact)), 0);
    if (left) residues.push({ impacts, share: Math.min(1, left.weight / (before.outage(key)?.weight || 1)), longest: left.longest });
    else if (blocked > 0) residues.push({ impacts, share: blocked, longest: null });
  }
  return { removes, shortens, leaves, ...(residues.length > 0 && { residues }) };
}

const severeTotals = memoize(
  (run: Run): ImpactTotals => impactTotalsOf([{ ...run, intervals: run.intervals.filter((one) => !one.exposure && isSevere(one)) }]),
);

/** Whether a mitigation removes a severe outage, and what it makes worse is either minor or unlikely. */
function isWorthTrade(
  impacts: readonly Impact[],
  removes: readonly number[],
  worsens: readonly ImpactKind[],
  { likely }: Comparison,
): boolean {
  if (!removes.some((index) => isExpectedAndSevere(impacts[index]!))) return false;
  const [before, after] = [severeTotals(likely.before), severeTotals(likely.after)];
  return worsens.every((kind) => after.sum(kind) <= before.sum(kind));
}

const NEEDS_QUORUM: ReadonlySet<ImpactKind> = new Set(['etcd-no-quorum', 'workload-no-majority', 'data-unavailable']);
const LOSSES: Readonly<Record<string, string>> = { job: 'be interrupted', start: 'be unable to start' };

/** Losses that are only possible do not count against a mitigation, so they become its caveat. */
function newLosses({ before, after }: Comparison): string[] {
  const added = [...after.losses].filter(([target]) => !before.losses.has(target));
  return [...Map.groupBy(added, ([, loss = '']) => LOSSES[loss] ?? 'lose data')].map(
    ([what, own]) =>
      `${formatNames(
        own.map(([target]) => target),
        'workloads',
      )} may then ${what}`,
  );
}

export function verdict(
  change: Proposal & Pick<Counterfactual, 'proposal' | 'commands'>,
  context: MitigationContext,
  comparison: Comparison,
): Counterfactual {
  const { impacts, plan } = context;
  const { before, after, written, adds, end, latest, stalls, compared } = comparison;
  const effect = compare(context, comparison);
  const window = plan.window?.duration;
  const endsBy = (time: number): boolean => !change.isSeparateChange && window !== undefined && time <= window;
  const remains: Partial<Record<ImpactKind, number | null>> = {};
  const worsens: ImpactKind[] = [];
  for (const kind of IMPACT_KINDS) {
    const onlyPortReuse = isOnlyPortReuse(kind, impacts);
    const left = after.longest(kind, onlyPortReuse);
    if (left !== undefined) remains[kind] = left;
    const [was, is] = [before.sum(kind, onlyPortReuse), after.sum(kind, onlyPortReuse)];
    if (is > 0 && isWorse({ total: is, lasts: lengthOf(left) }, { total: was, lasts: lengthOf(written[kind]) })) worsens.push(kind);
  }
  const costs = [change.cost ?? [], newLosses(comparison)].flat();
  const losesData = [...after.losses].some(([target, loss = '']) => !before.losses.has(target) && LOSSES[loss] === undefined);
  const loses = losesData ? 'data' : worsens.some((kind) => NEEDS_QUORUM.has(kind)) ? 'a quorum' : undefined;
  const gains = effect.removes.length + effect.shortens.length > 0;
  return {
    change: change.change,
    kind: change.kind,
    role: change.role,
    ...definedFields({ proposal: change.proposal, commands: change.commands, atOnce: change.atOnce }),
    ...(change.isSeparateChange && { isSeparateChange: true as const }),
    who: change.who ?? OPERATOR,
    ...(change.shortWho !== undefined && { shortWho: change.shortWho }),
    ...effect,
    remains,
    ...(worsens.length > 0 && { worsens }),
    ...(loses && { loses }),
    ...(stalls && { stalls }),
    ...(window !== undefined && { fits: endsBy(latest) }),
    ...(!endsBy(latest) && endsBy(end) && { likelyFits: true as const }),
    adds,
    ...(costs.length > 0 && { cost: costs.join('; ') }),
    ...(compared && { compared }),
    helps: gains && !stalls && (worsens.length === 0 || isWorthTrade(impacts, effect.removes, worsens, comparison)),
  };
}
