/** A mistake with its consequences and its repair, or a question with the harms that depend on its answer. */
import { questionOf } from '../../engine/decision/consequences.js';
import { escape } from '../../model/escape.js';
import type { Finding } from '../../model/finding.js';
import { firstOf, plural } from '../../model/list.js';
import { type Cause, isAdvice } from '../findings/arrangement.js';
import { placesAlone } from '../findings/places.js';
import type { DisplayOptions, Sources } from '../reporter.js';
import { frame, hanging, headline } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';

/** A cause in words, for every format. */
export interface CauseText {
  readonly title: string;
  /** Introduces the consequences. */
  readonly lead: string;
  readonly consequences: readonly string[];
  /** The repair and its caveats, or how to answer. */
  readonly advice: readonly string[];
  /** The repair in the language of the plan. They must not be wrapped. */
  readonly lines: readonly string[];
}

const MAX_REPEATS = 3;

export const capitalized = (text: string): string =>
  text.replace(/^[a-z](?=[a-z]*[ ,])(?!tcd|ubectl|ubelet|ube-)/, (first) => first.toUpperCase());

const sentence = (text: string): string => text.trim().replaceAll(/\s+/g, ' ').replace(/\.?$/, '.');

/** A question about a missing value has its own answer. */
function answerOf({ remediation = '', mistake }: Finding): string {
  if (remediation.includes('--var')) return remediation;
  const { answer, repair, isAboutReboot } = mistake!;
  if (isAboutReboot) return 'say what the line does in a `# premortem:` comment above it, such as `{ action: reboot }`';
  const comment = answer === undefined ? 'describe that step in a `# premortem:` comment' : `write \`# premortem: ${answer}\``;
  return `if it does, ${comment} above the line. Otherwise, ${repair}`;
}

/** Names the first `most` consequences, and counts the others. */
export function describeCause(cause: Cause, most = Number.POSITIVE_INFINITY): CauseText {
  const { finding, consequences } = cause;
  const mistake = finding.mistake!;
  const named = consequences.slice(0, most).map(({ text, isPartial }) => (isPartial ? `${text}, which the fix only shortens` : text));
  const others = consequences.length - named.length;
  const listed = named.map((text, index) =>
    sentence(`${capitalized(text)}${others > 0 && index === named.length - 1 ? ` (and ${plural(others, 'smaller harm')})` : ''}`),
  );
  if (mistake.isQuestion) {
    const advice = [sentence(`Not understood: ${finding.message}`), sentence(`Fix: ${answerOf(finding)}`)];
    return {
      title: questionOf(mistake, 'this line'),
      lead: mistake.isAboutReboot ? 'If it does:' : 'If it does not:',
      consequences: listed,
      advice,
      lines: [],
    };
  }
  const repeats = cause.repeats.flatMap((one) => one.mistake!.position ?? []);
  const again = repeats.length > 0 ? [`Do the same at ${firstOf(repeats, MAX_REPEATS)}`] : [];
  const label = mistake.isVerified ? 'Fix (verified by simulation)' : 'Fix';
  const lines = (mistake.edits ?? []).flatMap((edit) => [...(edit.instruction ? [`# ${edit.instruction}`] : []), ...edit.lines]);
  const advice = [[`${label}: ${mistake.repair}`, ...mistake.caveats, ...again, mistake.alternative ?? []].flat().map(sentence).join(' ')];
  return {
    title: isAdvice(cause) ? `${finding.message} (advice)` : finding.message,
    lead: 'As a result:',
    consequences: listed,
    advice,
    lines,
  };
}

/** The text to change, or the line that is asked about. */
export function placesOfCause({ finding }: Cause, sources: Sources): ReturnType<typeof placesAlone> {
  const place = finding.mistake!.isQuestion ? finding.evidence[0].place : finding.mistake!.place;
  const alone: Finding = { ...finding, evidence: [{ place, label: '' }] };
  return placesAlone(alone, sources);
}

export interface CauseLayout {
  readonly sources: Sources;
  readonly look: DisplayOptions;
  readonly columns: number;
}

/** For a mistake that a worse finding precedes. */
export function causeHeading(cause: Cause, { sources, columns }: CauseLayout): Line[] {
  const { severity, rule, mistake, evidence } = cause.finding;
  const { file, line: row, column } = sources.locate(mistake!.isQuestion ? evidence[0].place : mistake!.place);
  const { title, advice } = describeCause(cause);
  return [
    ...headline(severity, title, undefined, rule, columns),
    ...hanging('  --> ', `${file}:${row}:${column}`, columns, 6),
    ...hanging('  ', advice.at(-1)!, columns, 7),
  ];
}

/** Without `showsLines`, the report says only how many there are. */
export function causeSection(cause: Cause, { sources, look, columns }: CauseLayout, most?: number, showsLines = true): Line[] {
  const { severity, rule } = cause.finding;
  const { title, lead, consequences, advice, lines } = describeCause(cause, most);
  const omitted = !showsLines && lines.length > 0 ? ` --verbose shows the ${lines.length} lines.` : '';
  return [
    ...headline(severity, title, undefined, rule, columns),
    ...frame(placesOfCause(cause, sources).spots, sources, look, columns),
    ...(consequences.length > 0 ? [line(`  ${lead}`)] : []),
    ...consequences.flatMap((text) => hanging('    - ', text, columns, 6)),
    ...advice.flatMap((text) => hanging('  ', text + omitted, columns, 7)),
    ...(showsLines ? lines : []).map((text) => line(`    ${escape(text.replaceAll('\t', '    '))}`)),
  ];
}
