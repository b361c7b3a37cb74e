/** `lint` and `diff` as the library exports them: validated arguments, no output, and results without internal state. */
import { toolMetadata } from './reporting/about.js';
import { withRepairs } from './reporting/repairs.js';
import { useEncodings } from './config/encodings.js';
import { diffProject } from './diff.js';
import { CommandError } from '../model/command-error.js';
import { lintProject } from './lint.js';
import { LINT_OPTIONS, PROJECT_OPTIONS, validateOptions } from './options.js';
import type { LintOptions, ProjectOptions } from '../model/options.js';
import { NO_PROGRESS } from '../model/progress.js';
import type { DiffResult, LintResult } from './results.js';

/** Does what `premortem lint` does for these files and folders; without any, for the working directory. */
export async function lint(paths: readonly string[] = [], options: LintOptions = {}): Promise<LintResult> {
  if (!Array.isArray(paths) || !paths.every(isPath)) throw new CommandError('paths must be an array of non-empty strings');
  validateOptions(options, LINT_OPTIONS);
  const result = await enqueue(options, () => lintProject(paths, options, NO_PROGRESS));
  return {
    verdict: result.verdict,
    status: result.status,
    failure: result.failure,
    report: result.report,
    sources: withRepairs(result),
    ...(result.published && { published: result.published }),
    about: toolMetadata(result.rules),
    simulated: result.simulated.map(({ plan, inventory }) => ({ plan: result.sources.mask?.(plan) ?? plan, inventory })),
    inventories: result.inventories,
    ruleProblems: result.ruleProblems,
    unrecognizedFiles: result.unrecognizedFiles,
    ignoredFiles: result.ignored,
  };
}

/** Does what `premortem diff` does for two files, folders or git revisions. Changes the working directory while it runs. */
export async function diff(base: string, head = '.', options: ProjectOptions = {}): Promise<DiffResult> {
  if (!isPath(base) || !isPath(head)) throw new CommandError('base and head must be non-empty strings');
  validateOptions(options, PROJECT_OPTIONS);
  return enqueue(options, () => diffProject(base, head, options, NO_PROGRESS));
}

const isPath = (value: unknown): boolean => typeof value === 'string' && value !== '';

let previous: Promise<unknown> = Promise.resolve();

/** Runs one call at a time: all calls share the encodings and the working directory, which `diff` changes. */
function enqueue<T>(options: ProjectOptions, task: () => Promise<T>): Promise<T> {
  const result = previous.then(() => {
    useEncodings(options);
    return task();
  });
  previous = result.then(
    () => undefined,
    () => undefined,
  );
  return result;
}
