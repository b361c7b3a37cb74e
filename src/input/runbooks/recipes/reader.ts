/** Reads a Taskfile, justfile or Makefile that is named as a plan. The arguments after `--` are those of `task`, `just` or `make`. */
import { firstOf } from '../../../model/list.js';
import { escapeRegex } from '../../../model/regex.js';
import { shellWord } from '../../../model/shell-words.js';
import { recordOf } from '../../../model/values.js';
import { firstLine } from '../../../source/lines.js';
import { baseName } from '../../../source/paths.js';
import { shellComments } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import type { Input } from '../../read/fragment.js';
import { leavesOf } from '../groups.js';
import { type RunbookContext, RunbookError, type RunbookReader, type RunbookStep } from '../runbook.js';
import { readScript } from '../shell/reader.js';

interface Runner {
  readonly name: RegExp;
  readonly call: string;
  readonly noun: string;
  /** A recipe of another file is listed by its prefix. */
  readonly recipesIn: (input: Input) => readonly string[];
}

const MAX_LISTED = 30;

function tasksIn({ file, text }: Input): string[] {
  const { documents, problems } = parseYaml(file, text);
  if (problems[0]) throw new RunbookError({ file, ...problems[0].span }, problems[0].message);
  const { tasks, includes } = recordOf(documents[0]);
  const own = Object.entries(recordOf(tasks)).filter(([, task]) => recordOf(task)['internal'] !== true);
  return [...own.map(([name]) => name), ...Object.keys(recordOf(includes)).map((prefix) => `${prefix}:*`)];
}

/** A recipe whose name starts with `_` is private (casey/just, README.md). */
function recipesIn({ text }: Input): string[] {
  const recipes = text.matchAll(/^@?([a-z][\w-]*)(?:[ \t](?:[^:\n]|:(?=[^\n:=]*["'])){0,500})?:(?!=)/gim);
  const modules = text.matchAll(/^mod\?? +([\w-]+)/gm);
  return [...[...recipes].map(([, name]) => name!), ...[...modules].map(([, name]) => `${name}::*`)];
}

/** Special targets such as `.PHONY` and pattern rules are left out. */
function targetsIn({ text }: Input): string[] {
  const rules = text.matchAll(/^(\w[\w./ -]{0,500}?) *::?(?![:=])/gm);
  return [...rules].flatMap(([, names]) => names!.split(/ +/));
}

const RUNNERS: readonly Runner[] = [
  { name: /^(?:[\w.-]+\.)?taskfile(?:[._-][\w.-]+)?\.ya?ml$/i, call: 'task --taskfile', noun: 'task', recipesIn: tasksIn },
  { name: /^\.?justfile$|\.just$/i, call: 'just --justfile', noun: 'recipe', recipesIn },
  { name: /^(?:GNU)?makefile$|\.mk$/i, call: 'make -f', noun: 'target', recipesIn: targetsIn },
];

const runnerOf = (file: string): Runner | undefined => RUNNERS.find(({ name }) => name.test(baseName(file)));

/** The name in the line that defines a recipe. */
function definitionOf(name: string, text: string): Span | undefined {
  const match = new RegExp(`(?<=^[ @]{0,8})${escapeRegex(name)}(?=:|[ \\t].{0,500}:)`, 'm').exec(text);
  return match ? { start: match.index, end: match.index + name.length } : undefined;
}

function readRecipe(input: Input, context: RunbookContext): readonly RunbookStep[] {
  const { file, text } = input;
  const { call, noun, recipesIn: list } = runnerOf(file)!;
  const at = { file, ...firstLine(text) };
  const recipes = [...new Set(list(input))];
  const choice = recipes.length > 0 ? `name one of these after --: ${firstOf(recipes, MAX_LISTED)}` : `it has no ${noun}s`;
  if (context.args.length === 0) throw new RunbookError(at, `no ${noun} of this file is named; ${choice}`);
  const command = [call, ...[`./${baseName(file)}`, ...context.args].map(shellWord)].join(' ');
  const asked = context.args.find((word) => recipes.includes(word));
  const definition = asked === undefined ? undefined : definitionOf(asked, text);
  const steps = readScript({ file, text: command }, () => ({ ...at, ...definition }), context);
  const isUnread = leavesOf(steps).some(({ document }) => String(document.command).startsWith(call));
  if (isUnread && asked === undefined && !context.args.some((word) => word.includes(':')))
    throw new RunbookError(at, `the arguments name no ${noun} of this file; ${choice}`);
  return steps;
}

export const recipeReader: RunbookReader = {
  format: 'recipes',
  needsArguments: true,
  accepts: ({ file }) => runnerOf(file) !== undefined,
  comments: ({ file, text }) => (/\.ya?ml$/.test(file) ? parseYaml(file, text).source.comments() : shellComments(text)),
  read: readRecipe,
};
