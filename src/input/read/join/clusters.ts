import type { InferredFact } from '../../../model/inventory.js';
import type { Fragment } from '../fragment.js';

/** The fragments of one cluster, and the inference that separated it from the others, if any. */
export interface Unit {
  readonly fragments: readonly Fragment[];
  readonly beliefs: readonly InferredFact[];
}

interface Draft {
  readonly name: string | undefined;
  readonly folder: readonly string[];
  readonly own: Fragment[];
  readonly lent: Fragment[];
}

/**
 * Groups fragments by cluster. Written inventories are different clusters if their names differ, or if both list nodes in different
 * folders. Without any, sibling folders that each hold a node dump are. Every other dump joins the nearest clusters by folder.
 */
export function clustersOf(fragments: readonly Fragment[]): Unit[] {
  const drafts: Draft[] = [];
  const claimed = new Set<Fragment>();
  const claim = (fragment: Fragment, fits: (draft: Draft) => boolean): void => {
    claimed.add(fragment);
    const known = drafts.find(fits);
    if (known) known.own.push(fragment);
    else drafts.push({ name: fragment.cluster?.value, folder: folderParts(fragment), own: [fragment], lent: [] });
  };
  const written = fragments.filter(({ authority, cluster }) => authority === 'written' && cluster);
  // Inventories with nodes define the clusters. Any other document of the same name joins the nearest of them.
  for (const fragment of written.filter(({ nodes }) => nodes))
    claim(fragment, ({ name, folder }) => name === fragment.cluster!.value && nested(folder, folderParts(fragment)));
  for (const fragment of written.filter(({ nodes }) => !nodes))
    claim(
      fragment,
      (draft) => draft.name === fragment.cluster!.value && near(draft, fragment) === nearest(sameName(drafts, fragment), fragment),
    );
  if (drafts.length === 0)
    for (const fragment of fragments.filter(({ nodes }) => nodes)) claim(fragment, ({ folder }) => nested(folder, folderParts(fragment)));
  if (drafts.length < 2) return [{ fragments, beliefs: [] }];
  for (const fragment of fragments) {
    if (claimed.has(fragment)) continue;
    const best = nearest(drafts, fragment);
    for (const draft of drafts) if (near(draft, fragment) === best) draft.lent.push(fragment);
  }
  const places = written.length > 0 ? [] : drafts.map(({ own }) => own[0]!.at);
  const names = drafts.map(({ folder }) => folder.join('/') || '.').join(' and ');
  return drafts.map(({ own, lent }) => ({
    fragments: fragments.filter((fragment) => own.includes(fragment) || lent.includes(fragment)),
    beliefs: written.length > 0 ? [] : [{ text: `${names} are separate clusters: each directory has its own node dump`, places }],
  }));
}

const folderParts = ({ at }: Fragment): string[] => at.file.split('/').slice(0, -1);

const shared = (a: readonly string[], b: readonly string[]): number => {
  let length = 0;
  while (length < a.length && length < b.length && a[length] === b[length]) length++;
  return length;
};
/** Whether one of two folders is the other or contains it. */
const nested = (a: readonly string[], b: readonly string[]): boolean => shared(a, b) === Math.min(a.length, b.length);
const near = ({ folder }: Draft, fragment: Fragment): number => shared(folder, folderParts(fragment));
const nearest = (drafts: readonly Draft[], fragment: Fragment): number => Math.max(0, ...drafts.map((draft) => near(draft, fragment)));
const sameName = (drafts: readonly Draft[], { cluster }: Fragment): Draft[] => drafts.filter(({ name }) => name === cluster!.value);
