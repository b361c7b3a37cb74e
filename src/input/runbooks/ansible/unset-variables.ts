/**
 * Finds the variables that a task needs, and that the playbook sets only for other hosts, in another play or under another name.
 * Ansible then fails with an undefined variable. Any other undefined variable may come from `-e`, or from an inventory that is not at hand.
 */
import { memoize } from '../../../model/memoize.js';
import { distance } from '../../../source/nearest.js';
import { isUnset } from './inputs.js';
import type { Environment } from './jinja/evaluate.js';
import { OpenMapping, textOf } from './jinja/values.js';
import type { Run, Target, TaskScope, UnsetUse } from './state.js';
import type { Task } from './task.js';

interface Explanation {
  readonly cause: string;
  readonly repair: string;
}

/** The project's own choice: shorter names differ by two letters without being typing errors. */
const MIN_TYPO_LENGTH = 8;
const MAX_TYPO_EDITS = 2;

/** The names that a task has looked up in vain. */
export const undefinedIn = memoize((_: Environment) => new Set<string>());

const mention = (name: string, rest = ''): RegExp => new RegExp(String.raw`(?<![\w.'"])${name}\b${rest}`, 'g');
const RESULT_FIELD = String.raw`(?:\.(?:stdout|stderr|rc|stat)(?:_lines)?\b| is (?:not )?(?:changed|failed|succeeded)\b)`;
const PROVISION = String.raw`[\w.[\]'"]*\s*(?:\|\s*(?:default|d|mandatory)\b|is (?:not )?(?:un)?defined)`;

/** Under an unknown condition, only that condition is certain to be evaluated. Call it after the module has read its arguments. */
export function noteUnsetVariables(task: Task, { batch }: TaskScope, target: Target, environment: Environment): void {
  const { uses, playVariables } = batch.run.unset;
  if (batch.hosts[0] === batch.playHosts[0]) for (const layer of batch.variables) playVariables.add(layer);
  const [condition] = target.assumptions;
  for (const name of undefinedIn(environment)) {
    if (!/^\w+$/.test(name)) continue;
    const text = condition ?? (textOf(task.args).match(/\{\{.*?\}\}/g) ?? []).join();
    const isNeeded = condition === undefined ? mention(name).test(text) : /^(?:not\b|[( ])*(\w+)/.exec(text)?.[1] === name;
    if (!isNeeded || / if |\{%/.test(condition ?? textOf(task.args))) continue;
    const isOfResult = mention(name, RESULT_FIELD).test(text);
    uses.getOrInsert(name, { name, host: target.host, at: task.at, isOfResult, playVariables: batch.variables });
  }
}

const withoutSeparators = (name: string): string => name.replaceAll('_', '').toLowerCase();

function isMisspelling(name: string, other: string): boolean {
  if (name.replaceAll(/\D/g, '') !== other.replaceAll(/\D/g, '')) return false;
  const edits = distance(withoutSeparators(name), withoutSeparators(other), MAX_TYPO_EDITS);
  return edits <= (name.length >= MIN_TYPO_LENGTH ? MAX_TYPO_EDITS : 0);
}

/** A variable that the same file sets, and that it never reads. */
function otherName({ name, host, isOfResult, playVariables }: UnsetUse, run: Run, text: string): string | undefined {
  const { facts } = run.host(host);
  const results = [...facts.keys()].filter((key) => facts.get(key) instanceof OpenMapping);
  const candidates = isOfResult ? results : [...facts.keys(), ...playVariables.flatMap(Object.keys)];
  const unread = candidates.filter((key) => /^\w+$/.test(key) && text.match(new RegExp(String.raw`\b${key}\b`, 'g'))?.length === 1);
  return unread.find((key) => isMisspelling(name, key)) ?? (isOfResult ? unread.at(-1) : undefined);
}

function explain(use: UnsetUse, run: Run): Explanation | undefined {
  const { name, host, at, isOfResult } = use;
  const { playVariables, lacksFiles } = run.unset;
  const text = run.context.files.read(at.file) ?? '';
  if (run.host(host).facts.has(name) || mention(name, PROVISION).test(text)) return undefined;
  const owner = [...run.inventory.hosts.keys(), 'localhost'].find((other) => run.host(other).facts.has(name));
  const isRegistered = owner !== undefined && run.host(owner).facts.get(name) instanceof OpenMapping;
  if (!isRegistered && !isOfResult && (run.inventory.isDerived || lacksFiles)) return undefined;
  if (owner !== undefined)
    return { cause: 'it is set only for other hosts', repair: `read it from the host that has it, as hostvars[HOST].${name}` };
  if ([...playVariables].some((layer) => Object.hasOwn(layer, name) && !isUnset(layer[name])))
    return { cause: 'the vars of another play do not apply here', repair: 'set it in this play too, or in group_vars' };
  const isSetInFile = new RegExp(String.raw`register: *['"]?${name}\b|\b${name} *[:=](?!=)`).test(text);
  const other = isSetInFile ? undefined : otherName(use, run, text);
  return other === undefined ? undefined : { cause: `the playbook sets only ${other}`, repair: 'use the same name in both places' };
}

export function reportUnsetVariables(run: Run): void {
  for (const use of run.unset.uses.values()) {
    const { cause, repair } = explain(use, run) ?? {};
    if (repair === undefined) continue;
    const message = `this task fails because ${use.name} is undefined: ${cause}`;
    run.context.report({ at: use.at, severity: 'warning', message, advice: '', repair });
  }
}
