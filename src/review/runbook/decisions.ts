/** Turns what the user says about an item into edits. Each function returns a sentence if it cannot. */
import { lastingAcceptance } from '../../advice/tolerations.js';
import { isNeverHidden } from '../../engine/policy/rule-settings.js';
import { uniqueBy } from '../../model/collections.js';
import type { ReportedFinding } from '../../model/finding.js';
import { list, plural } from '../../model/list.js';
import { openAttributions } from '../../model/mistake.js';
import { commentEdit, type CommentPosition, withInsertion } from '../../model/question.js';
import type { Answer } from '../../model/reading.js';
import { type Allowance, combineAllowances, formatDowntime, toWholeMinutes, dataLossField } from '../../model/toleration.js';
import { acceptanceOf, grantsOf, lockOf, type Target } from '../acceptance.js';
import { LITERAL_NAME } from '../cluster/tolerating.js';
import { describeEnd, type Justification } from '../expiry.js';
import { describeGrants, type Grant, grantOfToleration } from '../grants.js';
import { answerEntry, describeAnswer, type GuessItem } from '../guesses.js';
import type { Subject } from '../subject.js';
import type { Decision, DraftEdit } from './draft.js';
import { type Item, originalOf, type StandingRisk } from './items.js';
import { describeEntry, type RowEntry } from '../../model/command-row.js';

export function repairing(subject: Subject, item: Item): Decision | string {
  if (item.kind !== 'mistake') return 'only a mistake has a repair: F searches for a fix of the whole plan';
  const changes = subject.repairOf(originalOf(subject, item.cause.original));
  if (changes.length === 0) return 'this repair cannot be written for you: e opens the editor';
  const edits = changes.map(({ file, before = '', after }): DraftEdit => ({ kind: 'text', file, before, after }));
  return { summary: `${item.cause.original.mistake!.position} is repaired`, items: [item.key], edits };
}

export function commenting({ textOf }: Subject, item: Item, line: number, position: CommentPosition, phrase: string): Decision {
  const { file } = position;
  const before = textOf(file) ?? '';
  const after = withInsertion(before, commentEdit(position, phrase));
  return { summary: `line ${line} ${phrase}`, items: [item.key], edits: [{ kind: 'text', file, before, after }] };
}

export function describing({ configFor }: Subject, item: Item, runbook: string, row: RowEntry): Decision {
  const edit: DraftEdit = { kind: 'config', file: configFor(runbook).file, list: 'commands', entries: [row] };
  return { summary: `in all runbooks, ${describeEntry(row)}`, items: [item.key], edits: [edit] };
}

export function answeringGuess(subject: Subject, guess: GuessItem, answer: Answer, item: Item | undefined): Decision {
  const edit: DraftEdit = { kind: 'guess', file: guess.answers.file, entry: answerEntry(subject, guess, answer) };
  return { summary: `the guess at line ${guess.line} is ${describeAnswer(answer)}`, items: item ? [item.key] : [], edits: [edit] };
}

/** A decision that still needs its reason. */
export interface Unreasoned extends Decision {
  readonly grants: readonly Grant[];
  /** Sentences on what it leaves open. */
  readonly remarks: readonly string[];
}

/** What a decision would allow, and where, as sentences. */
export const describeTerms = ({ grants, remarks }: Unreasoned): string => [describeGrants(grants), ...remarks].join(' ');

export function withReason(decision: Unreasoned, { reason, until }: Justification): Decision {
  const reasoned = (edit: DraftEdit): DraftEdit =>
    edit.kind === 'config' ? { ...edit, entries: edit.entries.map((entry) => ({ ...entry, reason, ...(until && { until }) })) } : edit;
  const { summary, items, edits } = decision;
  return { summary, terms: `${describeTerms(decision)} ${describeEnd(until)}`, items, edits: edits.map(reasoned) };
}

function ignoreEdits({ configFor }: Subject, targets: readonly Target[]): DraftEdit[] {
  const distinct = uniqueBy(targets, ({ entry }) => JSON.stringify(entry));
  const byFile = Map.groupBy(distinct, ({ place }) => configFor(place.file).file);
  return [...byFile].map(([file, own]) => ({ kind: 'config', file, list: 'ignores', entries: own.map(({ entry }) => ({ ...entry })) }));
}

function refusalOf(subject: Subject, findings: readonly ReportedFinding[]): string | undefined {
  for (const finding of findings) {
    const lock = lockOf(subject, finding);
    if (lock !== undefined) return `${lock} locks ${finding.rule}: it cannot be accepted`;
  }
  const isInputError = subject.report.invalid || findings.some(({ rule }) => isNeverHidden(rule));
  return isInputError ? 'an input error cannot be accepted: e opens the editor' : undefined;
}

/** The entries for a finding. With `targets`, those for its harms to other targets are left out. */
function entriesOf(subject: Subject, finding: ReportedFinding, targets?: readonly string[]): readonly Target[] {
  const all = acceptanceOf(subject, finding, 'config').targets;
  return all.filter(({ target }) => target === undefined || !targets || targets.includes(target));
}

/** A mistake is accepted with its consequences. Lost data takes a decision of its own. */
export function accepting(subject: Subject, item: Item): Unreasoned | string {
  if (item.kind === 'standing') return 't lists the standing risks';
  const own = item.findings.map((finding) => originalOf(subject, finding));
  const consequences = item.kind === 'mistake' ? item.cause.consequences.map(({ finding }) => originalOf(subject, finding)) : [];
  const causes = item.kind === 'mistake' ? [item.cause.original, ...item.cause.repeats].map(({ mistake }) => mistake!.key) : [];
  const refusal = refusalOf(subject, [...own, ...consequences]);
  if (refusal !== undefined) return refusal;
  const caused = (finding: ReportedFinding): string[] =>
    openAttributions(finding).flatMap(({ cause, target }) => (causes.includes(cause) ? target : []));
  const all = [
    ...own.filter(({ mistake }) => !mistake?.isDerived).flatMap((finding) => entriesOf(subject, finding)),
    ...consequences.flatMap((finding) => entriesOf(subject, finding, caused(finding))),
  ];
  const keepingData = all.filter(({ entry }) => !entry.dataLoss);
  const isMixed = keepingData.length < all.length && keepingData.some(({ entry }) => entry.downtime !== undefined);
  const targets = isMixed ? keepingData : all;
  if (targets.length === 0) return 'no entry can accept this: e opens the editor';
  const harmed = [...new Set(targets.flatMap(({ entry }) => entry.target ?? []))];
  const what = harmed.length > 0 ? `the harm to ${list(harmed)}` : item.at ? `line ${item.at.line}` : own[0]!.rule;
  return {
    summary: `${what} is accepted`,
    grants: grantsOf(subject, targets),
    remarks: isMixed ? ['What is lost for good stays open.'] : [],
    items: [item.key],
    edits: ignoreEdits(subject, targets),
  };
}

/** Data, or the work of a Job. */
export const isLoss = ({ harm }: StandingRisk): boolean => harm?.needs?.dataLoss === true;

/** The least toleration that covers a risk in any plan and in the worst scenario of this one. */
function tolerationOf({ harm, finding }: StandingRisk): { readonly workload: string; readonly allowance: Allowance } | undefined {
  const [toleration] = lastingAcceptance(harm ? [harm] : []).tolerations;
  if (harm?.subject === undefined || !toleration || !LITERAL_NAME.test(toleration.workload)) return undefined;
  const { workload, ...allowance } = toleration;
  const needs = (finding.concerns ?? []).flatMap((concern) => (concern.target === harm.target ? (concern.needs ?? []) : []));
  const { downtime, ...loss } = combineAllowances([allowance, ...needs]);
  if (loss.dataLoss) return { workload, allowance: loss };
  if (downtime === undefined || downtime === 'any') return undefined;
  return { workload, allowance: { downtime: typeof downtime === 'number' ? toWholeMinutes(downtime) : downtime } };
}

function tolerationEntries(risk: StandingRisk): Record<string, unknown>[] {
  const toleration = tolerationOf(risk);
  if (!toleration) return [];
  const { downtime } = toleration.allowance;
  const outage = downtime === undefined ? {} : { downtime: formatDowntime(downtime) };
  return [{ workloads: [toleration.workload], ...outage, ...dataLossField(toleration.allowance) }];
}

/** A risk that no narrow toleration covers gets entries for this plan. */
const targetsOf = (subject: Subject, risk: StandingRisk): readonly Target[] =>
  tolerationOf(risk) ? [] : entriesOf(subject, originalOf(subject, risk.finding), risk.harm && [risk.harm.target]);

/** What tolerating a risk would allow. */
export function grantsOfRisk(subject: Subject, timeline: number, risk: StandingRisk): Grant[] {
  const toleration = tolerationOf(risk);
  if (!toleration) return grantsOf(subject, targetsOf(subject, risk));
  const { name } = subject.simulated[timeline]!.inventory;
  return [grantOfToleration(toleration.workload, toleration.allowance, risk.harm?.isWorkOfJob === true, name)];
}

export function tolerating(subject: Subject, timeline: number, risks: readonly StandingRisk[]): Unreasoned | string {
  const lost = risks.filter(isLoss);
  if (risks.length === 0) return 'no outage is left: t tolerates the selected loss';
  if (lost.length > 0 && lost.length < risks.length) return 'a loss needs a decision of its own: mark it apart from the outages';
  const refusal = refusalOf(
    subject,
    risks.map(({ finding }) => finding),
  );
  if (refusal !== undefined) return refusal;
  const entries = risks.flatMap(tolerationEntries);
  const targets = risks.flatMap((risk) => targetsOf(subject, risk));
  const { file } = subject.configFor(subject.simulated[timeline]!.inventory.at.file);
  const tolerations: DraftEdit[] = entries.length > 0 ? [{ kind: 'config', file, list: 'tolerate', entries }] : [];
  const names = [...new Set(risks.flatMap(({ harm }) => harm?.subject ?? harm?.target ?? []))];
  const subjects = names.length > 0 && names.length <= 3 ? list(names) : plural(risks.length, 'standing risk');
  return {
    summary: `${describeKind(lost)} of ${subjects} is tolerated`,
    grants: risks.flatMap((risk) => grantsOfRisk(subject, timeline, risk)),
    remarks: [],
    items: risks.map(({ key }) => key),
    edits: [...tolerations, ...ignoreEdits(subject, targets)],
  };
}

function describeKind(losses: readonly StandingRisk[]): string {
  if (losses.length === 0) return 'the downtime';
  return losses.every(({ harm }) => harm?.isWorkOfJob) ? 'the lost work' : 'the LOSS OF DATA';
}
