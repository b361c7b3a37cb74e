/**
 * A control-plane node leaves etcd before another takes its place
 * (https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#replacing-a-failed-etcd-member).
 */
import { isNodeVariable } from '../../../input/runbooks/commands/parse.js';
import { roleInHostName } from '../../../input/runbooks/host-roles.js';
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { leavesStaleMembers } from '../../../kubernetes/stale-etcd-members.js';
import { hasTrait } from '../../../model/actions.js';
import { callsOf, hasTag } from '../../../model/effects.js';
import { findNode } from '../../../model/inventory.js';
import { DEAD_MEMBER } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { warningOf } from '../suspect.js';
import type { Relations } from '../unrolled/procedure.js';
import { type Describe, factsOn } from './found.js';
import type { Visit } from '../unrolled/visits.js';
import { isServer, type UnrolledPlan, type Turn } from '../unrolled/turns.js';
import { hintedAfter } from '../unrolled/unread-lines.js';

/** An unknown program has the same tag, but no subcommand. */
export const removesMember = (step: ActionStep): boolean =>
  step.action === 'etcd-member'
    ? step.operation === 'remove' || step.operation === 'replace'
    : callsOf(step).some(({ tags, subcommand }) => subcommand !== undefined && tags?.includes('may-remove-etcd-member'));

const discardsHost = ({ step }: Turn): boolean => hasTrait(step.action, 'discardsHost') || step.retires === true;

/** The control-plane nodes whose Node objects or hosts a turn removes. */
function removedBy({ inventory }: UnrolledPlan, turn: Turn): string[] {
  const deleted = callsOf(turn.step).flatMap(({ effect }) => (effect.kind === 'delete-nodes' ? nodeNames(inventory, effect.nodes) : []));
  const isOfOwnNodes = (discardsHost(turn) && !turn.step.keepsEtcdMember) || deleted.some(isNodeVariable);
  // An assumed cluster lacks a node that the runbook only deletes.
  const hasMember = (node: string): boolean =>
    inventory.assumed && !findNode(inventory, node) ? roleInHostName(node) === 'control-plane' : isServer(inventory, node);
  return (isOfOwnNodes ? turn.nodes : deleted).filter(hasMember);
}

/** A kubelet registers its Node again when it starts. */
const registers = ({ step: { action, component, operation } }: Turn): boolean =>
  action === 'reboot' || action === 'uncordon' || (component === 'kubelet' && operation !== 'stop');

/** Whether the work is the first to take a node out for good, while the cluster goes on. */
function retires(node: string, visit: Visit): boolean {
  const { inventory, turns, turnsOn, work } = visit;
  const isDiscarded = turnsOn(node).some(discardsHost);
  // With a cluster, the rule file judges a host that is discarded.
  if (isDiscarded && !inventory.assumed) return false;
  if (turns.find((turn) => removedBy(visit, turn).includes(node)) !== work) return false;
  if (turns.some(({ step }) => step.action === 'add' || step.action === 'replace')) return true;
  const removed = new Set(turns.flatMap((turn) => removedBy(visit, turn)));
  const isTeardown = nodeNames(inventory, { names: [], role: 'control-plane' }).every((server) => removed.has(server));
  return !isTeardown && (isDiscarded || !turnsOn(node).some((turn) => turn.index > work.index && registers(turn)));
}

export const describeDeadMember: Describe = (visit) => {
  const { turns, work } = visit;
  const everywhere = [undefined, ...turns];
  if (hintedAfter(visit, everywhere, 'words', 'leave-etcd')) return undefined;
  const unknown = turns.find(({ step }) => step.affects === undefined && hasTag(step, 'may-remove-etcd-member'));
  const fault = 'removes a control-plane node, but not its etcd member';
  return {
    rule: DEAD_MEMBER,
    place: placeOf(work.step, work.step.action === 'run' ? 'command' : 'action'),
    message: `this ${fault}`,
    fault,
    repair: 'remove the member with etcdctl member remove, or reset the node while it runs',
    unread: unknown ? placeOf(unknown.step, 'command') : hintedAfter(visit, everywhere, 'unread', 'leave-etcd'),
    isSimulated: false,
    ...warningOf('any', 'the dead member still counts toward quorum, and a replacement may be unable to join'),
  };
};

const REMOVAL = 'removal of the etcd member';

/** A command may name any member, wherever it runs. */
export const etcdMemberRelations: Relations = (visit, nodes) => {
  const { inventory, work } = visit;
  const isOpen = work.step.action === 'run' || work.step.member !== undefined;
  const retired = removedBy(visit, work).filter((node) => leavesStaleMembers(inventory) && retires(node, visit));
  return {
    provides: removesMember(work.step) ? factsOn(REMOVAL, isOpen ? [] : nodes) : [],
    needs: retired.map((node) => ({ facts: [REMOVAL], node, ifMissing: 'member-stays' })),
  };
};
