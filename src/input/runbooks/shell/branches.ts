/** Conditions. If one is known only at run time, every branch is tried and the most disruptive one is taken. */
import { pick } from '../../../model/values.js';
import { hasUnknown, type Syntax, unknownValue } from '../../../source/shell.js';
import { mayPrepare, isDrain } from '../conditional-steps.js';
import { leavesOf, onlyWaits } from '../groups.js';
import { resolveHost } from '../hosts.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { splitWords } from '../text/evaluation.js';
import { checkedStatus, placeOf } from './checks.js';
import { expandText } from './expand.js';
import { endsInFailure, noteDiscardedRecovery, noteSkippedBranch } from './failures/recoveries.js';
import { notePossibleJump } from './possible-jumps.js';
import {
  type Executable,
  fork,
  hasFailedSince,
  mergeEffects,
  report,
  scoped,
  spanOf,
  type State,
  type Status,
  succeeded,
  textOf,
  UNKNOWN_OUTPUT,
  type Value,
} from './state.js';
import { isDisruptive, stopsHost } from './steps.js';
import { anyOf, matchesPattern } from './tests.js';
import { unknownInputs, varOptions } from './unknowns.js';
import { entriesOf, setVariable } from './variables.js';

/** `value` is one for which `case` takes the branch. */
type Branch = ((state: State) => Status) & { readonly value?: string | undefined };

/** A value that turns the commands in which it is used into no-ops. */
const DRY_RUN = /^echo\b|--dry-run/;
/** A variable in which a script collects what went wrong. */
export const FAILURES = /(?:^|_)(?:fail|err|missing|problems|skipped|unreachable)/i;
const FLAG = /^(?:true|false|yes|no|y|n|on|off|0|1)$/i;

export const runTested = (state: State, node: Executable): Status =>
  scoped(state, { isTested: true, suspendsErrexit: true }, () => state.session.execute(state, node));

const allSteps = ({ steps, jobs }: State): RunbookStep[] => leavesOf([...steps, ...jobs.flatMap((job) => job.steps)]);
const contentOf = (value: Value | undefined): string => [...entriesOf(value).values()].join(' ');

const hasFailed = ({ jump, status }: State): boolean => jump?.kind === 'exit' && Boolean(status);
export const leavesWithSuccess = ({ jump, status }: State): boolean => jump?.kind === 'break' || (jump?.kind === 'return' && status === 0);

/**
 * Ranks the outcome of a branch. In order of precedence, the preferred branch ends a wait that should end, continues the script, disrupts
 * more, skips nothing, acts more, passes a check in a wait, waits less, is no dry run, records no failure, has fewer unknown values,
 * collects more, and overwrites less. So a loop that sorts nodes into a leader and its followers keeps all of them.
 */
function rankOf(outcome: State, before: State): number[] {
  const steps = allSteps(outcome);
  const assigned = [...outcome.variables].filter(([name, value]) => before.variables.get(name) !== value);
  const changed = assigned.map(([, value]) => contentOf(value));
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
    -changed.filter((value) => DRY_RUN.test(value)).length,
    -assigned.filter(([name], index) => FAILURES.test(name) && !/^(?:0|false|no|)$/.test(changed[index]!)).length,
    -changed.filter(hasUnknown).length,
    changed.join('').length + outcome.stdout.length,
    -assigned.filter(([name], index) => !changed[index]!.includes(contentOf(before.variables.get(name)))).length,
  ];
}

function isFlag({ script }: State, name: string, value: Value | undefined): boolean {
  if (typeof value !== 'string' || !/^\w+$/.test(name + value)) return false;
  return FLAG.test(value) || (/^[a-z]+$/i.test(value) && new RegExp(`\\$\\{?${name}\\}?"? +(?:!?=|in\\b)`).test(script.text));
}

/** The spellings of a version for different package managers, such as `1.34.1-*` and `1.34.1-0`, install the same release. */
const releaseOf = (text: string): string => /^v?(\d+\.\d+\.\d+)/.exec(text)?.[1] ?? text;

/** Flags, counters and results that differ between the branches stay unknown, so that later conditions on them are explored too. */
function forgetDifferences(taken: State, other: State): void {
  taken.mayHaveReturned ||= other.jump?.kind === 'return';
  taken.mayHaveExited ||= other.jump?.kind === 'exit';
  if (other.jump?.kind === 'exit') return;
  if (other.status !== taken.status && other.jump?.kind === taken.jump?.kind) taken.status = undefined;
  if (/^\S+\n\S+\n$/.test(other.stdout + taken.stdout) && releaseOf(other.stdout) !== releaseOf(taken.stdout))
    taken.stdout = `${UNKNOWN_OUTPUT}\n`;
  for (const name of new Set([...taken.variables.keys(), ...other.variables.keys()])) {
    const values = [taken.variables.get(name), other.variables.get(name)];
    if (values[0] === undefined) taken.session.maybeSet.add(name);
    // A `case` in a loop over unknown lines may set several variables, one in each iteration.
    const mayBeSet = values[0] === undefined && typeof values[1] === 'string' && hasUnknown(values[1]) && !other.shadowed.has(name);
    // A loop that looks for a suitable item of an unknown list may have found one.
    const mayBeFound = values[0] === '' && other.jump?.kind === 'break' && hasUnknown(contentOf(values[1]));
    if (mayBeFound) taken.variables.set(name, values[1]!);
    else if (mayBeSet || (values[0] !== values[1] && values.some((value) => isFlag(taken, name, value))))
      setVariable(taken, name, unknownValue(name));
  }
}

function selectsOtherNodes({ variables, session }: State, other: State): boolean {
  const namesNode = (value: Value | undefined): boolean =>
    splitWords(contentOf(value)).some((word) => resolveHost(session.context.inventory, word));
  return (
    !other.jump &&
    [...variables].some(([name, value]) => other.variables.get(name) !== value && [value, other.variables.get(name)].some(namesNode))
  );
}

const keyOf = ({ document }: RunbookStep): string =>
  JSON.stringify([document.action, document.nodes, document.command, document.component, document.workload]);

/** The steps that the taken branch has, and that one of the others lacks. */
function exclusiveSteps(taken: State, others: readonly State[]): RunbookStep[] {
  const effectOf = (step: RunbookStep): string => JSON.stringify([keyOf(step), pick(step.document, ['replicas', 'member', 'operation'])]);
  const effects = others.map((other) => new Set(allSteps(other).map(effectOf)));
  return allSteps(taken).filter((step) => effects.some((known) => !known.has(effectOf(step))));
}

function reportChoice(
  state: State,
  taken: State,
  others: readonly State[],
  at: FileSpan,
  isChain: boolean,
  values: readonly (string | undefined)[],
): void {
  const simulated = new Set(allSteps(taken).map(keyOf));
  const inputs = unknownInputs(state, state.guard);
  const options = varOptions(inputs);
  const advice = options ? `pass ${options} to choose a branch` : 'mark the branch that does not apply with "# premortem: skip"';
  const recoveries = endsInFailure(taken) ? [] : others.filter(endsInFailure);
  for (const [index, other] of others.entries()) {
    if (recoveries.includes(other)) {
      noteDiscardedRecovery(state, other, at);
      continue;
    }
    state.problems.push(...other.problems.filter(({ severity }) => severity === 'error'));
    const own =
      values[index] !== undefined && inputs.length === 1 ? `pass --var ${inputs[0]}=${values[index]} to choose this branch` : advice;
    for (const step of allSteps(other))
      if (isDisruptive(step) && !simulated.has(keyOf(step)))
        report(state, 'warning', 'this command may run, but another branch of its condition is simulated', own, step.at);
  }
  for (const other of others) if (other.jump) notePossibleJump(state, other, { at, advice, skipped: exclusiveSteps(taken, [other]) });
  // In `./prepare.sh && reboot`, the unrecognized command is reported, and its success goes without saying.
  const last = state.steps.at(-1);
  if (isChain && last?.document.action === 'run' && last.at.start >= at.start && last.at.end <= at.end) return;
  const isDifferent = (other: State): boolean =>
    (recoveries.includes(other) ? 0 : allSteps(other).length) !== allSteps(taken).length ||
    other.jump?.kind === 'continue' ||
    selectsOtherNodes(taken, other);
  const drains = (branch: State): boolean => allSteps(branch).some(isDrain);
  // The script may go on to stop a node that only the simulated branch has drained.
  const isDoubt = drains(taken) && !allSteps(taken).some(stopsHost) && others.some((other) => !other.jump && !drains(other));
  const message = 'this condition is known only at run time: the more disruptive branch is simulated';
  const continuing = others.filter(({ jump }) => !jump);
  const branch = exclusiveSteps(taken, continuing).map((step) => step.at);
  const prepares = branch.length > 0 && allSteps(taken).some(mayPrepare);
  if (isDoubt || prepares || others.some(isDifferent))
    report(state, 'info', message, isDoubt ? { advice, isDoubt, maySkipDrain: true } : { advice, branch, condition: state.guard }, at);
}

const changesWhatFollows = (taken: State, other: State): boolean =>
  other.jump
    ? taken.jump !== undefined && other.jump.kind !== taken.jump.kind
    : taken.jump !== undefined || [...other.variables].some(([name, value]) => taken.variables.get(name) !== value);

function explore(state: State, branches: readonly Branch[], at: FileSpan, isChain = false): Status {
  // `wait` in a branch needs the steps that ran beside the jobs.
  const shared = state.jobs[0]?.position ?? state.steps.length;
  const shift = (jobs: State['jobs'], by: number): State['jobs'] => jobs.map((job) => ({ ...job, position: job.position + by }));
  state.session.context.spend(at, (state.jobs.length + state.steps.length - shared) / 5);
  const place = placeOf(at);
  const forced = state.fails ? undefined : state.session.forced.get(place);
  const outcomes = branches.map((branch, index) => {
    const outcome = fork(state, { steps: state.steps.slice(shared), jobs: shift(state.jobs, -shared) });
    outcome.isTentative ||= state.failure !== undefined;
    outcome.status = branch(outcome);
    outcome.isTentative = state.isTentative;
    return {
      outcome,
      index,
      rank: [Number(hasFailedSince(outcome, state.failure)), Number(index === forced && !hasFailed(outcome)), ...rankOf(outcome, state)],
    };
  });
  outcomes.sort((a, b) => b.rank.map((value, index) => value - a.rank[index]!).find(Boolean) ?? 0);
  const taken = outcomes[0]!.outcome;
  const others = outcomes.slice(1).map(({ outcome }) => outcome);
  for (const { outcome, index } of outcomes.slice(1))
    if (!state.fails && !hasFailed(outcome) && changesWhatFollows(taken, outcome))
      state.session.alternatives.set(place, new Set(state.session.alternatives.get(place)).add(index));
  const isDecided = hasFailedSince(taken, state.failure) || (state.leavesLoop && leavesWithSuccess(taken));
  if (!isDecided) for (const other of others) forgetDifferences(taken, other);
  reportChoice(
    state,
    taken,
    others,
    at,
    isChain,
    outcomes.slice(1).map(({ index }) => branches[index]!.value),
  );
  mergeEffects(state, taken);
  const { steps, stdout, problems, observations } = state;
  steps.splice(shared, Infinity, ...taken.steps);
  Object.assign(state, taken, { steps, problems, observations, stdout: stdout + taken.stdout, jobs: shift(taken.jobs, shared) });
  if (others.some((other) => other.jump?.kind !== taken.jump?.kind)) state.guesses++;
  return state.status;
}

function guardedBy(state: State, condition: { readonly pos: number; readonly end: number }, run: () => Status): Status {
  const { guard, guardAt, outerGuard } = state;
  state.guardAt = spanOf(state, condition);
  state.outerGuard = guard;
  state.guard = textOf(state, condition);
  const status = run();
  state.guard = guard;
  state.guardAt = guardAt;
  state.outerGuard = outerGuard;
  return status;
}

export function runIf(state: State, node: Syntax.If, index = 0): Status {
  const { execute } = state.session;
  const arm = index === 0 ? node : node.elif[index - 1];
  if (!arm) return node.else ? execute(state, node.else) : 0;
  const earlier = state.history;
  const holds = succeeded(checkedStatus(state, runTested(state, arm.clause), () => spanOf(state, arm.clause)));
  if (state.jump) return state.status;
  const consequent: Branch = (inner) => execute(inner, arm.then);
  const alternative: Branch = (inner) => runIf(inner, node, index + 1);
  return guardedBy(state, arm.clause, () => {
    if (holds === undefined) return explore(state, [consequent, alternative], spanOf(state, arm.clause));
    const skipped = holds ? (node.elif[index] ?? node.else) : arm.then;
    const text = skipped ? textOf(state, { pos: skipped.pos, end: holds ? node.end : skipped.end }) : '';
    noteSkippedBranch(state, { text, earlier, run: holds ? alternative : consequent });
    return (holds ? consequent : alternative)(state);
  });
}

/** Runs `a && b || c` from the command at `index` on. */
export function runAndOr(state: State, node: Syntax.AndOr, index = 0): Status {
  const { commands, operators } = node;
  const command = commands[index]!;
  if (index === operators.length) return state.session.execute(state, command);
  const earlier = state.history;
  state.status = runTested(state, command);
  if (state.jump) return state.status;
  state.status = checkedStatus(state, state.status, () => spanOf(state, command));
  const after =
    (status: number): Branch =>
    (inner) => {
      const next = operators.indexOf(status === 0 ? '&&' : '||', index);
      return next < 0 ? status : runAndOr(inner, node, next + 1);
    };
  return guardedBy(state, command, () => {
    const { status } = state;
    if (status === undefined) return explore(state, [after(0), after(1)], spanOf(state, command), operators[index] === '&&');
    const skipped = operators.indexOf(status === 0 ? '||' : '&&', index);
    const text = skipped < 0 ? '' : textOf(state, { pos: commands[skipped + 1]!.pos, end: node.end });
    noteSkippedBranch(state, { text, earlier, run: after(Number(status === 0)) });
    return after(status)(state);
  });
}

export function runCase(state: State, node: Syntax.Case, from = 0, subject = expandText(state, node.word)): Status {
  const runItem = (inner: State, index: number): Status => {
    const item = node.items[index];
    const status = item ? inner.session.execute(inner, item.body) : 0;
    if (inner.jump) return status;
    if (item?.terminator === ';&') return runItem(inner, index + 1);
    return item?.terminator === ';;&' ? runCase(inner, node, index + 1, subject) : status;
  };
  const branches: Branch[] = [];
  for (let index = from; ; index++) {
    const matches = anyOf(node.items[index]?.pattern.map((pattern) => matchesPattern(state, subject, pattern)) ?? [true]);
    const value = node.items[index]?.pattern.find(({ text }) => /^[\w-]+$/.test(text))?.text;
    if (matches !== false) branches.push(Object.assign((inner: State) => runItem(inner, index), { value }));
    if (matches)
      return guardedBy(state, node.word, () =>
        branches.length === 1 ? branches[0]!(state) : explore(state, branches, spanOf(state, node.word)),
      );
  }
}
