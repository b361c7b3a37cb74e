/** What a CI job has done to its checkout, such as a decryption, is no part of the pull request. */
import { copyFileSync, existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { TERRAFORM_OUTPUT } from '../../gitops/infrastructure-files.js';
import { firstOf } from '../../model/list.js';
import { unlessThrows } from '../../model/values.js';
import { normalizePath } from '../discovery/files.js';
import { checkOutRevision } from './checkout.js';
import { git, namesIn, resolveCommit } from './git.js';
import type { SideLocation } from './load-side.js';

export interface JobEdits {
  /** The edited, deleted and untracked files that the commits do not change, relative to the working directory. */
  readonly separate: readonly string[];
  /** The files that both the commits and the job change. */
  readonly overlapping: readonly string[];
}

/** Undefined if the base is no other commit than HEAD, since only uncommitted edits can then be meant. */
export function findJobEdits({ commit, workingTree }: SideLocation): JobEdits | undefined {
  if (commit === undefined || workingTree === undefined || commit === resolveCommit('HEAD')) return undefined;
  const list = (...args: string[]): string[] =>
    namesIn(git(['-C', workingTree, ...args])).map((name) => normalizePath(relative('.', join(workingTree, name))));
  const changed = (...commits: string[]): string[] =>
    list('diff', '--name-only', '--no-renames', '--ignore-submodules', '-z', ...commits, '--');
  const edited = [...changed('HEAD'), ...list('ls-files', '--others', '--exclude-standard', '--exclude=node_modules', '-z')];
  const committed = new Set(edited.length > 0 ? changed(commit, 'HEAD') : []);
  return { separate: edited.filter((file) => !committed.has(file)), overlapping: edited.filter((file) => committed.has(file)) };
}

/** A checkout has links to the user's own folders, through which nothing may be written. */
function isInCheckout(file: string, root: string): boolean {
  const folder = dirname(file);
  if (!unlessThrows(() => lstatSync(folder))) return isInCheckout(folder, root);
  return lstatSync(folder).isDirectory() && (realpathSync(folder) + sep).startsWith(realpathSync(root) + sep);
}

const isRegular = (file: string): boolean => unlessThrows(() => lstatSync(file).isFile()) === true;

function repeatEdits(files: readonly string[], { folder, root, complete }: SideLocation): void {
  complete!();
  for (const file of files) {
    const copy = join(folder, file);
    if (!isInCheckout(copy, root!) || [file, copy].some((path) => existsSync(path) && !isRegular(path))) continue;
    rmSync(copy, { force: true });
    if (!isRegular(file)) continue;
    mkdirSync(dirname(copy), { recursive: true });
    copyFileSync(file, copy);
  }
}

/** A Terraform plan describes the change itself, so only the head has that file. */
const describesChange = (file: string): boolean =>
  file.endsWith('.json') && isRegular(file) && TERRAFORM_OUTPUT.test(readFileSync(file, 'utf8'));

/** Gives the checkout of the base the same edits, so that both sides are rendered with the real values. */
export function repeatInBase({ separate }: JobEdits, base: SideLocation): void {
  repeatEdits(
    separate.filter((file) => !describesChange(file)),
    base,
  );
}

/** The working tree, but with the committed version of each file that the commits change. */
export function checkOutHead({ separate, overlapping }: JobEdits): SideLocation {
  const head = { ...checkOutRevision('HEAD', true), paths: [] };
  repeatEdits([...separate, ...overlapping.filter(describesChange)], head);
  return head;
}

/** `deployed` has the files that the deployments read. */
export function jobEditRemarks({ separate, overlapping }: JobEdits, deployed: ReadonlySet<string>): string[] {
  const files = [...overlapping, ...separate.filter((file) => deployed.has(file))];
  return files.length === 0 ? [] : [`The job's edits of ${firstOf(files, 3)} are no part of the change: pass --uncommitted to count them.`];
}
