import type { Finding } from '../../../model/finding.js';
import { type Place, tokens } from '../../../model/place.js';
import { valueAtKeys } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import type { Source } from '../../../source/source.js';
import { mismatches } from '../explain/mismatch.js';
import { unusedInput } from '../explain/problem.js';
import type { Parsed } from '../fragment.js';
import { validate } from '../schema/validate.js';
import { canonicalValue, isNodeForNone } from './spellings.js';

/** One correction can reveal the next: a step's action, then a list in it, then the list's item. */
const PASSES = 3;

interface Normalized {
  readonly document: unknown;
  readonly notes: readonly Finding[];
  /** Whether the document is already known to fit its schema. */
  readonly isValid: boolean;
}

/** A native document in canonical spelling, with the schema errors that remain as `findings`. */
export function readDocument(
  title: string,
  written: unknown,
  index: number,
  parsed: Parsed,
): Normalized & { readonly findings: Finding[] } {
  const result = normalize(title, written, parsed.source, (pointer) => ({ file: parsed.file, pointer: `/${index}${pointer}` }));
  return { ...result, findings: result.isValid ? [] : mismatches(title, result.document, index, parsed) };
}

/** Replaces unambiguous spellings in a copy. It follows the schema's errors, so it covers every field and never changes a valid value. */
export function normalize(title: string, written: unknown, source: Source | undefined, placeAt: (pointer: string) => Place): Normalized {
  let document = written;
  const notes: Finding[] = [];
  for (let pass = 0; pass < PASSES; pass++) {
    const { errors } = validate(title, document, Number.POSITIVE_INFINITY);
    const alternatives = new Set(errors.filter(({ keyword }) => keyword === 'anyOf').map(({ instancePath }) => instancePath));
    let isChanged = false;
    for (const error of errors) {
      const place = placeAt(error.instancePath);
      const value = canonicalValue(error, () => source?.raw(place.pointer));
      // A field that takes a value or a list did not refuse this value for lack of brackets.
      if (value === undefined || (Array.isArray(value) && alternatives.has(error.instancePath))) continue;
      if (document === written) document = structuredClone(written);
      const path = tokens(error.instancePath);
      (valueAtKeys(document, path.slice(0, -1)) as Record<string, unknown>)[path.at(-1)!] = value;
      if (isNodeForNone(error)) notes.push(nodeNote(place, String(error.data)));
      isChanged = true;
    }
    if (!isChanged) return { document, notes, isValid: errors.length === 0 };
  }
  return { document, notes, isValid: false };
}

function nodeNote(place: Place, text: string): Finding {
  const message = identified(
    `"${text}" is read as none: F5 has no such Action On Service Down, and its default is None`,
    'unknown-down-action',
    text,
  );
  const note = unusedInput('input/ignored', place, message, 'read as none', { severity: 'info', irrelevant: 'none is the worst case' });
  return { ...note, fix: { say: 'write none', place, text: 'none' } };
}
