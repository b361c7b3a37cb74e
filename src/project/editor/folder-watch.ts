/** Reports changes on disk, because not every editor does. Some file systems report none. */
import { type FSWatcher, watch } from 'node:fs';
import { join } from 'node:path';
import { unlessThrows } from '../../model/values.js';

/** A program writes a file in several operations. The project's own choice. */
const QUIET_MS = 150;

/** Returns the function that sets the watched folders. `onChange` gets the paths that were written, created or removed. */
export function watchFolders(onChange: (paths: ReadonlySet<string>) => void): (folders: ReadonlySet<string>) => void {
  const watchers = new Map<string, FSWatcher | undefined>();
  let changed = new Set<string>();
  let timer: NodeJS.Timeout | undefined;

  function report(): void {
    const paths = changed;
    changed = new Set();
    timer = undefined;
    onChange(paths);
  }

  function start(folder: string): FSWatcher {
    const watcher = watch(folder, { persistent: false }, (_event, name) => {
      if (name !== null) changed.add(join(folder, name));
      timer ??= setTimeout(report, QUIET_MS);
    });
    return watcher.on('error', () => watcher.close());
  }

  return (folders) => {
    for (const [folder, watcher] of watchers) {
      if (folders.has(folder)) continue;
      watcher?.close();
      watchers.delete(folder);
    }
    for (const folder of folders)
      if (!watchers.get(folder))
        watchers.set(
          folder,
          unlessThrows(() => start(folder)),
        );
  };
}
