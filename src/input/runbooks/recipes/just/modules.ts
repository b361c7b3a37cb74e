/** A justfile together with its imports, and the search for a recipe in its modules (casey/just, README.md). */
import type { Input } from '../../../read/fragment.js';
import { firstFile, parentOf } from '../files.js';
import type { Host } from '../host.js';
import { type Justfile, parseJustfile, type Recipe, type Reference } from './justfile.js';

export interface Module extends Omit<Justfile, 'imports' | 'recipes'> {
  readonly file: string;
  readonly parent: Module | undefined;
  readonly recipes: Map<string, Recipe>;
  /** From the command line. */
  readonly overrides: ReadonlyMap<string, string>;
  /** The variables that have been evaluated. */
  readonly values: Map<string, string>;
  readonly children: Map<string, Module>;
}

export const JUSTFILES = ['justfile', 'Justfile', 'JUSTFILE', '.justfile', '.Justfile'];
export const PLATFORM = /^(?:linux|unix|macos|windows|android|dragonfly|\w+bsd)$/;

const SETTINGS =
  /^(?:allow-duplicate-\w+|default-(?:list|script)|dotenv-(?:filename|load|override|path|required)|export|fallback|ignore-comments|indentation|lazy|minimum-version|no-cd|no-exit-message|positional-arguments|quiet|script-interpreter|shell|tempdir|unstable|windows-\w+|working-directory)$/;

export const hasAttribute = ({ attributes }: Recipe, name: string): boolean => attributes.some((attribute) => attribute.name === name);

export function isSet({ settings }: Module, name: string): boolean {
  const setting = settings.get(name);
  return setting !== undefined && !(setting.value?.kind === 'variable' && setting.value.text === 'false');
}

/** Of the variants of a recipe, that for Linux is used. */
const suitsLinux = (recipe: Recipe): boolean =>
  hasAttribute(recipe, 'linux') || hasAttribute(recipe, 'unix') || !recipe.attributes.some(({ name }) => PLATFORM.test(name));

function referenced(host: Host, { path, at }: Reference, candidates: (path: string | undefined) => string[]): Input | undefined {
  if (path && path.kind !== 'text') return undefined;
  return firstFile(host, parentOf(host, at.file), candidates(path?.text));
}

export function loadModule(host: Host, root: Input, overrides: Module['overrides'], parent?: Module): Module {
  const module: Module = {
    file: root.file,
    parent,
    overrides,
    recipes: new Map(),
    variables: new Map(),
    settings: new Map(),
    aliases: new Map(),
    modules: new Map(),
    values: new Map(),
    children: new Map(),
  };
  const files = new Map([[root.file, root]]);
  // The map grows while it is iterated, so shallower definitions come first and take precedence.
  for (const file of files.values()) {
    const { recipes, imports, variables, settings, aliases, modules } = parseJustfile(file, host);
    host.spend(1 + (recipes.length + variables.size + settings.size + aliases.size + modules.size) / 20);
    const add = <T>(into: Map<string, T>, entries: Iterable<readonly [string, T]>): void => {
      for (const [name, value] of new Map(entries)) if (!into.has(name)) into.set(name, value);
    };
    const variants = new Map<string, Recipe>();
    for (const recipe of recipes) if (suitsLinux(recipe) || !variants.has(recipe.name)) variants.set(recipe.name, recipe);
    add(module.recipes, variants);
    add(module.variables, variables);
    add(module.settings, settings);
    add(module.aliases, aliases);
    add(module.modules, modules);
    for (const reference of imports) {
      const imported = referenced(host, reference, (path) => [path!]);
      if (imported) files.set(imported.file, imported);
      else if (!reference.isOptional) host.refuse(reference.at, 'this file is not in the repository');
    }
  }
  for (const [name, { at }] of module.settings) if (!SETTINGS.test(name)) host.refuse(at, 'this setting is not supported');
  return module;
}

function submodule(host: Host, module: Module, name: string): Module | undefined {
  const reference = module.modules.get(name);
  if (!reference) return undefined;
  if (!module.children.has(name)) {
    const candidates = (path?: string): string[] => [
      path ?? `${name}.just`,
      ...['mod.just', ...JUSTFILES].map((file) => `${path ?? name}/${file}`),
    ];
    const file = referenced(host, reference, candidates) ?? host.refuse(reference.at, 'this module is not in the repository');
    const own = [...module.overrides].filter(([key]) => key.startsWith(`${name}::`));
    module.children.set(name, loadModule(host, file, new Map(own.map(([key, value]) => [key.slice(name.length + 2), value])), module));
  }
  return module.children.get(name);
}

export interface Target {
  readonly module: Module;
  /** Absent if the module only lists its recipes. */
  readonly recipe: Recipe | undefined;
}

/** Removes the path of a recipe from the start of `words`. A module on its own stands for its default recipe. */
export function takeTarget(host: Host, module: Module, words: string[]): Target | undefined {
  const name = words.shift();
  if (name === undefined) {
    const recipes = [...module.recipes.values()];
    const marked = recipes.find((recipe) => hasAttribute(recipe, 'default'));
    return { module, recipe: marked ?? (isSet(module, 'default-list') ? undefined : recipes[0]) };
  }
  return host.context.nested(host.at, () => {
    const path = name.includes('::') ? name.split('::') : module.aliases.get(name);
    if (path) return takeTarget(host, module, [...path]);
    const recipe = module.recipes.get(name);
    if (recipe) return { module, recipe };
    const child = submodule(host, module, name);
    return child && takeTarget(host, child, words);
  });
}
