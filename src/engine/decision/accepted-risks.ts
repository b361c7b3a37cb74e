/** The risks that would decide a verdict if they were not accepted. */
import { isAboutStep } from '../../model/coverage.js';
import { type Result, type Harm, isPredicted } from '../../model/decision.js';
import { type Finding, isLoweredToNote } from '../../model/finding.js';
import type { Timeline } from '../../model/timeline.js';
import { type RiskKind, type AcceptedRisk, CLEAN } from '../../model/verdict.js';
import { describeDoubt } from './conditions.js';
import { topicOf, harmsAfterPolicy, type Findings } from './decide.js';
import { verdictCodeOf } from './meaning.js';

const KINDS_OF_RESULTS: Readonly<Record<Result, RiskKind>> = {
  'data loss': 'data-loss',
  downtime: 'outage',
  blocked: 'harm',
  unknown: 'doubt',
  safe: 'harm',
};

/** The kind of risk that a harm is without its acceptance. */
export const riskKindOf = (harm: Harm): RiskKind => KINDS_OF_RESULTS[(harm.accepted ?? harm).result];

export const asAcceptedRisk = (harm: Harm): AcceptedRisk => ({ kind: riskKindOf(harm), topic: topicOf(harm) });

function withoutAcceptances({ tolerated: _, ...finding }: Finding): Finding {
  return isLoweredToNote(finding) ? { ...finding, severity: finding.ruled! } : finding;
}

function risksOf(finding: Finding, timelines: readonly Timeline[]): AcceptedRisk[] {
  if (verdictCodeOf(finding, timelines) === CLEAN) return [];
  const topic = describeDoubt(finding);
  if (finding.doubt) return [{ kind: isAboutStep(finding) ? 'step' : 'doubt', topic }];
  const harms = timelines.flatMap((timeline) => harmsAfterPolicy(finding, timeline)).filter(isPredicted);
  return harms.length > 0 ? harms.map(asAcceptedRisk) : [{ kind: 'harm', topic }];
}

/** The risks of the findings that are suppressed, tolerated or lowered to a note. Accepted advice is no risk. */
export function acceptedRisks({ findings, suppressed }: Findings, timelines: readonly Timeline[]): AcceptedRisk[] {
  const accepted = [...findings.filter(isLoweredToNote), ...suppressed.map(({ finding }) => finding)];
  return accepted.flatMap((finding) => risksOf(withoutAcceptances(finding), timelines));
}
