/** Turns what the user says about an item into edits. Each function returns a sentence if it cannot. */
import { lastingAcceptance } from '../../advice/tolerations.js';
import { isNeverHidden } from '../../engine/policy/rule-settings.js';
import { groupBy, uniqueBy } from '../../model/collections.js';
import type { ReportedFinding } from '../../model/finding.js';
import { list, plural } from '../../model/list.js';
import { openAttributions } from '../../model/mistake.js';
import { commentEdit, type CommentPosition, withInsertion } from '../../model/question.js';
import type { Answer } from '../../model/reading.js';
import { combineAllowances, formatDowntime, toWholeMinutes, dataLossField } from '../../model/toleration.js';
import { acceptanceOf, lockOf, type Target } from '../acceptance.js';
import { LITERAL_NAME } from '../cluster/tolerating.js';
import { answerEntry, describeAnswer, type GuessItem } from '../guesses.js';
import type { Subject } from '../subject.js';
import type { Decision, DraftEdit } from './draft.js';
import { type Item, originalOf, type StandingRisk } from './items.js';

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

export function answeringGuess(subject: Subject, guess: GuessItem, answer: Answer, item: Item | undefined): Decision {
  const edit: DraftEdit = { kind: 'guess', file: guess.answers.file, entry: answerEntry(subject, guess, answer) };
  return { summary: `the guess at line ${guess.line} is ${describeAnswer(answer)}`, items: item ? [item.key] : [], edits: [edit] };
}

/** A decision that still needs its reason. */
export interface Unreasoned extends Decision {
  /** What the reason is asked for. */
  readonly scope: string;
}

export function withReason({ scope: _, ...decision }: Unreasoned, reason: string): Decision {
  const reasoned = (edit: DraftEdit): DraftEdit =>
    edit.kind === 'config' ? { ...edit, entries: edit.entries.map((entry) => ({ ...entry, reason })) } : edit;
  return { ...decision, edits: decision.edits.map(reasoned) };
}

function ignoreEdits({ configFor }: Subject, targets: readonly Target[]): DraftEdit[] {
  const distinct = uniqueBy(targets, ({ entry }) => JSON.stringify(entry));
  const byFile = groupBy(distinct, ({ place }) => configFor(place.file).file);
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
  const loss = targets.some(({ entry }) => entry.dataLoss) ? 'the LOSS OF DATA of ' : 'the harm to ';
  const what = harmed.length > 0 ? loss + list(harmed) : item.at ? `line ${item.at.line}` : own[0]!.rule;
  const rest = isMixed ? ' The loss of data stays open.' : '';
  return {
    summary: `${what} is accepted`,
    scope: `Accept ${what} for this plan.${rest}`,
    items: [item.key],
    edits: ignoreEdits(subject, targets),
  };
}

export const losesData = ({ harm }: StandingRisk): boolean => harm?.needs?.dataLoss === true;

/** The least toleration that covers a risk in any plan and in the worst scenario of this one. */
function tolerationOf({
  harm,
  finding,
}: StandingRisk): { workloads: string[]; downtime?: string; dataLoss?: true | 'ephemeral' } | undefined {
  const [toleration] = lastingAcceptance(harm ? [harm] : []).tolerations;
  if (harm?.subject === undefined || !toleration || !LITERAL_NAME.test(toleration.workload)) return undefined;
  const { workload, ...allowance } = toleration;
  const needs = (finding.concerns ?? []).flatMap((concern) => (concern.target === harm.target ? (concern.needs ?? []) : []));
  const needed = combineAllowances([allowance, ...needs]);
  if (needed.dataLoss) return { workloads: [workload], ...dataLossField(needed) };
  const { downtime } = needed;
  if (downtime === undefined || downtime === 'any') return undefined;
  return { workloads: [workload], downtime: formatDowntime(typeof downtime === 'number' ? toWholeMinutes(downtime) : downtime) };
}

export function describeToleration(risk: StandingRisk): string {
  const toleration = tolerationOf(risk);
  if (!toleration) return 'No narrow toleration covers this, so it is accepted for this plan alone.';
  const data = toleration.dataLoss === 'ephemeral' ? 'the data in its pods' : 'any of its data';
  const allowed = toleration.dataLoss ? `the loss of ${data}` : `${toleration.downtime} of downtime`;
  return `The toleration allows ${toleration.workloads[0]} ${allowed}, on every node and in every plan.`;
}

/** A risk that no narrow toleration covers gets an entry for this plan. */
export function tolerating(subject: Subject, timeline: number, risks: readonly StandingRisk[]): Unreasoned | string {
  const lost = risks.filter(losesData);
  if (risks.length === 0) return 'no outage is left: t tolerates the selected loss of data';
  if (lost.length > 0 && lost.length < risks.length) return 'lost data needs a decision of its own: mark it apart from the outages';
  const refusal = refusalOf(
    subject,
    risks.map(({ finding }) => finding),
  );
  if (refusal !== undefined) return refusal;
  const entries = risks.flatMap((risk) => tolerationOf(risk) ?? []);
  const others = risks.filter((risk) => !tolerationOf(risk));
  const targets = others.flatMap(({ finding, harm }) => entriesOf(subject, originalOf(subject, finding), harm && [harm.target]));
  const { file } = subject.configFor(subject.simulated[timeline]!.inventory.at.file);
  const tolerations: DraftEdit[] = entries.length > 0 ? [{ kind: 'config', file, list: 'tolerate', entries }] : [];
  const names = [...new Set(risks.flatMap(({ harm }) => harm?.subject ?? harm?.target ?? []))];
  const subjects = names.length > 0 && names.length <= 3 ? list(names) : plural(risks.length, 'standing risk');
  const what = `${lost.length > 0 ? 'the LOSS OF DATA' : 'the downtime'} of ${subjects}`;
  const scope = `Tolerate ${what} in every plan${others.length > 0 ? `; ${others.length} of them only in this plan` : ''}.`;
  return {
    summary: `${what} is tolerated`,
    scope,
    items: risks.map(({ key }) => key),
    edits: [...tolerations, ...ignoreEdits(subject, targets)],
  };
}
