import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import type { RuleText } from '../../engine/judge/rule/load.js';
import { loadPrepared } from '../../engine/judge/rule/prepared.js';
import type { Example } from '../../report/rules/explain.js';
import type { RuleCase } from './cases.js';
import { CommandError } from '../../model/command-error.js';
import { readOwnFile, normalizePath } from '../discovery/files.js';
import { describeSystemError } from '../system/error-message.js';
import type { Ruleset } from '../../engine/judge/rule/ruleset.js';

/**
 * Loads the built-in and custom rules, sorted by id. An invalid rule becomes a problem and does not affect the others. The rule parser is
 * imported only for custom rules, since the built-in ones are precompiled.
 */
export async function loadRuleset(folders: readonly string[]): Promise<Ruleset> {
  const bundled = loadPrepared((await import('premortem:rules')).default);
  if (folders.length === 0) return { rules: bundled, problems: [], homes: new Map() };
  const { loadRules } = await import('../../engine/judge/rule/load.js');
  const texts = [...new Set(folders)].map((folder) => ({ folder, rules: readRuleTexts(folder) }));
  const { rules, problems } = loadRules(
    texts.flatMap((one) => one.rules),
    bundled,
  );
  return {
    rules: [...bundled, ...rules].sort((a, b) => (a.id < b.id ? -1 : 1)),
    problems,
    homes: new Map(texts.flatMap((one) => one.rules.map(({ id }) => [id, one.folder] as const))),
  };
}

/** A rule's `bad.yaml` or `good.yaml`. The built-in examples are a separate chunk, because only `explain` shows them. */
export async function ruleExample(id: string, name: string, homes: Ruleset['homes']): Promise<Example | undefined> {
  const home = homes.get(id);
  if (home !== undefined) {
    const own = casesIn(home).find(({ rule, file }) => rule === id && file.endsWith(`/${name}`));
    return own && { name, text: own.text };
  }
  const text = (await import('premortem:examples')).default[`${id}/${name}`];
  return text === undefined ? undefined : { name, text };
}

export async function bundledCases(): Promise<readonly RuleCase[]> {
  const files = (await import('premortem:examples')).default;
  return Object.entries(files).map(([name, content]) => ({ rule: dirname(name), file: `rules/${name}`, text: content }));
}

/** The test cases in a folder of custom rules. Throws a CommandError if one cannot be read. */
export function casesIn(folder: string): RuleCase[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(normalizePath).sort();
  const rules = new Set(names.filter((name) => /(^|\/)rule\.yaml$/.test(name)).map(dirname));
  const above = aboveOf(folder, names);
  return names
    .filter((name) => rules.has(dirname(name)) && /(^|\/)(bad|good)[^/]*\.yaml$/.test(name))
    .map((name) => {
      const file = normalizePath(join(folder, name));
      return { rule: idOf(join(above, dirname(name), 'rule.yaml')), file, text: readWithin(folder, file, 'case') };
    });
}

/** Throws a CommandError if the file is unreadable, or a link that leaves its folder, because its content could be printed. */
function readWithin(folder: string, file: string, what: string): string {
  if (existsSync(file) && !realpathSync(file).startsWith(`${realpathSync(folder)}${sep}`))
    throw new CommandError(`the ${what} ${file} is a link to a file outside ${folder}: it is not read`);
  const content = readOwnFile(file);
  if (typeof content !== 'string') throw new CommandError(`cannot read the ${what} ${file}: ${content.why}`);
  return content;
}

/** A rule's id is its folder below the rules. */
function idOf(file: string): string {
  return normalizePath(file).replace(/\/?rule\.yaml$/, '');
}

/** The prefix of the rule ids in a folder: empty, or area/hazard if the folder is a single rule. */
const aboveOf = (folder: string, names: readonly string[]): string =>
  names.includes('rule.yaml') ? resolve(folder).split(sep).slice(-2).join('/') : '';

/** Reads a folder of custom rules. Throws a CommandError if it is unreadable or has none. */
function readRuleTexts(folder: string): RuleText[] {
  let names: string[];
  try {
    names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(normalizePath);
  } catch (error) {
    throw new CommandError(`cannot read the rules in ${folder}: ${describeSystemError(error)}`);
  }
  const found = names.filter((name) => /(^|\/)rule\.yaml$/.test(name)).sort();
  if (found.length === 0) throw new CommandError(`there is no rule in ${folder}: expected area/hazard/rule.yaml`);
  const above = aboveOf(folder, found);
  return found.map((name) => {
    const file = normalizePath(join(folder, name));
    return { id: idOf(join(above, name)), file, text: readWithin(folder, file, 'rule') };
  });
}
