import type { Masker } from '../../model/masked.js';
import type { Place } from '../../model/place.js';
import type { Locate } from '../../source/source.js';

/** The text of the input, without credentials. */
export interface MaskedLines {
  readonly locate: Locate;
  readonly line: (file: string, n: number) => string | undefined;
  readonly mask: Masker;
}

/** The lines of a place, without their indentation. */
export function textAt(place: Place, sources: MaskedLines): string {
  const { line, endLine } = sources.locate(place);
  return Array.from({ length: endLine - line + 1 }, (_, index) => sources.line(place.file, line + index)?.trim()).join('\n');
}
