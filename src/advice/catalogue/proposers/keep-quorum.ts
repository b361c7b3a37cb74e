/** Proposes changes that keep the quorum of etcd. */
import { leavesStaleMembers } from '../../../kubernetes/stale-etcd-members.js';
import { actionsWith } from '../../../model/actions.js';
import { exactDuration } from '../../../model/duration.js';
import { findNode, isControlPlane } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { type Action, actionsOf, type ActionStep } from '../../../model/plan.js';
import { DRAIN_FLAGS, formatStepIds, insertedStep, propose, type Proposer, rewriteSteps, stepsCausing } from '../mitigation.js';
import { touchesControlPlane, withGates } from '../recovery.js';

/** Actions on a hypervisor or rack, which stop all of its nodes at once. */
const TOGETHER: ReadonlySet<Action> = new Set<Action>(['shutdown', 'run']);
const AND_BACK: ReadonlySet<Action> = new Set<Action>([...TOGETHER, 'start']);

const namesOf = ({ action, nodes, affects }: ActionStep): readonly string[] => (action === 'run' ? affects?.nodes : nodes?.names) ?? [];

/** Removes the kept nodes from a step, and drains the rest. With a working control plane, their pods would otherwise be evicted. */
function without(step: ActionStep, kept: ReadonlySet<string>): readonly ActionStep[] {
  const names = namesOf(step);
  const left = names.filter((name) => !kept.has(name));
  if (left.length === names.length || !AND_BACK.has(step.action)) return [step];
  if (left.length === 0) return [];
  const nodes = { names: left };
  if (step.action === 'start') return [{ ...step, nodes }];
  const drain = insertedStep(step, { id: `drain-before-${step.id}`, action: 'drain', nodes, flags: DRAIN_FLAGS });
  if (step.action !== 'run') return [drain, { ...step, nodes }];
  return [
    drain,
    { ...step, affects: { ...step.affects, nodes: left } },
    insertedStep(step, { id: `uncordon-after-${step.id}`, action: 'uncordon', nodes }),
  ];
}

/** Moves enough control-plane nodes off a machine that stops for etcd to keep its quorum. */
export const keepQuorum: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const members = inventory.nodes.filter(isControlPlane).length;
  const mayGo = Math.floor((members - 1) / 2);
  const isServer = (name: string): boolean => {
    const node = findNode(inventory, name);
    return node !== undefined && isControlPlane(node);
  };
  const steps = stepsCausing(situation, ['etcd-no-quorum', 'api-unavailable'], TOGETHER).filter(
    (step) => namesOf(step).filter(isServer).length > mayGo,
  );
  const kept = new Set(steps.flatMap((step) => namesOf(step).filter(isServer).slice(mayGo)));
  if (kept.size === 0 || members < 2) return [];
  return propose(situation, {
    change: `move ${list([...kept])} to another machine, and drain the others, before ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'step',
    who: 'platform',
    plan: { ...plan, steps: rewriteSteps(plan.steps, (step) => without(step, kept)) },
    cost: 'requires virtual machines and spare capacity on another host',
  });
};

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
