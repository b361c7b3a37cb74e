import { MAX_NESTING } from '../yaml/aliases.js';
import { atMost } from '../yaml/duplicate-keys.js';
import { scanValue, skipSpace } from './scan.js';
import { jsonSource } from './positions.js';
import type { SyntaxProblem } from '../source.js';
import type { Parsed } from '../yaml/parse.js';
import { emptyProblem } from '../yaml/errors.js';

/** Only texts up to this length, in UTF-16 units, are checked for duplicate keys. Larger ones are generated and have none. */
const SEARCHED = 1_000_000;

/**
 * Parses one JSON value, or several concatenated ones. Reports the first syntax error and returns the values before it. Reports duplicate
 * keys in texts of up to a million characters; the last one wins. Values nest fewer than 100 levels. Never throws on user input.
 */
export function parseJson(file: string, text: string): Parsed {
  const start = skipSpace(text, 0);
  if (start >= text.length) return { source: jsonSource(file, text, []), documents: [], problems: [emptyProblem(text)], complete: false };
  let value: unknown;
  try {
    value = JSON.parse(start === 0 ? text : text.slice(start));
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
    return readOneByOne(file, text, start);
  }
  if (text.length <= SEARCHED) {
    const scanned = scanValue(text, start);
    if ('problem' in scanned) return { source: jsonSource(file, text, []), documents: [], problems: [scanned.problem], complete: false };
    return { source: jsonSource(file, text, [start]), documents: [value], problems: atMost(scanned.duplicates), complete: true };
  }
  if (!isTooDeep(value, 1)) return { source: jsonSource(file, text, [start]), documents: [value], problems: [], complete: true };
  const scanned = scanValue(text, start);
  return { source: jsonSource(file, text, []), documents: [], problems: 'problem' in scanned ? [scanned.problem] : [], complete: false };
}

/** Whether a value at that depth is, or contains, a list or object at `MAX_NESTING`. */
function isTooDeep(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (depth >= MAX_NESTING) return true;
  if (Array.isArray(value)) return value.some((item) => isTooDeep(item, depth + 1));
  for (const key in value) {
    const inner = (value as Record<string, unknown>)[key];
    if (typeof inner === 'object' && isTooDeep(inner, depth + 1)) return true;
  }
  return false;
}

/** Parses concatenated values up to the first error. */
function readOneByOne(file: string, text: string, from: number): Parsed {
  const starts: number[] = [];
  const documents: unknown[] = [];
  const problems: SyntaxProblem[] = [];
  let complete = true;
  for (let i = from; i < text.length;) {
    if (starts.length > 0 && !/[[{]/.test(text[i]!)) {
      problems.push({ message: 'this does not belong to the JSON that ends above', span: { start: i, end: i + 1 } });
      complete = false;
      break;
    }
    const scanned = scanValue(text, i);
    if ('problem' in scanned) {
      problems.push(scanned.problem);
      complete = false;
      break;
    }
    if (text.length <= SEARCHED) problems.push(...scanned.duplicates);
    starts.push(i);
    documents.push(JSON.parse(text.slice(i, scanned.end)));
    i = skipSpace(text, scanned.end);
  }
  return { source: jsonSource(file, text, starts), documents, problems: atMost(problems), complete };
}
