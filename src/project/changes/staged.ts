/** `--staged`: the files as the next commit will have them. */
import { basename, join, resolve } from 'node:path';
import { roleOf } from '../../gitops/desired/classify.js';
import { isPlan } from '../../input/load/documents.js';
import { parseInput } from '../../input/read/parse.js';
import { CommandError } from '../../model/command-error.js';
import { unlessThrows } from '../../model/values.js';
import { isInputName, readTextFile } from '../discovery/files.js';
import { type Checkout, checkOutObject, link } from './checkout.js';
import { git, gitText, namesIn, resolveCommit } from './git.js';

/** Facts about a running cluster, as opposed to a manifest or a plan. Only a dump is too large to be read. */
function isObserved(file: string): boolean {
  const text = readTextFile(file);
  if (typeof text !== 'string') return text.undecodable === undefined;
  const parsed = parseInput({ file, text });
  return roleOf(parsed) === 'input' && !parsed.documents.some(isPlan);
}

/** Checks out the index. A snapshot is often not committed, so the untracked facts about a cluster are linked. */
export function checkOutIndex(): Checkout & { readonly paths: [] } {
  const checkout = checkOutObject(gitText(['write-tree']), true);
  const untracked = namesIn(git(['ls-files', '--others', '--exclude-standard', '--exclude=node_modules', '-z', ':/']));
  for (const file of untracked) if (isInputName(basename(file)) && isObserved(file)) link(resolve(file), join(checkout.folder, file));
  return { ...checkout, paths: [] };
}

/** Before the first commit, HEAD stands for the empty tree. */
export function checkOutParent(): Checkout & { readonly paths: [] } {
  const parent = unlessThrows(() => resolveCommit('HEAD'), CommandError) ?? gitText(['hash-object', '-t', 'tree', '--stdin']);
  return { ...checkOutObject(parent, true), paths: [] };
}

/** Runs `work` with a checkout of the index as the working directory. */
export async function inIndex<T>(work: (checkout: Checkout) => Promise<T>): Promise<T> {
  const here = process.cwd();
  const checkout = checkOutIndex();
  try {
    checkout.complete();
    process.chdir(checkout.folder);
    return await work(checkout);
  } finally {
    process.chdir(here);
    checkout.remove();
  }
}
