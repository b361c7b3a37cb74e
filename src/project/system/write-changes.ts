import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import type { Change } from '../../advice/repair/change.js';
import { CommandError } from '../../model/command-error.js';
import { withLineFeeds } from '../../source/lines.js';
import { encodeEdit } from './encoding/encode.js';
import { decodeText, encodingIn, encodingOf, isDecodable } from './encoding/text.js';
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
  const encoding = encodingOf(file);
  const text = bytes ? decodeText(bytes, encoding) : '';
  if (!bytes || (before !== text && before !== withLineFeeds(text))) throw refusal('has changed on disk since it was read');
  if (isReadOnly(file)) throw refusal('is read-only');
  const endsLinesWithCr = withLineFeeds(text) !== text;
  const content = encodeEdit(bytes, encoding, endsLinesWithCr ? after.replaceAll('\n', '\r') : after);
  if (content) return content;
  const name = encodingIn(bytes, encoding).toUpperCase();
  if (isDecodable(bytes, encoding)) throw refusal(`is in ${name}, which cannot hold its new text, so save it as UTF-8 first`);
  throw refusal(`would lose bytes that are not valid ${name}, so name its encoding with --encoding or save it as UTF-8 first`);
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
