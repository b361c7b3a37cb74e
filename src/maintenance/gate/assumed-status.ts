/** The statuses that the simulation of the next step assumes in place of the observed ones. */
import type { ClusterState } from './state.js';
import { isMaintenanceJob } from '../../kubernetes/platforms/node-controllers.js';
import { type Json, recordOf, recordsOf } from '../../model/values.js';
import type { Observation } from './observation.js';

/** An object, and the fields of its status to replace. */
type Assumption = readonly [Json | undefined, Json];

const READY = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
const ENDED = { Pod: { phase: 'Succeeded' }, 'Job.batch': { active: 0, conditions: [{ type: 'Complete', status: 'True' }] } };

export const readyPods = ({ find }: ClusterState, ids: readonly string[]): Assumption[] =>
  ids.map((id) => [find({ kind: 'Pod', id })?.content, READY]);

/** The gate may itself run in such a Job, on the node that is next. */
export const endedMaintenanceJobs = ({ objects }: ClusterState): Assumption[] =>
  Object.entries(ENDED).flatMap(([kind, status]) =>
    objects(kind)
      .filter(({ metadata }) => isMaintenanceJob(recordOf(metadata.labels)))
      .map(({ content }): Assumption => [content, status]),
  );

/** Every object keeps its position, so that findings point at the right lines. */
export function withStatuses({ parsed, state }: Observation, assumptions: readonly Assumption[]): Observation {
  if (assumptions.length === 0) return { parsed, state };
  const statuses = new Map(assumptions);
  const items = recordsOf(state.snapshot.items).map((item) =>
    statuses.has(item) ? { ...item, status: { ...recordOf(item.status), ...statuses.get(item) } } : item,
  );
  return { state, parsed: { ...parsed, documents: [{ ...state.snapshot, items }] } };
}
