/** Runs the recipes of `make TARGET` through the interpreter. Every target counts as out of date. */
import { formatCommand, hasUnknown, parseShell, type SimpleCommand } from '../../../source/shell.js';
import { parseArguments } from '../commands/flags.js';
import { expandMake, type MakeEnvironment, type Makefile, readMakefile, type RecipeLine } from './makefile.js';
import { inSubshell, runScript } from './processes.js';
import { absolutePath, findFile, loadScript, pathIn } from './script.js';
import { folderOf } from '../../../source/paths.js';
import { hasFailedSince, NEW_SHELL, type State, type Status } from './state.js';
import { scalarOf } from './variables.js';

/** The recipe lines of the goals and their prerequisites, expanded and in order. Undefined if a rule is not understood. */
function recipesOf(makefile: Makefile, goals: readonly string[], environment: MakeEnvironment): RecipeLine[] | undefined {
  const { context, at } = environment;
  const hasPatterns = [...makefile.rules.keys()].some((target) => target.includes('%') || hasUnknown(target));
  const visited = new Set<string>();
  const lines: RecipeLine[] = [];
  function visit(target: string): boolean {
    if (visited.has(target)) return true;
    visited.add(target);
    const rule = makefile.rules.get(target);
    if (!rule) return !hasPatterns && !goals.includes(target);
    if (rule.isOpaque || (hasPatterns && rule.recipe.length === 0) || !context.nested(at, () => rule.prerequisites.every(visit)))
      return false;
    const own = { ...environment, overrides: new Map([...environment.overrides, ['@', target]]) };
    for (const line of rule.recipe) lines.push({ ...line, text: expandMake(line.text, makefile, own) });
    return true;
  }
  return !makefile.isOpaque && goals.every(visit) ? lines : undefined;
}

/** The status of make after a recipe has failed (make(1), EXIT STATUS). */
const FAILED = 2;

/** Undefined if the call is not understood. Then nothing has been added. */
export function runMake(state: State, command: SimpleCommand): Status {
  const { operands, unknown, value } = parseArguments(
    command.words.slice(1),
    'C|directory= f|file= s|silent B|always-make no-print-directory',
  );
  const settings = operands.filter((operand) => /^\w+=/.test(operand));
  const goals = operands.filter((operand) => !settings.includes(operand));
  const folder = value('directory') ?? '.';
  const found = findFile(state, `${folder}/${value('file') ?? 'Makefile'}`);
  if (!found || unknown.length > 0 || goals.length === 0) return undefined;
  const { context } = state.session;
  const directory = value('file') === undefined ? folderOf(found.file) : pathIn(state.directory, folder);
  const given = new Map(settings.map((setting) => [setting.split('=', 1)[0]!, setting.slice(setting.indexOf('=') + 1)]));
  const make = formatCommand({ words: ['make', ...settings], environment: {}, writes: [] });
  const environment: MakeEnvironment = {
    context,
    at: state.at,
    overrides: new Map([...context.variables, ...given, ['MAKE', make], ['CURDIR', absolutePath(directory)]]),
    inherited: (name) => command.environment[name] ?? (state.variables.has(name) ? scalarOf(state, name) : undefined),
    include: (path) => findFile({ ...state, directory }, path),
  };
  const makefile: Makefile = { rules: new Map(), variables: new Map(), exported: new Set(), isOpaque: false };
  readMakefile(makefile, found.file, found.text, environment);
  const lines = recipesOf(makefile, goals, environment)?.map(({ text, at }) => {
    const [prefix] = /^[\s@+-]*/.exec(text)!;
    const stopsMake = !prefix.includes('-');
    return { at, text: text.slice(prefix.length), stopsMake };
  });
  // A line that starts with a function, such as $(call ...) or $(eval ...), can do anything.
  if (!lines || lines.some(({ text }) => hasUnknown(text.slice(0, 1)) || parseShell(text).problems.length > 0)) return undefined;
  const exported = [...makefile.variables.keys()]
    .filter((name) => /^\w+$/.test(name) && (makefile.exported.has(name) || makefile.exported.has('*')))
    .map((name) => [name, expandMake(`$(${name})`, makefile, environment)] as const);
  for (const { text, at, stopsMake } of lines) {
    const run = (child: State): ReturnType<typeof runScript> => {
      for (const [name, setting] of [...Object.entries(command.environment), ...exported, ...given]) child.variables.set(name, setting);
      return runScript(
        child,
        loadScript(text, () => at),
      );
    };
    const { failure } = state;
    const status = inSubshell(state, run, { ...NEW_SHELL, directory, args: [], options: new Set(), caller: undefined, isTyped: false });
    if (status && stopsMake && hasFailedSince(state, failure)) return FAILED;
  }
  return 0;
}
