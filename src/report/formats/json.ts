import { decide } from '../../engine/decision/decide.js';
import { declaredMeaning } from '../../engine/decision/meaning.js';
import type { ReportedFinding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Suppression } from '../../model/suppression.js';
import { decisionJson } from '../maintenance/harms.js';
import { escapeJson } from '../../model/escape.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { cacheLocations, type Reporter, type Sources } from '../reporter.js';
import { attributionJson } from '../findings/attribution-json.js';
import { questionsJson } from '../findings/questions-json.js';
import { acceptanceJson } from '../sections/acceptances.js';
import { readinessVerdict } from '../sections/readiness.js';
import { locationJson, timelineJson } from '../simulation/timeline-json.js';
import { countSteps } from '../../model/coverage.js';
import { verdictJson } from '../text/headline.js';
import { verdictOfPlan, verdictOfReport } from '../../engine/decision/verdict.js';

/** The JSON report, version 1: keys in a fixed order, absent facts omitted, times in seconds from the start of the plan. */
export const json: Reporter = (report, given) => {
  const { summary, findings, suppressed, timelines, believed } = report;
  const sources = cacheLocations(given);
  const names = fingerprintsOf(report);
  return printJson({
    version: 1,
    upgrade: report.readiness && { verdict: readinessVerdict(report, report.readiness).words, ...report.readiness },
    verdict: report.readiness ? undefined : verdictJson(verdictOfReport(report)),
    trials: report.trials,
    summary: {
      error: summary.error,
      warning: summary.warning,
      info: summary.info,
      causes: summary.causes,
      suppressed: summary.suppressed,
      rules: { decided: summary.rules.decided, unknown: summary.rules.unknown },
      steps: countSteps(timelines, suppressed),
    },
    findings: findings.map((finding, i) => findingJson(finding, names.findings[i]!, report, sources)),
    questions: questionsJson(report, sources),
    suppressed: suppressed.map(({ finding, suppression }, i) => ({
      ...findingJson(finding, names.suppressed[i]!, report, sources),
      suppression: suppressionJson(suppression, sources),
    })),
    timelines: timelines.map((timeline) => ({
      ...timelineJson(timeline, sources, suppressed),
      decision: decisionJson(decide(report, timeline)),
      verdict: verdictJson(verdictOfPlan(report, timeline)),
    })),
    believed: believed.map(({ cluster, beliefs }) => ({
      cluster,
      beliefs: beliefs.map(({ text, places }) => ({ text, locations: places.map((place) => locationJson(place, sources)) })),
    })),
  });
};

/** JSON with two spaces a level and a line feed at its end, in which nothing is left that a terminal obeys. */
export function printJson(value: unknown): string {
  return `${escapeJson(JSON.stringify(value, undefined, 2))}\n`;
}

function suppressionJson({ by, reason, until, owner, ticket, place }: Suppression, sources: Sources): Record<string, unknown> {
  return { by, reason, until, owner, ticket, location: locationJson(place, sources) };
}

function findingJson(finding: ReportedFinding, fingerprint: string, report: Report, sources: Sources): Record<string, unknown> {
  const { rule, severity, confidence, plan, cluster, message, evidence, fix, missing } = finding;
  const [first, ...rest] = evidence;
  const at = (place: Place) => locationJson(place, sources);
  return {
    rule,
    severity,
    meaning: declaredMeaning(finding),
    confidence,
    plan,
    cluster,
    fingerprint,
    message,
    location: at(first.place),
    ...(first.label !== '' && first.label !== message && { label: first.label }),
    related: rest.map(({ place, label }) => ({ message: label, location: at(place) })),
    steps: finding.steps ?? [],
    causeOf: finding.causeOf ?? [],
    sameCauseAs: finding.sameCauseAs,
    ...attributionJson(finding, report),
    references: finding.references,
    remediation: finding.remediation,
    fix: fix && { say: fix.say, text: fix.text, location: at(fix.place) },
    count: finding.count,
    impacts: finding.impacts,
    tolerated: finding.tolerated?.map(({ target, acceptance: { by, reason, likelyOnly } }) => ({ target, by, reason, likelyOnly })),
    doubt: finding.doubtId,
    ...acceptanceJson(finding, report, sources),
    conditions: finding.conditions,
    guess: finding.guess,
    missing: missing && { fact: missing.fact, collect: missing.collect, typed: missing.typed, rules: missing.rules },
  };
}
