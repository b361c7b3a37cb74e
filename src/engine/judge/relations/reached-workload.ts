import { actionsWith } from '../../../model/actions.js';
import { NodeSet } from '../../../model/node-set.js';
import { partsOf } from '../facts/targets.js';
import { REACH_FIELDS, reachFieldsOf, reaching } from '../facts/reach.js';
import { relation } from '../relation.js';
import { workload } from './workload.js';

/** Actions that recreate pods, possibly on other nodes. */
const MOVES = actionsWith('stopsHost', 'evictsPods', 'targetsWorkload');

export const reachedWorkload = relation({
  name: 'reachedWorkload',
  what: 'Workloads on the nodes of an upgrade, restart or run step, including those that move or whose location is unknown. One row per step, or one row of unknowns if workloads are missing.',
  example: 'workload.step == upgrade.planStep && "hostPath" in workload.volumes',
  fields: { ...REACH_FIELDS, ...workload.fields },
  podFields: ['nodes'],
  rows: (world) => {
    const rows = workload.rows(world);
    const { inventory } = world;
    const executions = (world.whole ?? world).timeline.steps.filter(({ action }) => MOVES.has(action));
    const moved = new NodeSet(executions.flatMap((execution) => partsOf(execution, inventory)));
    return reaching(world).flatMap((one) => {
      const own = reachFieldsOf(one);
      return rows.flatMap((row) => {
        const nodes = row.values.nodes as readonly string[] | undefined;
        if (nodes !== undefined && !nodes.some((name) => one.reach.has(name) || moved.hasName(inventory, name))) return [];
        // Spreading the row would look up all of its places.
        const copy = Object.defineProperties({}, Object.getOwnPropertyDescriptors(row)) as typeof row;
        return Object.assign(copy, { values: { ...row.values, ...own.values }, lacking: own.lacking });
      });
    });
  },
});
