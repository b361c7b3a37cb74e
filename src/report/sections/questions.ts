/** The lines of a plan that were not understood, as one list. */
import { runsUnknownProgram } from '../../model/effects.js';
import { escape } from '../../model/escape.js';
import { type ReportedFinding, SEVERITY_RANK } from '../../model/finding.js';
import { guessQuestion } from '../../model/guess-wording.js';
import { plural } from '../../model/list.js';
import { placeOf, samePlace } from '../../model/place.js';
import { CHANGES_NOTHING, commentOf, type LineAnswers, SEE_DRAINABLE } from '../../model/question.js';
import { lineKey } from '../../model/reading.js';
import type { Timeline } from '../../model/timeline.js';
import type { Location } from '../../source/source.js';
import type { Arrangement } from '../findings/arrangement.js';
import { stepName } from '../findings/readable-names.js';
import { asQuoted, type Sources } from '../reporter.js';
import { cells } from '../text/escape.js';
import { hanging } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { capitalized } from './mistakes.js';

export interface QuestionRow {
  /** The most severe first. */
  readonly findings: readonly ReportedFinding[];
  /** The file and the line. */
  readonly position: string;
  readonly text: string;
  readonly question: string;
  /** What settles it. */
  readonly fix: string | undefined;
  /** It fails the run, says which value to pass, or remains in spite of a comment. */
  readonly isUrgent: boolean;
}

export const DESCRIBE = `write \`${commentOf(CHANGES_NOTHING)}\` or \`${commentOf('stops NODE')}\` above it, or describe it under commands in premortem.yaml. ${SEE_DRAINABLE}`;
export const ACCEPT = 'review what the command does, and accept it with a reason';

export const ACCEPT_TOOL = `${ACCEPT}. ${SEE_DRAINABLE}`;

const SEPARATE = 'put each command on a line of its own, so that a comment can describe it alone';

/** A longer text, such as a here-document, is shown by its first line. */
const MAX_LINES = 6;

/** The place of a task is the key of its module, and its arguments are below that key. */
function linesAt(location: Location, sources: Sources): string[] {
  const { file, line: first, column, endLine, endColumn } = asQuoted(location);
  const textOf = (number: number): string => sources.line(file, number) ?? '';
  const isKey = endLine === first && textOf(first)[endColumn - 1] === ':';
  let last = endLine;
  while (isKey && textOf(last + 1).search(/\S/) >= column) last++;
  const lines = Array.from({ length: last - first + 1 }, (_, index) => textOf(first + index));
  const isWholeLine = isKey || endColumn <= column + 1;
  return lines.map((text, index) =>
    text.slice(index === 0 ? column - 1 : 0, index === lines.length - 1 && !isWholeLine ? endColumn - 1 : undefined),
  );
}

export function textAt(location: Location, sources: Sources): string {
  const lines = linesAt(location, sources)
    .map((text) => text.replace(/\\$/, '').trim())
    .filter((text) => text !== '');
  return lines.length > MAX_LINES ? `${lines[0]} (and ${lines.length - 1} more lines)` : lines.join(' ');
}

/** The remediation of work that can harm says why its comment has not settled it. */
function fixFor({ remediation }: ReportedFinding, obstacle: LineAnswers['obstacle'], hasComment: boolean): string {
  if (obstacle === 'harm' && hasComment && remediation !== undefined) return remediation;
  if (obstacle === 'harm') return remediation?.includes(SEE_DRAINABLE) ? ACCEPT_TOOL : ACCEPT;
  return obstacle === 'shared' ? SEPARATE : DESCRIBE;
}

/** Whether a line has a `premortem:` comment, at its end or above it. */
const isCommented = ({ file, line: number }: Location, sources: Sources): boolean =>
  /#\s*premortem:/.test(sources.line(file, number) ?? '') || /^\s*#\s*premortem:/.test(sources.line(file, number - 1) ?? '');

/** The row shows the command, so the question does not name it again. */
function questionOf(finding: ReportedFinding, timeline: Timeline | undefined, changeFix: string): Pick<QuestionRow, 'question' | 'fix'> {
  const { guess, message, evidence, remediation } = finding;
  if (guess) return { question: guessQuestion(guess), fix: remediation?.includes('--var') ? remediation : undefined };
  const step = timeline?.steps.find((one) => samePlace(placeOf(one.step, 'command'), evidence[0].place))?.step;
  if (step && runsUnknownProgram(step) && !finding.isQuestion) {
    const waits = step.gates.some((gate) => typeof gate === 'object' && gate.command.includes(step.command ?? ''));
    return waits ? { question: 'What does it wait for?', fix: undefined } : { question: 'What does it change?', fix: changeFix };
  }
  const name = step && timeline && stepName(step.id, timeline).replace(/ \([^`]*$/, '');
  const subject = name && message.startsWith(name) ? /^(?: \([^()]*\))?/.exec(message.slice(name.length))![0] : undefined;
  const text = subject === undefined ? message : `it${message.slice(name!.length + subject.length)}`.replace(/^it: /, '');
  return { question: capitalized(text).replace(/[^.?]$/, '$&.'), fix: remediation ?? evidence[0].label };
}

const isOwnError = ({ severity, isRaised }: ReportedFinding): boolean => severity === 'error' && !isRaised;

/** A guess about a line that could not be read is left out. Errors come first, and then the order of the lines. */
export function questionRows(questions: Arrangement['questions'], timeline: Timeline | undefined, sources: Sources): QuestionRow[] {
  const byLine = questions.map((findings) => {
    const all = findings.map((finding) => ({ finding, at: sources.locate(finding.evidence[0].place) }));
    const position = `${all[0]!.at.file}:${all[0]!.at.line}`;
    const doubts = all.filter(({ finding }) => !finding.guess);
    const own = (doubts.length > 0 ? doubts : all).toSorted(
      (a, b) => SEVERITY_RANK[b.finding.severity] - SEVERITY_RANK[a.finding.severity],
    );
    return {
      findings,
      position,
      own,
      at: own[0]!.at,
      isError: own.some(({ finding }) => isOwnError(finding)),
      isGuess: doubts.length === 0,
    };
  });
  const sorted = byLine.toSorted(
    (a, b) =>
      Number(b.isError) - Number(a.isError) ||
      Number(a.isGuess) - Number(b.isGuess) ||
      (a.at.file === b.at.file ? a.at.line - b.at.line : 0),
  );
  return sorted.map(({ findings, position, own, at, isError }) => {
    const obstacles = (timeline?.coverage?.answers ?? []).flatMap((one) => (lineKey(one) === lineKey(at) ? (one.obstacle ?? []) : []));
    const obstacle = obstacles.includes('harm') ? 'harm' : obstacles[0];
    const hasComment = isCommented(at, sources);
    const asked = own.map(({ finding }) => questionOf(finding, timeline, fixFor(finding, obstacle, hasComment)));
    const question = [...new Set(asked.map((one) => one.question))].join(' ');
    const isUrgent = isError || hasComment || own.some(({ finding }) => finding.isQuestion === true || finding.guess !== undefined);
    return {
      findings: [...new Set([...own.map(({ finding }) => finding), ...findings])],
      position,
      text: textAt(at, sources),
      question: isError ? `${question} (error)` : question,
      fix: asked.find(({ fix }) => fix)?.fix,
      isUrgent,
    };
  });
}

/** A question stands beside its command if both fit, and otherwise below it. A short list has only the urgent fixes. Each is printed once. */
export function questionSection(rows: readonly QuestionRow[], columns: number, most = Infinity, hasAllFixes = true): Line[] {
  if (rows.length === 0) return [];
  const shown = rows.slice(0, most);
  const width = Math.min(columns / 3, Math.max(...shown.map(({ position }) => cells(position))));
  const printed = new Set<string | undefined>([undefined]);
  const body = shown.flatMap(({ position, text, question, fix, isUrgent }) => {
    const start = `${position.padEnd(width)}  ${text}`;
    const isNew = !printed.has(fix) && (hasAllFixes || isUrgent);
    if (isNew) printed.add(fix);
    const fits = cells(`  ${start}  ${question}`) <= columns;
    return [
      ...(fits
        ? [line(escape(`  ${start}  ${question}`))]
        : [...hanging(`  ${position.padEnd(width)}  `, text, columns, 6), ...hanging('      ', question, columns, 6)]),
      ...(isNew ? hanging('      ', `Fix: ${fix}`, columns, 6) : []),
    ];
  });
  const count = shown.length < rows.length ? `${shown.length} of ${rows.length} questions` : plural(rows.length, 'question');
  return [line(`${count} about the plan:`, 'bold'), ...body];
}
