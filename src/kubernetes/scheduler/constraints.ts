import type { PodAffinityTermDocument, TopologySpreadDocument } from '../../generated/documents.js';
import { memoize } from '../../model/memoize.js';
import type { PodTemplate } from './framework.js';
import { isPerRevision, onlyItself, selectWorkloads } from './selection.js';
import { HOSTNAME, ZONE } from './topology.js';

type Group = readonly PodTemplate[];

/** A constraint with the workloads that it counts. */
export interface ResolvedTerm {
  readonly topologyKey: string;
  readonly selected: Group;
  readonly perRevision?: boolean;
}

export type ResolvedSpread = ResolvedTerm & TopologySpreadDocument;

/** The hard constraints between the pods of a workload and other pods. */
export interface PodConstraints {
  readonly affinity: readonly ResolvedTerm[];
  readonly antiAffinity: readonly ResolvedTerm[];
  /** Anti-affinity terms that select this workload. `selected` holds their owners. */
  readonly repelledBy: readonly ResolvedTerm[];
  readonly spread: readonly ResolvedSpread[];
}

export const membersOf = memoize((group: Group): ReadonlySet<PodTemplate> => new Set(group));

/** For each workload, the anti-affinity terms that select it. Owners of equal terms form one group. */
export const repellingTerms = memoize((workloads: Group): ReadonlyMap<PodTemplate, readonly ResolvedTerm[]> => {
  const owners = new Map<Group, Map<string, PodTemplate[]>>();
  for (const owner of workloads)
    for (const term of owner.scheduling?.podAntiAffinity ?? []) {
      const targets = selectWorkloads(workloads, owner, term);
      if (targets.every((target) => target === owner)) continue;
      const byKey = owners.getOrInsertComputed(targets, () => new Map<string, PodTemplate[]>());
      byKey.getOrInsertComputed(term.topologyKey, (): PodTemplate[] => []).push(owner);
    }
  const terms = new Map<PodTemplate, ResolvedTerm[]>();
  for (const [targets, byKey] of owners)
    for (const [topologyKey, selected] of byKey)
      for (const target of targets) terms.getOrInsertComputed(target, (): ResolvedTerm[] => []).push({ topologyKey, selected });
  return terms;
});

/** What the inventory's shorthand fields `spreading`, `nodeSkew` and `zoneSpreading` stand for. */
function shorthandOf(owner: PodTemplate): Pick<PodConstraints, 'antiAffinity' | 'spread'> {
  const { spreading, nodeSkew, zoneSpreading, hostPorts } = owner;
  const perNode = { topologyKey: HOSTNAME, selected: onlyItself(owner) };
  const perZone = { ...perNode, topologyKey: ZONE };
  return {
    antiAffinity: [...(spreading === 'required' && !hostPorts?.length ? [perNode] : []), ...(zoneSpreading === 'apart' ? [perZone] : [])],
    spread: [...(nodeSkew ? [{ ...perNode, maxSkew: nodeSkew }] : []), ...(zoneSpreading === 'even' ? [{ ...perZone, maxSkew: 1 }] : [])],
  };
}

/** Only pods that match all affinity terms count. A term that selects no known workload is skipped; the reader reports it. */
function intersect(terms: readonly ResolvedTerm[]): readonly ResolvedTerm[] {
  const known = terms.filter(({ selected }) => selected.length > 0);
  if (known.length < 2) return known;
  const selected = known[0]!.selected.filter((workload) => known.every((term) => membersOf(term.selected).has(workload)));
  return known.map((term) => ({ ...term, selected }));
}

/** The constraints of one of the workloads, resolved once. */
export const constraintsAmong = memoize((workloads: Group) =>
  memoize((owner: PodTemplate): PodConstraints => {
    const { podAffinity = [], podAntiAffinity, topologySpreadConstraints } = owner.scheduling ?? {};
    const resolve = <T extends PodAffinityTermDocument>(term: T): T & ResolvedTerm => ({
      ...term,
      selected: selectWorkloads(workloads, owner, term),
      perRevision: isPerRevision(term),
    });
    const shorthand = shorthandOf(owner);
    return {
      affinity: intersect(podAffinity.map(resolve)),
      antiAffinity: podAntiAffinity?.map(resolve) ?? shorthand.antiAffinity,
      repelledBy: repellingTerms(workloads).get(owner) ?? [],
      spread: topologySpreadConstraints?.map(resolve) ?? shorthand.spread,
    };
  }),
);

/** The chosen workloads, and all whose pods decide directly or indirectly where theirs can run. */
export function withDependencies<T extends PodTemplate>(workloads: readonly T[], chosen: readonly T[]): T[] {
  const found = new Set(chosen);
  const visited = new Set<Group>();
  for (const workload of found) {
    const { affinity, antiAffinity, repelledBy, spread } = constraintsAmong(workloads)(workload);
    for (const { selected } of [...affinity, ...antiAffinity, ...repelledBy, ...spread]) {
      if (!visited.has(selected)) for (const other of selected) found.add(other as T);
      visited.add(selected);
    }
  }
  return [...found];
}
