/** The mistakes in a restore of etcd that runs only after a failure. The other properties do not apply there, because the cluster is already harmed. */
import { callsOf, restoresEtcd } from '../../model/effects.js';
import { offsetsOf } from '../../input/read/explain/problem.js';
import type { OmittedLine } from '../../model/outline.js';
import { samePlace } from '../../model/place.js';
import { type ActionStep, actionsOf, type Pair, type Plan, type Step } from '../../model/plan.js';
import { isStepOf, type Recovery } from '../../model/recovery.js';
import { RESTORE_RULES } from './plan-path.js';
import { unroll } from './unrolled/turns.js';
import type { Suspect } from './suspect.js';

const isOwn = (step: Step, { stepIds }: Recovery): boolean => actionsOf([step]).some(({ id }) => isStepOf(id, stepIds));
const ownSteps = (recovery: Recovery): Step[] => recovery.steps.filter((step) => isOwn(step, recovery));
const startOf = ({ condition }: Recovery): number => offsetsOf(condition.place)?.start ?? 0;

const actsOnMember = (step: Step): boolean =>
  actionsOf([step]).some((own) => own.component === 'etcd' || callsOf(own).some(({ memberChange }) => memberChange));

/** A line above the first step of a passage follows the action before that step. */
function omittedIn(passage: Recovery, actions: readonly ActionStep[]): OmittedLine[] {
  const own = actionsOf(ownSteps(passage));
  const previous = actions[actions.indexOf(own[0]!) - 1];
  const followsOwn = ({ after }: OmittedLine): boolean => own.some(({ at }) => after !== undefined && samePlace(at, after));
  return (passage.outline?.omitted ?? []).map((line) => (followsOwn(line) ? line : { ...line, after: previous?.at }));
}

/** A passage of a document may continue those above it. Which steps of the plan precede it is a guess, so only those on etcd count. */
function planOf(plan: Plan, recovery: Recovery, all: readonly Recovery[]): Plan {
  const above = plan.isProse ? all.filter((other) => startOf(other) < startOf(recovery)) : [];
  const passages = [...above.toSorted((a, b) => startOf(a) - startOf(b)), recovery];
  const before = recovery.steps.filter((step) => !isOwn(step, recovery) && (!plan.isProse || actsOnMember(step)));
  const steps = [...before, ...passages.flatMap(ownSteps)];
  const omitted = passages.flatMap((passage) => omittedIn(passage, actionsOf(steps)));
  return { ...plan, steps, outline: { loops: [], omitted } };
}

export function suspectsInRollbacks({ plan, inventory }: Pair): Suspect[] {
  const all = (plan.recoveries ?? []).filter(({ condition }) => !condition.isBranch);
  return all.flatMap((recovery) => {
    const own = actionsOf(ownSteps(recovery));
    if (!own.some(restoresEtcd)) return [];
    const procedure = unroll({ plan: planOf(plan, recovery, all), inventory });
    return RESTORE_RULES.flatMap((rule) => rule(procedure))
      .filter(({ work }) => own.includes(work!))
      .map((suspect) => ({ ...suspect, message: `${recovery.condition.text}, ${suspect.message}` }));
  });
}
