import type { AcceptedDocument } from '../../generated/documents.js';
import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Suppressed } from '../../model/suppression.js';
import type { Timeline } from '../../model/timeline.js';
import { fnv1a } from '../../model/fnv1a.js';
import { definedFields } from '../../model/values.js';
import { similarityKey } from '../judge/findings/similarity.js';
import { plural } from '../../model/list.js';
import { growth, impactsOf, lesser, shrinking, sizeOf } from './impact-size.js';

/** The accepted findings of a baseline file. */
export interface Baseline {
  readonly file: string;
  readonly findings: readonly AcceptedDocument[];
}

/** A finding with its fingerprint. */
export interface Named {
  readonly finding: Finding;
  readonly name: string;
  /** Another fingerprint under which an entry accepts the finding. */
  readonly alias?: string | undefined;
}

/** The result of applying a baseline. */
export interface Accepted {
  /** Findings that are not accepted, or are worse than accepted. */
  readonly kept: readonly Finding[];
  readonly suppressed: readonly Suppressed[];
  /** Indices of the entries that matched a finding. */
  readonly met: ReadonlySet<number>;
  /** Entries that accept more than was found, with clauses that say how. */
  readonly loose: readonly { readonly index: number; readonly how: readonly string[] }[];
}

/** Suppresses the findings that a baseline accepts. One whose severity, count or impact has grown is kept, with the difference. */
export function accept(findings: readonly Named[], baseline: Baseline, timelines: readonly Timeline[]): Accepted {
  const entries = entriesFor(baseline, findings, timelines);
  const met = new Set<number>();
  const kept: Finding[] = [];
  const suppressed: Suppressed[] = [];
  const loose: { index: number; how: readonly string[] }[] = [];
  for (const { finding } of findings) {
    const found = entries.get(finding);
    if (!found) {
      kept.push(finding);
      continue;
    }
    met.add(found.index);
    const place = entryPlace(baseline, found.index);
    const now = entryOf({ finding, name: found.entry.fingerprint }, timelines);
    const worse = worsened(found.entry, now);
    if (worse.length > 0)
      kept.push({
        ...finding,
        message: `${finding.message}; worse than accepted: ${worse.join('; ')}`,
        beyondBaseline: worse,
        identity: finding.identity ?? finding.missing?.fact ?? finding.message,
        evidence: [...finding.evidence, { place, label: 'accepted here' }],
      });
    else {
      suppressed.push({ finding, suppression: { by: 'baseline', rules: [finding.rule], reason: 'accepted in the baseline', place } });
      const how = lessened(found.entry, now);
      if (how.length > 0) loose.push({ index: found.index, how });
    }
  }
  return { kept, suppressed, met, loose };
}

/** Matches findings to entries one to one: first by fingerprint, then the remaining ones by `likeness`. */
function entriesFor(
  baseline: Baseline,
  findings: readonly Named[],
  timelines: readonly Timeline[],
): ReadonlyMap<Finding, { readonly entry: AcceptedDocument; readonly index: number }> {
  const left = new Map(baseline.findings.map((entry, index) => [entry.fingerprint, { entry, index }]));
  const found = new Map<Finding, { readonly entry: AcceptedDocument; readonly index: number }>();
  for (const { finding, name, alias = name } of findings) {
    const there = left.get(name) ?? left.get(alias);
    if (there?.entry.rule !== finding.rule) continue;
    found.set(finding, there);
    left.delete(there.entry.fingerprint);
  }
  for (const { finding } of findings) {
    const likeness = found.has(finding) ? undefined : likenessName(finding, timelines);
    const there = likeness && [...left.values()].find(({ entry }) => entry.likeness === likeness && entry.rule === finding.rule);
    if (!there) continue;
    found.set(finding, there);
    left.delete(there.entry.fingerprint);
  }
  return found;
}

function likenessName(finding: Finding, timelines: readonly Timeline[]): string | undefined {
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
  };
}

/** Removes entries that no longer match and lowers the others to their current values. Entries outside the run are kept unchanged. */
export function pruned(
  baseline: Baseline,
  findings: readonly Named[],
  timelines: readonly Timeline[],
  wasChecked: (entry: AcceptedDocument) => boolean,
): readonly AcceptedDocument[] {
  const entries = entriesFor(baseline, findings, timelines);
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
    return [
      {
        ...rest,
        fingerprint: there.fingerprint,
        ...(there.likeness !== undefined && { likeness: there.likeness }),
        severity: SEVERITY_RANK[there.severity] < SEVERITY_RANK[entry.severity] ? there.severity : entry.severity,
        ...(count > 1 && { count }),
        ...(impact && { impact }),
      },
    ];
  });
}
