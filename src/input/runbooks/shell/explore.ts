/** A condition that is known only at run time. Every branch is tried, the most disruptive one is taken, and the others are joined with it. */
import { lazy } from '../../../model/memoize.js';
import { onlyWaits } from '../groups.js';
import type { FileSpan } from '../runbook.js';
import { allSteps, differsInSteps, reportChoice } from './branch-reports.js';
import { placeOf } from './checks.js';
import { callPath } from './failures/history.js';
import { endsInFailure, noteExitTrap } from './failures/recoveries.js';
import { assignedClause, cannotBeJoined, join } from './joins.js';
import { noteArrival } from './possible-jumps.js';
import type { Choice } from './provenance.js';
import { fork, hasFailedSince, mergeEffects, report, type State, type Status } from './state.js';
import { compareRanked, type Ranked, signatureOf } from './step-signatures.js';
import { isDisruptive, stopsHost } from './steps.js';
import { askFor, unknownInputs } from './unknowns.js';

/** `value` is one for which `case` takes the branch. */
export type Branch = ((state: State) => Status) & { readonly value?: string | undefined; readonly patterns?: readonly string[] };

interface Outcome extends Ranked {
  readonly state: State;
  readonly index: number;
}

const hasFailed = ({ jump, status }: State): boolean => jump?.kind === 'exit' && Boolean(status);
export const leavesWithSuccess = ({ jump, status }: State): boolean => jump?.kind === 'break' || (jump?.kind === 'return' && status === 0);

/**
 * Ranks the outcome of a branch. In order of precedence, the preferred branch ends a wait that should end, continues the script, disrupts
 * more, skips nothing, acts more, passes a check in a wait, and waits less.
 */
function rankOf(outcome: State, before: State): number[] {
  const steps = allSteps(outcome);
  const stopsOnFailure = before.options.has('errexit') && !before.isTested;
  return [
    Number(before.leavesLoop && leavesWithSuccess(outcome)),
    Number(!hasFailed(outcome) && !(stopsOnFailure && steps.length > 0 && endsInFailure(outcome))),
    steps.filter(stopsHost).length,
    steps.filter(isDisruptive).length + outcome.problems.filter(({ severity }) => severity === 'error').length,
    Number(!outcome.jump),
    steps.filter((step) => !onlyWaits(step)).length + outcome.problems.filter(({ severity }) => severity === 'warning').length,
    Number(before.leavesLoop && before.isTested && outcome.status === 0),
    -steps.length,
  ];
}

const signatureOfState = (state: State): string =>
  JSON.stringify([allSteps(state).map(signatureOf), state.jump?.kind, state.jump && state.status, state.args.length]);

const endsAlike = ({ jump }: State, { jump: other }: State): boolean => jump?.kind === other?.kind && jump?.levels === other?.levels;

/** Whether reading on from the taken branch says too little about another. */
function needsOwnReading(before: State, taken: State, other: State): boolean {
  if (endsInFailure(other) && !endsInFailure(taken)) return false;
  if (differsInSteps(taken, other)) return true;
  if (other.jump?.kind === 'exit') return !endsAlike(taken, other) && before.session.provenance.isCollecting;
  return taken.jump && !endsAlike(taken, other) ? true : !other.jump && cannotBeJoined(taken, other);
}

/** The doubt stands unless the script is read again for each branch. */
function reportOpenChoice(state: State, choice: Choice): void {
  state.session.provenance.openChoices.set(choice.execution, choice);
  const advice = askFor(unknownInputs(state, state.guard), (options) =>
    options ? `pass ${options} to choose a branch` : 'mark the branch that does not apply with "# premortem: skip"',
  );
  report(state, 'warning', 'this condition is known only at run time, and only one of its branches is simulated', advice, choice.at);
}

function joinBranches(before: State, taken: State, others: readonly State[], choice: Choice): void {
  const isOpen = others.some((other) => needsOwnReading(before, taken, other));
  if (isOpen && !before.fails && !before.failure) reportOpenChoice(before, choice);
  for (const other of others) {
    const discarded = { state: other, choice, before: before.variables };
    taken.mayHaveReturned ||= other.jump?.kind === 'return';
    taken.mayHaveExited ||= other.jump?.kind === 'exit';
    if (other.jump?.kind === 'exit') noteExitTrap(before, other);
    if (endsAlike(taken, other) && !hasFailed(other)) join(taken, discarded);
    else if (other.jump) noteArrival(before, discarded);
  }
}

/** The best outcome comes first. */
function tryBranches(state: State, branches: readonly Branch[], overrides: () => Partial<State>): Outcome[] {
  const outcomes = branches.map((branch, index): Outcome => {
    const outcome = fork(state, overrides());
    outcome.isTentative ||= state.failure !== undefined;
    outcome.status = state.session.provenance.inStatement(() => branch(outcome));
    outcome.isTentative = state.isTentative;
    const rank = [Number(hasFailedSince(outcome, state.failure)), ...rankOf(outcome, state)];
    return { state: outcome, index, rank, signature: lazy(() => signatureOfState(outcome)) };
  });
  return outcomes.sort(compareRanked);
}

export function explore(state: State, branches: readonly Branch[], at: FileSpan, isChain = false): Status {
  const { chosen, context, paths } = state.session;
  if (state.recording) return paths!.explore(state, branches);
  const place = placeOf(at);
  const execution = [place, state.iteration, ...callPath(state)].join();
  const fixed = state.fails ? undefined : branches[chosen.get(execution) ?? chosen.get(place) ?? branches.length];
  if (fixed) return fixed(state);

  // `wait` in a branch needs the steps that ran beside the jobs.
  const shared = state.jobs[0]?.position ?? state.steps.length;
  const shift = (jobs: State['jobs'], by: number): State['jobs'] => jobs.map((job) => ({ ...job, position: job.position + by }));
  context.spend(at, (state.jobs.length + state.steps.length - shared) / 5);
  const outcomes = tryBranches(state, branches, () => ({ steps: state.steps.slice(shared), jobs: shift(state.jobs, -shared) }));
  const [taken, ...others] = outcomes.map((outcome) => outcome.state) as [State, ...State[]];

  const clauses = new Map(outcomes.map(({ index, state: outcome }) => [index, assignedClause(state, outcome)]));
  const choice: Choice = { kind: 'choice', at, place, execution, branches: [...branches.keys()], clauses };
  const endsWait = state.leavesLoop && leavesWithSuccess(taken);
  const possible = hasFailedSince(taken, state.failure) ? [] : endsWait ? others.filter(leavesWithSuccess) : others;
  joinBranches(state, taken, possible, choice);
  const values = outcomes.slice(1).map(({ index }) => branches[index]!.value);
  reportChoice(state, taken, others, { at, isChain, values });

  mergeEffects(state, taken);
  const { steps, stdout, problems, observations } = state;
  steps.splice(shared, Infinity, ...taken.steps);
  Object.assign(state, taken, { steps, problems, observations, stdout: stdout + taken.stdout, jobs: shift(taken.jobs, shared) });
  if (others.some((other) => other.jump?.kind !== taken.jump?.kind)) state.guesses++;
  return state.status;
}
