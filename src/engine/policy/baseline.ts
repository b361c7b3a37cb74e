import type { AcceptedDocument } from '../../generated/documents.js';
import { type ReportedFinding, SEVERITY_RANK, openConcerns } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Timeline } from '../../model/timeline.js';
import { fnv1a } from '../../model/fnv1a.js';
import { definedFields } from '../../model/values.js';
import { CLEAN } from '../../model/verdict.js';
import { verdictCodeOf } from '../decision/meaning.js';
import { similarityKey } from '../judge/findings/similarity.js';
import { plural } from '../../model/list.js';
import { howConcernsGrew } from './bounds.js';
import { growth, impactsOf, lesser, shrinking, sizeOf } from './impact-size.js';

/** The accepted findings of a baseline file. */
export interface Baseline {
  readonly file: string;
  readonly findings: readonly AcceptedDocument[];
}

/** A finding with its fingerprint. */
export interface Named {
  readonly finding: ReportedFinding;
  readonly name: string;
  /** Another fingerprint under which an entry accepts the finding. */
  readonly alias?: string | undefined;
}

/** How a finding compares with its entry. */
export interface Compared {
  readonly finding: ReportedFinding;
  readonly index: number;
  /** Clauses that say how the finding exceeds the entry, and how the entry exceeds the finding. */
  readonly worse: readonly string[];
  readonly better: readonly string[];
}

/** For an entry whose concerns limit the length. */
const withAnyLength = (entry: AcceptedDocument): AcceptedDocument =>
  entry.impact ? { ...entry, impact: { ...entry.impact, seconds: null, worst: null } } : entry;

/** Compares each finding that has an entry in a baseline. An entry with concerns is bound to these, as a narrow ignore is. */
export function compareWithBaseline(findings: readonly Named[], baseline: Baseline, timelines: readonly Timeline[]): Compared[] {
  return [...matchEntries(baseline, findings, timelines)].map(([finding, { entry, index }]) => {
    const now = entryOf({ finding, name: entry.fingerprint }, timelines);
    const beyond = entry.concerns ? howConcernsGrew(entry.concerns, openConcerns(finding)) : [];
    const isWithinDowntime = beyond.length === 0 && entry.concerns?.some(({ downtime }) => /^\d/.test(downtime ?? ''));
    const larger = worsened(isWithinDowntime ? withAnyLength(entry) : entry, now);
    const worse = larger.length > 0 ? larger : beyond;
    return { finding, index, worse, better: lessened(entry, now) };
  });
}

/** Matches findings to entries one to one: first by fingerprint, then the remaining ones by `likeness` or by their concerns. */
function matchEntries(
  baseline: Baseline,
  findings: readonly Named[],
  timelines: readonly Timeline[],
): ReadonlyMap<ReportedFinding, { readonly entry: AcceptedDocument; readonly index: number }> {
  const left = new Map(baseline.findings.map((entry, index) => [entry.fingerprint, { entry, index }]));
  const found = new Map<ReportedFinding, { readonly entry: AcceptedDocument; readonly index: number }>();
  for (const { finding, name, alias = name } of findings) {
    const there = left.get(name) ?? left.get(alias);
    if (there?.entry.rule !== finding.rule) continue;
    found.set(finding, there);
    left.delete(there.entry.fingerprint);
  }
  for (const { finding } of findings) {
    if (found.has(finding)) continue;
    const likeness = likenessName(finding, timelines);
    const candidates = [...left.values()].filter(({ entry }) => entry.rule === finding.rule);
    const alike = candidates.find(({ entry }) => likeness !== undefined && entry.likeness === likeness);
    const there = alike ?? candidates.find(({ entry }) => coversConcerns(entry, finding));
    if (!there) continue;
    found.set(finding, there);
    left.delete(there.entry.fingerprint);
  }
  return found;
}

function coversConcerns({ plan, cluster, concerns }: AcceptedDocument, finding: ReportedFinding): boolean {
  if (!concerns || !finding.concerns || plan !== finding.plan || cluster !== finding.cluster) return false;
  return howConcernsGrew(concerns, finding.concerns).length === 0;
}

function likenessName(finding: ReportedFinding, timelines: readonly Timeline[]): string | undefined {
  const likeness = similarityKey(finding, timelines);
  return likeness === undefined ? undefined : fnv1a(likeness);
}

export const entryPlace = ({ file }: Baseline, index: number): Place => ({ file, pointer: `/0/findings/${index}/fingerprint` });

const worsened = (entry: AcceptedDocument, now: AcceptedDocument): string[] => [
  ...severityGrowth(entry, now),
  ...(now.impact && entry.impact ? growth(entry.impact, now.impact) : now.impact ? ['it has an impact now'] : []),
];

const lessened = (entry: AcceptedDocument, now: AcceptedDocument): string[] => [
  ...graded(entry, now, (a, b) => a < b),
  ...(now.impact && entry.impact ? shrinking(entry.impact, now.impact) : []),
];

/** Clauses that describe an increase in severity or count. */
export const severityGrowth = (before: AcceptedDocument, now: AcceptedDocument): string[] => graded(before, now, (a, b) => a > b);

/** Clauses for the severity and the count, each included if `differ` holds for its new and old value. */
const graded = (before: AcceptedDocument, now: AcceptedDocument, differ: (now: number, before: number) => boolean): string[] => [
  ...(differ(SEVERITY_RANK[now.severity], SEVERITY_RANK[before.severity]) ? [`${now.severity}, was ${before.severity}`] : []),
  ...(differ(now.count ?? 1, before.count ?? 1) ? [`${plural(now.count ?? 1, 'place')}, were ${before.count ?? 1}`] : []),
];

export function entryOf({ finding, name }: Named, timelines: readonly Timeline[]): AcceptedDocument {
  const { rule, plan, cluster, severity, message, count } = finding;
  const isRisk = finding.concerns !== undefined && verdictCodeOf(finding, timelines) !== CLEAN;
  const impact = sizeOf(impactsOf(finding, timelines));
  const likeness = likenessName(finding, timelines);
  return {
    fingerprint: name,
    ...(likeness !== undefined && { likeness }),
    rule,
    ...definedFields({ plan, cluster }),
    severity,
    message,
    ...definedFields({ count, impact }),
    ...(isRisk && { concerns: openConcerns(finding).map(({ bounds }) => bounds) }),
  };
}

/** Removes entries that no longer match and lowers the others to their current values. Entries outside the run are kept unchanged. */
export function pruned(
  baseline: Baseline,
  findings: readonly Named[],
  timelines: readonly Timeline[],
  wasChecked: (entry: AcceptedDocument) => boolean,
): readonly AcceptedDocument[] {
  const entries = matchEntries(baseline, findings, timelines);
  const now = new Map(
    findings.flatMap((one) => {
      const found = entries.get(one.finding);
      return found ? [[found.entry, entryOf(one, timelines)] as const] : [];
    }),
  );
  return baseline.findings.flatMap((entry) => {
    if (!wasChecked(entry)) return [entry];
    const there = now.get(entry);
    if (!there) return [];
    const { impact: _, count: __, ...rest } = entry;
    const count = Math.min(entry.count ?? 1, there.count ?? 1);
    const impact = entry.impact && there.impact ? lesser(entry.impact, there.impact) : undefined;
    const concerns = there.concerns?.map((bounds) => ({ bounds }));
    const isNarrower = entry.concerns && concerns && howConcernsGrew(entry.concerns, concerns).length === 0;
    return [
      {
        ...rest,
        ...(isNarrower && { concerns: there.concerns! }),
        fingerprint: there.fingerprint,
        ...(there.likeness !== undefined && { likeness: there.likeness }),
        severity: SEVERITY_RANK[there.severity] < SEVERITY_RANK[entry.severity] ? there.severity : entry.severity,
        ...(count > 1 && { count }),
        ...(impact && { impact }),
      },
    ];
  });
}
