import { type ImpactKind } from '../../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import { locationOf } from '../../../source/location.js';
import { didYouMean } from '../../../source/nearest.js';
import type { Source, Span } from '../../../source/source.js';
import type { Problem } from '../cel/inspect.js';
import type { RuleProblem } from './rule.js';

/** Records a problem at a JSON Pointer, or at its key. Returns undefined, so that a reader can return the call. */
export type ReportProblem = (message: string, pointer: string, key?: true) => undefined;

/**
 * Maps a range in a YAML scalar's value to its span in the source, skipping quotes, escapes, indentation and line folds. Exact for plain,
 * quoted and block scalars whose escapes each represent one character.
 */
function spanIn(source: Source, pointer: string, value: string, start: number, end: number): Span {
  const whole = source.locate(pointer);
  const written = source.text.slice(whole.start, whole.end);
  const header = /^[|>][-+0-9]*[^\n]*\n/.exec(written)?.[0].length ?? (/^["']/.test(written) ? 1 : 0);
  let at = header;
  let from = header;
  for (let i = 0; i < Math.min(end, value.length); i++) {
    const character = value[i]!;
    if (/\s/.test(character)) {
      if (i === start) from = at;
      if (/\s/.test(written[at] ?? '')) at++;
      continue;
    }
    while (at < written.length && written[at] !== character) at++;
    if (i === start) from = at;
    at++;
  }
  if (start >= value.length) from = at;
  return { start: whole.start + Math.min(from, written.length), end: whole.start + Math.min(Math.max(at, from), written.length) };
}

/** Adds a rule's problems to a list: `report` for a whole value, `reportAt` for a range within an expression. */
export function reporter(id: string, source: Source, problems: RuleProblem[]) {
  const report: ReportProblem = (message, pointer, key) => {
    problems.push({ rule: id, message, location: locationOf(source, source.locate(pointer, key)) });
    return undefined;
  };
  const reportAt = (pointer: string, value: string, { message, start, end }: Problem) => {
    problems.push({ rule: id, message, location: locationOf(source, spanIn(source, pointer, value, start, end)) });
    return undefined;
  };
  return { report, reportAt };
}

/** Typed readers for the keys of a rule. Each reports a value of the wrong type. */
export function fieldReaders(document: Readonly<Record<string, unknown>>, report: ReportProblem) {
  const stringAt = (key: string): string | undefined => {
    const value = document[key];
    if (value === undefined || value === null) return undefined;
    return typeof value === 'string' && value.trim() !== ''
      ? value
      : report(`"${key}" must be a string${typeof value === 'number' || typeof value === 'boolean' ? ': quote it' : ''}`, `/0/${key}`);
  };
  const enumAt = <T extends string>(key: string, known: readonly T[]): T | undefined => {
    const value = stringAt(key);
    if (value === undefined) return undefined;
    return (known as readonly string[]).includes(value)
      ? (value as T)
      : report(`"${key}" must be one of ${known.join(', ')}${didYouMean(value, known)}`, `/0/${key}`);
  };
  const stringsAt = (key: string): readonly string[] | undefined => {
    const value = document[key];
    if (value === undefined || value === null) return undefined;
    return Array.isArray(value) && value.length > 0 && value.every((item) => typeof item === 'string' && item.trim() !== '')
      ? value
      : report(`"${key}" must be a list of strings`, `/0/${key}`);
  };
  const kindsAt = (key: string): readonly ImpactKind[] | undefined => {
    for (const [index, value] of (stringsAt(key) ?? []).entries())
      if (!(IMPACT_KINDS as readonly string[]).includes(value))
        report(`"${key}" accepts only ${IMPACT_KINDS.join(', ')}${didYouMean(value, IMPACT_KINDS)}`, `/0/${key}/${index}`);
    return document[key] as readonly ImpactKind[] | undefined;
  };
  return { stringAt, enumAt, stringsAt, kindsAt };
}
