/** Checks that an edited plan still does everything that the original does. */
import { hasTrait } from '../../model/actions.js';
import { memoize } from '../../model/memoize.js';
import { namesOfPart } from '../../model/node-set.js';
import type { ActionStep, Pair } from '../../model/plan.js';
import { executionsOf, leafExecutions } from '../../engine/simulate/plan/executions.js';
import { stepDocument } from '../repair/step-document.js';

/** Fields that say when a step runs. All others say what it does, or state facts such as `mode` and `duration`. */
const SCHEDULING: ReadonlySet<string> = new Set([
  'id',
  'node',
  'nodes',
  'batch',
  'maxUnavailable',
  'gate',
  'wait',
  'async',
  'onFailure',
  'deadlines',
  'delay',
  'cleansUp',
  'apiServer',
  'flags',
]);

const operationOf = memoize((step: ActionStep): string =>
  JSON.stringify(Object.entries(stepDocument(step)).filter(([field]) => !SCHEDULING.has(field))),
);

/** How often each operation is done to each node. */
const operationsOf = memoize(({ plan, inventory }: Pair): ReadonlyMap<string, number> => {
  const counts = new Map<string, number>();
  for (const { step, batch } of leafExecutions(executionsOf(inventory, plan))) {
    if (step.kind !== 'action' || hasTrait(step.action, 'onlyWaits')) continue;
    const nodes = batch.parts.length > 0 ? batch.parts.flatMap(namesOfPart) : (step.nodes?.names ?? ['']);
    for (const node of nodes) {
      const key = `${node} ${operationOf(step)}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  return counts;
});

export function keepsMaintenance(before: Pair, after: Pair): boolean {
  const done = operationsOf(after);
  return [...operationsOf(before)].every(([operation, count]) => (done.get(operation) ?? 0) >= count);
}
