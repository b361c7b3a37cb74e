import { firstOf, plural, list } from '../../model/list.js';
import { type Acceptance, type Difference, originalSeverity } from './difference.js';
import { type ReportedFinding, SEVERITY_RANK } from '../../model/finding.js';
import { isInputError } from '../findings/grouping.js';
import { editGroupsOf, findingMatcher } from './edits.js';
import type { Shown } from './print.js';
import { isRegression } from './sentence.js';
import { countAndNameSteps } from '../../model/coverage.js';
import { messageWithLines, withReadableNames } from '../findings/readable-names.js';
import { stepCountText } from '../sections/coverage.js';
import { HEADLINES } from '../../model/verdict.js';
import type { Report } from '../../model/report.js';
import { verdictOfReport } from '../../engine/decision/verdict.js';
import { propertySentences } from '../../engine/decision/properties.js';

/** Missing facts are only counted here. `lint` lists them. */
export const isKnown = ({ rule, doubtId }: ReportedFinding): boolean => rule !== 'input/unknown' || doubtId !== undefined;

/** Nothing is known to break, whatever its severity. */
export const isDoubt = ({ doubt, isRaised, severity, doubtId }: ReportedFinding): boolean =>
  isRaised === true || (doubt !== undefined && (severity === 'error' || doubtId !== undefined));

/** The accepted findings, without missing facts. */
export const acceptedOf = ({ accepted }: Difference): readonly Acceptance[] => accepted.filter(({ after }) => isKnown(after));

/** Counts findings by what became of them. */
export function summaryOf(differences: readonly Difference[]) {
  const sum = (of: (one: Difference) => number) => differences.reduce((total, one) => total + of(one), 0);
  const accepted = differences.flatMap(acceptedOf);
  return {
    new: sum(({ fresh }) => fresh.filter(isKnown).length),
    worse: sum(({ worse }) => worse.length),
    better: sum(({ better }) => better.length),
    gone: sum(({ gone }) => gone.filter(isKnown).length),
    lost: sum(({ lost }) => lost.length),
    accepted: accepted.length,
    acceptedWorse: accepted.filter(isRegression).length,
    open: sum(({ open }) => open.filter(isKnown).length),
    unknown: sum(({ fresh }) => fresh.filter((one) => !isKnown(one)).length),
    same: sum(({ same }) => same),
  };
}

/** The sentences of the verdict: why the check fails, counts, accepted findings, remarks and coverage. */
export function verdict(differences: readonly Difference[], shown: Shown): string[] {
  const { before, after, failing, remarks } = shown;
  return [
    ...(shown.status === 2 ? [noVerdict(shown)] : []),
    ...unreadWords(before.unread, after.unread),
    ...failingWords(
      failing.filter(({ evidence }) => !after.unread.has(evidence[0].place.file)),
      differences,
    ),
    counted(differences, shown),
    ...acceptedWords(differences),
    ...remarks,
    ...propertiesAfter(differences, after.report),
    ...coverageAfter(after.report),
  ];
}

/** The exit status as a sentence that names the worst harm, or else the worst edit that was not judged. */
export function headline(differences: readonly Difference[], shown: Shown): string {
  if (shown.status === 2) return noVerdict(shown);
  if (shown.status === 1) return `THIS CHANGE FAILS: ${describeWorst(shown.failing, differences, shown)}.`;
  const changed = regressionsOf(differences).filter(isKnown);
  const harms = changed.filter((one) => !isDoubt(one) && originalSeverity(one) !== 'info');
  const old = unresolvedOf(differences).filter((one) => !isDoubt(one));
  const doubts = changed.filter(isDoubt);
  const { accepted } = summaryOf(differences);
  const gap = doubts.length > 0 ? undefined : describeGap(differences, shown);
  const reservations = [
    ...(harms.length > 0 ? [`introduces ${countItems(harms, differences)}`] : []),
    ...(old.length > 0 ? [`edits a plan that still has ${countBySeverity(old)}`] : []),
    ...(accepted > 0 ? [`has ${plural(accepted, 'accepted finding')}`] : []),
    ...(doubts.length > 0 ? [`leaves ${doubts.length === 1 ? 'a doubt' : `${doubts.length} doubts`}`] : []),
    ...(gap === undefined ? [] : ['was not judged in full']),
  ];
  const worst = harms.length + doubts.length > 0 ? describeWorst([...harms, ...doubts], differences, shown) : gap;
  const lead = reservations.length > 1 || harms.length + doubts.length > 1 ? '. Most important:' : ':';
  if (reservations.length > 0) return `THIS CHANGE PASSES, but it ${list(reservations)}${worst === undefined ? '' : `${lead} ${worst}`}.`;
  if (isPartial(shown)) return 'THIS CHANGE PASSES: it adds no error or warning, and only settings of applications were not judged.';
  return 'THIS CHANGE PASSES: it adds no error or warning.';
}

/** Harms come before doubts. Among equals, the cause comes before what a plan makes of it, and the cluster's own parts come first. */
export function worstFirst(findings: readonly ReportedFinding[], { unjudged = [] }: Shown): ReportedFinding[] {
  const positionOf = ({ evidence }: ReportedFinding): number => unjudged.findIndex(({ file }) => file === evidence[0].place.file);
  return findings.toSorted(
    (a, b) =>
      Number(isDoubt(a)) - Number(isDoubt(b)) ||
      SEVERITY_RANK[b.severity] - SEVERITY_RANK[a.severity] ||
      Number(a.plan !== undefined) - Number(b.plan !== undefined) ||
      (isDoubt(a) ? positionOf(a) - positionOf(b) : 0),
  );
}

/** `Service shop/web is deleted, but Ingress shop/web needs it (and 2 more findings)` */
function describeWorst(findings: readonly ReportedFinding[], differences: readonly Difference[], shown: Shown): string {
  const { folded } = editGroupsOf(differences);
  const isFolded = findingMatcher([...folded]);
  const ordered = worstFirst(findings, shown);
  const first = ordered.find((finding) => !isFolded(finding) && isDoubt(finding) === isDoubt(ordered[0]!)) ?? ordered[0];
  const more = shown.status === 1 && ordered.length > 1 ? ` (and ${plural(ordered.length - 1, 'more finding')})` : '';
  return first ? messageWithLines(first, shown.after.report).replace(/\.$/, '') + more : 'a finding reaches the threshold';
}

/** What was not judged beyond the settings of applications, if no doubt names it. */
function describeGap(differences: readonly Difference[], shown: Shown): string | undefined {
  const { unjudged = [], effects = [], skipsOnlyApplications } = shown;
  const [edit] = skipsOnlyApplications ? [] : unjudged;
  const [effect] = effects.flatMap(({ unknown = [] }) => unknown);
  const [lost] = differences.flatMap((difference) => difference.lost);
  if (lost) return `it is no longer checked whether ${lost.message.replace(/\.$/, '')}`;
  if (isIncomplete(shown.after.report)) return 'a plan could not be simulated completely';
  if (edit) return `the effect of ${edit.file} is unknown (${edit.reason})`;
  return effect && `the effect of ${effect.subject} is unknown (${effect.reason})`;
}

/** The findings that are new, worse or no longer accepted. */
export const regressionsOf = (differences: readonly Difference[]): ReportedFinding[] =>
  differences.flatMap(({ fresh, worse, open }) => [...fresh, ...worse.map(({ after }) => after), ...open]);

/** The open findings that the edited plans had before the change too. */
export const unresolvedOf = (differences: readonly Difference[]): ReportedFinding[] =>
  differences.flatMap(({ unresolved = [] }) => unresolved);

/** The findings that cause exit status 2. The base may have them too. */
export const inputErrorsOf = ({ after }: Shown): ReportedFinding[] =>
  after.report.findings.filter((one) => isInputError(one) && !one.isRaised);

const MAX_FILES = 3;

function noVerdict(shown: Shown): string {
  const places = [...inputErrorsOf(shown).map(({ evidence }) => evidence[0].place), ...shown.ruleProblems.map(({ location }) => location)];
  const files = [...new Set(places.map(({ file }) => file))];
  const assumed = shown.after.report.timelines.flatMap((timeline) => (timeline.assumed ? timeline.planFile : []));
  if (files.length === 0 && assumed.length > 0)
    return `NO VERDICT: there is no cluster for ${firstOf(assumed, MAX_FILES)}. Add a snapshot, or set assumeCluster: true in premortem.yaml to check only for mistakes.`;
  return `NO VERDICT: the check fails, because ${firstOf(files, MAX_FILES) || 'an input'} cannot be used.`;
}

const isPartial = ({ unjudged = [], effects = [] }: Shown): boolean => unjudged.length > 0 || effects.some(({ unknown }) => unknown);

const isIncomplete = (report: Report): boolean => report.timelines.length > 0 && Boolean(verdictOfReport(report).grounds.incomplete);

/** How many steps were simulated, if there is a plan. */
export function coverageAfter(report: Report): string[] {
  if (report.timelines.length === 0) return [];
  const mark = isIncomplete(report) ? `${HEADLINES.incomplete}: ` : '';
  return [`${mark}${stepCountText(countAndNameSteps(withReadableNames(report).timelines, report.suppressed))} after the change.`];
}

/** What is proved about each plan that the change adds or edits. */
export function propertiesAfter(differences: readonly Difference[], { timelines }: Report): string[] {
  const edited = differences.filter(({ unresolved }) => unresolved !== undefined);
  const own = timelines.filter(({ plan, cluster }) => edited.some((one) => one.plan === plan && one.cluster === cluster));
  return [...new Set(own.flatMap((timeline) => propertySentences(timeline).map((text) => `${timeline.planFile}: ${text}`)))];
}

export function unreadWords(before: Shown['after']['unread'], after: Shown['after']['unread']): string[] {
  const now = sorted(after).map(([file, why]) =>
    why === undefined ? `${file} CANNOT BE READ after the change` : `AFTER THE CHANGE ${why} (${file})`,
  );
  const old = sorted(before)
    .filter(([file]) => !after.has(file))
    .map(([file, why]) => (why === undefined ? `${file} could not be read before the change` : `Before the change ${why} (${file})`));
  return [
    ...now.map((problem) => `${problem}: it is not compared, and none of its findings count as gone.`),
    ...old.map((problem) => `${problem}: its current findings count as new.`),
  ];
}

const sorted = (unread: Shown['after']['unread']) => [...unread].sort(([a], [b]) => (a < b ? -1 : 1));

/** `2 errors and 1 warning` */
function countBySeverity(findings: readonly ReportedFinding[]): string {
  const grades = (['error', 'warning', 'info'] as const).flatMap((grade) => {
    const n = findings.filter((finding) => originalSeverity(finding) === grade).length;
    return n === 0 ? [] : [plural(n, grade === 'info' ? 'note' : grade)];
  });
  return list(grades);
}

/** `1 error (8 findings)`: the findings of one edit count once. */
function countItems(findings: readonly ReportedFinding[], differences: readonly Difference[]): string {
  const { further } = editGroupsOf(differences);
  const isCounted = findingMatcher(findings);
  const isFolded = findingMatcher([...further].flatMap(([first, others]) => (isCounted(first) ? others : [])));
  const isFirst = findingMatcher([...further.keys()]);
  const items = findings.filter((finding) => isFirst(finding) || !isFolded(finding));
  return countBySeverity(items) + (items.length < findings.length ? ` (${plural(findings.length, 'finding')})` : '');
}

/** Describes the findings that cause exit status 1. */
function failingWords(failing: readonly ReportedFinding[], differences: readonly Difference[]): string[] {
  const checked = failing.filter(({ rule }) => rule !== 'manifest/not-rendered');
  const isUnresolved = findingMatcher(unresolvedOf(differences));
  const all = checked.filter((finding) => !isDoubt(finding));
  const harms = all.filter((finding) => !isUnresolved(finding));
  const old = all.filter(isUnresolved);
  const doubts = checked.length - all.length;
  const unchecked = failing.length - checked.length;
  const causes = [
    ...(harms.length > 0 ? [`it introduces ${countItems(harms, differences)}, new or worse than before`] : []),
    ...(old.length > 0 ? [`it edits a plan that still has ${countBySeverity(old)}`] : []),
    ...(doubts > 0 ? [`it leaves ${plural(doubts, 'doubt')} for a person to review`] : []),
    ...(unchecked > 0 ? [`${plural(unchecked, 'build')} could not be checked`] : []),
  ];
  return causes.length === 0 ? [] : [`THIS CHANGE FAILS: ${causes.join(', and ')}.`];
}

/** The numbers of findings by what became of them, as a sentence. */
export function counted(differences: readonly Difference[], shown: Shown): string {
  const { new: fresh, worse, better, gone, accepted, open, lost, unknown, same } = summaryOf(differences);
  const facts = unknown === 0 ? '' : ` ${plural(unknown, 'fact')} more ${unknown === 1 ? 'is' : 'are'} needed but missing.`;
  const isUnchanged = fresh + worse + better + gone + accepted + open + lost === 0;
  if (isUnchanged && isPartial(shown) && shown.effects?.length)
    return `No new finding in what could be judged${same === 0 ? '' : `: ${plural(same, 'finding')} as before`}.${facts}`;
  if (isUnchanged)
    return isPartial(shown) || differences.some(({ unread }) => unread)
      ? `What could be compared has not changed: ${plural(same, 'finding')} as before.${facts}`
      : `No finding has changed${same === 0 ? '' : `: ${plural(same, 'finding')} as before`}.${facts}`;
  const opened = open === 0 ? '' : `, ${open} no longer accepted`;
  const hidden = lost === 0 ? '' : `, ${lost} no longer checked`;
  return `${fresh} new, ${worse} worse, ${better} better, ${gone} gone${opened}${hidden}, ${same} as before.${facts}`;
}

/** Keeps accepted findings apart from fixed ones, and stresses those that also got worse. */
export function acceptedWords(differences: readonly Difference[]): string[] {
  const all = differences.flatMap(acceptedOf);
  const describe = (wasKnown: boolean, when: string) => {
    const these = all.filter(({ known }) => known === wasKnown);
    const fresh = these.filter(({ before }) => before === undefined).length;
    const worse = these.filter((one) => one.before !== undefined && isRegression(one)).length;
    const harm = [...(worse > 0 ? [`${worse} ${worse === 1 ? 'GETS' : 'GET'} WORSE`] : []), ...(fresh > 0 ? [`${fresh} NEW`] : [])];
    return these.length === 0 ? [] : [`${plural(these.length, 'finding')} ${when}${harm.length > 0 ? `: ${harm.join(', ')}` : ''}.`];
  };
  return [...describe(false, 'accepted in this change, not fixed'), ...describe(true, 'accepted before')];
}
