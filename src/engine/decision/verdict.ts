/** Chooses the verdict: the worst that any finding gives after the acceptances have been applied. */
import { uniqueBy } from '../../model/collections.js';
import { isAboutStep, acceptsStep } from '../../model/coverage.js';
import { type Harm, isPredicted } from '../../model/decision.js';
import { type ReportedFinding, ALREADY_BROKEN } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import { isInvalid, type Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { type AcceptedRisk, type Verdict, type Grounds, type VerdictCode, VERDICT_CODES, CLEAN } from '../../model/verdict.js';
import { acceptedRisks } from './accepted-risks.js';
import { withCauses } from './consequences.js';
import { type Findings, decide, harmsAfterPolicy } from './decide.js';
import { isAbout, timelinesOf } from './doubt-scope.js';
import { verdictCodeOf, isUnreadable } from './meaning.js';
import { propertyClauseAmong } from './properties.js';
import { type Reason, groundsOf, reasonAboutInput, reasonOfFinding, reasonOfHarm, reasonOfInvalidFile } from './reasons.js';
import { withoutUnboundAcceptances } from './unbound.js';

type Judged = Findings & Pick<Report, 'invalid' | 'invalidFiles' | 'timelines' | 'scope'>;

export interface Concerns {
  readonly open: readonly Reason[];
  readonly accepted: readonly AcceptedRisk[];
}

/** The worst verdict of a report, with the grounds of all its plans. */
export const verdictOfReport = (report: Judged): Verdict =>
  verdictFrom(report, [...report.timelines.map((timeline) => concernsOfPlan(report, timeline)), concernsWithoutPlan(report)]);

/** The verdict on one plan and cluster. */
export const verdictOfPlan = (report: Judged, timeline: Timeline): Verdict => verdictFrom(report, [concernsOfPlan(report, timeline)]);

/** The verdict on the findings that belong to no simulated plan, such as those about manifests. */
export const verdictWithoutPlan = (report: Judged): Verdict => verdictFrom(report, [concernsWithoutPlan(report)]);

/** The verdict for some grounds. Further grounds never improve a verdict. */
export function conclude(...all: readonly Grounds[]): Verdict {
  const clausesOf = (code: VerdictCode): string[] => [...new Set(all.flatMap((grounds) => grounds[code] ?? []))];
  const codes = VERDICT_CODES.filter((code) => clausesOf(code).length > 0);
  const clauses = Object.fromEntries(codes.map((code) => [code, clausesOf(code)]));
  const mistake = all.find((grounds) => grounds[codes[0]!])?.mistake;
  const risks = all.flatMap((grounds) => grounds.accepted ?? []);
  const accepted = uniqueBy(risks, ({ topic }) => topic);
  return { code: codes[0] ?? CLEAN, grounds: { ...clauses, ...(accepted.length > 0 && { accepted }), ...(mistake && { mistake }) } };
}

/** A run with invalid input has no verdict whatever it found, because that input could have caused, removed or accepted a harm. */
function verdictFrom(report: Judged, all: readonly Concerns[]): Verdict {
  const reasons = all.flatMap(({ open }) => open);
  const verdict = conclude(groundsOf(reasons), { accepted: all.flatMap(({ accepted }) => accepted) });
  return isInvalid(report) ? { ...verdict, code: 'no-verdict' } : verdict;
}

function concernsOfPlan(report: Judged, timeline: Timeline): Concerns {
  const own = findingsAbout(report, timeline);
  const byCode = Map.groupBy(own.findings, (finding) => verdictCodeOf(finding, [timeline]));
  const having = (code: VerdictCode): readonly ReportedFinding[] => byCode.get(code) ?? [];
  const errors = having('do-not-start').filter(({ plan }) => plan !== undefined || !isInvalid(report));
  const conditional = having('start-only-if');
  const harmful = [...having('review-first'), ...conditional.filter(({ doubt }) => !doubt)];
  const doubts = [...having('incomplete'), ...hiddenSteps(own)];
  const open = [
    ...refusals(errors, own.findings, timeline),
    ...invalidInput(own.findings, report),
    ...reasonsOf('incomplete', doubts, timeline),
    ...conditional.flatMap(conditionsOf),
    ...reasonsOf('review-first', harmful, timeline),
    ...(report.scope === 'changes' ? [] : unreportedImpacts(own, timeline)),
    ...missingCluster(timeline, own.findings, report),
  ];
  return { open: withCauses(open, own.findings, timeline), accepted: acceptedRisks(own, [timeline]) };
}

const hiddenSteps = ({ suppressed }: Findings): ReportedFinding[] =>
  suppressed.filter(({ finding, suppression }) => isAboutStep(finding) && !acceptsStep(suppression)).map(({ finding }) => finding);

/** Whether a plan has an open concern for which the report has no finding, because its rule is turned off. */
export function hasUnreportedConcern(report: Judged, timeline: Timeline): boolean {
  const own = findingsAbout(report, timeline);
  return hiddenSteps(own).length + unreportedImpacts(own, timeline).length > 0;
}

export function concernsWithoutPlan(report: Judged): Concerns {
  const isOutside = (finding: ReportedFinding): boolean =>
    finding.plan === undefined || timelinesOf(finding, report.timelines).length === 0;
  const all = withoutUnboundAcceptances(report);
  const findings = all.findings.filter(isOutside);
  const invalid = invalidInput(findings, report);
  if (invalid.length > 0) return { open: invalid, accepted: [] };
  const reasons = findings.flatMap((finding) => {
    const code = verdictCodeOf(finding, []);
    return code === 'start-only-if' ? conditionsOf(finding) : reasonOfFinding(code, finding);
  });
  const suppressed = all.suppressed.filter(({ finding }) => isOutside(finding));
  return {
    open: [...reasons.filter(({ code }) => code !== CLEAN), ...whatWasChecked(report)],
    accepted: acceptedRisks({ findings, suppressed }, []),
  };
}

/** All concerns of a plan. Its verdict leaves out the other errors if one of them predicts a harm. */
export function allConcernsOfPlan(report: Judged, timeline: Timeline): Concerns {
  const { open, accepted } = concernsOfPlan(report, timeline);
  const errors = findingsAbout(report, timeline).findings.filter((finding) => verdictCodeOf(finding, [timeline]) === 'do-not-start');
  return { open: [...open, ...reasonsOf('do-not-start', errors, timeline)], accepted };
}

const conditionsOf = (finding: ReportedFinding): Reason[] =>
  (finding.conditions ?? []).map((text) => ({ ...reasonAboutInput('start-only-if', text), finding }));

const predictedBy = (findings: readonly ReportedFinding[], timeline: Timeline): Harm[] =>
  findings.length === 0 ? [] : decide({ findings, suppressed: [] }, timeline).harms.filter(isPredicted);

/** A predicted harm is a better reason than the finding that reports it, and than its causes. */
function reasonsOf(code: VerdictCode, findings: readonly ReportedFinding[], timeline: Timeline): Reason[] {
  const harms = predictedBy(findings, timeline);
  const isNamed = (finding: ReportedFinding): boolean => Boolean(finding.causeOf) || harmsAfterPolicy(finding, timeline).some(isPredicted);
  const others = harms.length === 0 ? findings : findings.filter((finding) => !isNamed(finding));
  return [...harms.map((harm) => reasonOfHarm(code, harm)), ...others.map((finding) => reasonOfFinding(code, finding))];
}

const losesDataBehindBlock = ({ harms = [] }: ReportedFinding): boolean =>
  harms.some(({ isBehindBlock, result }) => isBehindBlock && result === 'data loss');

/** A refusal also names the loss that follows if someone forces a blocked drain. */
function refusals(errors: readonly ReportedFinding[], all: readonly ReportedFinding[], timeline: Timeline): Reason[] {
  if (errors.length === 0) return [];
  const harms = predictedBy([...errors, ...all.filter(losesDataBehindBlock)], timeline);
  const others = harms.length === 0 ? errors : errors.filter(({ rule }) => rule === ALREADY_BROKEN);
  return [...harms.map((harm) => reasonOfHarm('do-not-start', harm)), ...others.map((error) => reasonOfFinding('do-not-start', error))];
}

function invalidInput(findings: readonly ReportedFinding[], { invalid, invalidFiles = [] }: Judged): Reason[] {
  const names = new Set([...findings.filter(isUnreadable).map(({ evidence }) => evidence[0].place.file), ...invalidFiles]);
  const files = [...names].map(reasonOfInvalidFile);
  return invalid && files.length === 0 ? [reasonAboutInput('no-verdict', 'the input is invalid')] : files;
}

/** It is no finding, so that nothing can accept it. A mistake or a question gives its own verdict. */
function missingCluster(timeline: Timeline, findings: readonly ReportedFinding[], { timelines }: Judged): Reason[] {
  const { assumed } = timeline;
  if (!assumed || findings.some((finding) => verdictCodeOf(finding, []) !== CLEAN)) return [];
  return [reasonAboutInput(assumed.isRequested ? 'incomplete' : 'no-verdict', propertyClauseAmong(timeline, timelines))];
}

/** A rule that is disabled or not selected gives no reason, so its impacts are not accepted. */
function unreportedImpacts({ findings, suppressed }: Findings, { impacts }: Timeline): Reason[] {
  const accepted = suppressed.filter(({ suppression }) => !suppression.disabled).map(({ finding }) => finding);
  const reported = new Set([...findings, ...accepted].map(({ rule }) => rule));
  const rules = impacts.filter(({ covered }) => !covered).map(({ kind }) => `outage/${kind}`);
  const missing = rules.filter((rule) => !reported.has(rule));
  return missing.map((rule) => reasonAboutInput('review-first', `an impact is predicted, but the rule ${rule} is turned off`));
}

/** A fleet has thousands of findings and of timelines. */
const byCluster = memoize((findings: readonly ReportedFinding[]) => Map.groupBy(findings, ({ cluster }) => cluster));

/** The findings of a plan and of its cluster. One that names neither counts if it is a doubt, or if there is no other plan. */
function findingsAbout(report: Judged, timeline: Timeline): Findings {
  const { timelines } = report;
  const { findings, suppressed } = withoutUnboundAcceptances(report);
  function isOwn(finding: ReportedFinding): boolean {
    const { plan, cluster, doubt } = finding;
    if (doubt) return isAbout(timeline, finding);
    if (plan === undefined && cluster === undefined) return timelines.length === 1;
    return (plan ?? timeline.plan) === timeline.plan && (cluster ?? timeline.cluster) === timeline.cluster;
  }
  const candidates = [timeline.cluster, undefined].flatMap((cluster) => byCluster(findings).get(cluster) ?? []);
  return { findings: candidates.filter(isOwn), suppressed: suppressed.filter(({ finding }) => isOwn(finding)) };
}

const NO_PLAN = 'no plan was found (try premortem drainable or premortem waves, or use --run or --drill)';

function whatWasChecked({ scope, timelines }: Judged): Reason[] {
  if (!scope) return timelines.length > 0 ? [] : [reasonAboutInput('no-verdict', NO_PLAN)];
  if (scope === 'changed plans') return [reasonAboutInput('no-verdict', 'no changed plan was found')];
  return [reasonAboutInput(CLEAN, `the ${scope} have no ${scope === 'manifests' ? 'open' : 'new'} harm or doubt`)];
}
