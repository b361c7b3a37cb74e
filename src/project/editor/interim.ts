/** What to show between an edit and the end of its simulation, so that the annotations of the other lines do not flicker. */
import { hunksOf } from '../../advice/repair/rebase.js';
import { sumOf } from '../../model/collections.js';
import type { Annotation } from '../../report/editor/annotations.js';
import type { Location } from '../../source/source.js';

/** The last version of a file that was simulated. */
export interface Settled {
  readonly text: string;
  /** The results of its first stage, and of its simulation. */
  readonly inText: readonly Annotation[];
  readonly simulated: readonly Annotation[];
}

const keyOf = ({ rule, location }: Annotation): string => `${rule} ${location.line} ${location.file}`;

/** Moves annotations with their lines, and drops those of changed lines. */
function mover(file: string, before: string, after: string): (annotations: readonly Annotation[]) => Annotation[] {
  const hunks = hunksOf(before, after);
  function moved(location: Location): Location | undefined {
    const { line } = location;
    if (location.file !== file) return location;
    if (hunks.some(({ start, end }) => start < line && line <= end)) return undefined;
    const above = hunks.filter(({ end }) => end < line);
    const shifted = line + sumOf(above, ({ start, end, lines }) => lines.length - (end - start));
    return { ...location, line: shifted, endLine: shifted };
  }
  return (annotations) =>
    annotations.flatMap((annotation) => {
      const location = moved(annotation.location);
      if (!location) return [];
      const related = annotation.related.map((one) => ({ ...one, location: moved(one.location) ?? location }));
      return { ...annotation, location, related, fixes: [] };
    });
}

/** The last simulation, without the mistakes that the text has lost since then, and with those that it has gained. */
export function interimAnnotations(file: string, text: string, inText: readonly Annotation[], settled: Settled | undefined): Annotation[] {
  if (!settled) return [...inText];
  const move = mover(file, settled.text, text);
  const before = new Set(move(settled.inText).map(keyOf));
  const now = new Set(inText.map(keyOf));
  const repaired = before.difference(now);
  const kept = move(settled.simulated).filter((one) => !repaired.has(keyOf(one)));
  const known = before.union(new Set(kept.map(keyOf)));
  return [...inText.filter((one) => !known.has(keyOf(one))), ...kept];
}
