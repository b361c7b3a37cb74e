/** Checked before the next, for the pods of a StatefulSet that a plan restarts one by one. */
import { hasTrait } from '../../../model/actions.js';
import type { ActionStep } from '../../../model/plan.js';
import { withGates } from '../../catalogue/recovery.js';
import { warningOf } from '../suspect.js';
import type { Relations } from '../unrolled/procedure.js';
import type { Describe } from './found.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import { type Stretch, stretchFrom } from '../unrolled/turns.js';
import { missingWait } from './waits.js';

/** The pods of a StatefulSet are named by its name and their ordinal (https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/). */
function setOf({ action, pods = [] }: ActionStep): string | undefined {
  const [pod, ...others] = hasTrait(action, 'targetsPods') ? pods : [];
  return others.length === 0 ? /^(.*)-\d{1,2}$/.exec(pod ?? '')?.[1] : undefined;
}

function isStore({ inventory, work }: Visit): boolean {
  const name = setOf(work.step)?.split('/').at(-1);
  if (name === undefined) return false;
  return inventory.assumed !== undefined || inventory.workloads.some((one) => one.kind === 'StatefulSet' && one.name === name);
}

const untilNextMember = (visit: Visit): Stretch =>
  stretchFrom(visit, visit.work, ({ step }, work) => setOf(step) === setOf(work.step) && step.pods![0] !== work.step.pods![0]);

function missing(visit: Visit): Fault {
  return {
    ...missingWait(visit, untilNextMember(visit).stretch, 'the new pod'),
    repair: 'wait until the pod is Ready before the next one',
    edits: [[visit.work.step.id, (own) => [withGates(own, ['pods-ready'])]]],
    ...warningOf(visit.plan.isProse ? 'typical' : 'any', 'the next member stops even if this one has not come back'),
  };
}

export const storeRelations: Relations = (visit) => {
  const { step } = visit.work;
  return isStore(visit) ? { member: { set: setOf(step)!, members: step.pods!, change: 'restart' } } : {};
};

export const describeUncheckedStore: Describe = (visit) => (isStore(visit) ? missing(visit) : undefined);
