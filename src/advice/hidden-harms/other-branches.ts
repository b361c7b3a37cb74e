/** The timeline shows one branch of each condition that is known only at run time. What another branch adds counts too. */
import { ALWAYS, harmsOf } from '../../engine/decision/harms.js';
import { isReached } from '../../engine/decision/doubt-scope.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import type { Harm } from '../../model/decision.js';
import { type Finding, isMoreSevere } from '../../model/finding.js';
import { placeOf, samePlace } from '../../model/place.js';
import type { Pair } from '../../model/plan.js';
import { withCondition } from '../../model/recovery.js';
import type { Timeline } from '../../model/timeline.js';
import { omit, pick } from '../../model/values.js';
import { compareHarms } from '../compare.js';
import type { Linted } from '../mitigations/rechecked.js';

const hasTargets = ({ impacts, harms }: Finding): boolean => (impacts ?? harms) !== undefined;
const harmsIn = (finding: Finding, timeline: Timeline): Harm[] => harmsOf(finding, finding.severity, timeline, ALWAYS);

/** Without its references to a timeline that no report shows. */
function detached(finding: Finding): Finding {
  const own = omit(finding, ['impacts', 'leadImpacts', 'steps', 'hiddenImpacts', 'explains']);
  return own.doubt ? { ...own, doubt: pick(own.doubt, ['cause', 'content']) } : own;
}

/** The steps that the plan shares with a finding of another branch. Without any, the finding is announced at the first step. */
function stepsOfPlan({ steps: ids = [] }: Finding, branch: Timeline, { steps }: Timeline): string[] {
  const places = branch.steps.filter(({ id, step }) => ids.includes(id) || ids.includes(step.id)).map(({ step }) => placeOf(step));
  const shared = steps.filter(({ step }) => places.some((place) => samePlace(place, placeOf(step))));
  return (shared.length > 0 ? shared : steps.slice(0, 1)).map(({ id }) => id);
}

/** The findings of a branch that say more than those known. A branch that ends early leaves things undone, so only its harms count. */
function addedFindings(branch: Linted, known: readonly Finding[], timeline: Timeline, endsEarly: boolean): Finding[] {
  const knownHarms = known.filter(hasTargets).flatMap((finding) => harmsIn(finding, timeline));
  const announced = (finding: Finding): Finding => ({ ...detached(finding), announcedAt: stepsOfPlan(finding, branch.timeline, timeline) });
  const isKnown = ({ rule, severity, evidence }: Finding): boolean =>
    known.some(
      (other) => other.rule === rule && !isMoreSevere(severity, other.severity) && samePlace(other.evidence[0].place, evidence[0].place),
    );
  return branch.findings.flatMap((finding) => {
    const { severity, doubt } = finding;
    if (doubt) return severity !== 'info' && isReached(doubt, branch.timeline) && !isKnown(finding) ? detached(finding) : [];
    if (severity === 'info') return [];
    if (!hasTargets(finding) || (!finding.rule.startsWith('outage/') && !finding.harms))
      return endsEarly || isKnown(finding) ? [] : announced(finding);
    const { added } = compareHarms(knownHarms, harmsIn(finding, branch.timeline));
    return added.length === 0 ? [] : { ...announced(finding), harms: added };
  });
}

/** All other branches together get the runs of this many plans. The project's own limit, stated in docs/reference/runbooks.md. */
const FULL_EXPLORATIONS = 2;

/** `lint` gets the share of the usual runs. A branch that adds something with a share is explored in full, to find the worst of it. */
export function* findingsOfOtherBranches(
  { plan, inventory }: Pair,
  written: Linted,
  lint: (changed: Pair, share: number) => SimulationTask<Linted>,
): SimulationTask<Finding[]> {
  const { recoveries = [], ...planned } = omit(plan, ['course', 'endsEarly', 'outline', 'commands', 'typed']);
  const branches = recoveries.filter(({ condition }) => condition.isBranch && !condition.isOptional);
  const share = Math.min(1, FULL_EXPLORATIONS / branches.length);
  const found: Finding[] = [];
  for (const { condition, steps, endsEarly = false } of branches) {
    const pair = { plan: { ...planned, steps, ...(endsEarly && { endsEarly }) }, inventory };
    const addedBy = (branch: Linted): Finding[] => addedFindings(branch, [...written.findings, ...found], written.timeline, endsEarly);
    const sampled = addedBy(yield* lint(pair, share));
    const added = sampled.length > 0 && share < 1 ? addedBy(yield* lint(pair, 1)) : sampled;
    found.push(...added.map((finding) => withCondition(finding, condition)));
  }
  return found;
}
