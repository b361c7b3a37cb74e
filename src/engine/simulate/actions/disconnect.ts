/** A network cut. To the rest of the cluster, a host stops abruptly. On the host itself, nothing stops or restarts. */
import { exactDuration } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { hostCause, resolvePendingApiserverStarts } from '../control-plane/apiserver.js';
import type { World } from '../engine/world.js';
import { describeStop, type HostStop } from '../nodes/machines.js';
import { reportCutNodes } from '../nodes/network-cuts.js';
import { scheduleRejoinCheck } from './etcd.js';
import type { ActionHandler } from './handler.js';
import { assumeBalancedEndpoint } from './hosts.js';

/** Returns the function that connects the host again. */
function cutHost(world: World, host: string, step: ActionStep, cut: HostStop, duration: number): () => void {
  const { machines, rotation, etcd, connections, nodeState } = world;
  const { host: facts, halted } = machines.get(host)!;
  const isVoting = etcd?.members().includes(host) && !(halted && etcd.out().includes(host));
  if (facts.controlPlane) {
    resolvePendingApiserverStarts(world, host, step);
    assumeBalancedEndpoint(world, cut);
    world.leaders.lost(cut.place);
  }
  machines.stop(host, cut, exactDuration(duration));
  rotation.memberStopped(host, false);
  rotation.instanceStopped(host, cut);
  if (isVoting)
    etcd?.memberStopped(host, hostCause(world, step, host, `${describeStop(host, cut)} with its etcd member`, `etcd loses ${host}`));
  connections.lose(host, cut);
  if (!step.observed) nodeState.hostStopped(host, cut, world.grace);

  return () => {
    machines.ready(host);
    if (machines.get(host)?.serving) rotation.memberServing(host);
    rotation.instanceReturned(host, undefined);
    if (isVoting) etcd?.hostReady(host);
    scheduleRejoinCheck(world);
    connections.retry();
    nodeState.hostReady(host);
  };
}

/** A host that is down stays down. */
export const disconnect: ActionHandler = {
  begin(world, step, batch, { id, duration, once = duration }) {
    const { clock, machines, nodeState, downNodes } = world;
    const cut: HostStop = {
      at: clock.now,
      abrupt: true,
      step: id,
      place: placeOf(step, 'action'),
      gone: false,
      cutUntil: clock.now + once,
    };
    const hosts = batch.hosts.filter((host) => machines.get(host)?.up);
    nodeState.setGroupNodesDown(batch, true);
    const reconnections = hosts.map((host) => cutHost(world, host, step, cut, once));
    nodeState.groupNodesStopped(batch, () => cut, world.grace, once);
    downNodes.stop(batch, step, id, clock.now, once * batch.rounds, nodeState.isBatchDrained(batch), false);
    reportCutNodes(world, { ...batch, hosts }, cut, { once, duration });
    return () => {
      downNodes.endStep(id);
      nodeState.setGroupNodesDown(batch, false);
      for (const reconnect of reconnections) reconnect();
    };
  },
};
