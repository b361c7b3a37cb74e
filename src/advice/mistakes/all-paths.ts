/** Runs the checker on a plan, and turns what it finds into suspects. */
import { checkProcedure, type Proof } from '../../engine/checker/check.js';
import type { NodeFault, Outcome } from '../../engine/checker/outcomes.js';
import { overlaps } from '../../input/read/explain/problem.js';
import { uniqueBy } from '../../model/collections.js';
import { GRACE_CUT_SHORT, IGNORES_BUDGETS, NOT_UNDONE, propertyOf } from '../../model/mistake-rules.js';
import { type Place, placeOf, samePlace } from '../../model/place.js';
import { type ActionStep, actionsOf, everyStep, type Plan } from '../../model/plan.js';
import { mayUndo, type StepPart, stepsIn } from '../../model/procedure.js';
import { definedFields, omit } from '../../model/values.js';
import { pausedAndChecked } from '../catalogue/fresh-checks.js';
import type { Situation } from './evidence/situation.js';
import { WORDINGS } from './faults/wordings.js';
import { checkPlan } from './plan-path.js';
import { faultsOfDrain } from './steps/drain-options.js';
import { disrupts, isServer } from './unrolled/turns.js';
import { type Unproved, unprovedIn } from './properties.js';
import { keyOf, type StepEdit, type Suspect } from './suspect.js';

const meet = (a: Place, b: Place): boolean => samePlace(a, b) || overlaps(a, b);

const isAt = (step: ActionStep, place: Place): boolean => meet(placeOf(step), place) || meet(placeOf(step, 'action'), place);

/** The steps of all paths that are simulated. */
const simulatedSteps = ({ steps, recoveries = [] }: Plan): ActionStep[] => actionsOf([steps, ...recoveries.map((one) => one.steps)].flat());

/** The loops, plays and jobs of those paths. */
function simulatedGroups(plan: Plan): Place[] {
  return [plan, ...(plan.recoveries ?? [])].flatMap(({ steps, outline }) => [
    ...everyStep(steps).map((step) => placeOf(step)),
    ...(outline?.loops ?? []).flatMap(({ isPlay, place, batchPlace }) => (isPlay ? [place, batchPlace] : [])),
  ]);
}

/** Stands for a line that the plan does not reach. */
const stepAt = (at: Place): ActionStep => ({ kind: 'action', id: 'other-path', action: 'run', at, gates: [] });

/** The repair as a change of the plan, where the plan has the step. */
function editsOf({ fault, place, step }: Outcome, plan: Plan): StepEdit[] {
  const actions = actionsOf(plan.steps);
  if (fault === 'drain-ignored') {
    const drains = actions.filter((one) => one.action === 'drain' && isAt(one, place));
    return drains.map(({ id }) => [id, (own) => [{ ...own, onFailure: 'stop' }]]);
  }
  if (fault !== 'no-check' && fault !== 'check-passes-at-once') return [];
  const restarts = actions.filter((one) => one.component === 'kubelet' && isAt(one, step.at));
  const following = (one: ActionStep): ActionStep[] => actions.slice(actions.indexOf(one) + 1);
  return restarts.map((one) => [one.id, (own) => pausedAndChecked(own, ['node-ready'], following(one))]);
}

const SAY_WHAT_IT_DOES = 'If the command does not stop the node, or waits for it, say so in a premortem: comment.';

function suspectOf(outcome: Outcome, { plan }: Situation): Suspect {
  const { fault, place, step } = outcome;
  const actions = actionsOf(plan.steps);
  const work = actions.find((one) => isAt(one, step.at)) ?? stepAt(step.at);
  const edits = editsOf(outcome, plan);
  const restsOnUnknown = step.effect === 'unknown' && fault !== 'drain-ignored';
  // With a cluster, unknown work is a doubt, and the person who accepts it knows whether the node needs a check.
  const isLenient = fault === 'no-check' && (step.isAwaited === true || step.effect === 'unknown');
  return {
    ...WORDINGS[fault as NodeFault],
    place,
    step: actions.find((one) => isAt(one, place)) ?? work,
    work,
    ...(isLenient && { reach: 'typical' }),
    ...(edits.length > 0 && { edits }),
    ...(restsOnUnknown && { alternative: SAY_WHAT_IT_DOES }),
  };
}

/** The options of a drain that the plan does not reach. */
function suspectsOfOptions({ at, flags }: StepPart): Suspect[] {
  const step: ActionStep = { ...stepAt(at), action: 'drain', ...definedFields({ flags }) };
  const faults = faultsOfDrain(step).filter(({ reach }) => reach !== 'some');
  return faults.map((fault) => ({ ...omit(fault, ['edits']), place: at, step, work: step }));
}

/** A drain with such an option may have another fault as well. */
const OF_OPTIONS: ReadonlySet<string> = new Set([IGNORES_BUDGETS, GRACE_CUT_SHORT]);

/** Whether two suspects name one fault, perhaps at different lines. */
function isSameFault(one: Suspect, other: Suspect): boolean {
  if (propertyOf(one.rule) !== propertyOf(other.rule) || OF_OPTIONS.has(one.rule) !== OF_OPTIONS.has(other.rule)) return false;
  const places = ({ place, step, work }: Suspect): Place[] => [place, placeOf(step), ...(work ? [placeOf(work)] : [])];
  return places(one).some((place) => places(other).some((second) => meet(place, second)));
}

/** Nothing is proved if a simulated step that disrupts is on none of the paths. */
function firstUnseen({ procedure }: Plan, simulated: readonly ActionStep[]): Place | undefined {
  if (!procedure) return undefined;
  const steps = stepsIn(procedure.parts);
  if (steps.some(({ effect }) => effect === 'unread')) return undefined;
  const unseen = simulated.find((one) => disrupts(one) && !one.unwritten && !steps.some(({ at }) => isAt(one, at)));
  return unseen && placeOf(unseen, 'action');
}

/** The faults on the path of a plan about which its steps say no more than the checker does. A line that is left out may make up for any. */
function undescribedIn({ outcomes, unread }: Proof): readonly Outcome[] {
  const isUndescribed = ({ fault, step }: Outcome): boolean =>
    fault === 'skipped-while-cordoned' || fault === 'never-loaded' || (step.effect === 'unknown' && step.node !== undefined);
  return unread ? [] : outcomes.filter(isUndescribed);
}

export interface PathCheck {
  /** The text decides whether a line may make up for a missing uncordon. */
  readonly settled: (suspect: Suspect) => Suspect;
  /** Without those that `known` has. */
  readonly suspects: (known: readonly Suspect[]) => Suspect[];
  readonly unproved: Unproved;
}

export function checkAllPaths(situation: Situation): PathCheck {
  const { plan, inventory, turns, isReached } = situation;
  const { procedure, proof } = plan.procedure ? { procedure: plan.procedure, proof: checkProcedure(plan.procedure) } : checkPlan(situation);
  const steps = stepsIn(plan.procedure?.parts ?? []);
  const simulated = simulatedSteps(plan);
  const groups = simulatedGroups(plan);
  const isCompared = ({ at }: StepPart): boolean => simulated.some((one) => isAt(one, at));

  /** The text gives a step several nodes, and the assumed cluster has found at most one worker for it. */
  function lacksWorkers({ at }: StepPart): boolean {
    const nodes = new Set(turns.flatMap(({ step, nodes: own }) => (isAt(step, at) ? own : [])));
    return inventory.assumed !== undefined && nodes.size < 2 && !nodes.values().some((node) => isServer(inventory, node));
  }

  /** The simulated path has the roles of its hosts, and the size of the cluster. */
  function counts(outcome: Outcome): boolean {
    const { fault, step, place, dependsOnRole, undecidedAt } = outcome;
    // A function may be simulated for one node at a time, and run as a job on another path.
    const isSeen = isCompared(step) && (fault !== 'concurrent' || groups.some((group) => meet(group, place)));
    if (undecidedAt || (dependsOnRole && isSeen)) return false;
    const { reach, work } = suspectOf(outcome, situation);
    if (reach === 'any') return true;
    if (step.effect !== 'unknown' && isSeen && !(fault === 'concurrent' && lacksWorkers(step))) return false;
    return inventory.assumed !== undefined || !isSeen || !isReached(work!);
  }

  const found = (plan.procedure ? proof.outcomes : undescribedIn(proof)).filter(counts).map((outcome) => suspectOf(outcome, situation));
  const otherDrains = steps.filter((step) => step.flags && !isCompared(step));
  const all = [...otherDrains.flatMap(suspectsOfOptions), ...found];
  // An assumed cluster may give two expressions one node, so that the drain of another node seems to protect the work.
  const isMisdirected = ({ fault, dependsOnRole, undecidedAt }: Outcome): boolean => fault === 'no-drain' && !dependsOnRole && !undecidedAt;
  const mayAlias = inventory.assumed !== undefined && steps.some(({ effect }) => effect === 'drain');
  const overruled = (mayAlias ? proof.outcomes : []).filter(isMisdirected).map((outcome) => suspectOf(outcome, situation));
  function settled(suspect: Suspect): Suspect {
    if (suspect.rule !== NOT_UNDONE || !plan.procedure) return suspect;
    if (found.some((one) => one.rule === NOT_UNDONE && meet(one.place, suspect.place))) return { ...suspect, unread: undefined };
    // The plan may have skipped an unknown task that puts the node back.
    const skipped = steps.filter((step) => step.effect === 'unread' && mayUndo(step) && !isCompared(step));
    const isOpen = ({ fault, place, undecidedAt }: Outcome): boolean =>
      fault === 'never-uncordoned' && meet(place, suspect.place) && skipped.some(({ at }) => at === undecidedAt);
    return { ...suspect, unread: suspect.unread ?? proof.outcomes.find(isOpen)?.undecidedAt };
  }

  return {
    settled,
    suspects: (known) =>
      uniqueBy(known.length === 0 ? [...all, ...overruled] : all, keyOf).filter(
        (suspect) => !known.some((other) => isSameFault(suspect, other)),
      ),
    unproved: unprovedIn(
      procedure,
      { ...proof, outcomes: proof.outcomes.filter(({ fault }) => fault in WORDINGS), unread: proof.unread ?? firstUnseen(plan, simulated) },
      isCompared,
    ),
  };
}
