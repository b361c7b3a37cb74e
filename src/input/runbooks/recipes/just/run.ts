/** The command line of just (casey/just, README.md and src/arguments.rs). */
import type { Input } from '../../../read/fragment.js';
import { parseArguments } from '../../commands/flags.js';
import { filesAbove, folderFor } from '../files.js';
import type { Host, Runner } from '../host.js';
import type { Recipe } from './justfile.js';
import { isSet, JUSTFILES, loadModule, type Module, takeTarget } from './modules.js';
import { type Invocation, runRecipe, takeArguments } from './recipe.js';
import type { Expression } from './syntax.js';

/** With one of these, no recipe runs. */
const INFORMS = 'l|list s|show summary n|dry-run dump groups variables usage h|help V|version';
const FLAGS = `${INFORMS} f|justfile= no-deps yes q|quiet v|verbose unstable u|unsorted color= highlight no-highlight timestamp explain one`;

/** Removes the options that a recipe declares with `[arg(NAME, long, short)]` from `words`. */
function takeOptions(host: Host, { attributes, at }: Recipe, words: string[]): Map<string, string | undefined> {
  const literal = (expression: Expression | undefined): string | undefined =>
    !expression || expression.kind === 'text' ? expression?.text : host.refuse(at, 'an option of this recipe is not supported');
  const given = new Map<string, string | undefined>();
  for (const { args, keywords } of attributes.filter(({ name }) => name === 'arg')) {
    if (!keywords.has('long') && !keywords.has('short')) continue;
    host.spend(1 + words.length / 50);
    const name = literal(args[0]) ?? '';
    const spellings = [`--${literal(keywords.get('long')) ?? name}`, `-${literal(keywords.get('short')) ?? name[0]}`];
    const index = words.findIndex((word) => spellings.includes(word.split('=', 1)[0]!));
    const [word] = index < 0 ? [] : words.splice(index, 1);
    const attached = word?.includes('=') ? word.slice(word.indexOf('=') + 1) : undefined;
    const value = word && (literal(keywords.get('value')) ?? attached ?? words.splice(index, 1)[0]);
    given.set(name, value);
  }
  return given;
}

/** Undefined if a recipe is not defined. */
function invocationsOf(host: Host, root: Module, operands: readonly string[]): Invocation[] | undefined {
  const words = [...operands];
  const invocations: Invocation[] = [];
  do {
    host.spend(1 + words.length / 500);
    const target = takeTarget(host, root, words);
    if (!target) return undefined;
    const { module, recipe } = target;
    if (recipe) invocations.push({ module, recipe, args: takeArguments(recipe, words, takeOptions(host, recipe, words)) });
  } while (words.length > 0);
  return invocations;
}

/** Separates flags, overrides (`--set NAME VALUE` and `NAME=VALUE`) and recipes. */
function parseCommandLine(args: readonly string[]): ReturnType<typeof parseArguments> & { readonly overrides: Map<string, string> } {
  const overrides = new Map<string, string>();
  const words = [...args];
  for (let index = 0; words[index]?.startsWith('-'); index++)
    if (words[index] === '--set') {
      const [, name = '', value = ''] = words.splice(index--, 3);
      overrides.set(name, value);
    } else if (/^(?:-f|--justfile|--color)$/.test(words[index]!)) index++;
  const parsed = parseArguments(words, FLAGS, true);
  const first = parsed.operands.findIndex((word) => !/^[\w:-]+=/.test(word));
  const count = first < 0 ? parsed.operands.length : first;
  for (const word of parsed.operands.slice(0, count)) overrides.set(word.split('=', 1)[0]!, word.slice(word.indexOf('=') + 1));
  return { ...parsed, operands: parsed.operands.slice(count), overrides };
}

export const runJust: Runner = (args, host) => {
  const { operands, overrides, unknown, value, has } = parseCommandLine(args);
  if (has(...INFORMS.split(' ').map((flag) => flag.split('|').at(-1)!))) return true;
  if (unknown.length > 0) return false;
  // `just talos/upgrade` searches from the folder `talos`.
  const [first = '', ...rest] = operands;
  const folder = first.slice(0, first.lastIndexOf('/') + 1);
  const words = first === folder ? rest : [first.slice(folder.length), ...rest];
  const named = value('justfile');
  const start = folderFor(host, folder);
  const files: Iterable<Input | undefined> =
    named === undefined ? filesAbove(host, start, JUSTFILES) : [filesAbove(host, start, [named]).next().value];
  for (const file of files) {
    const root = file && loadModule(host, file, overrides);
    if (!root) break;
    const invocations = invocationsOf(host, root, words);
    if (!invocations && isSet(root, 'fallback')) continue;
    const run = { host, done: new Set<string>(), skipsDependencies: has('no-deps') };
    for (const invocation of invocations ?? []) runRecipe(run, invocation, invocation === invocations!.at(-1));
    return invocations !== undefined;
  }
  return false;
};
