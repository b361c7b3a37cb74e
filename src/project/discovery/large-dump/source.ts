import { closeSync, fstatSync, openSync, readSync, type Stats } from 'node:fs';
import { memoizeRecent } from '../../../model/memoize.js';
import { unlessThrows } from '../../../model/values.js';
import { jsonSource } from '../../../source/json/positions.js';
import { lineAt } from '../../../source/lines.js';
import type { Source, Span } from '../../../source/source.js';
import { decodeText } from '../../system/encoding/text.js';

/** Where each piece of a file starts, and last where the file ends. Pieces with odd numbers are items. */
export interface PieceIndex {
  readonly bytes: number[];
  /** In UTF-16 units, like spans. */
  readonly offsets: number[];
  readonly lines: number[];
  readonly columns: number[];
  /** In the envelope: the file's text with a placeholder for each item. */
  readonly envelopeOffsets: number[];
}

/** Reads a part of a file again; empty if the file has changed or is gone, so that positions fall back on the start of the object. */
export function rereader(path: string, { size, mtimeMs }: Stats): (start: number, end: number) => string {
  return (start, end) => {
    const handle = unlessThrows(() => openSync(path, 'r'));
    if (handle === undefined) return '';
    try {
      const current = fstatSync(handle);
      if (current.size !== size || current.mtimeMs !== mtimeMs) return '';
      const bytes = Buffer.alloc(end - start);
      const length = readSync(handle, bytes, 0, bytes.length, start);
      return decodeText(bytes.subarray(0, length));
    } finally {
      closeSync(handle);
    }
  };
}

/** The span in the file of a span of the envelope. */
export function spanInFile({ offsets, envelopeOffsets }: PieceIndex, { start, end }: Span): Span {
  const inFile = (offset: number): number => {
    const piece = lineAt(envelopeOffsets, offset);
    return offsets[piece]! + offset - envelopeOffsets[piece]!;
  };
  return { start: inFile(start), end: inFile(end) };
}

const ITEM_POINTER = /^(\/\d+(?:\/items)?\/\d+)(\/.*)?$/s;

/** The positions of a file that is not held in memory: an item is read again when a finding points into it. */
export function streamedSource(envelope: Source, digest: string, index: PieceIndex, read: ReturnType<typeof rereader>): Source {
  const { file } = envelope;
  const { bytes, offsets, lines, columns, envelopeOffsets } = index;
  const textOf = (piece: number): string => read(bytes[piece]!, bytes[piece + 1] ?? bytes[piece]!);
  const cached = memoizeRecent((piece) => jsonSource(file, textOf(Number(piece)), [0]));
  const sourceOf = (piece: number): Source => cached(String(piece));

  function itemAt(pointer: string): { readonly piece: number; readonly pointer: string } | undefined {
    const [, item, below = ''] = ITEM_POINTER.exec(pointer) ?? [];
    const piece = item === undefined ? 0 : lineAt(envelopeOffsets, envelope.locate(item).start);
    return piece % 2 === 1 ? { piece, pointer: `/0${below}` } : undefined;
  }

  return {
    file,
    text: digest,
    comments: () => [],
    raw(pointer) {
      const item = itemAt(pointer);
      return item ? sourceOf(item.piece).raw(item.pointer) : envelope.raw(pointer);
    },
    locate(pointer, key) {
      const item = itemAt(pointer);
      if (!item) return spanInFile(index, envelope.locate(pointer, key));
      const { start, end } = sourceOf(item.piece).locate(item.pointer, key);
      return { start: offsets[item.piece]! + start, end: offsets[item.piece]! + end };
    },
    streamed: {
      pieceAt(offset) {
        const piece = lineAt(offsets, offset);
        return { source: sourceOf(piece), offset: offsets[piece]!, line: lines[piece]!, column: columns[piece]! };
      },
      excerpt(line) {
        const last = Math.min(lineAt(lines, line), lines.length - 2);
        const piece = last > 0 && last % 2 === 0 && lines[last] === line ? last - 1 : last;
        if (piece % 2 === 0) return { text: textOf(piece), line: lines[piece]! };
        // A line that holds several objects may be as long as the file.
        if (lines[piece - 1] === line) return undefined;
        const comma = textOf(piece + 1).startsWith(',') ? ',' : '';
        return { text: ' '.repeat(columns[piece]! - 1) + sourceOf(piece).text + comma, line: lines[piece]! };
      },
    },
  };
}
