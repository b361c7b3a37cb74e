/**
 * Keeps the output of kustomize and helm across runs. An output may hold decrypted values, so each entry is encrypted with a key that
 * only its own input yields.
 */
import { createCipheriv, createDecipheriv, hash, randomBytes } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { Json } from '../../model/values.js';
import { ageOf, cacheFolder, store } from './cache-folder.js';

/** Older entries are deleted, in milliseconds. The project's own limit. */
const MAX_AGE = 7 * 24 * 60 * 60 * 1000;
const CIPHER = 'aes-256-gcm';
const [NONCE_BYTES, TAG_BYTES] = [12, 16];

/** `digest` is that of all input of a run. */
export interface RenderCache {
  readonly read: (digest: string) => readonly Json[] | undefined;
  readonly write: (digest: string, objects: readonly Json[]) => void;
}

function prepareFolder(name: string): string | undefined {
  const root = cacheFolder();
  if (root === undefined) return undefined;
  try {
    const folder = join(root, name);
    mkdirSync(folder, { recursive: true });
    for (const file of readdirSync(folder).map((entry) => join(folder, entry))) if (ageOf(file) > MAX_AGE) rmSync(file, { force: true });
    return folder;
  } catch {
    return undefined;
  }
}

/** Without a folder that can be written, nothing is kept. */
export function openRenderCache(name: 'renders' | 'builds'): RenderCache {
  const folder = prepareFolder(name);
  if (folder === undefined) return { read: () => undefined, write: () => undefined };
  const fileOf = (digest: string): string => join(folder, hash('sha256', `name ${digest}`));
  const keyOf = (digest: string): Buffer => hash('sha256', `key ${digest}`, 'buffer');
  return {
    read(digest) {
      try {
        const entry = readFileSync(fileOf(digest));
        const decipher = createDecipheriv(CIPHER, keyOf(digest), entry.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
        decipher.setAuthTag(entry.subarray(-TAG_BYTES));
        return deserialize(Buffer.concat([decipher.update(entry.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()])) as Json[];
      } catch {
        // The entry is missing or damaged.
        return undefined;
      }
    },
    write(digest, objects) {
      const nonce = randomBytes(NONCE_BYTES);
      const cipher = createCipheriv(CIPHER, keyOf(digest), nonce);
      store(fileOf(digest), Buffer.concat([nonce, cipher.update(serialize(objects)), cipher.final(), cipher.getAuthTag()]));
    },
  };
}
