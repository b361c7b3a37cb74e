/** One interface for `for`, `select`, `while` and `until`. */
import { hasUnknown, type Syntax, unknownValue } from '../../../source/shell.js';
import type { FileSpan } from '../runbook.js';
import { negate, splitLines } from '../text/evaluation.js';
import { calculate } from './arithmetic.js';
import { runTested } from './branches.js';
import { expandText } from './expand.js';
import { matchingFiles } from './globs.js';
import { spanOf, type State, succeeded, textOf } from './state.js';
import { emptyInputs, setItem } from './unknowns.js';
import { entriesOf, givenValue, inputFor, mayBeEmpty } from './variables.js';
import { inputOf } from './streams.js';
import { noteTested } from './environment.js';

export type LoopNode = Syntax.For | Syntax.Select | Syntax.ArithmeticFor | Syntax.While;

export interface Loop {
  readonly node: LoopNode;
  readonly at: FileSpan;
  /** Prepares the iteration with this index, and says whether it runs. */
  readonly enter: (state: State, index: number) => boolean | undefined;
  readonly items?: readonly string[];
  /** It reads a list or an input that is unknown, so it may run any number of times. */
  readonly isOverUnknown?: boolean;
  readonly mayPoll: boolean;
  /** It counts attempts, and can be left early. */
  readonly mayRetry: boolean;
}

function noteEmptyLoop(state: State, node: LoopNode, list: string): void {
  noteTested(state);
  if (!state.fails) state.session.emptyLoops.push({ at: spanOf(state, node), inputs: /\$\(|`/.test(list) ? [] : emptyInputs(state, list) });
}

/** An item that is unknown as a whole stands for any number of items. */
const isUnknownList = (items: readonly string[]): boolean => items.some(mayBeEmpty);

export function loopOf(state: State, node: LoopNode): Loop {
  const text = textOf(state, node);
  const isGeneric = node.type === 'While' && /\$\{?@/.test(textOf(state, node.clause));
  const at = (isGeneric && state.caller) || spanOf(state, { pos: node.pos, end: node.pos + text.split('\n', 1)[0]!.trimEnd().length });
  const retries = /\bsleep\b/.test(text) && /\b(?:break|return|exit)\b/.test(text);
  const canLeave = /\b(?:break|return(?! +[1-9]))\b/.test(text);
  state.at = at;
  if (node.type === 'While') {
    const clause = textOf(state, node.clause);
    if (inputOf(state)?.trim() === '' && /\bread\s/.test(clause)) noteEmptyLoop(state, node, '');
    const enter = (inner: State): boolean | undefined => {
      const holds = succeeded(runTested(inner, node.clause));
      return node.kind === 'while' ? holds : negate(holds);
    };
    return {
      node,
      at,
      enter,
      isOverUnknown: /\bread\s/.test(clause) && isUnknownList(splitLines(inputOf(state) ?? '')),
      mayPoll: !/\b(?:read|getopts)\s|\$#/.test(clause),
      mayRetry: canLeave && /attempt|retr[iy]|tries/i.test(clause),
    };
  }
  if (node.type === 'ArithmeticFor') {
    const enter = (inner: State, index: number): boolean | undefined => {
      calculate(inner, index === 0 ? node.initialize : node.update, expandText);
      return node.test ? negate(succeeded(calculate(inner, node.test, expandText))) : true;
    };
    return { node, at, enter, mayPoll: retries, mayRetry: canLeave };
  }
  const name = node.name.value;
  const listed =
    node.type === 'Select'
      ? [unknownValue(name)]
      : node.wordlist
        ? node.wordlist.flatMap((word) => matchingFiles(state, word))
        : state.args;
  const given = listed.some(hasUnknown) && givenValue(state, inputFor(state, name, listed), new Map());
  const items = given ? [...entriesOf(given).values()] : listed;
  if (items.length === 0) noteEmptyLoop(state, node, text.split(/[;\n]/, 1)[0]!.slice(node.name.end - node.pos));
  const enter = (inner: State, index: number): boolean => {
    if (index < items.length) setItem(inner, name, items[index]!);
    return index < items.length;
  };
  const counts = items.length > 1 && items.every((item) => /^\d+$/.test(item));
  const isOverUnknown = node.type === 'For' && isUnknownList(items);
  return { node, at, enter, items, isOverUnknown, mayPoll: retries && counts, mayRetry: canLeave && counts };
}

/** Runs the body once, and says whether it leaves the loop. A `break` stays pending. */
export function runBody(state: State, { node }: Loop): boolean {
  state.session.execute(state, node.body);
  if (state.jump?.kind === 'continue' && state.jump.levels === 1) state.jump = undefined;
  return state.jump !== undefined;
}
