import { type FSWatcher, readdirSync, watch } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { unlessThrows } from '../model/values.js';
import { isFolder, readTextFile } from '../project/discovery/files.js';
import { isDocument } from '../source/file-names.js';

/** Editors save a file in several operations. */
const DEBOUNCE_MS = 150;

/**
 * Calls back when a file's text differs from the given one, or documents appear in or disappear from its folder. This includes editors
 * that replace the file. Folders stay watched even after their files are removed. Returns a function that stops watching. Some file
 * systems report no changes.
 */
export function watchFiles(read: () => ReadonlyMap<string, string>, paths: readonly string[], saved: () => void): () => void {
  const watchers = new Map<string, FSWatcher>();
  const known = new Set(paths.map((path) => resolve(isFolder(path) ? path : dirname(path))).filter(isFolder));
  let timer: NodeJS.Timeout | undefined;
  const folders = () => {
    for (const file of read().keys()) known.add(resolve(dirname(file)));
    return known;
  };
  const listing = () => [...folders()].map(documentsIn).join();
  let listed = listing();
  const look = (): void => {
    const now = listing();
    const same = now === listed && [...read()].every(([file, was]) => textNow(file) === was);
    listed = now;
    if (same) return;
    saved();
    follow();
    listed = listing();
  };
  const follow = (): void => {
    for (const folder of folders()) {
      if (watchers.has(folder)) continue;
      try {
        const watcher = watch(folder, { persistent: false }, () => {
          clearTimeout(timer);
          timer = setTimeout(look, DEBOUNCE_MS);
        });
        watcher.on('error', () => watcher.close());
        watchers.set(folder, watcher);
      } catch {
        continue;
      }
    }
  };
  follow();
  // Catch changes that were saved while the review was starting.
  timer = setTimeout(look, DEBOUNCE_MS);
  return () => {
    clearTimeout(timer);
    for (const watcher of watchers.values()) watcher.close();
  };
}

/** Empty if the file cannot be read. */
function textNow(file: string): string {
  const content = readTextFile(file);
  return typeof content === 'string' ? content : '';
}

function documentsIn(folder: string): string {
  return (unlessThrows(() => readdirSync(folder)) ?? []).filter((name) => !name.startsWith('.') && isDocument(name)).join('/');
}
