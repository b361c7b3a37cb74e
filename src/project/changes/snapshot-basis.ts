/** Names the snapshots on which the verdict of a change rests. */
import { editedSnapshots, type RepositoryChange } from '../../gitops/change.js';
import { isDumped } from '../../gitops/repository.js';
import { daysBetween } from '../../input/load/validate/stale.js';
import { isSnapshot } from '../../input/read/kubectl/snapshot.js';
import { uniqueBy } from '../../model/collections.js';
import { compareText } from '../../model/compare-text.js';
import type { Inventory } from '../../model/inventory.js';
import { firstOf, plural } from '../../model/list.js';
import type { Analysis } from '../analyze.js';

const NAMED = 3;

/** The days on which the files were collected. Dumps and inventories have no date. */
function collectionDays({ parsed }: Pick<Analysis, 'parsed'>): Map<string, string> {
  return new Map(
    parsed.flatMap(({ file, documents }) =>
      documents.filter(isSnapshot).map(({ collectedAt }) => [file, String(collectedAt).slice(0, 10)]),
    ),
  );
}

function describeAge(day: string, today: string): string {
  const days = daysBetween(day, today);
  if (Number.isNaN(days)) return 'age unknown';
  return days < 0 ? `collected on ${day}` : `collected on ${day}, ${plural(days, 'day')} ago`;
}

function ageRemarks(inventories: readonly Inventory[], days: ReadonlyMap<string, string>, today: string): string[] {
  if (inventories.length === 0) return [];
  const dated = inventories.map(({ name, files }) => ({ name, day: files.flatMap((file) => days.get(file) ?? []).sort()[0] ?? 'unknown' }));
  const oldestFirst = dated.sort((a, b) => compareText(a.day, b.day)).map(({ name, day }) => `${name} (${describeAge(day, today)})`);
  return [`The verdict rests on the ${dated.length === 1 ? 'snapshot' : 'snapshots'} of ${firstOf(oldestFirst, NAMED)}.`];
}

/** Says how old the snapshots are against which the change was judged, and which of them the change edits too. */
export function snapshotBasisRemarks(change: RepositoryChange, after: Pick<Analysis, 'parsed' | 'simulated'>, today: string): string[] {
  const redeployed = change.clusters.flatMap(({ changed, snapshot }) => (snapshot && changed.length > 0 ? snapshot : []));
  const inventories = [...redeployed, ...after.simulated].map(({ inventory }) => inventory);
  const used = uniqueBy(inventories, ({ name }) => name);
  const observed = new Set(change.head.snapshots.flatMap(({ inventory }) => inventory.files));
  const added = change.head.snapshots.filter(({ file }) => change.changedFiles.has(file) && change.base.tree.kind(file) === 'missing');
  const edited = [...editedSnapshots(change, 'head'), ...added].filter(({ inventory }) => used.some(({ name }) => name === inventory.name));
  const names = [...new Set(edited.map(({ inventory }) => inventory.name))];
  const editsMore = [...change.changedFiles].some((file) => !observed.has(file));
  const ofEdits = `This change also edits the ${edited.some(isDumped) ? 'snapshot' : 'inventory'} of ${firstOf(names, NAMED)}, and was judged against the edited one.`;
  const days = collectionDays(after);
  const hasAge = (inventory: Inventory): boolean =>
    inventory.files.some((file) => days.has(file)) || redeployed.some((one) => one.inventory.name === inventory.name && isDumped(one));
  return [...(names.length > 0 && editsMore ? [ofEdits] : []), ...ageRemarks(used.filter(hasAge), days, today)];
}
