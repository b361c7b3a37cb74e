/** Pods cannot start without an object or a node label that their template names, although the running ones do not notice its absence. */
import type { EntityId } from '../../../model/edge.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import { isReadByKubelet, missingReferencesOf, type StartReference } from '../../../kubernetes/dependencies/start-references.js';
import type { Inventory } from '../../../model/inventory.js';
import { actionsOf } from '../../../model/plan.js';
import { isEqual } from '../../../model/values.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { NodeLabels } from '../nodes/labels.js';
import type { Population } from '../nodes/population.js';
import type { Dependency } from './dependency.js';
import { deletedObjectsOf, type ObjectChanges } from './object-changes.js';

type Absence = Pick<Dependency, 'isAvailable' | 'causes' | 'absence'> & { readonly isCertain: () => boolean };

function dependencyOn(inventory: Inventory, id: EntityId, references: readonly StartReference[], absent: Absence): Dependency {
  const users = new Set(references.map(({ workload }) => workloadKey(inventory, workload)));
  const { isCertain, ...state } = absent;
  const blocks: Dependency['blocks'] = ({ set, creation, start }) =>
    users.has(set.facts.key) && (isReadByKubelet(id) ? start : creation) !== undefined && isCertain();
  return { name: id, place: references[0]!.place, providers: [], blocks, ...state };
}

function missingFromTheStart(inventory: Inventory, objects: ObjectChanges): Dependency[] {
  return [...Map.groupBy(missingReferencesOf(inventory), ({ target }) => target)].map(([id, references]) => {
    const state = { isAvailable: () => false, isCertain: () => !objects.isCreated(id), absence: `${id} does not exist` };
    return dependencyOn(inventory, id, references, state);
  });
}

/** Secrets are often deleted so that a controller issues new ones, and only their names are known. */
const staysDeleted = (id: EntityId, { place }: StartReference, choices: ScenarioChoices): boolean =>
  !id.startsWith('Secret ') ||
  choices.fact({
    key: `regeneration of ${id}`,
    options: ['yes', 'no'],
    what: `whether a controller creates ${id} again`,
    clauses: [`a controller creates ${id} again`, `no controller creates ${id} again`],
    place,
  }) === 1;

/** The scheduler sees the labels of the inventory. A selector that no node matches after a step has changed them is handled here. */
function removedLabels({ workloads, steps }: Population, labels: NodeLabels): Dependency[] {
  if (!actionsOf(steps).some(({ action }) => action === 'label')) return [];
  const selecting = workloads.filter(({ nodeSelector, selectorIsKnown, kind }) => nodeSelector && selectorIsKnown && kind !== 'DaemonSet');
  const bySelector = Map.groupBy(selecting, ({ nodeSelector }) =>
    Object.entries(nodeSelector!)
      .map((pair) => pair.join('='))
      .join(),
  );
  return [...bySelector].map(([text, users]): Dependency => {
    const { nodeSelector: selector = {}, place } = users[0]!;
    const change = () => labels.lastChange(Object.keys(selector));
    return {
      name: `a node with ${text}`,
      place,
      providers: [],
      absence: `no node has ${text} any more`,
      causes: () => [change() ?? []].flat(),
      isAvailable: () => !change() || labels.countMatching(selector) !== 0,
      blocks: ({ set, creation }) =>
        creation !== undefined && users.some(({ key }) => key === set.facts.key) && isEqual(set.facts.nodeSelector, selector),
    };
  });
}

export function missingObjects(population: Population, objects: ObjectChanges, labels: NodeLabels, choices: ScenarioChoices): Dependency[] {
  const { inventory, steps } = population;
  const deleted = deletedObjectsOf(inventory)(steps).filter(({ references }) => references.length > 0);
  return [
    ...missingFromTheStart(inventory, objects),
    ...deleted.map(({ id, references }) =>
      dependencyOn(inventory, id, references, {
        absence: `the plan deletes ${id}`,
        causes: () => [objects.deletionOf(id) ?? []].flat(),
        isAvailable: () => !objects.deletionOf(id),
        isCertain: () => staysDeleted(id, references[0]!, choices),
      }),
    ),
    ...removedLabels(population, labels),
  ];
}
