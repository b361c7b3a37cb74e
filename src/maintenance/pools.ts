/** The largest batches in which a provider can safely replace the nodes of a managed pool. */
import { groupBy } from '../model/group-by.js';
import type { PoolBatch, PoolSettings } from '../model/maintenance.js';
import { everyStep, type Plan } from '../model/plan.js';
import type { Assessor } from './assessor.js';
import { planOn, planText } from './plans.js';
import type { Offer, Pool } from './pool-rollouts.js';
import { isNewTo, limitsUnderPolicy, obstacleOf, trialOf } from './trials.js';
import { splitSerialHarms } from './unavoidable.js';

/** The provider chooses the order, so no batch may be able to hold more pods of a workload without a budget than it can spare. */
function largestInAnyOrder(
  assessor: Assessor,
  { nodes, maxBatch }: Pool,
): { readonly most: number; readonly limitedBy: string | undefined } {
  const inPool = new Set(nodes);
  let largest = { most: Math.min(nodes.length, maxBatch ?? nodes.length), limitedBy: undefined as string | undefined };
  for (const { name, nodes: members, allowed, isBudget } of limitsUnderPolicy(assessor)) {
    const own = members.filter((node) => inPool.has(node));
    if (isBudget || own.length <= allowed || own.length < 2) continue;
    const counts = [...groupBy(own, (node) => node).values()].map(({ length }) => length).sort((a, b) => b - a);
    let down = 0;
    const most = Math.max(
      1,
      counts.findIndex((count) => (down += count) > allowed),
    );
    if (most < largest.most) largest = { most, limitedBy: name };
  }
  return largest;
}

const planOf = ({ inventory }: Assessor, { step }: Offer): Plan => planOn(inventory, planText('pool', [{ id: 'update', ...step }])).plan;

/** A batch is safe if it does no harm that a single surge node does not do. */
export function settingsOf(assessor: Assessor, pool: Pool): PoolSettings {
  const plan = planOf(assessor, pool.offer(1, true));
  const gentlest = trialOf(assessor, plan);
  const { harms } = gentlest.decide();
  const isNew = isNewTo(harms);
  const bound = largestInAnyOrder(assessor, pool);
  const blocker = harms.find((harm) => (harm.accepted ?? harm).result === 'blocked');

  function largest(surges: boolean): PoolBatch {
    const { refusal } = pool.offer(1, surges);
    if (refusal) return { nodes: 0, takes: 0, arguments: undefined, limitedBy: undefined, refusal };
    let found = { nodes: 0, takes: 0, limitedBy: blocker ? obstacleOf(blocker) : bound.limitedBy };
    for (let [low, high] = [1, blocker ? 0 : bound.most]; low <= high; ) {
      const batch = Math.ceil((low + high) / 2);
      const trial = batch === 1 && surges ? gentlest : trialOf(assessor, planOf(assessor, pool.offer(batch, surges)));
      const worse = trial.decide().harms.find(isNew);
      if (worse || trial.run.stuck)
        [high, found] = [batch - 1, { ...found, limitedBy: worse ? obstacleOf(worse) : 'the room for the evicted pods' }];
      else [low, found] = [batch + 1, { ...found, nodes: batch, takes: trial.run.end }];
    }
    return { ...found, arguments: found.nodes === 0 ? undefined : pool.offer(found.nodes, surges).arguments };
  }
  return {
    name: pool.name,
    provider: pool.provider,
    size: pool.nodes.length,
    surge: largest(true),
    unavailable: largest(false),
    harms,
    warnings: [...new Set(everyStep(plan.steps).flatMap(({ caveats = [] }) => caveats.map(({ message }) => message)))],
    serial: splitSerialHarms(assessor, pool.nodes, harms),
  };
}
