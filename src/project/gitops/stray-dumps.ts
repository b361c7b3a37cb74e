/** A damaged dump that nothing uses, such as an old backup, must not stop the check of every later change. */
import { posix } from 'node:path';
import type { Repository } from '../../gitops/repository.js';
import { isBelow } from '../../gitops/tree.js';
import { firstOf } from '../../model/list.js';
import { INPUT_NAME } from './repository.js';

const NAMED = 3;

/** What a snapshot, a plan or a configuration would contain. */
const OWN_CONTENT = /\bkind\W+(?:Node|Pod|ChangePlan|Drill|ClusterInventory)(?:List)?\b|premortem\./;

function strayDumpsOf({ tree, ownFiles, withheld }: Repository): string[] {
  if (withheld.size === 0) return [];
  const isDamaged = (file: string): boolean =>
    tree.kind(file) === 'file' && tree.role(file) === 'input' && tree.parsed(file).problems.length > 0;
  const damaged = [...ownFiles].filter(isDamaged);
  const others = [...ownFiles].filter((file) => !damaged.includes(file));
  // A plan or a snapshot takes in the files of its folder, and a plan or a configuration may name others.
  const mayUse = (user: string, file: string): boolean => {
    const names = file.split('/');
    const isBeside = posix.basename(user) !== 'premortem.yaml' && isBelow(file, posix.dirname(user));
    const settings = tree.text(user)?.replaceAll(/#.*/g, '') ?? '';
    return isBeside || names.some((name) => settings.includes(name)) || /inventory:\W*\.\/?\W*$/m.test(settings);
  };
  const isOwn = (file: string): boolean => INPUT_NAME.test(posix.basename(file)) || OWN_CONTENT.test(tree.text(file) ?? '');
  return damaged.filter((file) => !isOwn(file) && !others.some((user) => mayUse(user, file)));
}

/** The damaged dumps of a repository with manifests that belong to no snapshot or plan, and that the change leaves as they are. */
export function strayDumps(base: Repository, head: Repository): string[] {
  const ofBase = strayDumpsOf(base);
  return strayDumpsOf(head).filter((file) => ofBase.includes(file) && base.tree.text(file) === head.tree.text(file));
}

export const withoutFiles = <Side extends Repository>(side: Side, files: readonly string[]): Side =>
  files.length === 0 ? side : { ...side, withheld: new Set([...side.withheld, ...files]) };

export const strayDumpRemarks = (files: readonly string[]): string[] =>
  files.length === 0
    ? []
    : [`${firstOf(files, NAMED)} cannot be read, as before the change. No snapshot or plan needs ${files.length > 1 ? 'them' : 'it'}.`];
