import type { SuppressionDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { parseSuppression, type Suppression } from '../../model/suppression.js';
import { locationOf } from '../../source/location.js';
import type { Comment, Source } from '../../source/source.js';
import { describeSchemaErrors } from './explain/mismatch.js';
import { offsets, problem } from './explain/problem.js';
import type { Parsed } from './fragment.js';
import { validate } from './schema/validate.js';

/** A misspelled ignore comment, which would otherwise be silently ineffective. */
const NEARLY = /(?:^|#)\s*premortem[-_ ]?(?:ignore[sd]?|disable|nolint|suppress)\b/i;

/** A document's ignore comments. A malformed one has no effect and is reported as `suppression/malformed`. */
export function suppressionsOf({ file, source }: Pick<Parsed, 'file' | 'source'>): {
  readonly suppressions: readonly Suppression[];
  readonly findings: readonly Finding[];
} {
  const suppressions: Suppression[] = [];
  const findings: Finding[] = [];
  if (!/premortem[-_ ]?(?:ignore|disable|nolint|suppress)/i.test(source.text)) return { suppressions, findings };
  for (const comment of source.comments()) {
    const parsed = parseSuppression(comment.text);
    const begin = comment.span.start + 1;
    const at = (start: number, end: number): Place => offsets(file, begin + start, begin + end);
    if (!parsed) {
      const nearly = NEARLY.exec(comment.text);
      if (nearly)
        findings.push(
          malformed(at(nearly[0].search(/premortem/i) + nearly.index, comment.text.length), 'write it as premortem-ignore: RULE -- reason'),
        );
      continue;
    }
    const whole = parsed.parts.get('')!;
    const { errors } = validate('SuppressionDocument', parsed.document);
    const wrong = describeSchemaErrors(errors, '', () => undefined).map(({ pointer, message }) => {
      const part = parsed.parts.get(pointer) ?? whole;
      return malformed(
        at(part.start, part.end),
        pointer === '/rules' ? 'this names no rule: write it as premortem-ignore: RULE -- reason' : message,
      );
    });
    findings.push(...wrong);
    if (wrong.length > 0) continue;
    const { rules, ...rest } = parsed.document as unknown as SuppressionDocument;
    suppressions.push({ by: 'comment', rules, ...rest, place: at(whole.start, whole.end), line: lineOf(comment, source) });
  }
  return { suppressions, findings };
}

/** The line that a comment applies to: its own if it follows code, otherwise the next line with content. */
function lineOf({ span, ownLine }: Comment, source: Source): number {
  const { line } = locationOf(source, span);
  if (!ownLine) return line;
  const { text } = source;
  // Scan only as far as needed: a text may have thousands of these comments.
  for (let end = text.indexOf('\n', span.end), next = line + 1; end >= 0; next++) {
    const begin = end + 1;
    end = text.indexOf('\n', begin);
    if (!/^\s*(?:#|$)/.test(text.slice(begin, end < 0 ? undefined : end))) return next;
  }
  return line;
}

const malformed = (place: Place, message: string): Finding => problem('suppression/malformed', place, message, 'has no effect');
