/** Mitigations as edits of the input files, for the formats that include them. */
import { memoize } from '../../model/memoize.js';
import type { Edit } from '../../advice/repair/edit.js';
import type { Change } from '../../advice/repair/change.js';
import { unified } from '../../advice/repair/diff.js';
import { replacementsOf } from '../../report/findings/replacements.js';
import { isEqual } from '../../model/values.js';
import { changesOf } from '../../report/findings/repair-lines.js';
import { shownDiff } from '../../report/text/shown-diff.js';
import { editsOf } from '../../advice/repair/repair.js';
import type { Replacement, Sources } from '../../report/reporter.js';
import { proposedMitigations } from '../../advice/catalogue/registry.js';
import { lineOf, locationOf } from '../../source/location.js';
import type { Analysis } from '../analyze.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';

/** Merges insertions at the same offset, because consumers disagree on their order. */
const merged = (edits: readonly Edit[]): readonly Edit[] =>
  edits.reduce<readonly Edit[]>((all, edit) => {
    const there = all.find(({ file, start, end }) => file === edit.file && start === end && start === edit.start && end === edit.end);
    return there ? all.map((one) => (one === there ? { ...one, text: one.text + edit.text } : one)) : [...all, edit];
  }, []);

/** None if the report would mask one of their lines. */
function printableReplacements(changes: readonly Change[], sources: Sources): Replacement[] {
  const isMasked = (change: Change): boolean => !isEqual(shownDiff(change, sources), unified(change));
  return changes.some(isMasked) ? [] : changes.flatMap(replacementsOf);
}

/** Adds the simulated mitigations as edits, except those that may lose data or touch a line with a secret. */
export function withRepairs({
  report,
  timelines = report.timelines,
  simulated,
  parsed,
  sources,
}: Pick<Analysis, 'report' | 'simulated' | 'parsed' | 'sources'> & Partial<Pick<Analysis, 'timelines'>>): Sources {
  const documents = new Map(
    parsed.map(({ file, source, syntax }) => [
      file,
      { source, syntax: syntax === 'yaml' || syntax === 'json' ? syntax : 'other' } as const,
    ]),
  );
  const proposed = memoize((timeline: (typeof timelines)[number]) =>
    proposedMitigations(simulated[timelines.indexOf(timeline)]!, timeline),
  );
  const isSecret = ({ file, text }: { readonly file: string; readonly text: string }): boolean => {
    const { source } = documents.get(file)!;
    if (sources.mask && sources.mask(text) !== text) return true;
    return text.split('\n').some((line) => {
      const at = line.trim() === '' ? -1 : source.text.indexOf(line.trim());
      if (at < 0) return false;
      const { line: n } = locationOf(source, { start: at, end: at });
      return sources.line(file, n) !== lineOf(source, n);
    });
  };
  return {
    ...sources,
    repairs(plan, cluster, change): readonly Replacement[] {
      const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
      if (!timeline || timeline.counterfactuals.some((one) => one.change === change && one.loses === 'data')) return [];
      const pair = simulated[timelines.indexOf(timeline)]!;
      const repair = pair.repairs.find(({ mistake }) => mistake.key === change);
      if (repair) return printableReplacements(changesOf(repair, pair, parsed), sources);
      const wanted = proposed(timeline);
      const outcome = editsOf(
        { kind: 'proposed', change },
        {
          ...pair,
          pairs: simulated,
          documents,
          proposed: (words) => wanted.find((one) => one.change === words),
        },
      );
      // Generated plans have no file to edit.
      if ('trouble' in outcome || outcome.edits.some((edit) => !isUserFile(edit.file) || isSecret(edit))) return [];
      return merged(outcome.edits).map(({ file, start, end, text }) => ({
        location: locationOf(documents.get(file)!.source, { start, end }),
        text,
      }));
    },
  };
}
