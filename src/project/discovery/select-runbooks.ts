/** `--only-runbooks`: of any files, such as those of a commit, the runbooks that change a cluster. */
import { statSync } from 'node:fs';
import type { Configuration } from '../../engine/policy/settings.js';
import { assumeCluster } from '../../input/load/assumed/assume.js';
import { isReadableAlone, mayTouchCluster, touchesCluster } from '../../input/load/assumed/relevance.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { ProjectOptions } from '../../model/options.js';
import { isWorkbookName } from '../../source/sheets.js';
import { normalizePath, readTextFile } from './files.js';
import { loadRunbook } from './runbooks.js';

function isRelevant(path: string, { args, vars = {} }: ProjectOptions, config: Configuration): boolean {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile())
    throw new CommandError(`--only-runbooks takes files, and ${quoted(path)} is none`);
  const file = normalizePath(path);
  if (isWorkbookName(file)) return false;
  const content = readTextFile(file);
  // A runbook with a doubtful encoding is selected too, so that the run reports that.
  const parsed = loadRunbook(file, typeof content === 'string' ? content : (content.spoiled?.text ?? content), true, config);
  if (!parsed?.runbook) return false;
  const runbook = {
    ...parsed.runbook,
    args: args ?? parsed.runbook.args,
    variables: new Map([...parsed.runbook.variables, ...Object.entries(vars)]),
  };
  return isReadableAlone(runbook) && mayTouchCluster(parsed, runbook) && touchesCluster(assumeCluster(parsed, runbook).trial, runbook);
}

export const selectRunbooks = (paths: readonly string[], options: ProjectOptions, config: Configuration): string[] =>
  paths.filter((path) => isRelevant(path, options, config));
