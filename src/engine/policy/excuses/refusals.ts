/** Decides which of its own excuses a change may bring. */
import { problem } from '../../../input/read/explain/problem.js';
import { isNarrow } from '../../../model/concern.js';
import type { ReportedFinding } from '../../../model/finding.js';
import { INPUT_RULES } from '../../../model/input-rules.js';
import type { RunOptions } from '../../../model/options.js';
import { type Place, samePlace } from '../../../model/place.js';
import { type Report, allFindings } from '../../../model/report.js';
import { stoppedWorkloadsOf } from '../../../model/step-pods.js';
import {
  type Allowance,
  combineAllowances,
  allows,
  UNTIL_NODE_RETURNS,
  type Toleration,
  describeAllowance,
} from '../../../model/toleration.js';
import { CLEAN } from '../../../model/verdict.js';
import { identified } from '../../../model/wording.js';
import type { Rule } from '../../judge/rule/rule.js';
import { namesItsWorkloads } from '../acceptances/tolerations.js';
import { needsOf, allowanceIn } from '../bounds.js';
import { isLocked } from '../rule-settings.js';
import { isOnVerdict, thresholdsUnder } from '../thresholds.js';
import type { Settings } from '../settings.js';
import { type Excuse, describeScope } from './excuses.js';

export interface ExcuseTerms {
  readonly options: Pick<RunOptions, 'failOn' | 'failOnDoubt'>;
  readonly rules: readonly Pick<Rule, 'id' | 'meaning'>[];
  /** The settings of a file, also those before the change. */
  readonly settingsOf: (file: string) => readonly Settings[];
}

type Judged = Pick<Report, 'findings' | 'suppressed' | 'timelines'>;

/** The findings of which an excuse accepts something, each with only those concerns. */
function acceptedBy(excuse: Excuse, report: Judged): ReportedFinding[] {
  const isOwn = ({ place }: { readonly place?: Place }): boolean => place !== undefined && samePlace(place, excuse.place);
  const whole = report.suppressed.filter(({ finding, suppression }) => !finding.tolerated && isOwn(suppression));
  const parts = allFindings(report).flatMap((finding) => {
    const targets = new Set(finding.tolerated?.filter(({ acceptance }) => isOwn(acceptance)).map(({ target }) => target));
    const concerns = finding.concerns?.filter(({ target }) => target === undefined || targets.has(target)) ?? [];
    const subjects = finding.subjects?.filter(({ target }) => targets.has(target)) ?? [];
    return targets.size > 0 ? { ...finding, concerns, subjects } : [];
  });
  return [...whole.map(({ finding }) => finding), ...parts];
}

/** People round a length up, so a narrow entry may allow twice the worst case, or this many milliseconds. The project's own threshold. */
const ROUNDED_DOWNTIME = 15 * 60_000;

function isAsNarrowAs(given: Allowance, accepted: readonly ReportedFinding[]): boolean {
  const needed = combineAllowances(accepted.flatMap(({ concerns = [] }) => concerns.map(needsOf)));
  const { downtime, isOfNode } = needed;
  if (typeof downtime !== 'number') return allows(needed, given);
  const endsWithNode = isOfNode && given.downtime === UNTIL_NODE_RETURNS;
  return allows({ ...needed, downtime: endsWithNode ? UNTIL_NODE_RETURNS : Math.max(2 * downtime, ROUNDED_DOWNTIME) }, given);
}

/** A Service may have another name than its workload, so a single name counts as used if the entry is. */
function namesOnlyVictims(toleration: Toleration, accepted: readonly ReportedFinding[]): boolean {
  const victims = new Set(accepted.flatMap(({ rule, subjects = [] }) => [rule, ...subjects.map(({ name }) => name)]));
  const { workloads = [] } = toleration;
  return namesItsWorkloads(toleration) && (workloads.length === 1 || workloads.every((name) => victims.has(name)));
}

function stopsWorkload({ timelines }: Judged, name: string | undefined): boolean {
  const stopped = timelines.flatMap(({ pods = [], stoppedWorkloads = stoppedWorkloadsOf(pods) }) => stoppedWorkloads);
  return stopped.some(({ workloads }) => workloads.some((workload) => workload === name || `default/${workload}` === name));
}

const MORE_THAN_BEFORE = 'which is more than before';

/** Clauses that say why an excuse fails its change under each kind of threshold. Undefined if the change may bring it. */
interface Refusal {
  readonly onVerdict: string | undefined;
  readonly onSeverity: string | undefined;
}

function refusalOf(
  excuse: Excuse,
  accepted: readonly ReportedFinding[],
  report: Judged,
  settings: readonly Settings[],
  rules: ExcuseTerms['rules'],
): Refusal {
  if (excuse.kind === 'declaration') {
    const locked = excuse.rules.find((rule) => settings.some((one) => isLocked(one, rule)));
    if (locked !== undefined) return { onVerdict: `but ${locked} is locked`, onSeverity: `but ${locked} is locked` };
    return { onVerdict: undefined, onSeverity: stopsWorkload(report, excuse.workload) ? 'and a plan relies on that' : undefined };
  }
  // Locks keep the other kinds from accepting anything.
  return { onVerdict: whyTooWide(excuse, accepted, rules), onSeverity: excuse.kind === 'toleration' ? MORE_THAN_BEFORE : undefined };
}

function whyTooWide(
  excuse: Exclude<Excuse, { kind: 'declaration' }>,
  accepted: readonly ReportedFinding[],
  rules: ExcuseTerms['rules'],
): string | undefined {
  const isAdvice = (id: string): boolean => [...rules, ...INPUT_RULES].some((rule) => rule.id === id && rule.meaning === 'advice');
  if (excuse.kind === 'ignore' && excuse.rules.every(isAdvice)) return undefined;
  if (accepted.length === 0) return 'but no finding of the change needs that';
  const isOwnConcern =
    excuse.kind === 'ignore'
      ? isNarrow(excuse.bounds) && !excuse.rules.join().includes('*') && isAsNarrowAs(allowanceIn(excuse.bounds), accepted)
      : namesOnlyVictims(excuse.toleration, accepted) && isAsNarrowAs(excuse.toleration, accepted);
  return isOwnConcern ? undefined : 'which is wider than its own concern';
}

/** An error for each excuse that its change may not bring. One that only a threshold on severities lets pass is a note. */
export function refusedExcuses(excuses: readonly Excuse[], report: Judged, { options, rules, settingsOf }: ExcuseTerms): ReportedFinding[] {
  return excuses.flatMap((excuse): ReportedFinding[] => {
    const accepted = acceptedBy(excuse, report);
    const settings = [excuse.place.file, ...accepted.map(({ evidence }) => evidence[0].place.file)].flatMap(settingsOf);
    const { onVerdict, onSeverity } = refusalOf(excuse, accepted, report, settings, rules);
    const thresholds = settings.flatMap((one) => thresholdsUnder({ options, config: { of: () => one } })(excuse.place.file));
    const refusal = thresholds.some(isOnVerdict) ? onVerdict : onSeverity;
    const why = refusal ?? onVerdict;
    if (why === undefined) return [];
    const text = `this change ${excuse.text}, ${why}`;
    const message =
      excuse.kind === 'toleration'
        ? identified(text, 'toleration/grown', describeAllowance(excuse.toleration), describeScope(excuse.toleration))
        : identified(text, 'excuse/refused', excuse.kind, ...excuse.rules);
    const finding = problem('suppression/grown', excuse.place, message, excuse.reason ?? 'added', refusal === undefined ? 'info' : 'error');
    return [{ ...finding, verdict: onVerdict === undefined ? CLEAN : 'do-not-start' }];
  });
}
