import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import { isManifestRule } from '../../judge/manifests/judge.js';
import { INPUT_RULES } from '../../judge/rule/input-rules.js';
import type { RuleText } from '../../judge/rule/load.js';
import { loadPrepared } from '../../judge/rule/prepared.js';
import type { Rule, RuleProblem } from '../../judge/rule/rule.js';
import type { Example } from '../../report/rules/explain.js';
import type { RuleCase } from './cases.js';
import { CommandError } from '../errors.js';
import { readTextFile, normalizePath } from '../discovery/files.js';
import { unknownRuleMessage } from './unknown-rule.js';
import { describeSystemError } from '../system/error-message.js';
import { matches } from '../../model/suppression.js';

/** The loaded rules, and the problems of those that failed to load. */
export interface Ruleset {
  readonly rules: readonly Rule[];
  readonly problems: readonly RuleProblem[];
  /** The folder of each custom rule, by id. */
  readonly homes: ReadonlyMap<string, string>;
}

/**
 * Loads the built-in and custom rules, sorted by id. An invalid rule becomes a problem and does not affect the others. The rule parser is
 * imported only for custom rules, since the built-in ones are precompiled.
 */
export async function loadRuleset(folders: readonly string[]): Promise<Ruleset> {
  const bundled = loadPrepared((await import('premortem:rules')).default);
  if (folders.length === 0) return { rules: bundled, problems: [], homes: new Map() };
  const { loadRules } = await import('../../judge/rule/load.js');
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

/** Every valid rule id, including input rules and rules that do not load. */
export const knownRuleIds = ({ rules, problems }: Pick<Ruleset, 'rules' | 'problems'>): string[] => [
  ...[...rules, ...INPUT_RULES].map(({ id }) => id),
  ...problems.map(({ rule }) => rule),
];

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
  const content = readTextFile(file);
  if (typeof content !== 'string') throw new CommandError(`cannot read the ${what} ${file}: ${content.why}`);
  return content;
}

/** The rules that `only` selects. Throws a CommandError with a suggestion for an unknown id. A rule that failed to load is not unknown. */
export function selectRules(
  { rules, problems }: Pick<Ruleset, 'rules' | 'problems'>,
  only: readonly string[] | undefined,
): readonly Rule[] {
  if (only === undefined) return rules;
  const names = knownRuleIds({ rules, problems });
  for (const wanted of only) {
    if (!names.some((name) => matches(wanted, name))) {
      throw new CommandError(unknownRuleMessage(wanted, names), 'premortem rules lists them');
    }
  }
  return rules.filter(({ id }) => only.some((wanted) => matches(wanted, id)));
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

/** The rules to apply, and what a worker thread needs to load the same. */
export interface RuleSelection {
  readonly rules: readonly Rule[];
  readonly folders: readonly string[];
  readonly only: readonly string[] | undefined;
}

/** The selected rules that judge plans. Manifest rules are applied to a repository instead. */
export const planRules = (ruleset: Ruleset, only: readonly string[] | undefined): RuleSelection => ({
  rules: selectRules(ruleset, only).filter((rule) => !isManifestRule(rule)),
  folders: [...new Set(ruleset.homes.values())],
  only,
});
