/** What the simulation leaves out of a network cut. */
import { actionsWith } from '../../../../model/actions.js';
import { declaresStop } from '../../../../model/effects.js';
import { NodeSet } from '../../../../model/node-set.js';
import { type ActionStep, REVIEW_AND_ACCEPT } from '../../../../model/plan.js';
import type { SimulationGap, TimelineStep } from '../../../../model/timeline.js';
import { CUT_SILENCE_MARGIN } from '../../engine/timing.js';
import type { Batch } from '../../plan/batches.js';
import { type Account, gapAt } from './gap.js';

/** The only control-plane node keeps its quorum, so its controllers go on working behind the cut. */
const loneServerGaps: Account = ({ machines, population, before, grace }, step, { hosts }) => {
  const [server, other] = machines.all.filter(({ host }) => host.controlPlane);
  if (!server || other || !hosts.includes(server.host.name) || population.total === 1 || before.etcd?.topology === 'external') return [];
  if ((step.duration?.most ?? 0) + CUT_SILENCE_MARGIN < grace) return [];
  const predicate = `cuts off the only control-plane node: ${server.host.name} may mark all other nodes NotReady and evict their pods, which is not simulated`;
  return [gapAt(step, 'action', 'lone-server-cut', predicate, `shut down ${server.host.name} for that time, or ${REVIEW_AND_ACCEPT}`)];
};

const stoppedProcessGaps: Account = ({ stoppedProcesses }, step, { hosts }) => {
  const host = hosts.find((name) => stoppedProcesses.some((stopped) => stopped.hosts.has(name)));
  if (host === undefined) return [];
  const predicate = `cuts off ${host} while a component is stopped there: the two are not simulated together`;
  return [gapAt(step, 'action', 'cut-while-stopped', predicate, `start the component first, or ${REVIEW_AND_ACCEPT}`)];
};

export const cutGaps: Account = (world, step, batch) => [...loneServerGaps(world, step, batch), ...stoppedProcessGaps(world, step, batch)];

const HOST_ACTIONS = actionsWith('stopsHost', 'bootsHost', 'restartsProcess');

/** A host has one state, so it cannot be cut off while another step stops or starts it. */
export function overlapGaps(step: ActionStep, batch: Batch, running: TimelineStep): SimulationGap[] {
  if (step.action !== 'disconnect' && running.action !== 'disconnect') return [];
  if (![step, running.step].every((one) => HOST_ACTIONS.has(one.action) || declaresStop(one))) return [];
  const busy = new NodeSet(running.parts);
  const areApart = batch.parts.length > 0 && running.parts.length > 0 && !batch.parts.some((part) => busy.hasSome(part));
  if (areApart) return [];
  const predicate = `overlaps ${running.step.id}: a network cut and another step on the same host are not simulated together`;
  return [gapAt(step, 'action', 'overlapping-cut', predicate, 'let the earlier step end first')];
}
