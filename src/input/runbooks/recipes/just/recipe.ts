/** Runs a recipe of a justfile with its dependencies (casey/just, README.md). */
import type { TextSpan, Span } from '../../../../source/source.js';
import type { FileSpan } from '../../runbook.js';
import { splitWords } from '../../text/evaluation.js';
import type { Command, Host } from '../host.js';
import { directoryOf, environmentOf, evaluate, type JustScope, settingOf, shellOptions, variable } from './evaluate.js';
import type { Dependency, Line, Recipe } from './justfile.js';
import { hasAttribute, isSet, type Module, PLATFORM, takeTarget } from './modules.js';

export interface Invocation {
  readonly module: Module;
  readonly recipe: Recipe;
  /** The arguments for each parameter; none if its default applies. */
  readonly args: readonly (readonly string[])[];
}

export interface Run {
  readonly host: Host;
  /** A recipe runs only once with the same arguments. */
  readonly done: Set<string>;
  readonly skipsDependencies: boolean;
}

const ATTRIBUTES =
  /^(?:arg|confirm|default|doc|env|exit-message|extension|group|metadata|no-cd|no-exit-message|no-quiet|parallel|positional-arguments|private|script|shell|working-directory)$/;

/** Removes the arguments of a recipe from the start of `words`. */
export const takeArguments = ({ parameters }: Recipe, words: string[], given = new Map<string, string | undefined>()): string[][] =>
  parameters.map(({ name, variadic }) => (given.has(name) ? [given.get(name) ?? []].flat() : words.splice(0, variadic ? Infinity : 1)));

/** Variables are evaluated before any recipe runs, whether it uses them or not. */
function evaluateVariables(host: Host, module: Module): void {
  if (module.parent) evaluateVariables(host, module.parent);
  host.spend(module.variables.size / 50);
  for (const [name, { isExported, at }] of module.variables)
    if (isExported || isSet(module, 'export') || !isSet(module, 'lazy')) variable({ host, module, parameters: new Map() }, name, at);
}

function bind(host: Host, { module, recipe, args }: Invocation): JustScope {
  const parameters = new Map<string, string>();
  const scope = { host, module, parameters, recipeName: recipe.name };
  for (const [index, { name, variadic, fallback }] of recipe.parameters.entries()) {
    const given = args[index]!;
    if (given.length === 0 && !fallback && variadic !== '*') host.refuse(recipe.at, `the argument ${name} is missing`);
    parameters.set(name, host.named(name, given.length === 0 && fallback ? evaluate(scope, fallback) : given.join(' ')));
  }
  return scope;
}

const expand = (scope: JustScope, line: Line): TextSpan[] =>
  line.map((part) => ('text' in part ? part : { text: evaluate(scope, part.expression), start: part.start, end: part.end }));
const textOf = (line: Line | undefined): string => (line?.[0] && 'text' in line[0] ? line[0].text : '');
const newlineAfter = (pieces: readonly TextSpan[], { end }: Span = pieces.at(-1) ?? { start: 0, end: 0 }): TextSpan => ({
  text: '\n',
  start: end,
  end,
});

function withoutStart([first, ...rest]: Line, pattern: RegExp): Line {
  if (!first || !('text' in first)) return first ? [first, ...rest] : [];
  const text = first.text.replace(pattern, '');
  return [{ text, start: first.start + first.text.length - text.length, end: first.end }, ...rest];
}

/** Joins continued lines. A comment stays with the line below it, to which it may apply. */
function logicalLines(body: readonly Line[]): { readonly line: Line; readonly ignoresFailure: boolean }[] {
  const lines: { line: Line[number][]; ignoresFailure: boolean }[] = [];
  let comments: Line[number][] = [];
  let continues = false;
  for (const line of body) {
    const last = line.at(-1);
    if (!continues && (!last || /^@?\s*#/.test(textOf(line)))) {
      if (last) comments = [...withoutStart(line, /^@/), newlineAfter([], last)];
      continue;
    }
    if (!continues) lines.push({ line: comments, ignoresFailure: /^@?-/.test(textOf(line)) });
    const parts = lines.at(-1)!.line;
    for (const part of withoutStart(line, continues ? /^\s+/ : /^(?:@-?|-@?)/)) parts.push(part);
    const end = parts.at(-1);
    comments = [];
    continues = last !== undefined && end !== undefined && 'text' in end && end.text.endsWith('\\');
    if (continues && end && 'text' in end) parts.splice(-1, 1, { text: end.text.slice(0, -1), start: end.start, end: end.end - 1 });
  }
  return lines;
}

function runBody(scope: JustScope, { module, recipe, args }: Invocation, isLast: boolean): void {
  const { host, parameters } = scope;
  const { body, at } = recipe;
  const attributes = (name: string): string[][] =>
    recipe.attributes.filter((item) => item.name === name).map((item) => item.args.map((arg) => evaluate(scope, arg)));
  const applies = (name: string): boolean => hasAttribute(recipe, name) || isSet(module, name);
  const environment = environmentOf(scope);
  for (const { name, isExported } of recipe.parameters)
    if (isExported || isSet(module, 'export')) environment.set(name, parameters.get(name)!);
  for (const [name = '', value = ''] of attributes('env')) environment.set(name, value);
  const positional = recipe.parameters.flatMap(({ name, variadic, fallback }, index) =>
    variadic && (args[index]!.length > 0 || !fallback) ? args[index]! : parameters.get(name)!,
  );
  const folder = attributes('working-directory')[0]?.[0];
  const shared: Omit<Command, 'pieces' | 'options'> = {
    locate: (span): FileSpan => ({ file: at.file, ...span }),
    directory: folder === undefined && applies('no-cd') ? host.directory : host.pathIn(directoryOf(scope), folder ?? '.'),
    environment,
    args: applies('positional-arguments') ? positional : [],
  };
  host.spend(body.length / 10);
  const hasShebang = textOf(body[0]).startsWith('#!');
  if (hasShebang || hasAttribute(recipe, 'script') || (isSet(module, 'default-script') && !hasAttribute(recipe, 'shell'))) {
    const lines = body.filter((line) => line.length > 0).map((line) => expand(scope, line));
    const shebang = hasShebang ? lines[0]!.map(({ text }) => text).join('') : '';
    const interpreter = [attributes('script')[0], splitWords(shebang.slice(2)), settingOf(scope, 'script-interpreter')];
    const options = shellOptions(host, interpreter.find((words) => words?.length) ?? ['sh', '-eu'], at);
    if (lines.length > 0) host.run({ ...shared, pieces: lines.flatMap((line) => [...line, newlineAfter(line)]), options, isLast });
    return;
  }
  const lines = logicalLines(body);
  for (const [index, { line, ignoresFailure }] of lines.entries()) {
    const pieces = expand(scope, line);
    const options = shellOptions(host, settingOf(scope, 'shell') ?? ['sh'], at);
    // The status of a line is that of its last command, and a failed line stops just.
    if (!pieces.some(({ text }) => text.includes(';'))) options.push('errexit');
    host.run({ ...shared, pieces, options, ignoresFailure, isLast: isLast && index === lines.length - 1 });
  }
}

function runDependencies(run: Run, scope: JustScope, recipe: Recipe, dependencies: readonly Dependency[]): void {
  const { host } = run;
  if (run.skipsDependencies) return;
  const branches = dependencies.map(({ path, args }) => {
    const target = takeTarget(host, scope.module, [...path]);
    if (!target?.recipe) return host.refuse(recipe.at, `the dependency ${path.join('::')} is not defined`);
    const words = args.map((arg) => evaluate(scope, arg));
    const invocation = { module: target.module, recipe: target.recipe, args: takeArguments(target.recipe, words) };
    return (): void => runRecipe(run, invocation, false);
  });
  if (hasAttribute(recipe, 'parallel')) host.parallel(branches);
  else host.loop(branches);
}

export function runRecipe(run: Run, invocation: Invocation, isLast: boolean): void {
  const { host, done } = run;
  const { module, recipe, args } = invocation;
  const key = host.bounded(JSON.stringify([module.file, recipe.name, args]));
  host.spend(10 + (recipe.attributes.length + recipe.parameters.length) / 10);
  if (done.has(key)) return;
  const unsupported = recipe.attributes.find(({ name }) => !ATTRIBUTES.test(name) && !PLATFORM.test(name));
  if (unsupported) host.refuse(recipe.at, `the attribute ${unsupported.name} is not supported`);
  host.context.nested(recipe.at, () => {
    evaluateVariables(host, module);
    const scope = bind(host, invocation);
    runDependencies(run, scope, recipe, recipe.before);
    runBody(scope, invocation, isLast && recipe.after.length === 0);
    runDependencies({ ...run, done: new Set() }, scope, recipe, recipe.after);
  });
  done.add(key);
}
