import { memoize } from '../../../model/memoize.js';
import { kindHas } from '../../../model/impacts/kinds.js';
import { outageSeverity, isBrief, isOnlyOne, isRestored } from '../../../model/impacts/severity.js';
import type { Inventory } from '../../../model/inventory.js';
import { affectsOnlyReusedPorts } from '../../../model/impacts/reused-ports.js';
import { type Impact, kindAndTarget, type Pivot } from '../../../model/timeline.js';
import { type ImpactKind } from '../../../model/impacts/kinds.js';
import { longestOutage, mergeIntervals } from '../../../model/impacts/intervals.js';
import { aggregateImpacts, type LaneImpacts } from './aggregate.js';
import { withAudience } from './audiences.js';
import { isBackground } from '../../../model/impacts/audience.js';
import type { Exploration } from '../explore/explore.js';
import type { Run } from '../engine/run.js';
import { describeOption } from '../engine/choices.js';

/**
 * For each unknown fact and each of its values: the longest outage among those that differ between the values, and whether any error
 * occurs. Sorted by how much the values differ. `lanes`: the impacts of all runs together.
 */
export function analyzeSensitivity(exploration: Exploration, total: number, lanes: readonly LaneImpacts[], inventory: Inventory): Pivot[] {
  /** The expected number of affected nodes for each outage kind, over all classes. */
  const expected = new Map<ImpactKind, number>();
  for (const { impacts } of lanes)
    if (impacts[0]) expected.set(impacts[0].kind, (expected.get(impacts[0].kind) ?? 0) + Math.max(...impacts.map(({ nodes }) => nodes)));
  const isError = (impact: Impact) =>
    isErrorImpact(withAudience(inventory, impact), inventory, exploration.likely.steps, expected.get(impact.kind) ?? impact.nodes, total);
  const hit = lanes.flatMap(({ lane, impacts }) =>
    impacts.some((impact) => kindHas(impact.kind, 'isUserVisible') && !impact.covered && isError(impact)) ? [lane] : [],
  );
  /** The number of choices in which each run differs from the likely one. */
  const unlikely = new Map<Run, number>();
  for (const run of exploration.runs) {
    let count = 0;
    for (const [key, option] of run.taken) if (exploration.uncertainties.get(key)?.likely !== option) count++;
    unlikely.set(run, count);
  }
  /** Whether an error occurs regardless of a fact. This uses all runs, because those with one value are a biased sample of the rest. */
  const hasOtherError = (dependsOnFact: (lane: string) => boolean): boolean => hit.some((lane) => !dependsOnFact(lane));
  const hasLikelyTiming = ({ taken }: Run): boolean =>
    [...taken].every(([key, option]) => {
      const uncertainty = exploration.uncertainties.get(key);
      return uncertainty?.kind !== 'timing' || uncertainty.likely === option;
    });
  const found = [...exploration.uncertainties.values()].flatMap((uncertainty): Pivot[] => {
    if (uncertainty.kind !== 'fact') return [];
    const dependsOnFact = (lane: string) => exploration.depends(lane)?.has(uncertainty.key) ?? true;
    if (!lanes.some(({ lane }) => dependsOnFact(lane))) return [];
    const values = uncertainty.options.flatMap((value, option) => {
      const answered = exploration.runs.filter((run) => run.taken.get(uncertainty.key) === option);
      if (answered.length === 0) return [];
      const sample = { ...exploration, likely: nearest(answered, unlikely), runs: answered, covers: () => false };
      const impacts = aggregateImpacts(sample, total, (lane, kind) => kindHas(kind, 'isUserVisible') && dependsOnFact(lane)).filter(
        (impact) => !withAudience(inventory, impact).covered,
      );
      const outages = Map.groupBy(impacts, (impact) => `${kindAndTarget(impact)} ${JSON.stringify(impact.class)}`);
      const lengths = new Map(
        [...outages].map(([lane, own]) => [
          `${lane} ${Math.max(...own.map(({ worst }) => worst.fraction))}`,
          own.length === 1 ? longestOutage(own) : longestInOne(answered, own),
        ]),
      );
      const failing = impacts.filter(isError);
      // In a sample, a run that also differs in another unknown does not show what this value causes.
      const ownDeviations = option === uncertainty.likely ? 0 : 1;
      const isIsolated = exploration.exhaustive || unlikely.get(sample.likely)! <= ownDeviations;
      // An outage that also needs an unlikely timing is only possible, whatever the value.
      const errors = isIsolated && answered.some(hasLikelyTiming) ? [...new Set(failing.map(kindAndTarget))] : [];
      return [
        { value, clause: describeOption(uncertainty, option), lengths, errors, error: failing.length > 0 || hasOtherError(dependsOnFact) },
      ];
    });
    if (values.length < 2) return [];
    const assumedClause = describeOption(uncertainty, uncertainty.likely);
    const same = (lane: string) => new Set(values.map(({ lengths }) => (lengths.has(lane) ? lengths.get(lane) : 'none'))).size === 1;
    const worst = (lengths: ReadonlyMap<string, number | null>) => {
      const differing = [...lengths].filter(([lane]) => !same(lane)).map(([, length]) => length);
      return differing.includes(null) ? null : Math.max(0, ...(differing as number[]));
    };
    return [
      {
        fact: uncertainty.what,
        place: uncertainty.place,
        assumed: uncertainty.options[uncertainty.likely]!,
        ...(assumedClause !== undefined && { assumedClause }),
        ...(uncertainty.negation !== undefined && { negation: uncertainty.negation }),
        values: values.map(({ value, clause, lengths, error, errors }) => ({
          value,
          ...(clause !== undefined && { clause }),
          worst: worst(lengths),
          error,
          ...(errors.length > 0 && { errors }),
        })),
        ...(uncertainty.collect !== undefined && { collect: uncertainty.collect }),
        ...(!exploration.exhaustive && { sampled: true as const }),
      },
    ];
  });
  return found.filter((pivot) => spread(pivot) > 0).sort((a, b) => spread(b) - spread(a));
}

const intervalsByTarget = memoize((run: Run) => Map.groupBy(run.intervals, ({ target }) => target));

/** The longest such outage within one run, or null if it does not end. Runs have different timings, so their intervals are not merged. */
function longestInOne(runs: readonly Run[], own: readonly Impact[]): number | null {
  const { kind, target, class: hit } = own[0]!;
  const id = JSON.stringify(hit);
  const onlyPortReuse = own.every(affectsOnlyReusedPorts);
  const lengths = runs.flatMap((run) =>
    mergeIntervals(
      (intervalsByTarget(run).get(target) ?? []).filter(
        (one) => one.kind === kind && (onlyPortReuse || !affectsOnlyReusedPorts(one)) && JSON.stringify(one.class) === id,
      ),
    ).map(({ from, to }) => (to === null ? null : to - from)),
  );
  return lengths.includes(null) ? null : Math.max(0, ...(lengths as number[]));
}

/** Whether this impact alone would be reported as an error. */
const isErrorImpact = (
  impact: Impact,
  inventory: Parameters<typeof isOnlyOne>[1],
  steps: Run['steps'],
  nodes: number,
  total: number,
): boolean => {
  const { kind, certainty, covered, from, to, alone, fraction, pinned, target } = impact;
  const severity = outageSeverity({
    kind,
    certainty,
    covered: covered === true,
    endless: to === null,
    alone: alone === true || isOnlyOne(impact, inventory, steps) || isRestored(impact, steps),
    onlyPinned: fraction === 0 && pinned,
    fraction,
    named: target !== undefined,
    background: isBackground(impact),
    nodes,
    brief: isBrief([{ lasts: (to ?? Number.POSITIVE_INFINITY) - from, nodes: impact.nodes }], total),
  });
  return severity === 'error';
};

/** The first run with the fewest differences from the likely one. */
function nearest(runs: readonly Run[], unlikely: ReadonlyMap<Run, number>): Run {
  let best = runs[0]!;
  for (const run of runs) if (unlikely.get(run)! < unlikely.get(best)!) best = run;
  return best;
}

const ENDLESS = 24 * 3_600_000;

/** How much a fact matters. A change between error and no error outweighs any difference in length. */
function spread(pivot: Pivot): number {
  const lengths = pivot.values.map((value) => value.worst ?? ENDLESS);
  const changesVerdict = new Set(pivot.values.map((value) => value.error)).size > 1;
  return Math.max(...lengths) - Math.min(...lengths) + (changesVerdict ? 10 * ENDLESS : 0);
}
