import { ownedBudgets } from '../../../kubernetes/addons/unknown-operators.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { relation } from '../relation.js';
import { groupOfWorkload } from '../facts/pod-groups.js';
import { mayHavePodOn } from '../facts/pods.js';

export const operatorBudget = relation({
  name: 'operatorBudget',
  what: 'A PodDisruptionBudget that a custom resource owns, and that selects a pod on a drained node.',
  example: '!operatorBudget.known',
  fields: {
    name: { type: 'string', what: 'the budget, as namespace/name' },
    owner: { type: 'string', what: 'the kind and name of its owner' },
    known: { type: 'bool', what: 'whether the operator is simulated' },
  },
  rows(world) {
    const { inventory, timeline } = world;
    const budgets = ownedBudgets(inventory);
    if (budgets.length === 0) return [];
    const drains = timeline.steps.filter(({ action, parts }) => action === 'drain' && parts.length > 0);
    return budgets
      .filter(({ workload }) => drains.some((drain) => !workload.pods || mayHavePodOn(world, groupOfWorkload(inventory, workload), drain)))
      .map(({ workload: { namespace }, budget, owner, isKnown }) => {
        const name = qualifiedName({ namespace, name: budget.name! });
        return { values: { name, owner, known: isKnown }, place: placeOf(budget), of: name };
      });
  },
});
