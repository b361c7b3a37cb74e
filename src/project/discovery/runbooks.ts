/** Opens the runbooks that the command line or `plans` names. */
import { isAbsolute, resolve } from 'node:path';
import { isPlan } from '../../input/load/documents.js';
import type { Input, Parsed } from '../../input/read/fragment.js';
import { ansibleReader } from '../../input/runbooks/ansible/reader.js';
import { markdownReader } from '../../input/runbooks/markdown/reader.js';
import { openRunbook } from '../../input/runbooks/open.js';
import { recipeReader } from '../../input/runbooks/recipes/reader.js';
import { templateReaderFor } from '../../input/runbooks/templates/reader.js';
import type { RunbookReader } from '../../input/runbooks/runbook.js';
import { shellReader } from '../../input/runbooks/shell/reader.js';
import { tableReader } from '../../input/runbooks/tables/reader.js';
import { workbookReader } from '../../input/runbooks/tables/workbook/reader.js';
import { terraformReader } from '../../input/runbooks/terraform/reader.js';
import { matchesPath } from '../../source/paths.js';
import type { ConfiguredPlan, Configuration } from '../../engine/policy/settings.js';
import { relativeToCwd, normalizePath, readTextFile, type Unreadable } from './files.js';
import { CommandError } from '../../model/command-error.js';
import type { ProjectOptions } from '../../model/options.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { glob, isGlob } from './glob.js';
import { localRenderers } from './local-charts.js';
import { isWithin, repositoryFiles } from './repository-files.js';

const plansOf = (configuration: Configuration): ConfiguredPlan[] => configuration.all().flatMap(({ plans }) => plans ?? []);

export function planEntryFor(file: string, configuration: Configuration): ConfiguredPlan | undefined {
  const path = relativeToCwd(file);
  const matches = (entry: ConfiguredPlan): boolean =>
    isGlob(entry.path) ? matchesPath(path, relativeToCwd(entry.path)) : path === relativeToCwd(entry.path);
  return configuration.of(path).plans?.findLast(matches);
}

/** The files under `plans:` that lie below the folder. A pattern that matches nothing is kept, and reported as missing. */
export function configuredPlans(folder: string, configs: readonly string[], configuration: Configuration): ConfiguredPlan[] {
  // In a folder with nothing but runbooks, no other input loads the configuration.
  for (const file of configs) {
    const text = readTextFile(file);
    if (typeof text === 'string' && /\bplans["']?:/.test(text)) configuration.of(file);
  }
  const files = plansOf(configuration).flatMap((entry) => {
    const matches = isGlob(entry.path) ? glob(entry.path) : [];
    return (matches.length > 0 ? matches : [entry.path]).map((path) => [path, { ...entry, path }] as const);
  });
  const below = [...new Map(files).values()].filter(({ path }) => isWithin(folder, path));
  // A plan finds the files beside it only if their paths are spelled alike.
  return isAbsolute(folder) ? below.map((plan) => ({ ...plan, path: normalizePath(resolve(plan.path)) })) : below;
}

/** Every runbook format, in the order in which they are asked whether a file is theirs. */
export const READERS: readonly RunbookReader[] = [
  terraformReader,
  markdownReader,
  tableReader,
  workbookReader,
  recipeReader,
  ansibleReader,
  shellReader,
];

export const readerFor = (input: Input): RunbookReader | undefined =>
  templateReaderFor(input, READERS) ?? READERS.find((reader) => reader.accepts(input));

/** Undefined if the file is not named as a plan, or is of no runbook format. */
export function loadRunbook(
  file: string,
  content: string | Unreadable,
  isArgument: boolean,
  configuration: Configuration,
): Parsed | undefined {
  const entry = planEntryFor(file, configuration);
  if (!isArgument && !entry) return undefined;
  if (typeof content !== 'string') return undefined;
  const input = { file, text: content };
  const reader = readerFor(input);
  if (!reader) return undefined;
  const files = repositoryFiles(file);
  if (!isArgument && files.read(file) === undefined) return undefined;
  const settings = configuration.of(file);
  const inventory = settings.inventory?.map(({ value }) => value);
  const vocabulary = { rows: settings.commands ?? [] };
  const given = { files, variables: new Map(Object.entries(entry?.vars ?? {})), args: entry?.args ?? [], vocabulary };
  return { ...openRunbook(input, reader, given), ...(inventory && { inventory }) };
}

const mayReadFiles = ({ documents, source }: Parsed): boolean => documents.some(isPlan) && /command|manifest/.test(source.text);

/** Applies `--var` and script arguments, which take precedence over the configuration. */
export function withRunbookOptions(
  discovered: DiscoveredInputs,
  { vars = {}, args }: Pick<ProjectOptions, 'vars' | 'args'>,
): DiscoveredInputs {
  // A file that cannot be parsed may be the runbook, and reports its own error.
  const mayBeRunbook = ({ file, runbook, problems }: Parsed): boolean =>
    runbook !== undefined || (problems.length > 0 && discovered.asked.has(file));
  if (args && discovered.problems.length === 0 && !discovered.parsed.some(mayBeRunbook))
    throw new CommandError('arguments after -- are for a runbook, and none is named');
  const parsed = discovered.parsed.map((file): Parsed => {
    const { runbook } = file;
    if (!runbook) return mayReadFiles(file) ? { ...file, repository: repositoryFiles(file.file), ...localRenderers(file.file) } : file;
    return {
      ...file,
      ...localRenderers(file.file),
      runbook: { ...runbook, variables: new Map([...runbook.variables, ...Object.entries(vars)]), args: args ?? runbook.args },
    };
  });
  return { ...discovered, parsed };
}
