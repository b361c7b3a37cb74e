import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { Finding } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import type { Parsed } from '../../input/read/fragment.js';
import { isNative } from '../../input/read/native/kind.js';
import { parseInput } from '../../input/read/parse.js';
import { matchesPath } from '../../source/paths.js';
import { relativeToCwd, canonicalPath, isInputName } from '../discovery/files.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { type ChangeSet, readFilesBefore } from './git.js';
import { fileProblem } from '../discovery/file-problem.js';

const holdsPlan = ({ documents }: Parsed): boolean => documents.some((document) => isNative(document, 'ChangePlan'));

/** The finding for a file that still exists but is no longer read as a plan. That differs from deleting the plan. */
const emptied = (file: string): Finding =>
  fileProblem(file, identified('this file contained a plan before this change, and is no longer read', 'hidden-plan'));

/** Reports plans whose files still exist but are no longer read, for example after a change of encoding or to a template. */
export function plansNoLongerRead(
  before: readonly Parsed[],
  after: readonly Parsed[],
  isThere: (file: string) => boolean,
): readonly Finding[] {
  const read = new Set(after.map(({ file }) => file));
  return before.filter((one) => !read.has(one.file) && holdsPlan(one) && isThere(one.file)).map(({ file }) => emptied(file));
}

/**
 * Adds findings for plans that a change made unreadable: an error if the file keeps its name, and a warning if it was renamed, as finished
 * plans often are. `all` holds the inputs before they were narrowed to the change.
 */
export function withHiddenPlanFindings(
  gathered: DiscoveredInputs,
  all: DiscoveredInputs,
  paths: readonly string[],
  change: ChangeSet,
): DiscoveredInputs {
  const { files, was } = change;
  const read = new Set(all.parsed.map(({ file }) => canonicalPath(file)));
  const asked = (paths.length === 0 ? ['.'] : paths).map(relativeToCwd);
  const left = files.filter(
    (file) =>
      isInputName(basename(was.get(file) ?? file)) &&
      asked.some((path) => matchesPath(file, path === '.' ? '' : path)) &&
      existsSync(file) &&
      statSync(file).isFile() &&
      !read.has(canonicalPath(file)),
  );
  const hidden = [...readFilesBefore(change, left)].flatMap(([file, text]): Finding[] => {
    const old = was.get(file) ?? file;
    if (!holdsPlan(parseInput({ file: old, text }))) return [];
    if (old === file) return [emptied(file)];
    const message = identified(`this was the plan ${old}, and is not read under its new name`, 'hidden-renamed-plan', old);
    return [{ ...fileProblem(file, message), severity: 'warning' }];
  });
  const isProblem = ({ severity }: Finding) => severity === 'error';
  return {
    ...gathered,
    problems: [...gathered.problems, ...hidden.filter(isProblem)],
    notes: [...(gathered.notes ?? []), ...hidden.filter((one) => !isProblem(one))],
  };
}
