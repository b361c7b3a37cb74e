/** Conditions: `if`, `case`, `&&` and `||`. */
import type { Syntax } from '../../../source/shell.js';
import { checkedStatus } from './checks.js';
import { expandText } from './expand.js';
import { type Branch, explore } from './explore.js';
import { type Check, connectsToHost, noteSkippedBranch } from './failures/recoveries.js';
import { type Executable, scoped, spanOf, type State, type Status, succeeded, textOf } from './state.js';
import { anyOf, matchesPattern } from './tests.js';
import { noteCompared, noteTested, wordOfGlob } from './environment.js';

export function runTested(state: State, node: Executable): Status {
  const status = scoped(state, { isTested: true, suspendsErrexit: true }, () => state.session.execute(state, node));
  if (node.type === 'CompoundList') state.session.provenance.addLastStatus();
  noteTested(state);
  return status;
}

function guardedBy(state: State, condition: { readonly pos: number; readonly end: number }, run: () => Status): Status {
  const { guard, guardAt, outerGuard } = state;
  state.guardAt = spanOf(state, condition);
  state.outerGuard = guard;
  state.guard = textOf(state, condition);
  state.session.provenance.dropOutputs();
  const status = run();
  state.guard = guard;
  state.guardAt = guardAt;
  state.outerGuard = outerGuard;
  return status;
}

const ASSIGNS = /(?:^|[\s;{(])\w+(?:\[[^\]]*\])?\+?=/;

/** A host may refuse a connection although the cluster shows it as running. That matters here if the branch for it sets a variable. */
const mayBeRefused = (state: State, check: Check): boolean =>
  connectsToHost(state, check) && !state.fails && !state.leavesLoop && ASSIGNS.test(check.text);

export function runIf(state: State, node: Syntax.If, index = 0): Status {
  const { execute } = state.session;
  const arm = index === 0 ? node : node.elif[index - 1];
  if (!arm) return node.else ? execute(state, node.else) : 0;
  const earlier = state.history;
  const observed = state.observations.length;
  const holds = succeeded(checkedStatus(state, runTested(state, arm.clause), () => spanOf(state, arm.clause)));
  if (state.jump) return state.status;
  const consequent: Branch = (inner) => execute(inner, arm.then);
  const alternative: Branch = (inner) => runIf(inner, node, index + 1);
  return guardedBy(state, arm.clause, () => {
    const skipped = holds ? (node.elif[index] ?? node.else) : arm.then;
    const text = skipped ? textOf(state, { pos: skipped.pos, end: holds ? node.end : skipped.end }) : '';
    const check = { text, earlier, observed };
    if (holds === undefined || mayBeRefused(state, check)) return explore(state, [consequent, alternative], spanOf(state, arm.clause));
    noteSkippedBranch(state, { ...check, run: holds ? alternative : consequent });
    return (holds ? consequent : alternative)(state);
  });
}

/** Runs `a && b || c` from the command at `index` on. */
export function runAndOr(state: State, node: Syntax.AndOr, index = 0): Status {
  const { commands, operators } = node;
  const command = commands[index]!;
  if (index === operators.length) return state.session.execute(state, command);
  const earlier = state.history;
  const observed = state.observations.length;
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
    const skipped = operators.indexOf(status === 0 ? '||' : '&&', index);
    const text = skipped < 0 ? '' : textOf(state, { pos: commands[skipped + 1]!.pos, end: node.end });
    const check = { text, earlier, observed };
    if (status === undefined || mayBeRefused(state, check))
      return explore(state, [after(0), after(1)], spanOf(state, command), operators[index] === '&&');
    noteSkippedBranch(state, { ...check, run: after(Number(status === 0)) });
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
  noteTested(state);
  noteCompared(
    state,
    subject,
    node.items.flatMap(({ pattern }) => pattern.map(({ value }) => wordOfGlob(value))),
  );
  const branches: Branch[] = [];
  for (let index = from; ; index++) {
    const matches = anyOf(node.items[index]?.pattern.map((pattern) => matchesPattern(state, subject, pattern)) ?? [true]);
    const value = node.items[index]?.pattern.find(({ text }) => /^[\w-]+$/.test(text))?.text;
    const patterns = node.items[index]?.pattern.map((word) => word.value) ?? ['*'];
    if (matches !== false) branches.push(Object.assign((inner: State) => runItem(inner, index), { value, patterns }));
    if (matches)
      return guardedBy(state, node.word, () =>
        branches.length === 1 ? branches[0]!(state) : explore(state, branches, spanOf(state, node.word)),
      );
  }
}
