import type { Range } from '../../../model/duration.js';
import type { Finding, Severity } from '../../../model/finding.js';
import { type Place, token } from '../../../model/place.js';
import { identified, worded, type Wording } from '../../../model/wording.js';
import type { Source, Span, SyntaxProblem } from '../../../source/source.js';
import type { Unused } from '../../../model/doubt.js';

/** A finding about the inputs themselves. A rule of `input/` that is no error needs `unusedInput`, which accounts for the effect on the result. */
export function problem<Rule extends string>(
  rule: Rule,
  place: Place,
  message: Wording,
  label: string,
  severity: 'error' | (Rule extends `input/${string}` ? never : Severity) = 'error',
  more: readonly { place: Place; label: string }[] = [],
): Finding {
  return { rule, severity, confidence: 'high', ...worded(message), evidence: [{ place, label }, ...more], references: [] };
}

/** A finding about a part of the input that is not used as it was written. */
export function unusedInput(
  rule: `input/${string}`,
  place: Place,
  message: Wording,
  label: string,
  { severity = 'warning', remediation, doubt }: Unused & Partial<Pick<Finding, 'severity' | 'remediation'>>,
): Finding {
  return { ...problem(rule, place, message, label), severity, ...(remediation !== undefined && { remediation }), ...(doubt && { doubt }) };
}

/** An error for a name that is defined a second time. */
export const duplicateProblem = (place: Place, first: Place, message: Wording): Finding =>
  problem('input/contradiction', place, message, 'again here', 'error', [{ place: first, label: 'first here' }]);

/** Converts a syntax error to a finding. Its location is a pair of offsets, encoded as a pointer. */
export function syntaxFinding(file: string, { message, identity = message, span, related }: SyntaxProblem): Finding {
  const at = ({ start, end }: SyntaxProblem['span']): Place => offsets(file, start, end);
  const more = related ? [{ place: at(related.span), label: related.message }] : [];
  return problem('input/syntax', at(span), { message, identity }, 'here', 'error', more);
}

/** The pointer prefix for offsets into text that has no structure. */
const OFFSET = '/#';

/** A text range as a location. */
export const offsets = (file: string, start: number, end: number): Place => ({ file, pointer: `${OFFSET}${start}-${end}` });

/** The inverse of `offsets`, also for a field of such a place. */
export function offsetsOf({ pointer }: Pick<Place, 'pointer'>): Span | undefined {
  const found = /^\/#(\d+)-(\d+)(?:\/|$)/.exec(pointer);
  return found ? { start: Number(found[1]), end: Number(found[2]) } : undefined;
}

/** Wraps a source so that it also resolves the pointers of `offsets`. */
export function withOffsets(source: Source): Source {
  return {
    file: source.file,
    text: source.text,
    ...(source.streamed && { streamed: source.streamed }),
    comments: () => source.comments(),
    raw: (pointer) => source.raw(pointer),
    locate: (pointer, key) => offsetsOf({ pointer }) ?? source.locate(pointer, key),
  };
}

export const below = (pointer: string, key: string | number): string => `${pointer}/${token(key)}`;

/** Whether two places have text in common. */
export function overlaps(a: Place, b: Place): boolean {
  if (a.file !== b.file) return false;
  const first = offsetsOf(a);
  const second = offsetsOf(b);
  if (first && second) return first.start < second.end && second.start < first.end;
  return `${a.pointer}/`.startsWith(`${b.pointer}/`) || b.pointer.startsWith(`${a.pointer}/`);
}

/** Reports a duration range whose values are out of order. `parent` is the place of the object that has the field. */
export function unorderedRange(value: Range | undefined, field: string, parent: Place): Finding[] {
  if (!value || (value.least <= value.likely && value.likely <= value.most)) return [];
  const message = identified(`${field} must satisfy least <= likely <= most`, 'unordered-range', field);
  return [problem('input/schema', { file: parent.file, pointer: below(parent.pointer, field) }, message, 'out of order')];
}
