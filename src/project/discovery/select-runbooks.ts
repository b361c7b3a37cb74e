/** Of any files, such as those of a commit or an editor, the runbooks that change a cluster, and those that use one of the files. */
import { statSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type { Configuration } from '../../engine/policy/settings.js';
import { assumeCluster } from '../../input/load/assumed/assume.js';
import { isReadableAlone, mayTouchCluster, touchesCluster } from '../../input/load/assumed/relevance.js';
import { isTemplate } from '../../input/runbooks/templates/tags.js';
import { uniqueBy } from '../../model/collections.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { ProjectOptions } from '../../model/options.js';
import { isWorkbookName } from '../../source/sheets.js';
import type { StoredFiles } from '../changes/stored-files.js';
import { canonicalPath, hasRunbookName, normalizePath, readTextFile, relativeToCwd, walk } from './files.js';
import { hiddenRunbooks, runbookTexts } from './folder-runbooks.js';
import { type Candidate, candidatesOf, isTestData, withCallers } from './found-runbooks.js';
import { rootOf } from './repository-files.js';
import { configuredPlans, loadRunbook, planEntryFor, readerFor } from './runbooks.js';

interface Reading {
  readonly file: string;
  /** The canonical paths of the file, and of those that it reads. */
  readonly path: string;
  readonly parts: ReadonlySet<string>;
  /** It lacks values or calls when it is read alone, as a helper or a library does. */
  readonly isIncomplete: boolean;
}

/** Undefined unless the file is a runbook that changes a cluster. */
function readingOf(file: string, { args, vars = {} }: ProjectOptions, config: Configuration, callsOthers = false): Reading | undefined {
  if (isWorkbookName(file)) return undefined;
  const content = readTextFile(file);
  // A runbook with undecodable bytes is selected too, so that the run reports that.
  const parsed = loadRunbook(file, typeof content === 'string' ? content : (content.undecodable?.text ?? content), true, config);
  if (!parsed?.runbook) return undefined;
  const runbook = {
    ...parsed.runbook,
    args: args ?? parsed.runbook.args,
    variables: new Map([...parsed.runbook.variables, ...Object.entries(vars)]),
  };
  // The commands of a script can be told among undecodable bytes, but steps in words cannot.
  const mayHideSteps = typeof content !== 'string' && (runbook.reader.isProse || parsed.source.text.includes('\0'));
  if (mayHideSteps) return { file, path: canonicalPath(file), parts: new Set(), isIncomplete: false };
  if (!isReadableAlone(runbook) || !(callsOthers || mayTouchCluster(parsed, runbook))) return undefined;
  const { trial, variables } = assumeCluster(parsed, runbook);
  if (!touchesCluster(trial, runbook)) return undefined;
  const isIncomplete = variables.size > 0 || trial.findings.some(({ severity, asks = [] }) => severity === 'error' || asks.length > 0);
  return { file, path: canonicalPath(file), parts: new Set(trial.included.keys().map(canonicalPath)), isIncomplete };
}

/** The files that `plans` lists, and without that list the scripts and playbooks of the repository. */
function runbooksBelow(root: string, config: Configuration, stored: StoredFiles | undefined): Candidate[] {
  const { candidates, scripts = [], configs = [] } = walk(root);
  const listed = new Set(configuredPlans(root, configs, config).map(({ path }) => normalizePath(path)));
  const found = [...scripts, ...candidates.map(({ file }) => file), ...hiddenRunbooks(root, stored)].filter(
    (file) => hasRunbookName(basename(file)) && !isTestData(root, file) && !isTemplate(file),
  );
  const isFound = (one: Candidate): boolean =>
    ['shell', 'ansible'].includes(readerFor(one)?.format ?? '') && !config.of(one.file).listsPlans;
  const all = candidatesOf({ files: [...new Set([...listed, ...found])], read: runbookTexts(root) });
  return all.filter((one) => listed.has(one.file) || isFound(one));
}

const SOURCED = /(?:^|[;&|{(!]|\b(?:do|then|else|if))[ \t]*(?:source|\.) +(?:"[^\n]*"[^\s;]*|[^\s;]+)/gm;

/** A playbook reaches its roles without naming their files. A script may source a pattern, or a file whose name is that of no script. */
function mayReach(runbook: Candidate, files: readonly string[]): boolean {
  if (readerFor(runbook)?.format === 'ansible') return true;
  const code = runbook.text.replaceAll(/^[ \t]*#.*/gm, '');
  const sourced = code.match(SOURCED) ?? [];
  const mayMatch = (file: string): boolean =>
    code.includes(`${basename(dirname(resolve(file)))}/`) || code.includes(`*${extname(file) || '/'}`);
  return sourced.some((command) => /\.(?!(?:ba)?sh\b)\w+"?$/.test(command)) || (sourced.length > 0 && files.some(mayMatch));
}

/** The runbooks that change a cluster and read one of the files. */
function usersOf(files: readonly string[], options: ProjectOptions, config: Configuration, stored: StoredFiles | undefined): Reading[] {
  const paths = new Set(files.map(canonicalPath));
  const roots = new Set(files.map((file) => normalizePath(relativeToCwd(rootOf(file)))));
  const runbooks = [...roots].flatMap((root) => runbooksBelow(root, config, stored));
  const changed = files.map((file) => ({ file, text: '' }));
  return [...withCallers([...changed, ...runbooks.filter((one) => mayReach(one, files))], runbooks)]
    .slice(changed.length)
    .flatMap(({ file }) => {
      const reading = readingOf(file, options, config, true);
      return reading && !reading.parts.isDisjointFrom(paths) ? reading : [];
    });
}

/** `stored` says what git tracks, if the files are a temporary checkout. */
export function runbooksFor(files: readonly string[], options: ProjectOptions, config: Configuration, stored?: StoredFiles): string[] {
  const own = files.flatMap((file) => readingOf(file, options, config) ?? []);
  const all = uniqueBy([...own, ...usersOf(files, options, config, stored)], ({ path }) => path);
  const isCalled = ({ path, parts }: Reading): boolean => all.some((other) => other.parts.has(path) && !parts.has(other.path));
  const isHelper = (one: Reading): boolean => one.isIncomplete && isCalled(one) && !planEntryFor(one.file, config);
  return all.filter((one) => !isHelper(one)).map(({ file }) => file);
}

/** `--only-runbooks` */
export function selectRunbooks(paths: readonly string[], options: ProjectOptions, config: Configuration, stored?: StoredFiles): string[] {
  const other = paths.find((path) => !statSync(path, { throwIfNoEntry: false })?.isFile());
  if (other !== undefined) throw new CommandError(`--only-runbooks takes files, and ${quoted(other)} is none`);
  return runbooksFor(paths.map(normalizePath), options, config, stored);
}
