import { compareText } from '../../../model/compare-text.js';
import { type ReportedFinding, isCountedSeparately, SEVERITIES } from '../../../model/finding.js';
import { compareMistakes, isMistake } from '../../../model/mistake.js';
import { type Place, samePlace } from '../../../model/place.js';
import type { Report } from '../../../model/report.js';
import type { Timeline } from '../../../model/timeline.js';
import { identityText } from '../../../model/wording.js';

/** Outages that cause others. They are reported as a cause if both have the same trigger. */
const LEADS_TO: Readonly<Record<string, readonly string[]>> = {
  'outage/service-routing-stale': ['outage/dns-resolution'],
  'outage/etcd-no-quorum': ['outage/api-unavailable'],
  'outage/node-not-ready': ['outage/pod-eviction'],
};

/**
 * Sorts findings for the report, and sets `causeOf` to the indices of the outages that each one causes.
 *
 * A finding causes an outage of the same plan and cluster if the simulation named its rule in the cause chain. It also does if its rule
 * `explains` that kind of outage, its primary location is in the chain, and it is not more severe: a warning must not be folded into an
 * info. Sharing a location or step is not enough.
 */
export function orderFindings(findings: readonly ReportedFinding[], timelines: readonly Timeline[]): ReportedFinding[] {
  const sorted = findings.map(({ sameCauseAs: _, similar: _similar, ...finding }): ReportedFinding => finding).sort(compareFindings);
  if (sorted.some(isMistake)) sorted.sort(compareLeads);
  const outages = sorted.flatMap((finding, index) =>
    finding.rule.startsWith('outage/') ? [{ finding, index, hazards: hazardsOf(finding, timelines) }] : [],
  );
  const linked = sorted.map((finding, index) => {
    const causeOf = outages.filter((outage) => outage.index !== index && isCause(finding, outage)).map((outage) => outage.index);
    const withFix = outages.some(({ index: own }) => own === index) ? withFixOf(finding, sorted) : finding;
    return causeOf.length > 0 ? { ...withFix, causeOf } : withFix;
  });
  return withSameCauses(linked);
}

/** Up to this many findings of one rule and step are reported separately, as the targets of an outage are. */
const MAX_SEPARATE = 3;

/** Lets the first finding of a rule stand for the others of the same steps. Each keeps its fingerprint, and is suppressed on its own. */
function withSameCauses(findings: ReportedFinding[]): ReportedFinding[] {
  const groups = Map.groupBy(findings.keys(), (index) => {
    const { rule, severity, plan, cluster, steps, causeOf, mistake } = findings[index]!;
    return !steps?.length || causeOf || mistake?.isDerived || /^(?:outage|input)\//.test(rule)
      ? index
      : JSON.stringify([rule, severity, plan, cluster, steps]);
  });
  for (const [first, ...others] of groups.values()) {
    if (others.length < MAX_SEPARATE) continue;
    findings[first!] = { ...findings[first!]!, similar: others.map((index) => findings[index]!.message) };
    for (const index of others) findings[index] = { ...findings[index]!, sameCauseAs: first! };
  }
  return findings;
}

/** Puts the fix of a `fixFirst` cause before the outage's own, or replaces it if the cause covers all the outage's steps. */
function withFixOf(outage: ReportedFinding, all: readonly ReportedFinding[]): ReportedFinding {
  const first = all.find((finding) => finding.fixFirst === true && sameWorld(finding, outage) && explains(finding, outage));
  if (first?.remediation === undefined) return outage;
  const own = (outage.steps ?? []).every((step) => first.steps?.includes(step) === true);
  return { ...outage, remediation: own ? first.remediation : `${first.remediation.trimEnd()}\n${outage.remediation ?? ''}` };
}

const sameWorld = (a: ReportedFinding, b: ReportedFinding): boolean => a.plan === b.plan && a.cluster === b.cluster;

/** Whether the finding's rule explains this kind of outage, and its primary location is in the cause chain. */
function explains({ explains: kinds, evidence }: ReportedFinding, outage: ReportedFinding): boolean {
  if (!kinds?.some((kind) => outage.rule === `outage/${kind}`)) return false;
  return outage.evidence.some(({ place: own }) => samePlace(own, evidence[0].place));
}

function isCause(finding: ReportedFinding, outage: { readonly finding: ReportedFinding; readonly hazards: ReadonlySet<string> }): boolean {
  if (!sameWorld(finding, outage.finding) || finding.rule.startsWith('input/')) return false;
  const inChain = () => outage.finding.evidence.some(({ place }) => samePlace(place, finding.evidence[0].place));
  const isMoreSevere = SEVERITIES.indexOf(finding.severity) < SEVERITIES.indexOf(outage.finding.severity);
  if (finding.rule.startsWith('outage/')) return !isMoreSevere && (LEADS_TO[finding.rule] ?? []).includes(outage.finding.rule) && inChain();
  if (outage.hazards.has(finding.rule)) return true;
  return explains(finding, outage.finding) && !isMoreSevere;
}

/** The rules named in the cause chains of an outage. */
function hazardsOf({ plan, cluster, impacts }: ReportedFinding, timelines: readonly Timeline[]): Set<string> {
  const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
  return new Set((impacts ?? []).flatMap((index) => timeline?.impacts[index]?.cause.flatMap(({ hazard }) => hazard ?? []) ?? []));
}

/** Only an error that predicts a harm comes before a mistake, and only before one that is no error itself. */
function leadOf(finding: ReportedFinding): number {
  const { severity, doubt, rule, isRaised } = finding;
  if (isMistake(finding)) return severity === 'error' ? 0 : 2;
  return severity === 'error' && !doubt && !isRaised && !rule.startsWith('input/') ? 1 : 3;
}

const compareLeads = (a: ReportedFinding, b: ReportedFinding): number =>
  leadOf(a) - leadOf(b) || (isMistake(a) ? compareMistakes(a, b) : 0);

/** Orders by severity, rule, location and text. The order is total, so it does not depend on the order of the input. */
export function compareFindings(a: ReportedFinding, b: ReportedFinding): number {
  return (
    SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity) ||
    compareText(a.rule, b.rule) ||
    // Missing facts that more rules need come first.
    (b.missing?.rules?.length ?? 0) - (a.missing?.rules?.length ?? 0) ||
    compareText(a.plan ?? '', b.plan ?? '') ||
    compareText(a.cluster ?? '', b.cluster ?? '') ||
    comparePlaces(a.evidence[0].place, b.evidence[0].place) ||
    compareText(identityText(a), identityText(b)) ||
    compareText(a.message, b.message)
  );
}

/** Orders by file, then by pointer, comparing indices numerically. */
function comparePlaces(a: Place, b: Place): number {
  if (a.file !== b.file) return compareText(a.file, b.file);
  const [x, y] = [a.pointer.split('/'), b.pointer.split('/')];
  for (let i = 0; i < Math.min(x.length, y.length); i++) {
    const numbers = /^\d+$/.test(x[i]!) && /^\d+$/.test(y[i]!);
    const order = numbers ? Number(x[i]) - Number(y[i]) : compareText(x[i]!, y[i]!);
    if (order !== 0) return order;
  }
  return x.length - y.length;
}

/** Counts findings by severity. A cause is counted under `causes`, unless it is more severe than the outages that it causes. */
export function summarize(findings: readonly ReportedFinding[]): Pick<Report['summary'], 'error' | 'warning' | 'info' | 'causes'> {
  const count = { error: 0, warning: 0, info: 0, causes: 0 };
  for (const finding of findings) count[isCountedSeparately(finding, findings) ? finding.severity : 'causes']++;
  return count;
}
