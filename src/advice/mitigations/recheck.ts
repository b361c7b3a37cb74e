/** Verifies advice in the only way that counts: applies each advised mitigation to the input, and lints the result. */
import { headlineIndices } from './effect.js';
import { adviceFor } from './ranking.js';
import { SEVERITY_RANK } from '../../model/finding.js';
import type { Pair } from '../../model/plan.js';
import type { Counterfactual, Timeline } from '../../model/timeline.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { adaptToPlanInProgress } from '../catalogue/in-progress.js';
import type { MitigationContext } from '../catalogue/mitigation.js';
import { proposalsOf } from '../catalogue/registry.js';
import { affordableRuns } from './run-limit.js';
import { type Linted, withRecheck } from './rechecked.js';

/** The rechecks of one plan may take this share of the runs that its mitigations may take, and are at most this many. Our own choices. */
const LIMIT = { share: 0.25, rechecks: 12 };

/** Each recheck explores about as many scenarios as the written plan. Screening means that even one would double the time. */
function affordableRechecks(context: MitigationContext, { scope: { runs = 1, screened } }: Timeline): number {
  if (screened !== undefined) return 0;
  return Math.max(1, Math.min(LIMIT.rechecks, Math.floor((affordableRuns(context) * LIMIT.share) / runs)));
}

/** The next advised mitigation without a recheck. Those that could be verified come first, and then those for errors. */
function nextToRecheck({ findings }: Linted, timeline: Timeline): Counterfactual | undefined {
  const open = findings
    .filter(({ impacts }) => impacts !== undefined)
    .sort((a, b) => SEVERITY_RANK[b.severity] - SEVERITY_RANK[a.severity])
    .flatMap((finding) => {
      const { cure, workaround } = adviceFor(headlineIndices(finding, timeline), timeline);
      return [cure ?? [], workaround ?? []].flat();
    })
    .filter(({ mitigation }) => !mitigation.recheck);
  return (open.find(({ left }) => left === 0) ?? open[0])?.mitigation;
}

/**
 * The timeline of `written`, in which the advised mitigations have a `recheck`. A mitigation that fails drops in the ranking, and the
 * next is rechecked. `lint` must judge a pair as `written` was judged, without mitigations.
 */
export function* recheckAdvice(pair: Pair, written: Linted, lint: (changed: Pair) => SimulationTask<Linted>): SimulationTask<Timeline> {
  let { timeline } = written;
  let mitigation = nextToRecheck(written, timeline);
  if (!mitigation) return timeline;
  const context = { ...pair, impacts: timeline.impacts, steps: timeline.steps };
  const { behind } = proposalsOf(pair, timeline);
  for (let left = affordableRechecks(context, timeline); mitigation && left > 0; left--) {
    const changed = adaptToPlanInProgress(context, behind(mitigation)!)!;
    const rechecked = withRecheck(mitigation, written, yield* lint(changed));
    timeline = { ...timeline, counterfactuals: timeline.counterfactuals.with(timeline.counterfactuals.indexOf(mitigation), rechecked) };
    mitigation = nextToRecheck(written, timeline);
  }
  return timeline;
}
