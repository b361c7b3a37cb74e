/** In a loop over nodes, `[ "$node" = "$CHOSEN" ]` holds in one iteration at most. */
import { assign, type Each, onStatus, type Part } from '../../../../model/procedure.js';
import { showUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import type { State } from '../state.js';
import { namesIn, valueText } from './conditions.js';
import { NEVER } from './joins.js';
import { emit, type Notes, notesOf } from './recording.js';

type Selection = Notes['selections'][number];

/** In `[[`, a variable on the right is a pattern unless it is quoted. */
const EQUALITY = /^(?:\[\[(?!.*= \$)|\[|test) "?(\$\{?\w+\}?|[\w.-]+)"? (!?)==? "?(\$\{?\w+\}?|[\w.-]+)"?(?: \]\]?)?$/;

/** Call it after a test. It ends the paths on which the words are equal in a second iteration. */
export function noteSelection(state: State, text: string): void {
  const [, left, negation, right] = EQUALITY.exec(text) ?? [];
  const { items } = state.recording!;
  if (left === undefined || items.length === 0) return;
  const valueOfWord = (word: string): string => namesIn(word).map((name) => valueText(state, name) ?? unknownValue(name))[0] ?? word;
  const operands = [left, right!].map(valueOfWord);
  const name = operands.join(' = ');
  notesOf(state).selections.push({ name, operands, items });
  const equal: Part = { kind: 'branch', on: name, arms: [{ value: 'earlier', parts: [NEVER] }, { parts: [assign(name, 'now')] }] };
  emit(state, negation ? onStatus([], [equal]) : onStatus([equal], []));
}

/** The loop, with the parts that remember which iteration each test has selected. `changing` has the variables that it assigns. */
export function withSelections(state: State, each: Each, selections: readonly Selection[], changing: ReadonlySet<string>): Part[] {
  const isConstant = (operand: string): boolean => !unknownNames(operand).some((name) => changing.has(name));
  /** Two lines with several fields may have one of them in common. */
  function selectsNode({ operands, items }: Selection): boolean {
    const [item = '', otherField] = items.slice(state.recording!.items.length).map(unknownValue);
    return otherField === undefined && operands.includes(item) && operands.some(isConstant) && each.nodes.includes(showUnknown(item));
  }
  const names = [...new Set(selections.filter(selectsNode).map(({ name }) => name))];
  const aging = names.map((on): Part => ({ kind: 'branch', on, arms: [{ value: 'now', parts: [assign(on, 'earlier')] }, { parts: [] }] }));
  const reset = names.map((name) => assign(name, 'never'));
  return [...reset, { ...each, body: [...aging, ...each.body] }, ...reset];
}
