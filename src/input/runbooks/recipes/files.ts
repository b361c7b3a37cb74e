/** Finds and caches the files of a task runner. */
import type { Input } from '../../read/fragment.js';
import { hasUnknown } from '../../../source/shell.js';
import { runbookTooLarge } from '../../../source/limits.js';
import { ancestorsOf } from '../folders.js';
import type { RunbookContext } from '../runbook.js';
import type { Host } from './host.js';

export const parentOf = (host: Host, path: string): string => host.pathIn(path, '..');

/** The first of these paths that is a file of the repository. */
export function firstFile(host: Host, folder: string, paths: readonly string[]): Input | undefined {
  for (const path of paths) {
    host.spend(0.1);
    const file = host.pathIn(folder, path);
    const text = hasUnknown(file) ? undefined : host.context.files.read(file);
    if (text === undefined) continue;
    const refusal = runbookTooLarge(text);
    if (refusal !== undefined) host.refuse({ file, start: 0, end: 1 }, refusal);
    return { file, text };
  }
  return undefined;
}

/**
 * The folder that a path of the call means. A document in `docs/` says `cd talos` to a reader at the top of the repository,
 * and `cd ~/cluster` names the repository itself.
 */
export function folderFor(host: Host, path: string): string | undefined {
  const own = parentOf(host, host.at.file);
  const exists = (folder: string): boolean => !hasUnknown(folder) && host.context.files.list(folder || '.').length > 0;
  const below = (folder: string, rest: string): string | undefined =>
    ancestorsOf(folder)
      .map((ancestor) => host.pathIn(ancestor, rest))
      .find(exists);
  const { directory } = host;
  const current = exists(directory) ? directory : directory.startsWith(`${own}/`) ? below(own, directory.slice(own.length + 1)) : undefined;
  return below(current ?? own, path);
}

/** The files with one of these names in a folder and above it, nearest first. */
export function* filesAbove(host: Host, folder: string | undefined, names: readonly string[]): Generator<Input, undefined> {
  for (const ancestor of folder === undefined ? [] : ancestorsOf(folder)) {
    const found = firstFile(host, ancestor, names);
    if (found) yield found;
  }
}

/** Parses each file once for each runbook. */
export function parsedOnce<T>(parse: (file: Input, host: Host) => T): (file: Input, host: Host) => T {
  const caches = new WeakMap<RunbookContext, Map<string, T>>();
  return (file, host) => {
    const cache = caches.get(host.context) ?? new Map<string, T>();
    caches.set(host.context, cache);
    if (!cache.has(file.file)) {
      host.spend(file.text.length / 50);
      cache.set(file.file, parse(file, host));
    }
    return cache.get(file.file)!;
  };
}

/** The assignments of a `.env` file. A value that refers to other variables is replaced by `unknown`. */
export function readDotenv(host: Host, { text }: Input, unknown: (name: string) => string): Map<string, string> {
  const values = new Map<string, string>();
  for (const line of host.bounded(text).split('\n')) {
    const [, name, rest = ''] = /^(?:export +)?(\w+) *=(.*)/.exec(line.trim()) ?? [];
    const [, single, double] = /^(?:'([^']*)'|"([^"\\$]*)")/.exec(rest.trim()) ?? [];
    const plain = rest.split(' #', 1)[0]!.trim();
    if (name) values.set(name, single ?? double ?? (/["'$\\]/.test(plain) ? unknown(name) : plain));
  }
  return values;
}
