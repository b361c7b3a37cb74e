/** Ansible's k8s_drain only warns when its `wait_timeout` is over, so the work begins while pods are still terminating. */
import { hasTrait } from '../../../model/actions.js';
import { describeDuration } from '../../../model/duration.js';
import type { Workload } from '../../../model/inventory.js';
import { GRACE_CUT_SHORT } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { sufficientDrainTimeout } from '../../catalogue/proposers/failed-drain.js';
import { warningOf } from '../suspect.js';
import { type Fault, type PlanRule, stepRule, type Visit } from '../unrolled/visits.js';
import type { Turn } from '../unrolled/turns.js';
import { DEFAULT_GRACE_PERIOD } from './drain-options.js';

/** The longest time that a pod may need to terminate, in milliseconds. */
const terminationOf = ({ shutdownSeconds, terminationGracePeriodSeconds }: Workload): number =>
  (shutdownSeconds ?? terminationGracePeriodSeconds ?? DEFAULT_GRACE_PERIOD) * 1000;

function shortWait({ step, nodes }: Turn, { inventory }: Visit): Fault | undefined {
  const limit = step.module!.waitTimeout!;
  const grace = Number(step.flags?.['gracePeriod'] ?? Infinity) * 1000;
  const isEvicted = ({ kind, pods }: Workload): boolean =>
    kind !== 'DaemonSet' && (pods?.some(({ node }) => node === undefined || nodes.includes(node)) ?? true);
  const slow = inventory.workloads.find((one) => isEvicted(one) && Math.min(grace, terminationOf(one)) > limit);
  if (!slow) return undefined;
  const raisedTo = sufficientDrainTimeout(inventory);
  const fault = `goes on after ${describeDuration(limit)}`;
  const pods = inventory.assumed ? 'pods' : `pods of ${qualifiedName(slow)}`;
  const need = describeDuration(Math.min(grace, terminationOf(slow)));
  return {
    rule: GRACE_CUT_SHORT,
    place: placeOf(step, 'action'),
    message: `k8s_drain only warns at its wait_timeout and ${fault}, but ${pods} can take ${need} to terminate`,
    fault,
    repair: `raise wait_timeout to ${raisedTo / 1000}`,
    option: { limit, raisedTo },
    edits: [[step.id, (own) => [{ ...own, module: { ...own.module!, waitTimeout: raisedTo } }]]],
    ...warningOf('any', 'pods can be killed while they write data or finish requests'),
  };
}

/** Whether any work follows on the first of its nodes, before the next drain or uncordon. */
function protectsWork({ turnsOn, work }: Visit): boolean {
  const later = turnsOn(work.nodes[0] ?? '').filter(({ index }) => index > work.index);
  const next = later.find(({ step }) => step.action === 'drain' || !hasTrait(step.action, 'preparatory'));
  return next !== undefined && next.step.action !== 'drain' && next.step.action !== 'uncordon';
}

export const MODULE_WAIT: PlanRule = stepRule((visit) =>
  visit.work.step.module?.waitTimeout !== undefined && protectsWork(visit) ? shortWait(visit.work, visit) : undefined,
);
