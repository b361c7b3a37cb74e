/** Reads the entries of baselines as acceptances. */
import type { AcceptedDocument } from '../../../generated/documents.js';
import type { Concern, Extent } from '../../../model/concern.js';
import { problem } from '../../../input/read/explain/problem.js';
import { type ReportedFinding, withClause } from '../../../model/finding.js';
import { list } from '../../../model/list.js';
import type { Place } from '../../../model/place.js';
import { COMMANDS_PLAN } from '../../../model/plan.js';
import type { Suppression } from '../../../model/suppression.js';
import type { Timeline } from '../../../model/timeline.js';
import type { Findings } from '../../decision/decide.js';
import { fingerprintsOf, fingerprints } from '../../judge/findings/fingerprint.js';
import { orderFindings } from '../../judge/findings/order.js';
import { type Baseline, entryPlace, compareWithBaseline, type Compared } from '../baseline.js';
import { extentIn } from '../bounds.js';
import { isNeverHidden, isLocked } from '../rule-settings.js';
import type { Baselines, Configuration } from '../settings.js';
import type { AcceptanceReader, Acceptance } from './acceptance.js';
import { lacksConcerns, OUTDATED } from './outdated.js';

export interface BaselineContext {
  readonly baselines: Baselines;
  readonly configuration: Configuration;
  readonly timelines: readonly Timeline[];
  /** The command wrote the plans itself, so a baseline also accepts what it accepts for `--run`. */
  readonly isGenerated: boolean;
  readonly isFullyChecked: (suppression: Suppression) => boolean;
}

export interface BaselineReading {
  /** The findings to which `read` applies. One that is worse than its entry says so. */
  readonly findings: readonly ReportedFinding[];
  readonly read: AcceptanceReader;
  /** Findings about outdated entries. */
  readonly problems: readonly ReportedFinding[];
}

/** A finding of a generated plan as `--run` has it, whose steps have no names. */
const asFindingOfCommands = (finding: ReportedFinding): ReportedFinding =>
  finding.plan ? { ...finding, plan: COMMANDS_PLAN, steps: [] } : finding;

const sourceOf = (baseline: Baseline, index: number): Suppression => ({
  by: 'baseline',
  rules: [baseline.findings[index]!.rule],
  reason: 'accepted in the baseline',
  place: entryPlace(baseline, index),
});

const withExcess = (finding: ReportedFinding, worse: readonly string[], place: Place): ReportedFinding => ({
  ...withClause(finding, `worse than accepted: ${worse.join('; ')}`),
  beyondBaseline: worse,
  evidence: [...finding.evidence, { place, label: 'accepted here' }],
});

const grantOf = ({ concerns = [] }: AcceptedDocument, { bounds }: Concern): Extent =>
  extentIn(concerns.find(({ target }) => target === bounds.target) ?? bounds);

/** Fingerprints are numbered among all findings, so the suppressed ones are needed too. */
export function readBaselines({ findings, suppressed }: Findings, context: BaselineContext): BaselineReading {
  const { baselines, configuration, timelines, isGenerated, isFullyChecked } = context;
  const ordered = orderFindings(findings, timelines);
  const names = fingerprintsOf({ findings: ordered, suppressed }).findings;
  const aliases = isGenerated ? fingerprints(ordered.map(asFindingOfCommands)) : [];
  const named = ordered.map(({ causeOf: _, ...finding }, index) => ({ finding, name: names[index]!, alias: aliases[index] }));
  const byFile = Map.groupBy(named, ({ finding: { rule, evidence } }) => {
    const settings = configuration.of(evidence[0].place.file);
    return isNeverHidden(rule) || isLocked(settings, rule) ? undefined : baselines.pathOf(settings);
  });
  const acceptances = new Map<ReportedFinding, Acceptance[]>();
  const unmatched = new Set<ReportedFinding>(named.map(({ finding }) => finding));
  const problems: ReportedFinding[] = [];
  for (const [file, baseline] of baselines.by) {
    const compared = compareWithBaseline(byFile.get(file) ?? [], baseline, timelines);
    for (const { finding, index, worse } of compared) {
      const source = sourceOf(baseline, index);
      const entry = baseline.findings[index]!;
      const lapses = lacksConcerns(entry, finding) ? [...worse, OUTDATED] : worse;
      const shown = worse.length > 0 ? withExcess(finding, worse, source.place) : finding;
      const grants = (concern: Concern): Extent => grantOf(entry, concern);
      acceptances.set(shown, [{ source, lapses, grants }]);
      unmatched.delete(finding);
    }
    const met = new Set(compared.map(({ index }) => index));
    const unused = [...baseline.findings.keys()].filter((index) => !met.has(index) && isFullyChecked(sourceOf(baseline, index)));
    const loose = compared.filter(({ worse, better }) => worse.length === 0 && better.length > 0);
    problems.push(...unusedEntries(baseline, unused), ...looseEntries(baseline, loose));
  }
  return { findings: [...unmatched, ...acceptances.keys()], read: (finding) => acceptances.get(finding) ?? [], problems };
}

/** One finding for all baseline entries that match nothing. */
function unusedEntries(baseline: Baseline, unused: readonly number[]): ReportedFinding[] {
  const what =
    unused.length === 1
      ? `an accepted finding of ${rulesAt(baseline, unused)} no longer occurs: premortem baseline prune removes it`
      : `${unused.length} accepted findings no longer occur (${rulesAt(baseline, unused)}): premortem baseline prune removes them`;
  return unused.slice(0, 1).map((first) => problem('suppression/unused', entryPlace(baseline, first), what, 'unused', 'warning'));
}

/** Entries of a baseline that accept more than is found, as one finding. */
function looseEntries(baseline: Baseline, loose: readonly Compared[]): ReportedFinding[] {
  const [first, ...rest] = loose.map(({ index }) => index);
  if (first === undefined) return [];
  const more = rest.length === 0 ? '' : `, and of ${rest.length} more (${rulesAt(baseline, rest)})`;
  const what = `the baseline accepts more of ${rulesAt(baseline, [first])} than is found (${loose[0]!.better.join('; ')})${more}: premortem baseline prune lowers it`;
  return [problem('suppression/loose', entryPlace(baseline, first), what, 'exceeds the current finding', 'info')];
}

const MAX_LISTED_RULES = 3;

function rulesAt({ findings }: Baseline, entries: readonly number[]): string {
  const rules = [...new Set(entries.map((index) => findings[index]!.rule))];
  return list(
    rules.length <= MAX_LISTED_RULES ? rules : [...rules.slice(0, MAX_LISTED_RULES), `${rules.length - MAX_LISTED_RULES} more rules`],
  );
}
