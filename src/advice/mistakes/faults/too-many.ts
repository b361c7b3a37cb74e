/** One at a time: a play without `serial`, a large batch, background jobs or a list of steps takes too many nodes at once. */
import { interruptsMember, isMemberHost } from '../../../engine/judge/facts/ignored-checks.js';
import { stopsPods, upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { hasTrait } from '../../../model/actions.js';
import { sumOf } from '../../../model/collections.js';
import { restoresEtcd } from '../../../model/effects.js';
import { findNode, isControlPlane } from '../../../model/inventory.js';
import { isBalancerMachine } from '../../../model/machines.js';
import { TOO_MANY } from '../../../model/mistake-rules.js';
import { type Place, placeOf, samePlace } from '../../../model/place.js';
import { actionsOf, type EachStep, type Step } from '../../../model/plan.js';
import { inLoop, inOrder, withBatchOfOne } from '../../catalogue/node-order.js';
import { errorOf, loopAround, type Stakes, type Suspect, warningOf } from '../suspect.js';
import { type Fault, isStoppedForRestore, type Visit } from '../unrolled/visits.js';
import { disrupts, isServer, type Turn } from '../unrolled/turns.js';
import type { Describe } from './found.js';
import { leavesHeld } from './undo.js';

/** The nodes that are out of service together with those of the work, and the text that makes it so. */
interface Batch {
  readonly nodes: readonly string[];
  readonly step: Step;
  readonly place: Place;
  readonly restructure: NonNullable<Suspect['restructure']>;
}

const nodesOf = (turns: readonly Turn[]): string[] => [...new Set(turns.flatMap(({ nodes }) => nodes))];

function concurrentBatch({ plan, turns, work }: Visit): Batch | undefined {
  const nodesIn = (group: Step): string[] => nodesOf(turns.filter(({ groups, step }) => groups.includes(group) && disrupts(step)));
  const step = work.groups.findLast((group) => group.kind === 'parallel' && !group.unwritten && nodesIn(group).length > work.nodes.length);
  const loop = step && loopAround(plan, work);
  return step && { nodes: nodesIn(step), step, place: loop?.isPlay ? loop.batchPlace : placeOf(step), restructure: inOrder(step) };
}

/** A loop that only prepares its hosts leaves all of them out of service for a later one. */
function preparedBatch({ plan, turns, turnsOn, work }: Visit, each: EachStep): Batch | undefined {
  const isLaterWork = ({ groups, step, index }: Turn): boolean =>
    index > work.index && !groups.includes(each) && (disrupts(step) || step.operation === 'start');
  if (!leavesHeld(actionsOf(each.steps)) || !turnsOn(work.nodes[0]!).some(isLaterWork)) return undefined;
  const nodes = nodesOf(turns.filter(({ step }) => step === work.step));
  return { nodes, step: each, place: loopAround(plan, work)?.batchPlace ?? placeOf(each), restructure: inLoop(each) };
}

function batchOf(visit: Visit): Batch | undefined {
  const { plan, work } = visit;
  const { step, nodes, groups } = work;
  const concurrent = concurrentBatch(visit);
  if (concurrent) return concurrent;
  const each = step.nodes ? undefined : groups.findLast((group): group is EachStep => group.kind === 'each');
  if (nodes.length === 1) return each && preparedBatch(visit, each);
  const loop = loopAround(plan, work);
  const ofPlay = loop?.isPlay ? loop.batchPlace : undefined;
  if (each) return { nodes, step: each, place: ofPlay ?? placeOf(each, 'batch'), restructure: withBatchOfOne(each) };
  return { nodes, step, place: ofPlay ?? placeOf(step, step.batch && !plan.outline ? 'batch' : 'nodes'), restructure: inLoop(step) };
}

/** Nodes that never come back are being retired. Those that are shut down together are meant to be, unless a play has no `serial`. A restore of etcd needs all members stopped. */
function areMaintained({ plan, turnsOn, work }: Visit, lacksSerial: boolean): boolean {
  const returns = ({ step: { action } }: Turn): boolean => hasTrait(action, 'bootsHost') || hasTrait(action, 'hostReturns');
  const leaves = ({ step: { action } }: Turn): boolean => hasTrait(action, 'stopsHost') && !hasTrait(action, 'hostReturns');
  const own = turnsOn(work.nodes[0]!).filter(({ index }) => index >= work.index);
  if (actionsOf(plan.steps).some(restoresEtcd)) return false;
  if (own.some(leaves)) return lacksSerial && own.some(returns);
  return work.step.action !== 'drain' || own.some(({ step }) => hasTrait(step.action, 'mayBreakNode') || step.action === 'uncordon');
}

function stakesOf(visit: Visit, { nodes }: Batch, lacksSerial: boolean): Stakes {
  const { inventory, work } = visit;
  const { step } = work;
  if (!areMaintained(visit, lacksSerial)) return { reach: 'some' };
  const members = nodes.filter((node) => isMemberHost(inventory, node));
  const workers = nodes.filter((node) => findNode(inventory, node) && !isServer(inventory, node));
  const allWorkers = sumOf(inventory.nodes, (node) => (isControlPlane(node) ? 0 : (node.count ?? 1)));
  const allNodes = sumOf(inventory.nodes, ({ count = 1 }) => count);
  const takesPods = stopsPods(work) || step.action === 'drain';
  const stopsHost = step.action === 'run' && stopsPods(work);
  const stopsMember = stopsHost || interruptsMember(step) || step.component === 'control-plane' || step.component === 'kubernetes';
  const takesMembers = members.length > 1 && stopsMember;
  const takesWorkers = takesPods && workers.length > 0 && (workers.length === allWorkers || nodes.length === allNodes);
  if (takesMembers && takesWorkers) return errorOf('any', 'the API server and every application are down until the nodes return');
  const balancers = nodes.filter((node) => isBalancerMachine(inventory, node));
  if (balancers.length > 1) return errorOf('any', 'the API cannot be reached until a load balancer returns');
  if (takesMembers) return errorOf('any', 'the API server is unavailable until these nodes return');
  if (takesWorkers) return errorOf('any', 'the pods of every application have no node to run on');
  if (lacksSerial && takesPods && workers.length > 0) return errorOf('any', 'all replicas of an application can be down together');
  const isWholeRole = lacksSerial || workers.length === allWorkers;
  return isWholeRole && upgradesKubelet(step) ? warningOf('typical', 'an upgrade that fails breaks all of them') : { reach: 'some' };
}

function tooLarge(batch: Batch, visit: Visit): Fault | undefined {
  const { nodes, step, place, restructure } = batch;
  if (nodes.length < 2 || isStoppedForRestore(visit)) return undefined;
  const loop = loopAround(visit.plan, visit.work);
  const lacksSerial = loop?.isPlay === true && samePlace(loop.place, loop.batchPlace);
  const fault = `takes ${lacksSerial ? 'all hosts of its play' : `${nodes.length} nodes`} out of service at once`;
  const message = lacksSerial ? 'this play has no serial, so it takes all its hosts out of service at once' : `this ${fault}`;
  const repair = 'finish one node before the next';
  return { rule: TOO_MANY, step, place, message, fault, repair, restructure, ...stakesOf(visit, batch, lacksSerial) };
}

export const describeTooMany: Describe = (visit) => {
  const { step, nodes, groups } = visit.work;
  // The nodes behind one switch lose the network together, and a platform chooses the size of its own batches.
  const isMeant = step.action === 'disconnect' || groups.some(({ kind, unwritten }) => kind === 'each' && unwritten);
  const batch = nodes.length > 0 && disrupts(step) && !isMeant ? batchOf(visit) : undefined;
  return batch && tooLarge(batch, visit);
};
