/** For `--changed-since`: which findings the change caused, and the changed lines at which annotations show them. */
import type { JudgedPair } from '../../check.js';
import { type Touched, reachesThreshold } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import { type ChangedLines, spotIn, touchedLines } from '../../report/compare/changed-lines.js';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Pair } from '../../model/plan.js';
import type { Report } from '../../model/report.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { MaskedSources } from '../../report/masking/sources.js';
import { relativeToCwd } from '../discovery/files.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Project } from '../../engine/policy/project-policy.js';
import { type ChangeSet, readFileAtCommit } from './git.js';
import { lostFacts } from './lost-facts.js';

export async function attributeToChange(
  project: Project,
  since: ChangeSet,
  report: Report,
  sources: MaskedSources,
  pairs: readonly Pair[],
  judge: (pairs: readonly Pair[]) => Promise<JudgedPair[]>,
): Promise<{ readonly touched: Touched; readonly sources: MaskedSources }> {
  const { options, config, inputs, desired } = project;
  const linesOf = changedLines(since, [...inputs.parsed, ...(desired?.sources ?? []), ...config.parsed()]);
  const isChanged = (place: Place): boolean => linesOf(place.file)?.has(sources.locate(place).line) ?? true;
  const canFail = (finding: Finding): boolean =>
    options.failOnUnknown === true || reachesThreshold(finding, report.timelines, { thresholdsAt: thresholdsUnder(project) });
  const missingFacts = report.findings.filter((finding) => finding.missing && canFail(finding) && !isChanged(finding.evidence[0].place));
  const isLost = missingFacts.length === 0 ? () => false : await lostFacts(missingFacts, pairs, inputs, since, judge);
  return {
    touched: { finding: (finding) => isChanged(finding.evidence[0].place) || isLost(finding), place: isChanged },
    sources: { ...sources, spot: spotIn(linesOf, sources.locate) },
  };
}

/** The lines of each file that are new since a commit, whatever the file was called there. */
function changedLines({ base, was }: ChangeSet, parsed: readonly Parsed[]): ChangedLines {
  const byFile = new Map<string, ReadonlySet<number> | undefined>();
  return (file) =>
    byFile.getOrInsertComputed(file, () => {
      const text = parsed.find((input) => input.file === file)?.source.text;
      // A built-in drill has no file.
      if (text === undefined || !isUserFile(file)) return undefined;
      return touchedLines(readFileAtCommit(base, was.get(relativeToCwd(file)) ?? file), text);
    });
}
