/** Keeps what the open documents have read, so that a cluster is parsed again only when its file changes. */
import type { Parser } from '../../gitops/parser.js';
import { parseInput } from '../../input/read/parse.js';
import type { FileView } from '../discovery/file-view.js';
import { canonicalPath } from '../discovery/files.js';
import { versionOnDisk } from './disk-version.js';

interface Entry {
  /** The value holds while this stays the same. */
  readonly version: string;
  readonly value: unknown;
}

type Entries = Map<string, Entry>;

/** The files as one check sees them. */
export interface CheckedFiles extends FileView {
  readonly parse: Parser;
  /** The canonical paths that have been asked for, with their versions on disk at that time. */
  readonly dependencies: ReadonlyMap<string, string>;
  /** Forgets what only earlier checks of the document have used. */
  readonly finish: () => void;
}

/** Returns the function that starts a check of a document. `texts` are the open files, by canonical path. */
export function createFileCache(): (document: string, texts: ReadonlyMap<string, string>) => CheckedFiles {
  const byDocument = new Map<string, Entries>();
  return (document, texts) => {
    for (const closed of byDocument.keys().filter((path) => !texts.has(path))) byDocument.delete(closed);
    const own = byDocument.getOrInsertComputed(canonicalPath(document), (): Entries => new Map());
    const used = new Set<string>();
    const paths = new Map<string, string>();
    const dependencies = new Map<string, string>();

    function pathOf(file: string): string {
      const path = paths.getOrInsertComputed(file, () => canonicalPath(file));
      dependencies.getOrInsertComputed(path, () => versionOnDisk(path));
      return path;
    }

    function kept<T>(key: string, version: string, compute: () => T): T {
      const candidates = byDocument.values().map((entries) => entries.get(key));
      const entry = candidates.find((one) => one?.version === version) ?? { version, value: compute() };
      own.set(key, entry);
      used.add(key);
      return entry.value as T;
    }

    return {
      unsaved: (file) => texts.get(pathOf(file)),
      remember: (file, form, read) => kept(`${form} ${file}`, dependencies.get(pathOf(file))!, read),
      parse: (input) => kept(`parsed ${input.file}`, input.text, () => parseInput(input)),
      dependencies,
      finish() {
        for (const key of own.keys().filter((one) => !used.has(one))) own.delete(key);
      },
    };
  };
}
