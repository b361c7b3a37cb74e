import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import type { Change } from '../../advice/repair/change.js';
import { CommandError } from '../../model/command-error.js';
import { decodeText, encodeLike } from './encoding/text.js';
import { describeSystemError } from './error-message.js';
import { type FileWrite, writeFiles } from './writing/write-files.js';

/** The writes that make the changes, each in the encoding of its file. Throws a CommandError if a file is read-only or has changed. */
export function writesOf(changes: readonly Change[]): FileWrite[] {
  return changes.map((change) => {
    return { file: change.file, content: contentOf(change), action: change.before === undefined ? 'create' : 'replace' };
  });
}

/** Writes all changes or none. Returns the reason for a failure. */
export function writeChanges(changes: readonly Change[]): string | undefined {
  try {
    writeFiles(writesOf(changes));
    return undefined;
  } catch (error) {
    if (error instanceof CommandError) return error.message;
    throw error;
  }
}

/** Throws a CommandError unless the file holds the text that the change was made from. */
function contentOf({ file, before, after }: Change): Buffer {
  const refusal = (why: string): CommandError => new CommandError(`${file} ${why}: nothing was written to it`);
  const bytes = bytesOf(file);
  if (bytes === undefined && before === undefined) return Buffer.from(after);
  if (bytes === undefined || decodeText(bytes).text !== before) throw refusal('has changed on disk since it was read');
  if (isReadOnly(file)) throw refusal('is read-only');
  const content = encodeLike(bytes, after);
  if (content) return content;
  throw refusal('has an encoding that cannot hold its new text, so save it as UTF-8 first');
}

/** Undefined if there is no such file. */
function bytesOf(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new CommandError(`cannot read ${file}: ${describeSystemError(error)}`);
  }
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
