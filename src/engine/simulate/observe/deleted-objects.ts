import { runtimeEdgesTo } from '../../../kubernetes/dependencies/dependents.js';
import { describeBasis, type Edge } from '../../../model/edge.js';
import { workloadsById } from '../../../kubernetes/dependencies/objects.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import type { Workload } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import { type DeletedObject, deletedObjectsOf } from '../dependencies/object-changes.js';
import type { Blocked } from '../dependencies/wait-list.js';
import type { ImpactState } from '../engine/ledger.js';
import type { World } from '../engine/world.js';
import type { Observer } from './observer.js';

/** Objects that a plan deletes for good while something still refers to them. That hurts at once, or at the next restart. */
export function observeDeletedObjects(world: World, blocked: Blocked): Observer | undefined {
  const { before: inventory, population, workloads, objects, ledger } = world;
  const deleted = deletedObjectsOf(inventory)(population.steps);
  if (deleted.length === 0) return undefined;
  const sets = new Map(workloads.sets.map((set) => [set.facts.key, set]));
  const isWanted = (workload: Workload): boolean => (sets.get(workloadKey(inventory, workload)) ?? workload).replicas !== 0;

  function atNextRestart({ id, references }: DeletedObject, deletion: Cause): ImpactState | null {
    const left = references.filter(({ workload }) => isWanted(workload));
    if (!left[0] || [...blocked.keys()].some(({ name }) => name === id)) return null;
    const users = firstOf([...new Set(left.map(({ workload }) => qualifiedName(workload)))], 3);
    const event = `the plan deletes ${id}, so the pods of ${users} may not start after their next restart`;
    const reason = { at: deletion.at, event, label: `still needed (${left[0].via})`, place: left[0].place };
    return { class: { loss: 'start' }, target: id, exposure: true, onlyIfEndless: true, causes: [deletion, reason] };
  }

  function remains({ from }: Edge): boolean {
    const workload = workloadsById(inventory).get(from);
    return workload ? isWanted(workload) : !objects.deletionOf(from);
  }

  /** Storage stays until its pods are gone, and the outage of a deleted workload is observed in its pods. */
  function atOnce({ id }: DeletedObject, deletion: Cause): ImpactState | null {
    const edges = workloadsById(inventory).has(id) ? [] : runtimeEdgesTo(inventory, id);
    const users = edges.filter((edge) => edge.type !== 'storage' && remains(edge));
    const edge = users.find(({ basis }) => basis === 'stated') ?? users[0];
    if (!edge) return null;
    const isInferred = edge.basis === 'inferred';
    const event = `the plan deletes it, and ${edge.from} ${isInferred ? 'may need' : 'needs'} it (${describeBasis(edge)})`;
    const causes = [deletion, { at: deletion.at, event, label: `still needed (${edge.via})`, place: edge.place }];
    return { class: { root: id }, target: id, exposure: isInferred || id.startsWith('Secret '), onlyIfEndless: true, causes };
  }

  return () => {
    for (const object of deleted) {
      const deletion = objects.deletionOf(object.id);
      ledger.state('irreversible-loss', `deleted ${object.id}`, deletion ? atNextRestart(object, deletion) : null);
      ledger.state('dependency-down', `deleted ${object.id}`, deletion ? atOnce(object, deletion) : null);
    }
  };
}
