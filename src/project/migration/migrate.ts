/** `fix --migrate`: the edits that bring the acceptances of earlier releases up to date. */
import { existsSync } from 'node:fs';
import type { Change } from '../../advice/repair/change.js';
import { applyEdits } from '../../advice/repair/edit.js';
import type { Configuration } from '../../engine/policy/settings.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import { CommandError } from '../../model/command-error.js';
import type { Masked } from '../../model/masked.js';
import { type MaskedSources, reportSources } from '../../report/masking/sources.js';
import { readTextFile } from '../discovery/files.js';
import { loadRunbook } from '../discovery/runbooks.js';
import { migrateBaseline } from './baselines.js';
import { type AcceptedFinding, HOW_TO_REPORT, readEarlierReport } from './earlier-report.js';
import { migrateComments, migrateIgnores } from './ignores.js';
import type { Rewrite } from './rewrite.js';
import { migrateTolerations } from './tolerations.js';

export interface Migration {
  readonly rewrites: Masked<readonly Rewrite[]>;
  /** These have the real text, so only `shownDiff` may print them. */
  readonly changes: readonly Change[];
  readonly sources: MaskedSources;
}

function open(file: string, config: Configuration): Parsed {
  const text = readTextFile(file);
  if (typeof text !== 'string') throw new CommandError(`cannot read ${file}, which the report names: ${text.why}`, HOW_TO_REPORT);
  return loadRunbook(file, text, true, config) ?? parseInput({ file, text });
}

function changeOf({ file, source }: Parsed, rewrites: readonly Rewrite[]): Change[] {
  const edits = rewrites.flatMap(({ place, outcome }) => (place.file === file && 'edits' in outcome ? outcome.edits : []));
  return edits.length === 0 ? [] : [{ file, before: source.text, after: applyEdits(source.text, edits)! }];
}

/** Changes no file. Throws a CommandError if the report, or a file that it names, cannot be read. */
export function planMigration(reportFile: string, config: Configuration): Migration {
  const { accepted, losses } = readEarlierReport(reportFile);
  const byFile = Map.groupBy(
    accepted.filter(({ entry }) => entry.file !== ''),
    ({ entry }) => entry.file,
  );
  const ofTolerations = losses.flatMap(({ file }) => config.of(file).tolerations).flatMap(({ place }) => place?.file ?? []);
  const files = [...new Set([...byFile.keys(), ...ofTolerations])].sort().map((file) => open(file, config));

  const rewrites = files.flatMap((parsed) => {
    const acceptedBy = (kind: string): AcceptedFinding[] => (byFile.get(parsed.file) ?? []).filter(({ entry }) => entry.by === kind);
    return [
      ...migrateIgnores(parsed, acceptedBy('config')),
      ...migrateComments(parsed, acceptedBy('comment')),
      ...migrateBaseline(parsed, acceptedBy('baseline')),
      ...migrateTolerations(parsed, losses),
    ];
  });
  // An old entry may quote a credential, which only its plan shows to be one.
  const plans = [...new Set(accepted.map(({ at }) => at.file))].filter((file) => !byFile.has(file) && existsSync(file));
  const searched = [...files, ...plans.map((file) => open(file, config))];
  const sources = reportSources(searched, new Map(files.map(({ file, source }) => [file, source])), [], []);
  return { rewrites: sources.mask(rewrites), changes: files.flatMap((parsed) => changeOf(parsed, rewrites)), sources };
}
