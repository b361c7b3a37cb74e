import { posix } from 'node:path';
import type { Parsed } from '../input/read/fragment.js';
import type { FileRole } from './desired/classify.js';
import type { Parser } from './parser.js';

export const KUSTOMIZATION_NAMES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
export const isKustomization = (file: string): boolean => KUSTOMIZATION_NAMES.includes(file.slice(file.lastIndexOf('/') + 1));
export const isBelow = (file: string, folder: string): boolean => folder === '.' || file === folder || file.startsWith(`${folder}/`);

/** A relative path without empty, `.` or `..` parts. */
export const NORMALIZED = /^(?!\.\.?(?:\/|$))[^/]+(?:\/(?!\.\.?(?:\/|$))[^/]+)*$/;

export function joinPath(...parts: string[]): string {
  const joined = (parts[0] === '.' && parts.length > 1 ? parts.slice(1) : parts).join('/');
  return NORMALIZED.test(joined) ? joined : posix.join(...parts).replace(/(?<=.)\/$/, '');
}

/** Ansible also reads variable files without an extension. */
export const isVariablesFile = (file: string): boolean => /(?:^|\/)(?:group|host)_vars\/(?:.*\/)?[\w-]+$/.test(file);

export type PathKind = 'file' | 'folder' | 'missing' | 'outside';

/** Recorded reads of a tree. Each tells whether another tree gives the same result. */
export type TreeReads = readonly ((other: Tree) => boolean)[];

/** One state of a repository. Paths are relative to the folder under check, and nothing outside the repository is read. */
export interface Tree {
  /** The absolute path of the folder under check. */
  readonly folder: string;
  /** Its path from the top of the repository. */
  readonly prefix: string;
  /** The files to check, sorted, without most dot folders and what git ignores. */
  readonly files: readonly string[];
  /** The folders that have a Chart.yaml. */
  readonly charts: readonly string[];
  readonly parse: Parser;
  /** The links among the files to check that leave the repository, with their absolute targets. */
  readonly outsideLinks: ReadonlyMap<string, string>;
  /** Runs a function, and records what it reads. `files` and `charts` are not recorded. */
  record<T>(run: () => T): { readonly result: T; readonly reads: TreeReads };
  repeats(reads: TreeReads): boolean;
  kind(path: string): PathKind;
  /** The files at or below a path. */
  list(path: string, options?: { readonly dotFiles?: boolean }): readonly string[];
  text(file: string): string | undefined;
  /** Whether it has undecodable bytes outside its comments. `parsed` then reports them. */
  isUndecodable(file: string): boolean;
  /** The text that git stores, or undefined for an untracked file. Outside a git checkout, it is the text itself. */
  storedText(file: string): string | undefined;
  /** The same tree, with another text for each file that the function gives one for. */
  withTexts(textOf: (file: string) => string | undefined): Tree;
  bytes(file: string): Uint8Array;
  parsed(file: string): Parsed;
  role(file: string): FileRole;
  /** Whether its role is known, without parsing it, to be none of `input`, `encrypted` and `other`. */
  onlyDeclaresObjects(file: string): boolean;
  reclassify(file: string, role: FileRole): void;
  kustomizationIn(folder: string): string | undefined;
  /** Resolves a path that Flux or Argo CD give from the top of the repository. A folder that holds a whole checkout counts as a top. */
  fromRoot(path: string): string;
  /** The path of a file from the top of the repository. */
  rooted(file: string): string;
}

/** Whether a file is edited. Different undecodable bytes can give the same text. */
export const differs = (file: string, before: Tree, after: Tree): boolean =>
  before.text(file) !== after.text(file) || (after.isUndecodable(file) && Buffer.compare(before.bytes(file), after.bytes(file)) !== 0);
