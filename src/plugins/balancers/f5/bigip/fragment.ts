import { identified } from '../../../../model/wording.js';
import type { Fragment } from '../../../../input/read/fragment.js';
import { balancersOf } from './balancer.js';
import { lookupOf } from './lookup.js';
import { Notes } from '../../../../input/read/notes.js';
import { deduplicatePools } from './duplicate-pools.js';
import type { F5Objects } from './objects.js';

/**
 * `remarks` holds the notes of the format's reader. The fragment keeps its objects, so that `acrossFiles` can resolve references between
 * documents.
 */
export function fragmentOf(format: string, objects: F5Objects, remarks: Notes): Fragment {
  return build({ format, authority: 'dumped', at: objects.place, problems: remarks.findings(), parsed: { f5: { objects, remarks } } }, []);
}

const keptOf = ({ parsed }: Fragment) => parsed?.['f5'] as { readonly objects: F5Objects; readonly remarks: Notes } | undefined;

/**
 * Resolves F5 references across documents. A document's own objects take precedence, and a name that several others define is not resolved.
 * Fragments of other formats are returned unchanged.
 */
export function acrossFiles(fragments: readonly Fragment[]): readonly Fragment[] {
  const all = fragments.filter(keptOf);
  if (all.length < 2) return fragments;
  const { objects, findings } = deduplicatePools(all.map((fragment) => keptOf(fragment)!.objects));
  return fragments.map((fragment) => {
    const index = all.indexOf(fragment);
    if (index < 0) return fragment;
    const own = { ...fragment, parsed: { f5: { ...keptOf(fragment), objects: objects[index]! } } };
    const built = build(own, objects.toSpliced(index, 1));
    return index === 0 ? { ...built, problems: [...built.problems, ...findings] } : built;
  });
}

function build(fragment: Fragment, others: readonly F5Objects[]): Fragment {
  const { objects, remarks } = keptOf(fragment)!;
  const notes = new Notes();
  const loadBalancers = balancersOf(lookupOf(objects, others), notes);
  strayMembers(objects, others, notes);
  return { ...fragment, loadBalancers, beliefs: notes.beliefs(), problems: [...remarks.findings(), ...notes.findings()] };
}

function strayMembers(objects: F5Objects, others: readonly F5Objects[], notes: Notes): void {
  const pools = new Set([objects, ...others].flatMap((each) => each.pools.map((pool) => pool.path)));
  for (const list of objects.members) {
    if (list.pool !== undefined && pools.has(list.pool)) continue;
    const say = list.pool === undefined ? 'a pool that the response does not name' : `pool ${list.pool}, which is in none of the files`;
    notes.missing(`members ${list.pool}`, list.members.map((member) => member.name).join(' '), list.place, {
      one: () =>
        list.members.length === 1
          ? identified(`a member is not used: it belongs to ${say}`, 'unused-member', say)
          : identified(`${list.members.length} members are not used: they belong to ${say}`, 'unused-members', list.members.length, say),
      many: (count) => identified(`members of ${count} pools that are not named are not used`, 'unnamed-pools', count),
      label: 'members of an unknown pool',
      remediation: 'request the pool with its members: /mgmt/tm/ltm/pool?expandSubcollections=true',
    });
  }
}
