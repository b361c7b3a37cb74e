/** A script may call the function that its first argument names, as in `"$@"` and `"cmd_$1"`. */
import { hasUnknown, replaceUnknown, type SimpleCommand, unknownNames, visitShell } from '../../../../source/shell.js';
import { callFunction } from '../calls.js';
import type { State, Status } from '../state.js';
import { hasOpenEnd, shifted } from './arguments.js';
import { branch } from './joins.js';
import { notesOf } from './recording.js';

/** The words with which a script may call a function itself, also through a wrapper or a trap. */
function calledNames({ script, session }: State): ReadonlySet<string> {
  const names = new Set<string>();
  for (const statement of [script, ...session.scripts.values()].flatMap(({ statements }) => statements))
    visitShell(statement, (node) => {
      if (node.type !== 'Command' || /^(?:echo|kubectl)$/.test(node.name?.value ?? 'echo')) return;
      for (const word of [node.name!, ...node.suffix]) if ('value' in word) names.add(String(word.value));
    });
  return names;
}

/** The functions that a word may name, by the value that selects each. Without a prefix, the helpers of other functions are left out. */
function functionsFor(state: State, word: string, subject: string): Map<string, string> {
  const [prefix = '', suffix = ''] = replaceUnknown(word, () => '\0').split('\0');
  const names = [...state.functions.keys()].filter((name) => name.startsWith(prefix) && name.endsWith(suffix));
  const byValue = (name: string): [string, string] => [name.slice(prefix.length, name.length - suffix.length), name];
  if (prefix + suffix !== '') return new Map(names.map(byValue));
  // The command that is passed for a drained node is the work.
  if (!/^arguments?_1$/.test(subject) || notesOf(state).isCordoned) return new Map();
  return new Map([...new Set(names).difference(calledNames(state))].map(byValue));
}

/** Undefined if the command names no function in that way. */
export function followSubcommand(state: State, { words }: SimpleCommand): { status: Status } | undefined {
  const [word = '', ...rest] = words;
  const [subject, other] = hasUnknown(word) ? unknownNames(word) : [];
  if (subject === undefined || other !== undefined || notesOf(state).facts.has(subject)) return undefined;
  const args = hasOpenEnd([word]) ? shifted([word], 1) : rest;
  const ways = [...functionsFor(state, word, subject)].map(([value, name]) => ({
    values: [value],
    run: (arm: State): Status => callFunction(arm, arm.functions.get(name)!, args),
  }));
  if (ways.length === 0) return undefined;
  const on = subject.replace('arguments_', 'argument_');
  return { status: branch(state, { on, isChoice: true }, false, ways) };
}
