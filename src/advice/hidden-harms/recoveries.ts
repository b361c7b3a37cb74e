/** A rollback or a failure handler counts only if it does more harm than the plan. */
import { decide } from '../../engine/decision/decide.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { rewriteActions } from '../../input/runbooks/commands/resolve/rewrite.js';
import { gapFindings } from '../../input/runbooks/plan/gaps.js';
import type { Harm } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { actionsOf, type Pair, type Plan } from '../../model/plan.js';
import { isStepOf, type Recovery, withCondition } from '../../model/recovery.js';
import { compareHarms } from '../compare.js';
import type { Linted } from '../mitigations/rechecked.js';

type Lint = (changed: Pair) => SimulationTask<Linted>;

const harmsOf = ({ findings, timeline }: Linted): readonly Harm[] => decide({ findings, suppressed: [] }, timeline).harms;

/** What the simulation of a recovery has left out. */
function gapsIn({ timeline }: Linted, { stepIds, contained }: Recovery): Finding[] {
  return gapFindings(timeline.steps.filter(({ step }) => isStepOf(step.id, stepIds) && !isStepOf(step.id, contained)));
}

/** The harms that neither the plan has, nor its end at the failure. */
function* addedHarms(variant: Pair, recovered: Linted, known: readonly Harm[], recovery: Recovery, lint: Lint): SimulationTask<Harm[]> {
  const { added } = compareHarms(known, harmsOf(recovered));
  if (added.length === 0) return [];
  const stopped: Plan = rewriteActions(variant.plan, ({ id }) => (isStepOf(id, recovery.stepIds) ? [] : undefined));
  if (actionsOf(stopped.steps).length === 0) return [...added];
  const ofFailure = harmsOf(yield* lint({ ...variant, plan: stopped }));
  return [...compareHarms(ofFailure, added).added];
}

function describe([worst, ...others]: readonly Harm[]): string {
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  return `the steps from here on do more harm than the plan: ${worst!.message}${more}`;
}

/** An acceptance ends if the recovery harms something else. */
function boundTo(finding: Finding, harms: readonly Harm[]): Finding {
  const content = finding.doubt?.content;
  const topics = harms.map(({ kind, target, result }) => `${kind} ${target} ${result}`);
  return content ? { ...finding, doubt: { ...finding.doubt, content: { ...content, texts: [...content.texts, ...topics] } } } : finding;
}

/** At most one finding for each place at which a recovery starts. */
export function* harmfulRecoveries({ plan, inventory }: Pair, written: Linted, lint: Lint): SimulationTask<Finding[]> {
  const { recoveries = [], course: _course, ...planned } = plan;
  const findings = new Map<string, Finding>();
  for (const recovery of recoveries.filter(({ condition }) => !condition.isBranch)) {
    const { doubt, condition, steps } = recovery;
    const key = JSON.stringify(doubt.evidence[0].place);
    if (findings.has(key)) continue;
    const variant = { plan: { ...planned, steps }, inventory };
    const recovered = yield* lint(variant);
    const harms = yield* addedHarms(variant, recovered, harmsOf(written), recovery, lint);
    const message = harms.length > 0 ? describe(harms) : gapsIn(recovered, recovery)[0]?.message;
    if (message !== undefined)
      findings.set(key, withCondition({ ...boundTo(doubt, harms), plan: plan.name, cluster: inventory.name, message }, condition));
  }
  return [...findings.values()];
}
