import type { Json } from '../../model/values.js';
import { findSecrets } from '../../source/secrets/find.js';
import { blankSpans, maskBlanks } from '../../source/secrets/mask.js';
import { isSecretKey, isSecretName } from '../../source/secrets/names.js';
import { valueAt } from '../../source/secrets/values.js';
import type { Span } from '../../source/source.js';
import type { Parsed } from '../../input/read/fragment.js';
import { token } from '../../model/place.js';
import { parseJson } from '../../source/json/parse.js';
import { startsOf } from '../../source/location.js';
import { isTerraformJson } from '../../source/terraform.js';
import { quotableText } from '../../input/runbooks/terraform/plan.js';
import { dialectOf, isProcedure, secretsInFile } from './secrets.js';

const NAMED = /\bname["']?\s*:\s*["']?([\w.-]+)["']?\s*(?:[,}]|$)/gi;
const VALUE = /(?<![\w-])value["']?\s*:\s*/g;
const OPENS_BLOCK = /^\s*(?:- )?["']?([\w.-]+)["']?\s*:\s*[|>][-+0-9]*\s*(?:#.*)?$/;

/** Whether a line has the `name` of an environment variable that holds a credential. */
const namesSecret = (line: string): boolean => [...line.matchAll(NAMED)].some(([, name]) => isSecretName(name!));

/** A line without its end. Neither text may be shown. */
export interface RedactedLine {
  readonly original: string;
  /** With one asterisk for each character of a credential. */
  readonly blanked: string;
}

/** The lines of a file as they may be shown. Undefined if the file has no such line. */
export function maskedLines(parsed: Parsed): (n: number) => string | undefined {
  const redacted = redactedLines(parsed);
  return (n) => {
    const line = redacted(n);
    return line && maskBlanks(line.original, line.blanked);
  };
}

/** The lines of a file with its credentials and the data of Secret objects blanked. Undefined if the file has no such line. */
export function redactedLines(parsed: Parsed): (n: number) => RedactedLine | undefined {
  const text = isTerraformJson(parsed.source.text) ? quotableText(parsed.source.text) : parsed.source.text;
  let hidden: readonly Span[] | undefined;
  // A dump may be one long line that is shown for many places.
  const known = new Map<number, RedactedLine | undefined>();
  return (n) => known.getOrInsertComputed(n, () => redact(n));

  function redact(n: number): RedactedLine | undefined {
    if (parsed.source.streamed) return streamedLine(parsed, n);
    const starts = startsOf(parsed.source, n + 1);
    const start = starts[n - 1];
    if (start === undefined) return undefined;
    const end = lineEnd(text, start);
    const line = text.slice(start, end);
    return { original: parsed.source.text.slice(start, end), blanked: blankSpans(line, secretsOfLine(line, n, starts)) };
  }

  function secretsOfLine(line: string, n: number, starts: readonly number[]): Span[] {
    const start = starts[n - 1]!;
    if (insideBlock(text, starts, n, line)) return [{ start: indentOf(line), end: line.length }];
    hidden ??= [...secretObjects(parsed), ...(isProcedure(parsed) ? secretsInFile(parsed).spans : [])];
    const ofFile = hidden
      .filter((span) => span.end > start && span.start < start + line.length)
      .map((span) => ({ start: Math.max(0, span.start - start), end: Math.min(line.length, span.end - start) }));
    // The name of an environment variable is on the line of its value, or next to it.
    const neighbours = () =>
      [starts[n - 2], start, starts[n]].filter((at) => at !== undefined).map((at) => text.slice(at, lineEnd(text, at)));
    const values = line.includes('value') && neighbours().some(namesSecret) ? [...line.matchAll(VALUE)] : [];
    return [
      ...ofFile,
      ...values.flatMap(({ 0: key, index }) => scalarAt(line, index + key.length) ?? []),
      ...findSecrets(line, dialectOf(parsed)).spans,
    ];
  }
}

/** A line of a dump that is not in memory, redacted in the context of its object. */
function streamedLine(parsed: Parsed, n: number): RedactedLine | undefined {
  const excerpt = parsed.source.streamed?.excerpt(n);
  if (!excerpt) return undefined;
  const { source, documents } = parseJson(parsed.file, excerpt.text);
  return redactedLines({ ...parsed, source, documents })(n - excerpt.line + 1);
}

function scalarAt(line: string, start: number): Span | undefined {
  const value = valueAt(line, start);
  return value?.isQuoted ? value : { start, end: start + line.slice(start, start + 8192).search(/,\s|\s#|\s*\}|$/) };
}

function lineEnd(text: string, start: number): number {
  const end = text.indexOf('\n', start);
  return end === -1 ? text.length : text[end - 1] === '\r' ? end - 1 : end;
}

const indentOf = (line: string): number => line.length - line.trimStart().length;

/** True inside the block scalar of a credential key, and between the lines of a private key. */
function insideBlock(text: string, starts: readonly number[], n: number, line: string): boolean {
  let indent = indentOf(line);
  for (let above = n - 1; above >= 1 && n - above < 200; above--) {
    const other = text.slice(starts[above - 1], lineEnd(text, starts[above - 1]!));
    if (other.includes('-----')) {
      if (/-----END [A-Z ]*-----/.test(other)) return false;
      if (/-----BEGIN [A-Z ]*PRIVATE KEY-----\s*$/.test(other)) return !/-----END/.test(line);
    }
    const depth = indentOf(other);
    if (depth === other.length || depth >= indent) continue;
    const key = /[|>]/.test(other) ? OPENS_BLOCK.exec(other)?.[1] : undefined;
    if (key !== undefined && isSecretKey(key)) return true;
    indent = depth;
    if (depth === 0) return false;
  }
  return false;
}

/** The locations of Secret data, and of the copy that `kubectl apply` keeps in an annotation. */
function secretObjects(parsed: Parsed): Span[] {
  if (!/\bkind["']?\s*:\s*["']?Secret(List)?\b/.test(parsed.source.text)) return [];
  const spans: Span[] = [];
  const visit = (value: unknown, pointer: string): void => {
    if (typeof value !== 'object' || value === null) return;
    if (Array.isArray(value)) return value.forEach((item, index) => visit(item, `${pointer}/${index}`));
    const object = value as Json;
    if (object.kind === 'Secret' || (object.data !== undefined && typeof object.type === 'string' && object.kind === undefined)) {
      for (const field of ['data', 'stringData']) hide(object[field], `${pointer}/${field}`);
      hide((object.metadata as Json | undefined)?.annotations, `${pointer}/metadata/annotations`);
    } else if (Array.isArray(object.items)) visit(object.items, `${pointer}/items`);
  };
  const hide = (value: unknown, pointer: string): void => {
    if (typeof value === 'object' && value !== null)
      for (const [key, inner] of Object.entries(value)) hide(inner, `${pointer}/${token(key)}`);
    else if (value !== undefined) spans.push(parsed.source.locate(pointer));
  };
  parsed.documents.forEach((document, index) => visit(document, `/${index}`));
  return spans;
}
