/** The first lines of a comment: what decides the exit status, or else what a reviewer must know of a change that passes. */
import { countBy } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { inline } from '../text/markdown.js';
import { type Difference, originalSeverity } from './difference.js';
import { editGroupsOf, findingMatcher, FURTHER_HEADING, furtherLines, isQuestion } from './edits.js';
import type { Shown } from './print.js';
import { locationOf, type Row, rowsOf } from './rows.js';
import { subjectOf } from './sentence.js';
import { inputErrorsOf, isDoubt, worstFirst } from './verdict.js';

interface Cause {
  /** Such as `New error`. */
  readonly label: string;
  readonly rule: string;
  readonly text: string;
  readonly location: string;
  /** The plan and the cluster, if any. */
  readonly subject: string;
  /** What else the same edit causes. */
  readonly further?: readonly string[];
  readonly isQuestion?: boolean;
}

const LABELS: Partial<Record<Row['word'], string>> = {
  new: 'New',
  worse: 'Worse',
  open: 'Open',
  stays: 'Unresolved',
  accepted: 'Accepted',
  lost: 'Lost',
};

function nounOf(finding: Finding): string {
  if (isDoubt(finding)) return 'doubt';
  return finding.severity === 'info' ? 'note' : finding.severity;
}

const labelOf = (word: Row['word'], finding: Finding): string =>
  word === 'worse' && isDoubt(finding) ? 'Doubt that has grown' : `${LABELS[word]} ${nounOf(finding)}`;

function causesOf(differences: readonly Difference[], shown: Shown): Cause[] {
  const inputErrors = shown.status === 2 ? inputErrorsOf(shown) : [];
  const isInputError = findingMatcher(inputErrors);
  const isFailing = findingMatcher(shown.failing);
  const decides = ({ word, finding }: Row): boolean => {
    if (isInputError(finding)) return false;
    if (isDoubt(finding) && word !== 'accepted') return true;
    return shown.status === 0 ? word === 'accepted' || originalSeverity(finding) !== 'info' : isFailing(finding);
  };
  const groups = editGroupsOf(differences);
  const deciding = differences.flatMap((one) => rowsOf(one, shown)).filter((row) => row.word in LABELS && decides(row));
  const covered = new Set(deciding.flatMap(({ finding }) => groups.further.get(finding) ?? []));
  const uncovered = deciding.filter(({ finding }) => !covered.has(finding));
  const order = worstFirst(
    uncovered.map(({ finding }) => finding),
    shown,
  );
  const rows = uncovered.toSorted((a, b) => order.indexOf(a.finding) - order.indexOf(b.finding));
  return [
    ...inputErrors.map((finding) => ({
      label: 'Input error',
      rule: finding.rule,
      text: finding.message,
      location: locationOf(finding, shown.after),
      subject: '',
    })),
    ...shown.ruleProblems.map(({ rule, message, location: { file, line, column } }) => ({
      label: 'Invalid rule',
      rule,
      text: message,
      location: `${file}:${line}:${column}`,
      subject: '',
    })),
    ...rows.map(({ word, finding, text, location }) => ({
      label: labelOf(word, finding),
      rule: finding.rule,
      text,
      location,
      subject: subjectOf(finding),
      further: furtherLines(finding, groups),
      isQuestion: word !== 'accepted' && isQuestion(finding),
    })),
  ];
}

const MAX_CAUSES = 6;
const MAX_SUBJECTS = 2;
const MAX_TEXT_LENGTH = 400;
const MAX_NAME_LENGTH = 200;

/** One item for causes that differ only in their plan, cluster or location. */
function itemOf(same: readonly Cause[]): string {
  const { label, rule, text, location, further = [] } = same[0]!;
  const subjects = firstOf([...new Set(same.flatMap(({ subject }) => subject || []))], MAX_SUBJECTS);
  const places = new Set(same.map((cause) => cause.location)).size;
  const where = [subjects, places > 1 ? `${location} and ${places - 1} more` : location, rule].filter((part) => part !== '');
  const item = `- **${label}:** ${inline(text, MAX_TEXT_LENGTH)} (${where.map((part) => inline(part, MAX_NAME_LENGTH)).join('; ')})`;
  if (further.length === 0) return item;
  return [`${item}. ${FURTHER_HEADING}`, ...further.map((line) => `  - ${inline(line, MAX_NAME_LENGTH)}`)].join('\n');
}

/** A Markdown list, of about `room` characters at most. Each rule gets an item before any gets a second, and the rest is counted by rule, or by file for questions. */
function listOf(causes: readonly Cause[], room: number): string {
  const groups = [...Map.groupBy(causes, ({ label, rule, text }) => JSON.stringify([label, rule, text])).values()];
  const firstOfEachRule = [...Map.groupBy(groups, (same) => `${same[0]!.label} ${same[0]!.rule}`).values()].map(([first]) => first!);
  const chosen = new Set<readonly Cause[]>();
  let left = room;
  for (const same of new Set([...firstOfEachRule, ...groups])) {
    left -= itemOf(same).length;
    if (chosen.size === MAX_CAUSES || (left < 0 && chosen.size > 0)) break;
    chosen.add(same);
  }
  const others = groups.filter((same) => !chosen.has(same)).flat();
  const subjectOfRest = ({ rule, location, isQuestion: isAsked }: Cause): string => (isAsked ? location.replace(/:\d+:\d+$/, '') : rule);
  const counts = [...countBy(others, subjectOfRest)].map(([subject, count]) => `${subject} (${count})`);
  const more = others.length > 0 ? [`- **${others.length} more:** ${inline(counts.join(', '), 2 * MAX_TEXT_LENGTH)}`] : [];
  return [...groups.filter((same) => chosen.has(same)).map(itemOf), ...more].join('\n');
}

/** Two Markdown lists, which share the room. */
export function causeLists(differences: readonly Difference[], shown: Shown, room: number): Record<'harms' | 'questions', string> {
  const causes = causesOf(differences, shown);
  const harms = listOf(
    causes.filter((cause) => !cause.isQuestion),
    room,
  );
  return {
    harms,
    questions: listOf(
      causes.filter((cause) => cause.isQuestion),
      room - harms.length,
    ),
  };
}
