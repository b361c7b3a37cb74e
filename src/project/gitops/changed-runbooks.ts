/** The scripts and playbooks that no configuration lists, and that a change edits or whose cluster it edits. */
import { posix } from 'node:path';
import { editedSnapshots, type RepositoryChange } from '../../gitops/change.js';
import { differs, type Tree } from '../../gitops/tree.js';
import { isPage } from '../../gitops/areas/runbooks.js';
import { editsRunbook } from '../../gitops/infrastructure-files.js';
import type { Unjudged } from '../../gitops/unjudged.js';
import { REASONS } from '../../gitops/unread-files.js';
import { matchesPath } from '../../source/paths.js';
import { hasRunbookName, isHiddenIn } from '../discovery/files.js';
import { type FoundPlan, type FoundRunbooks, NO_RUNBOOKS, type Scan } from '../discovery/found-runbooks.js';
import type { InputFilter } from '../discovery/loader.js';
import { isWithin } from '../discovery/repository-files.js';

/** What one side knows from its own folder and configuration. */
export interface RunbookSearch {
  readonly listsPlans: Scan['listsPlans'];
  /** The possible runbooks that git tracks in hidden folders. */
  readonly hiddenRunbooks: () => readonly string[];
  readonly findRunbooks: (scan: Scan) => FoundRunbooks;
}

type Sides<T> = Readonly<Record<'base' | 'head', T>>;

interface ChangedRunbooks extends Sides<readonly FoundPlan[]> {
  /** The edited runbooks that are not linted, and that the comparison of the files passes over. */
  readonly unlinted: readonly Unjudged[];
}

function candidatesIn(tree: Tree, search: RunbookSearch, { settings }: RepositoryChange): string[] {
  const isExcluded = (file: string): boolean => settings.exclude.some((pattern) => matchesPath(file, pattern));
  return [...new Set([...tree.files, ...search.hiddenRunbooks()])].filter(
    (file) => hasRunbookName(posix.basename(file)) && !['manifest', 'input'].includes(tree.role(file)) && !isExcluded(file),
  );
}

export function changedRunbooks(change: RepositoryChange, searches: Sides<RunbookSearch>): ChangedRunbooks {
  const { base, head, clusters } = change;
  const isEdited = (file: string): boolean => differs(file, base.tree, head.tree);
  const redeployed = clusters.flatMap(({ snapshot, changed }) => (snapshot && changed.length > 0 ? snapshot : []));
  const snapshots = [...redeployed, ...editedSnapshots(change, 'head')];
  const candidates = { base: candidatesIn(base.tree, searches.base, change), head: candidatesIn(head.tree, searches.head, change) };
  if (snapshots.length === 0 && ![...candidates.base, ...candidates.head].some(isEdited)) return { base: [], head: [], unlinted: [] };

  // A change cannot take its own runbook out of the check.
  const listsPlans = (file: string): boolean => searches.base.listsPlans(file) && searches.head.listsPlans(file);
  const usesEditedCluster = ({ file, isValid }: FoundPlan): boolean =>
    isValid &&
    !isHiddenIn('.', file) &&
    snapshots.some((snapshot) => head.snapshots.length === 1 || isWithin(posix.dirname(snapshot.file), file));
  const isPassedOver = (file: string): boolean => isEdited(file) && !change.changedFiles.has(file) && !head.ownFiles.has(file);
  const search = (side: 'base' | 'head', isWanted: (file: string) => boolean): FoundRunbooks =>
    searches[side].findRunbooks({
      folder: '.',
      files: candidates[side],
      read: (file) => change[side].tree.text(file),
      listsPlans,
      isWanted,
    });
  const { plans: before } = search('base', () => false);
  const { plans: after, others } = search('head', isPassedOver);
  const affected = [...before, ...after].filter((plan) => [plan.file, ...plan.included.keys()].some(isEdited) || usesEditedCluster(plan));
  const isAffected = (plan: FoundPlan): boolean => affected.some(({ file }) => file === plan.file);
  const unlinted = candidates.head.filter(isPassedOver).flatMap((file): Unjudged[] => {
    const maintains = editsRunbook(file, base.tree, head.tree);
    // An edit of the prose of a page changes no command.
    const isListed = maintains || (others.includes(file) && !isPage(file));
    return isListed ? [{ file, reason: REASONS.runbook, isOfApplication: !maintains, isUnread: true }] : [];
  });
  return { base: before.filter(isAffected), head: after.filter(isAffected), unlinted };
}

/** Gives each folder those of the plans that lie below it. */
export const finderOf =
  (plans: readonly FoundPlan[]): NonNullable<InputFilter['findRunbooks']> =>
  (folder) => ({ ...NO_RUNBOOKS, plans: plans.filter(({ file }) => isWithin(folder, file)) });
