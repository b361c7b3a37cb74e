import { ownedBudgets } from '../../../kubernetes/addons/unknown-operators.js';
import { partNamed, withoutPart } from '../../../model/node-set.js';
import { groupBy } from '../../../model/collections.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { relation } from '../relation.js';

export const operatorBudget = relation({
  name: 'operatorBudget',
  what: 'A PodDisruptionBudget that a custom resource owns, and that selects a pod on a drained node.',
  example: '!operatorBudget.known',
  fields: {
    name: { type: 'string', what: 'the budget, as namespace/name' },
    owner: { type: 'string', what: 'the kind and name of its owner' },
    known: { type: 'bool', what: 'whether the operator is simulated' },
  },
  rows({ inventory, timeline }) {
    const budgets = ownedBudgets(inventory);
    if (budgets.length === 0) return [];
    const drained = groupBy(
      timeline.steps.flatMap(({ action, parts }) => (action === 'drain' ? parts : [])),
      ({ entry }) => entry,
    );
    const isDrained = (node: string): boolean => {
      const own = partNamed(inventory, node);
      return drained.get(own.entry)?.some((part) => withoutPart(own, part).length === 0) ?? false;
    };
    return budgets
      .filter(({ workload }) => workload.pods?.some(({ node }) => node !== undefined && isDrained(node)) ?? drained.size > 0)
      .map(({ workload: { namespace }, budget, owner, isKnown }) => {
        const name = qualifiedName({ namespace, name: budget.name! });
        return { values: { name, owner, known: isKnown }, place: placeOf(budget), of: name };
      });
  },
});
