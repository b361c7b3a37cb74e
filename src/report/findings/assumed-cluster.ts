/** Limits the report of a plan on an assumed cluster to what holds on any cluster: its mistakes, and the questions about it. */
import { type Consequence, consequencesOf } from '../../engine/decision/consequences.js';
import { timelinesOf } from '../../engine/decision/doubt-scope.js';
import { orderFindings } from '../../engine/judge/findings/order.js';
import { withFindings } from '../../engine/policy/apply-policy.js';
import { overlaps } from '../../input/read/explain/problem.js';
import { namesInventedObject } from '../../model/assumed-cluster.js';
import { type ReportedFinding, worstSeverity } from '../../model/finding.js';
import { DRAIN_TIMEOUT, NO_DRAIN } from '../../model/mistake-rules.js';
import type { Mistake } from '../../model/mistake.js';
import { placeOf } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { omit } from '../../model/values.js';
import { identityText } from '../../model/wording.js';
import { generalConsequences, withoutFigures, withoutInventedNames } from './general-wording.js';

/** The results of the simulation that describe the cluster, and not the plan. */
const withoutResults = ({ defaults, ...timeline }: Timeline): Timeline => ({
  ...omit(timeline, ['initialOutages', 'pods', 'stoppedWorkloads', 'written', 'answers', 'fullest', 'stuck', 'failedCalls', 'earlyEnds']),
  ...(defaults && !defaults.every(namesInventedObject) && { defaults: defaults.filter((one) => !namesInventedObject(one)) }),
  stepNames: (timeline.stepNames ?? []).map((one) => ({ ...one, details: one.details.filter((detail) => !namesInventedObject(detail)) })),
  clusterFiles: [],
  inputs: [],
  lanes: [],
  impacts: [],
  counterfactuals: [],
  pivots: [],
  assumptions: [],
  premises: [],
  varied: [],
});

/** Lines that name an invented object are not safe to paste. */
function generalMistake(written: Mistake, consequences: readonly Consequence[], timeline: Timeline): Mistake {
  const { edits = [], fault, repair, ...mistake } = omit(written, ['isDerived']);
  return {
    ...mistake,
    fault: withoutInventedNames(fault),
    repair: withoutInventedNames(repair),
    caveats: [],
    edits: namesInventedObject(JSON.stringify(edits)) ? [] : edits,
    consequences: generalConsequences(consequences, timeline),
  };
}

function generalFinding(finding: ReportedFinding, timeline: Timeline): ReportedFinding {
  const { clusterFiles = [] } = timeline;
  const [first, ...others] = finding.evidence.map((one) => ({ ...one, label: withoutInventedNames(one.label) }));
  const { remediation } = finding;
  return {
    ...omit(finding, ['attributions', 'impacts', 'leadImpacts', 'harms', 'targets', 'concerns', 'fix', 'causeOf']),
    message: withoutInventedNames(finding.mistake ? withoutFigures(finding.message, timeline) : finding.message),
    identity: identityText(finding),
    evidence: [first!, ...others.filter(({ place }) => !clusterFiles.includes(place.file))],
    ...(remediation !== undefined && { remediation: withoutInventedNames(remediation) }),
    ...(finding.guess && { guess: JSON.parse(withoutInventedNames(JSON.stringify(finding.guess))) as typeof finding.guess }),
  };
}

/** The real cluster may well have what the step names. */
const asQuestion = ({ evidence: [{ place }], ...finding }: ReportedFinding, severity: ReportedFinding['severity']): ReportedFinding => ({
  ...finding,
  rule: 'input/plan',
  severity,
  meaning: 'doubt',
  message: 'this step is not simulated, because the assumed cluster does not have what it acts on',
  evidence: [{ place, label: '' }],
  remediation: 'lint the plan with a snapshot, or name the node behind an alias with --var ALIAS=NODE',
  doubt: {},
});

const isQuestion = ({ rule, doubt, guess }: ReportedFinding): boolean =>
  guess !== undefined || (rule === 'input/plan' && doubt !== undefined);

/** The rules about upgrades judge what changes between two versions. */
const restsOnInventedVersion = ({ finding }: Consequence, { assumed }: Timeline): boolean =>
  assumed?.inventedVersion !== undefined && finding.rule.startsWith('upgrade/');

/** A mistake carries its consequences, and counts in their place. It goes if all of them rest on the invented version. */
function generalCause(cause: ReportedFinding, all: readonly ReportedFinding[], timeline: Timeline): ReportedFinding[] {
  const mistake = cause.mistake!;
  const predicted = consequencesOf(cause, all, timeline);
  const consequences = predicted.filter((consequence) => !restsOnInventedVersion(consequence, timeline));
  const isLowered = mistake.isDerived && consequences.length < predicted.length;
  if (isLowered && consequences.length === 0) return [];
  const located: ReportedFinding = mistake.isQuestion ? cause : { ...cause, evidence: [{ place: mistake.place, label: '' }] };
  const own = mistake.isQuestion ? worstSeverity([cause, ...consequences]) : cause.severity;
  const severity = isLowered ? worstSeverity(consequences) : own;
  return [{ ...generalFinding(located, timeline), severity, mistake: generalMistake(mistake, consequences, timeline) }];
}

/** The drain of a name that the assumed cluster lacks may be that of a host which it knows by another name. */
function isUnknownDrain({ rule, evidence: [{ place }] }: ReportedFinding, { steps }: Timeline): boolean {
  if (rule !== 'input/reference') return false;
  return steps.some(({ step }) => step.action === 'drain' && overlaps(placeOf(step, 'nodes'), place));
}

/** The question about such a drain takes the place of the missing drains, and their severity. */
function questionAbout(reference: ReportedFinding, all: readonly ReportedFinding[], timeline: Timeline): ReportedFinding {
  const isOfMissingDrain = ({ rule, plan, severity }: ReportedFinding): boolean =>
    rule === NO_DRAIN && plan === reference.plan && severity === 'error';
  const isError = isUnknownDrain(reference, timeline) && all.some(isOfMissingDrain);
  return generalFinding(asQuestion(reference, isError ? 'error' : 'warning'), timeline);
}

/** No input says how long the pods take to terminate. */
const withDefaultGrace = (finding: ReportedFinding): ReportedFinding => ({
  ...finding,
  severity: 'warning',
  message: `this drain ${finding.mistake!.fault}, which is less than the default termination grace period of a pod`,
  mistake: { ...finding.mistake!, consequences: [{ text: 'the drain can fail, and leave its node cordoned', severity: 'warning' }] },
});

/** What the report of an assumed cluster makes of one finding. */
function limited(finding: ReportedFinding, all: readonly ReportedFinding[], timeline: Timeline): ReportedFinding[] {
  const { mistake, rule, severity, evidence } = finding;
  if (rule === NO_DRAIN && all.some((other) => isUnknownDrain(other, timeline))) return [];
  if (rule === DRAIN_TIMEOUT && severity !== 'info') return generalCause(finding, all, timeline).map(withDefaultGrace);
  if (mistake && severity !== 'info') return generalCause(finding, all, timeline);
  if (timeline.clusterFiles?.includes(evidence[0].place.file)) return [];
  if (rule === 'input/reference' && severity !== 'info') return [questionAbout(finding, all, timeline)];
  return isQuestion(finding) || rule === 'input/plan' ? [generalFinding(omit(finding, ['mistake']), timeline)] : [];
}

export function withoutAssumedResults(report: Report): Report {
  const { findings, suppressed, timelines } = report;
  if (!timelines.some(({ assumed }) => assumed)) return report;
  const assumedTimelineOf = (finding: ReportedFinding): Timeline | undefined => {
    const { file } = finding.evidence[0].place;
    const own = (finding.plan ?? finding.cluster) ? timelinesOf(finding, timelines) : [];
    return timelines.find((timeline) => timeline.assumed && (own.includes(timeline) || timeline.clusterFiles?.includes(file)));
  };
  const limit = (finding: ReportedFinding): ReportedFinding[] => {
    const timeline = assumedTimelineOf(finding);
    return timeline ? limited(finding, findings, timeline) : [omit(finding, ['causeOf'])];
  };
  // A harm counts again if its question is only accepted, and here nothing but the question can report it.
  const isUnanswered = (finding: ReportedFinding): boolean => {
    const timeline = finding.mistake?.isQuestion && assumedTimelineOf(finding);
    return timeline !== undefined && consequencesOf(finding, findings, timeline).length > 0;
  };
  const reopened = suppressed.filter(({ finding }) => isUnanswered(finding));
  const accepted = suppressed.filter((one) => !reopened.includes(one));
  const general = timelines.map((timeline) => (timeline.assumed ? withoutResults(timeline) : timeline));
  const open = [...findings, ...reopened.map(({ finding }) => finding)].flatMap(limit);
  const result = withFindings(report, {
    findings: orderFindings(open, general),
    suppressed: accepted.flatMap((one) => limit(one.finding).map((finding) => ({ ...one, finding }))),
  });
  const rules = timelines.every(({ assumed }) => assumed) ? { decided: 0, unknown: 0 } : report.summary.rules;
  return { ...result, timelines: general, summary: { ...result.summary, rules } };
}
