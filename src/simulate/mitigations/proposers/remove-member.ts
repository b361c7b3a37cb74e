import { leavesStaleMembers } from '../../../kubernetes/stale-etcd-members.js';
import { actionsWith } from '../../../model/actions.js';
import { exactDuration } from '../../../model/duration.js';
import { actionsOf } from '../../../model/plan.js';
import { formatStepIds, insertedStep, propose, type Proposer, rewriteSteps, stepsCausing } from '../mitigation.js';
import { touchesControlPlane, withGates } from '../recovery.js';

const DISCARDS = actionsWith('discardsHost');
const HAZARDS: ReadonlySet<string> = new Set(['etcd/dead-member-listed', 'plan/step-never-ends']);

/** Removes each etcd member before its machine, because a dead one counts toward quorum. Only for steps on a single node. */
export const removeMember: Proposer = (context) => {
  const { inventory, plan, hazards = [] } = context;
  const losesQuorum = leavesStaleMembers(inventory) && stepsCausing(context, ['etcd-no-quorum'], DISCARDS).length > 0;
  if (!losesQuorum && !hazards.some(({ rule }) => HAZARDS.has(rule))) return [];
  const removed = new Set(actionsOf(plan.steps).flatMap(({ action, nodes }) => (action === 'etcd-member' ? [JSON.stringify(nodes)] : [])));
  const [leaving, joining]: [string[], string[]] = [[], []];
  const steps = rewriteSteps(plan.steps, (step) => {
    const { id, action, nodes, unwritten } = step;
    if (action === 'add' && step.role === 'control-plane' && !unwritten && !step.gates.includes('etcd-healthy')) {
      joining.push(id);
      return [withGates(step, ['node-ready', 'etcd-healthy'])];
    }
    const isOneMachine = DISCARDS.has(action) && !unwritten && (nodes === undefined || nodes.names.length === 1);
    if (!isOneMachine || removed.has(JSON.stringify(nodes)) || !touchesControlPlane(context, step)) return [step];
    leaving.push(id);
    const removal = { id: `leave-before-${id}`, action: 'etcd-member', operation: 'remove', duration: exactDuration(10_000) } as const;
    return [insertedStep(step, { ...removal, ...(nodes && { nodes }) }), step];
  });
  const parts = [
    ...(leaving.length > 0 ? [`remove the etcd member before ${formatStepIds(leaving)}`] : []),
    ...(joining.length > 0 ? [`wait for etcd after ${formatStepIds(joining)}`] : []),
  ];
  return parts.length === 0 ? [] : propose(context, { change: parts.join(', and '), kind: 'step', plan: { ...plan, steps } });
};
