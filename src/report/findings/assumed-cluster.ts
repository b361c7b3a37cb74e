/** Limits the report of a plan on an assumed cluster to what holds on any cluster: its mistakes, and the questions about it. */
import { timelinesOf } from '../../engine/decision/doubt-scope.js';
import { orderFindings } from '../../engine/judge/findings/order.js';
import { withFindings } from '../../engine/policy/apply-policy.js';
import { overlaps } from '../../input/read/explain/problem.js';
import type { Action } from '../../model/plan.js';
import { uniqueBy } from '../../model/collections.js';
import { ASSUMED, namesInventedObject } from '../../model/assumed-cluster.js';
import { type ReportedFinding, REQUIREMENT_REMOVED } from '../../model/finding.js';
import { NO_DRAIN } from '../../model/mistake-rules.js';
import type { Mistake } from '../../model/mistake.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { placeKey, placeOf } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { omit } from '../../model/values.js';
import { identityText } from '../../model/wording.js';
import { isDisruptive, outageOfAnyCluster } from './general-harms.js';
import { withoutFigures, withoutInventedNames } from './general-wording.js';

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
const generalMistake = ({ edits = [], fault, repair, ...mistake }: Mistake): Mistake => ({
  ...mistake,
  fault: withoutInventedNames(fault),
  repair: withoutInventedNames(repair),
  caveats: [],
  edits: namesInventedObject(JSON.stringify(edits)) ? [] : edits,
  ...(mistake.consequences && { consequences: mistake.consequences.map((one) => ({ ...one, text: withoutInventedNames(one.text) })) }),
});

function generalFinding(finding: ReportedFinding, timeline: Timeline): ReportedFinding {
  const { clusterFiles = [] } = timeline;
  const [first, ...others] = finding.evidence.map((one) => ({ ...one, label: withoutInventedNames(one.label) }));
  const { remediation, mistake } = finding;
  return {
    ...omit(finding, ['attributions', 'impacts', 'leadImpacts', 'harms', 'targets', 'concerns', 'fix', 'causeOf', 'causes']),
    message: withoutInventedNames(finding.rule.startsWith('input/') ? finding.message : withoutFigures(finding.message, timeline)),
    ...(mistake && { mistake: generalMistake(mistake) }),
    identity: identityText(finding),
    evidence: [first!, ...others.filter(({ place }) => !clusterFiles.includes(place.file))],
    ...(remediation !== undefined && { remediation: withoutInventedNames(remediation) }),
    ...(finding.guess && { guess: JSON.parse(withoutInventedNames(JSON.stringify(finding.guess))) as typeof finding.guess }),
  };
}

/** The real cluster may well have what the step names. */
const asUnknownSubject = ({ evidence: [{ place }], ...finding }: ReportedFinding): ReportedFinding => ({
  ...finding,
  rule: 'input/plan',
  severity: 'warning',
  meaning: 'doubt',
  message: 'this step is not simulated, because the assumed cluster does not have what it acts on',
  evidence: [{ place, label: '' }],
  remediation: 'lint the plan with a snapshot, or name the node behind an alias with --var ALIAS=NODE',
  doubt: {},
});

/** A name that the assumed cluster lacks may be that of a host which it knows by another name. */
function isUnknownHost({ rule, evidence: [{ place }] }: ReportedFinding, { steps }: Timeline, actions: ReadonlySet<Action>): boolean {
  return rule === 'input/reference' && steps.some(({ step }) => actions.has(step.action) && overlaps(placeOf(step, 'nodes'), place));
}

const DRAINS = new Set<Action>(['drain']);

/** Whether a finding says that the assumed cluster lacks what a disruptive step acts on. */
function lacksTarget({ rule, causes, evidence: [{ place }] }: ReportedFinding, { steps }: Timeline): boolean {
  if (rule !== 'input/reference') return false;
  return (causes ?? steps.map(({ step }) => step)).some((step) => isDisruptive(step) && overlaps(step.at, place));
}

const isUnread = ({ rule, doubt, guess, severity }: ReportedFinding): boolean =>
  guess !== undefined || (rule === 'input/plan' && doubt !== undefined) || (rule === 'input/reference' && severity !== 'info');

/** If no step on a node was read, the first unread line stands for all that was not checked. */
function causeOfEmptyPlan(all: readonly ReportedFinding[], { steps }: Timeline): ReportedFinding | undefined {
  if (steps.some(({ nodes, action }) => nodes.length > 0 || action !== 'run') || all.some(({ doubt }) => doubt?.isAlwaysAsked))
    return undefined;
  return all.find((finding) => isUnread(finding) && finding.severity !== 'info' && !finding.guess);
}

/** A line that was not understood is a question only if it can make or clear a mistake, or can do harm on any cluster. */
function isAsked(finding: ReportedFinding, all: readonly ReportedFinding[], timeline: Timeline): boolean {
  if (finding.doubt?.isAlwaysAsked) return true;
  if (finding.severity === 'info') return false;
  return lacksTarget(finding, timeline) || finding === causeOfEmptyPlan(all, timeline);
}

const asNote = (finding: ReportedFinding): ReportedFinding => ({
  ...omit(finding, ['doubt', 'doubtId', 'guess', 'isRaised', 'isQuestion', 'guessesHosts', 'mistake']),
  severity: 'info',
});

/** These judge the versions and the state of the cluster, which are invented. */
const NEEDS_CLUSTER = /^(?:input|plan|drain|kubelet|upgrade|version)\//;
const VERSION = /\bv\d+\.\d+/;

/** Whether the text of the plan is all that a harm rests on. The assumed cluster has nothing fragile, so DNS fails only if a step stops it. */
function harmsAnyCluster(finding: ReportedFinding, { clusterFiles = [], steps }: Timeline): boolean {
  const { rule, severity, evidence, message, doubt } = finding;
  if (rule === REQUIREMENT_REMOVED) return true;
  if (severity === 'info' || doubt || meaningOf(finding) !== 'harm' || NEEDS_CLUSTER.test(rule)) return false;
  const causes = steps.filter(({ id }) => finding.steps?.includes(id));
  if (rule === 'outage/dns-resolution') return severity === 'error' && causes.length > 0 && causes.every(({ nodes }) => nodes.length === 0);
  const citesCluster = evidence.some(({ place }) => clusterFiles.includes(place.file));
  return !citesCluster && !finding.impacts && !finding.harms && !namesInventedObject(message) && !VERSION.test(message);
}

const restsOnGuess = ({ steps = [], evidence }: ReportedFinding, all: readonly ReportedFinding[]): boolean =>
  all.some(
    (other) =>
      other.guess &&
      !other.guess.setAside &&
      (overlaps(other.evidence[0].place, evidence[0].place) || other.steps?.some((id) => steps.includes(id))),
  );

function asWarning({ mistake, ...finding }: ReportedFinding): ReportedFinding {
  const consequences = mistake?.consequences?.map(({ text }) => ({ text, severity: 'warning' as const }));
  return { ...finding, severity: 'warning', ...(mistake && { mistake: { ...mistake, ...(consequences && { consequences }) } }) };
}

/** What the report of an assumed cluster makes of one finding. */
function limited(finding: ReportedFinding, all: readonly ReportedFinding[], timeline: Timeline): ReportedFinding[] {
  const { mistake, rule, severity, evidence } = finding;
  if (rule === NO_DRAIN && all.some((other) => isUnknownHost(other, timeline, DRAINS))) return [];
  if (mistake?.isQuestion && severity !== 'info') return [generalFinding(finding, timeline)];
  const located: ReportedFinding = mistake ? { ...finding, evidence: [{ place: mistake.place, label: '' }] } : finding;
  const isRepeated = all.some((other) => other.mistake && other.rule === rule);
  if (mistake ? severity !== 'info' : harmsAnyCluster(finding, timeline) && !isRepeated)
    return [generalFinding(restsOnGuess(located, all) ? asWarning(located) : located, timeline)];
  if (timeline.clusterFiles?.includes(evidence[0].place.file) || !(isUnread(finding) || rule === 'input/plan')) return [];
  const general = generalFinding(rule === 'input/reference' ? asUnknownSubject(finding) : finding, timeline);
  return [isAsked(finding, all, timeline) ? general : asNote(general)];
}

/** Without their invented names, the findings of a line in a loop are the same. */
const textOf = (finding: ReportedFinding): unknown =>
  finding.cluster === ASSUMED ? `${finding.plan} ${finding.rule} ${placeKey(finding.evidence[0].place)} ${finding.message}` : finding;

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
  function generalTimeline(timeline: Timeline): Timeline {
    if (!timeline.assumed) return timeline;
    const unread = findings.filter(
      (one) => assumedTimelineOf(one) === timeline && isUnread(one) && !one.mistake && !isAsked(one, findings, timeline),
    );
    const unreadLines = new Set(unread.map(({ evidence }) => placeKey(evidence[0].place))).size;
    return { ...withoutResults(timeline), assumed: { ...timeline.assumed, unreadLines } };
  }
  const shown = findings.flatMap(limit);
  /** A mistake may cause the outage, and a question about another line may rule it out. */
  function hiddenOutage(timeline: Timeline): ReportedFinding[] {
    const isOwn = (finding: ReportedFinding): boolean => assumedTimelineOf(finding) === timeline;
    const accepted = suppressed.map(({ finding }) => finding).filter(isOwn);
    const outage = outageOfAnyCluster(findings.filter(isOwn), accepted, timeline);
    if (!outage) return [];
    const open = shown.filter((finding) => isOwn(finding) && finding.severity !== 'info');
    if (!open.every(({ doubt, mistake, evidence }) => doubt && !mistake && overlaps(evidence[0].place, outage.evidence[0].place)))
      return [];
    return [generalFinding(restsOnGuess(outage, findings) ? asWarning(outage) : outage, timeline)];
  }
  const outages = timelines.filter(({ assumed }) => assumed).flatMap(hiddenOutage);
  const general = timelines.map(generalTimeline);
  const result = withFindings(report, {
    findings: orderFindings(uniqueBy([...shown, ...outages], textOf), general),
    suppressed: suppressed.flatMap((one) => limit(one.finding).map((finding) => ({ ...one, finding }))),
  });
  const rules = timelines.every(({ assumed }) => assumed) ? { decided: 0, unknown: 0 } : report.summary.rules;
  return { ...result, timelines: general, summary: { ...result.summary, rules } };
}
