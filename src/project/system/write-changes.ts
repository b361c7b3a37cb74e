import { accessSync, constants, linkSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Change } from '../../advice/repair/change.js';
import { describeSystemError } from './error-message.js';

/** Replaces an existing file. Throws the errors of the file system. */
export type ReplaceFile = (file: string, content: Uint8Array) => void;

type Encode = (text: string) => Buffer;

const utf8: Encode = (text) => Buffer.from(text);
/** The encodings that input is read in. A byte-order mark is part of the text. */
const ENCODINGS: readonly Encode[] = [utf8, (text) => Buffer.from(text, 'utf16le'), (text) => Buffer.from(text, 'utf16le').swap16()];

/** Writes the changes, each in the encoding of its file, unless a file is read-only or has changed. Returns the reason for a refusal. */
export function writeChanges(changes: readonly Change[], replaceFile: ReplaceFile): string | undefined {
  const refusal = changes.map(encodingOf).find((result) => typeof result === 'string');
  if (refusal !== undefined) return refusal;
  for (const [index, change] of changes.entries()) {
    const why = write(change, replaceFile);
    const written = changes.slice(0, index).map(({ file }) => file);
    if (why !== undefined) return index === 0 ? why : `${why}; already written: ${written.join(', ')}`;
  }
  return undefined;
}

function write(change: Change, replaceFile: ReplaceFile): string | undefined {
  const { file, before, after } = change;
  const encode = encodingOf(change);
  if (typeof encode === 'string') return encode;
  try {
    if (before === undefined) create(file, after);
    else replaceFile(file, encode(after));
  } catch (error) {
    return `cannot write ${file}: ${describeSystemError(error)}`;
  }
  return undefined;
}

/** The encoding in which the file holds the text that the change was made from, or why it must not be written. */
function encodingOf({ file, before }: Change): Encode | string {
  const changed = `${file} has changed on disk since it was read: nothing was written to it`;
  let bytes: Buffer;
  try {
    bytes = readFileSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return `cannot read ${file}: ${describeSystemError(error)}`;
    return before === undefined ? utf8 : changed;
  }
  if (before === undefined) return changed;
  if (isReadOnly(file)) return `${file} is read-only: nothing was written to it`;
  const encode = ENCODINGS.find((one) => one(before).equals(bytes));
  return (
    encode ?? (bytes.toString() === before ? `${file} is not valid UTF-8: save it as UTF-8 first; nothing was written to it` : changed)
  );
}

/** Renaming a file over it would succeed regardless, and root may write anything, so the mode counts too. */
function isReadOnly(file: string): boolean {
  try {
    accessSync(file, constants.W_OK);
    return (statSync(file).mode & 0o222) === 0;
  } catch {
    return true;
  }
}

/** Creates a file, and fails if it has appeared in the meantime. */
function create(file: string, text: string): void {
  const temporary = join(dirname(file), `.${basename(file)}.${process.pid}.tmp`);
  try {
    writeFileSync(temporary, text, { flag: 'wx' });
    linkSync(temporary, file);
  } finally {
    rmSync(temporary, { force: true });
  }
}
