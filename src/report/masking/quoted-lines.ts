/** The lines of a file as a report quotes them, and the positions in them. */
import type { Parsed } from '../../input/read/fragment.js';
import type { Masker } from '../../model/masked.js';
import { hiddenSpans, maskedOffset, withMasks } from '../../source/secrets/mask.js';
import type { Location, Span } from '../../source/source.js';
import { withoutEmbeddedFiles } from './embedded-files.js';
import { redactedLines } from './redact.js';

export interface QuotedLine {
  readonly text: string;
  /** What the masks stand for, as offsets in the real line. */
  readonly hidden: readonly Span[];
}

/** `blank` hides the credentials that are known from other files. Undefined if the file has no such line. */
export function quotedLines(parsed: Parsed, blank: Masker): (n: number) => QuotedLine | undefined {
  const redacted = redactedLines(parsed);
  const mayEmbedFiles = !parsed.runbook && (parsed.syntax === 'json' || parsed.syntax === 'yaml');
  function quote(n: number): QuotedLine | undefined {
    const line = redacted(n);
    if (!line) return undefined;
    const blanked = mayEmbedFiles ? withoutEmbeddedFiles(blank(line.blanked)) : blank(line.blanked);
    const hidden = hiddenSpans(line.original, blanked);
    return { text: withMasks(blanked, hidden), hidden };
  }
  const known = new Map<number, QuotedLine | undefined>();
  return (n) => known.getOrInsertComputed(n, () => quote(n));
}

/** Our own limit. A line of this length is a dump, of which a report quotes too little for a column to tell anything. */
const FAR_COLUMN = 1000;

/**
 * A column behind a mask would tell the length of the credential. Such a start moves to the start of its line, and such an end to the
 * first mask. `inQuote` then has the exact columns in the quoted lines.
 */
export function withoutTellingColumns(location: Location, hiddenIn: (line: number) => readonly Span[]): Location {
  const hiddenBefore = (line: number, column: number): readonly Span[] =>
    column === 1 ? [] : hiddenIn(line).filter(({ start }) => start < column - 1);
  const beforeStart = hiddenBefore(location.line, location.column);
  const beforeEnd = hiddenBefore(location.endLine, location.endColumn);
  if (beforeStart.length + beforeEnd.length === 0) return location;
  const inQuote = {
    column: maskedOffset(location.column - 1, beforeStart, 'start') + 1,
    endColumn: maskedOffset(location.endColumn - 1, beforeEnd, 'end') + 1,
  };
  const column = beforeStart.length > 0 && inQuote.column < FAR_COLUMN ? 1 : location.column;
  const endColumn = beforeEnd[0] && inQuote.column < FAR_COLUMN ? beforeEnd[0].start + 2 : location.endColumn;
  return { ...location, column, endColumn, inQuote };
}
