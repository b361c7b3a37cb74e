import { closeSync, fstatSync, openSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { recordOf, unlessThrows } from '../../../model/values.js';
import { withOffsets } from '../../../input/read/explain/problem.js';
import type { Parsed } from '../../../input/read/fragment.js';
import { SNAPSHOT_KIND } from '../../../input/read/kubectl/snapshot.js';
import { invalidInput } from '../../../input/read/parse.js';
import { LOG_START } from '../../../source/dump-logs.js';
import { parseJson } from '../../../source/json/parse.js';
import type { SyntaxProblem } from '../../../source/source.js';
import type { Progress } from '../../../model/progress.js';
import { decodeText, isDecodable, undecodableMessage } from '../../system/encoding/text.js';
import { describeSystemError } from '../../system/error-message.js';
import { fileView } from '../file-view.js';
import { MAX_DUMP_BYTES, MAX_TEXT_BYTES, tooLarge, type Unreadable } from '../files.js';
import { MAX_PIECE, type Piece, piecesOf } from './scanner.js';
import { type PieceIndex, rereader, spanInFile, streamedSource } from './source.js';
import { createTrimmer } from './trim.js';

/** Smaller files are parsed whole, which is faster and takes about three times their size in memory. */
const MIN_STREAMED_BYTES = 128 * 1024 * 1024;
/** An item that nests deeper is checked against the parser's limit. */
const USUAL_DEPTH = 50;
const PROGRESS_ITEMS = 2000;
/** The share of the heap that the kept objects may take; the model and the simulation need the rest. */
const HEAP_SHARE = 0.6;
const OUT_OF_MEMORY = 'its objects do not fit in memory: raise the limit, for example with NODE_OPTIONS=--max-old-space-size=8192';

/**
 * Streams a large JSON dump. Undefined if the file is to be read as text: it is small, or it fits in a string and is no well-formed List.
 */
export function readLargeDump(file: string, progress: Progress): Parsed | Unreadable | undefined {
  const size = sizeOf(file);
  if (size < MIN_STREAMED_BYTES) return undefined;
  if (size > MAX_DUMP_BYTES) return { file, why: tooLarge(size) };
  try {
    const stream = (): ReturnType<typeof streamDump> => streamDump(file, progress);
    const view = fileView();
    const result = view ? view.remember(file, 'dump', stream) : stream();
    return result && 'problems' in result && result.problems.length > 0 && size <= MAX_TEXT_BYTES ? undefined : result;
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    return { file, why: describeSystemError(error) };
  }
}

/** Zero for a file that cannot be read, since reading that file as text reports the error. */
const sizeOf = (file: string): number => unlessThrows(() => statSync(file).size) ?? 0;

/** Parses JSON Lists one item at a time and keeps the fields that are used. Undefined if the file holds something else. */
export function streamDump(file: string, progress: Progress): Parsed | Unreadable | undefined {
  const handle = openSync(file, 'r');
  try {
    const stats = fstatSync(handle);
    const dump = new DumpBuilder(file, rereader(resolve(file), stats));
    for (const piece of piecesOf(handle)) {
      if (!dump.accepts(piece)) return undefined;
      const problem = dump.add(piece);
      if (problem) return dump.finish(problem);
      if (!piece.isItem || dump.items.length % PROGRESS_ITEMS !== 1) continue;
      progress.stage(`reading ${file}: ${Math.floor((100 * dump.index.bytes.at(-1)!) / stats.size)}%`);
      if (isHeapFull()) return { file, why: OUT_OF_MEMORY };
    }
    return dump.finish(undefined);
  } finally {
    closeSync(handle);
  }
}

function isHeapFull(): boolean {
  const heap = process.getBuiltinModule('node:v8').getHeapStatistics();
  return heap.used_heap_size > HEAP_SHARE * heap.heap_size_limit;
}

class DumpBuilder {
  readonly items: unknown[] = [];
  readonly index: PieceIndex = { bytes: [0], offsets: [0], lines: [1], columns: [1], envelopeOffsets: [0] };
  readonly #file: string;
  readonly #reread: ReturnType<typeof rereader>;
  readonly #trim = createTrimmer();
  readonly #hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  #envelope = '';
  #listKind = '';
  #isSnapshot = false;

  constructor(file: string, reread: ReturnType<typeof rereader>) {
    this.#file = file;
    this.#reread = reread;
  }

  accepts({ bytes, isItem }: Piece): boolean {
    // Only the text reader skips the logs of a cluster-info dump.
    if (!isItem && bytes.includes(LOG_START)) return false;
    if (this.#envelope.length + bytes.length > MAX_PIECE) return false;
    return this.#envelope !== '' || /^\s*[[{]/.test(bytes.toString('utf8', 0, 1024));
  }

  /** Returns what is wrong with the piece, at its offset in the file. */
  add(piece: Piece): SyntaxProblem | undefined {
    const text = decodeText(piece.bytes);
    const offset = this.index.offsets.at(-1)!;
    const problemAt = (start: number, message: string) => ({ message, span: { start: offset + start, end: offset + start + 1 } });
    this.#hash.update(piece.bytes);
    this.#envelope += piece.isItem ? `{"item":${this.items.length}}` : text;
    this.#record(piece, text);
    if (!isDecodable(piece.bytes)) return problemAt(text.indexOf('\uFFFD'), undecodableMessage(piece.bytes));
    if (!piece.isItem) {
      // The API server writes the kind of a typed list before its items.
      if (text.includes('[')) this.#listKind = /"kind"\s*:\s*"(\w+)List"[^}]*"metadata"/.exec(text)?.[1] ?? '';
      this.#isSnapshot ||= text.includes(`"${SNAPSHOT_KIND}"`);
      return undefined;
    }
    const item = parseItem(text, piece.depth);
    if ('problem' in item) return problemAt(item.problem.span.start, item.problem.message);
    this.items.push(this.#trim(recordOf(item.value), this.#listKind, this.#isSnapshot));
    return undefined;
  }

  #record(piece: Piece, text: string): void {
    const { bytes, offsets, lines, columns, envelopeOffsets } = this.index;
    bytes.push(bytes.at(-1)! + piece.bytes.length);
    offsets.push(offsets.at(-1)! + text.length);
    lines.push(lines.at(-1)! + piece.newlines);
    columns.push(piece.newlines > 0 ? text.length - text.lastIndexOf('\n') : columns.at(-1)! + text.length);
    envelopeOffsets.push(this.#envelope.length);
  }

  finish(itemProblem: SyntaxProblem | undefined): Parsed {
    const { source: envelope, documents, problems } = parseJson(this.#file, this.#envelope);
    const source = withOffsets(streamedSource(envelope, `sha256:${this.#hash.digest('hex')}`, this.index, this.#reread));
    const parsed: Parsed = { file: this.#file, source, syntax: 'json', documents, problems: [] };
    if (itemProblem) return invalidInput(parsed, itemProblem.span.start, itemProblem.message);
    if (problems[0]) return invalidInput(parsed, spanInFile(this.index, problems[0].span).start, problems[0].message);
    const fill = (list: readonly unknown[]) => list.map((entry) => this.items[recordOf(entry).item as number] ?? entry);
    const withItems = (document: unknown): unknown => {
      const { items } = recordOf(document);
      if (Array.isArray(items)) return { ...recordOf(document), items: fill(items) };
      return Array.isArray(document) ? fill(document) : document;
    };
    return { ...parsed, documents: documents.map(withItems) };
  }
}

function parseItem(text: string, depth: number): { readonly value: unknown } | { readonly problem: SyntaxProblem } {
  try {
    if (depth < USUAL_DEPTH) return { value: JSON.parse(text) };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  const { documents, problems } = parseJson('', text);
  return problems[0] ? { problem: problems[0] } : { value: documents[0] };
}
