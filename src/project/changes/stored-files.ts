/**
 * What git stores of the files of a checkout. A filter, a decryption in place or any other edit makes a file differ from that.
 * The files of a submodule do not count, because a reader of the repository may have no access to them.
 */
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError } from '../../model/command-error.js';
import { git, namesIn, readGitObjects, repositoryOf } from './git.js';
import { decodeText, encodingOf } from '../system/encoding/text.js';

/** By the absolute path of each file: the id of its blob, and a folder of the repository that has the blob. */
export type StoredFiles = ReadonlyMap<string, { readonly object: string; readonly repository: string }>;

/** The index of the working tree around a folder. Undefined outside a working tree, and empty if git cannot read the index. */
export function indexedFiles(folder: string): StoredFiles | undefined {
  const repository = repositoryOf(realpathSync(folder));
  if (repository === undefined) return undefined;
  try {
    const lines = namesIn(git(['-C', repository, 'ls-files', '--stage', '-z']));
    return new Map(
      lines.map((line) => [join(repository, line.slice(line.indexOf('\t') + 1)), { object: line.split(' ')[1]!, repository }]),
    );
  } catch (error) {
    if (error instanceof CommandError) return new Map();
    throw error;
  }
}

const SHA1_LENGTH = 40;

/** The stored text of a file that reads as `text`, which is returned itself if only line ends differ. Undefined for an untracked file. */
export function readStoredText(files: StoredFiles, path: string, text: string): string | undefined {
  const entry = files.get(realpathSync.native(path));
  if (!entry) return undefined;
  const { createHash } = process.getBuiltinModule('node:crypto');
  const isBlob = (bytes: Buffer): boolean =>
    createHash(entry.object.length === SHA1_LENGTH ? 'sha1' : 'sha256')
      .update(`blob ${bytes.length}\0`)
      .update(bytes)
      .digest('hex') === entry.object;
  if (isBlob(Buffer.from(text.replaceAll('\r\n', '\n'))) || isBlob(readFileSync(path))) return text;
  const [stored] = readGitObjects([entry.object], ['-C', entry.repository]);
  return stored && decodeText(stored, encodingOf(path));
}
