import { hasTrait } from '../../../model/actions.js';
import { leavesStaleMembers } from '../../../kubernetes/stale-etcd-members.js';
import { list } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { hostCause, resolvePendingApiserverStarts } from '../control-plane/apiserver.js';
import { isUnknownApiPath, type Population } from '../nodes/population.js';
import { type HostStop, describeStopped } from '../nodes/machines.js';
import { exposeStaticPodDeadlock } from '../control-plane/static-pods.js';
import { estimateRebootDowntime } from '../engine/timing.js';
import type { ClientSelection } from '../connections/connections.js';
import { clientsOfBatch } from '../plan/batches.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';
import { scheduleRejoinCheck } from './etcd.js';
import { startStoppedProcess } from './stopped-processes.js';
import { joinControlPlane, joinFailureReason } from './join.js';
import { keepDisabledUnitsStopped } from './disabled-units.js';
import { makeSchedulable } from './pods.js';
import { completeSurge, surgeKeepsQuorum } from '../drain/surge.js';

/** Whether hosts stop without closing their connections. If the step gives no `mode`, both are explored, with abrupt as the likely one. */
function isAbrupt(world: World, step: ActionStep): boolean {
  if (step.mode !== undefined) return step.mode === 'abrupt';
  return (
    world.choices.fact({
      key: 'mode',
      options: ['abrupt', 'graceful'],
      what: 'the shutdown mode',
      conditions: ['hosts stop abruptly', 'hosts stop gracefully'],
      place: placeOf(step, 'action'),
    }) === 0
  );
}

/** For a step that restarts a process, only that process and its containers stop. */
const hostStopOf = (world: World, step: ActionStep, id: string, gone: boolean): HostStop => ({
  at: world.clock.now,
  abrupt: isAbrupt(world, step),
  step: id,
  place: placeOf(step, step.mode === undefined ? 'action' : 'mode'),
  gone,
  ...((step.pool ?? step.deregisters) && { isDeregistered: true as const }),
  ...(hasTrait(step.action, 'restartsProcess') && { process: step.component! }),
});

/** `downtime`: the time until the host is Ready, if the step starts it again. `gone`: its address is released. */
function stop(world: World, host: string, step: ActionStep, id: string, downtime: number | undefined, gone: boolean): void {
  const machine = world.machines.get(host);
  if (!machine?.up) return;
  const stopped = hostStopOf(world, step, id, gone);
  if (machine.host.controlPlane) {
    resolvePendingApiserverStarts(world, host, step);
    assumeBalancedEndpoint(world, stopped);
  }
  world.machines.stop(host, stopped, downtime === undefined || gone ? undefined : (step.downtime ?? estimateRebootDowntime(downtime)));
  // The host's own clients stop with it, which ends their stale watches. Hosts that share a class are counted when they return.
  if (machine.host.hasOwnClass) world.connections.restart('all', clientsOfHost(world, host), reconnectRestartedNodes(world, step));
  world.rotation.memberStopped(host, !stopped.abrupt);
  world.rotation.instanceStopped(host, stopped);
  world.etcd?.memberStopped(host, {
    at: stopped.at,
    code: 'etcd-stopped',
    event: `${describeStopped(host, stopped)} stops, which stops its etcd member`,
    nodes: [host],
    label: `etcd loses ${host}`,
    place: stopped.place,
  });
  if (machine.host.controlPlane) world.leaders.lost(stopped.place);
  world.connections.lose(host, stopped);
  assumeNoRebalancing(world, host);
  if (!step.observed) world.nodeState.hostStopped(host, stopped, world.grace);
}

const hasUnknownApiPath = memoize(({ classes }: Population) => classes.some(({ balancer }) => isUnknownApiPath(balancer)));

/** Reports the assumption that an undescribed endpoint balances over all API servers. In fact, nodes may know only the one that stops. */
export function assumeBalancedEndpoint(world: World, { place }: HostStop): void {
  // If the plan adds API servers, both cases are explored instead.
  if (!hasUnknownApiPath(world.population) || world.machines.all.some(({ host }) => host.joins)) return;
  world.assume({
    fact: 'how nodes reach the API',
    assumed: 'through an endpoint that routes to every API server',
    why: "no load balancer is specified. If all nodes use one API server's address, stopping it makes them all NotReady. Check with: grep server: /etc/kubernetes/kubelet.conf",
    place,
  });
}

/**
 * Clients stay on the API server that they reconnect to, so those rebooted first collect the most. `--goaway-chance` rebalances them at
 * random (kubernetes#88567).
 */
function assumeNoRebalancing(world: World, host: string): void {
  const { controlPlane } = world.inventory();
  const chance = controlPlane?.apiserver?.flags?.['goaway-chance'];
  if (!world.machines.get(host)?.host.controlPlane || !(Number(chance) > 0)) return;
  world.assume({
    fact: 'how much goaway-chance rebalances connections between two stops',
    assumed: 'not at all: most connections are on the API servers that stopped first',
    why: `${chance} of requests receive a GOAWAY, but the request rate is unknown`,
    place: placeOf(controlPlane!, 'apiserver/flags/goaway-chance'),
  });
}

function ready(world: World, host: string, step: ActionStep): void {
  const machine = world.machines.get(host);
  world.recoveredHosts.add(host);
  if (machine?.up && machine.halted === undefined) return;
  exposeStaticPodDeadlock(world, host);
  world.machines.ready(host);
  if (machine?.host.controlPlane) world.readySince.set(host, world.clock.now);
  world.rotation.memberServing(host);
  if (hasTrait(step.action, 'discardsHost')) world.disabledUnits.delete(host);
  if (!hasTrait(step.action, 'restartsProcess')) keepDisabledUnitsStopped(world, host);
  world.rotation.instanceReturned(host);
  world.etcd?.hostReady(host);
  scheduleRejoinCheck(world);
  world.connections.restart('all', clientsOfHost(world, host), reconnectRestartedNodes(world, step));
  world.connections.retry();
  world.nodeState.hostReady(host);
}

const clientsOfHost = (world: World, host: string): ClientSelection =>
  clientsOfBatch(world.population, { hosts: [host], classes: new Map() });

/** The cause to record when a step restarts an API client. */
export const reconnectRestartedNodes =
  (world: World, step: ActionStep) =>
  (component: string): Cause => ({
    at: world.clock.now,
    event: `${step.id} restarts ${component} on the last of these nodes`,
    label: `${component} restarts here`,
    place: placeOf(step, 'action'),
  });

/** Stops hosts, or all containers on them, and starts them again when the step ends. */
export const stopAndStartHosts = (gone: boolean): ActionHandler => ({
  begin(world, step, batch, { duration, id }) {
    // Processes that an earlier step stopped start with the host, and cause no separate outage meanwhile.
    if (batch.count > 0 && !hasTrait(step.action, 'restartsProcess')) startStoppedProcess(world, undefined, batch, step);
    world.nodeState.setGroupNodesDown(batch, true);
    for (const host of batch.hosts) stop(world, host, step, id, duration, gone);
    world.nodeState.groupNodesStopped(
      batch,
      () => hostStopOf(world, step, id, gone),
      world.grace,
      gone || !Number.isFinite(duration) ? undefined : duration / batch.rounds,
    );
    world.downNodes.stop(batch, step, id, world.clock.now, duration, world.nodeState.isBatchDrained(batch), gone);
    return () => {
      world.downNodes.endStep(id);
      completeSurge(world, step);
      if (gone) makeSchedulable(world, step, batch);
      world.nodeState.setGroupNodesDown(batch, false);
      for (const host of batch.hosts) ready(world, host, step);
      world.kubeletsRestarted(clientsOfBatch(world.population, batch), reconnectRestartedNodes(world, step)('kubelet'));
      if (batch.classes.size > 0)
        world.connections.restart('all', { hosts: new Set(), classes: batch.classes }, reconnectRestartedNodes(world, step));
    };
  },
});

export const reboot: ActionHandler = { ...stopAndStartHosts(false), lasts: ({ before }) => before.rebootDuration };

/** A new machine replaces the host. The old address no longer responds, so connections to it only end by a timeout. */
export const replace: ActionHandler = {
  begin(world, step, batch, execution) {
    if (surgeKeepsQuorum(world, step, batch))
      return () => {
        completeSurge(world, step);
        makeSchedulable(world, step, batch);
      };
    if (batch.hosts.some((host) => world.machines.get(host)?.host.controlPlane))
      world.assume({
        fact: `when load balancers and etcd register the replacement for ${batch.names.join(', ')}`,
        assumed: `when ${step.id} ends`,
        why: 'the plan has no step that registers it',
        place: placeOf(step, 'action'),
      });
    const end = stopAndStartHosts(true).begin(world, step, batch, execution);
    if (leavesStaleMembers(world.inventory()) && !step.keepsEtcdMember)
      for (const host of batch.hosts) world.etcd?.markReplaced(host, stillListed(world, host, step));
    return () => {
      // A host whose member was removed beforehand joins as a new member (kubeadm join).
      if (world.etcd?.stacked)
        for (const host of batch.hosts)
          if (world.population.hosts.get(host)?.controlPlane)
            world.etcd.add(
              host,
              hostCause(world, step, host, `the new ${host} joins etcd but has not caught up yet`, `the new ${host} joins etcd`),
            );
      if (typeof end === 'function') end();
    };
  },
};

const stillListed = (world: World, host: string, step: ActionStep): Cause =>
  hostCause(
    world,
    step,
    host,
    `the etcd member of the old ${host} is not removed and still counts toward quorum`,
    `the etcd member of the old ${host} may still count toward quorum`,
  );

const halt = (gone: boolean): ActionHandler => ({
  begin(world, step, batch, { id }) {
    world.nodeState.addedNodes.leave(batch.newcomers ?? []);
    world.nodeState.setGroupNodesDown(batch, true);
    for (const host of batch.hosts) stop(world, host, step, id, undefined, gone);
    world.nodeState.groupNodesStopped(batch, () => hostStopOf(world, step, id, gone), world.grace, undefined);
    world.downNodes.stop(batch, step, id, world.clock.now, undefined, world.nodeState.isBatchDrained(batch), gone);
    return undefined;
  },
});

export const shutdown: ActionHandler = halt(false);

/** Removes the node and releases its address. Its etcd member counts toward quorum until a step removes it. */
export const remove: ActionHandler = halt(true);

export const start: ActionHandler = {
  begin: (world, step, batch) => () => {
    if (batch.count > 0) startStoppedProcess(world, undefined, batch, step);
    world.downNodes.start(batch.classes);
    world.nodeState.setGroupNodesDown(batch, false);
    for (const host of batch.hosts) ready(world, host, step);
  },
};

/**
 * A node of the inventory joins with its declared properties. Any other is assumed to accept pods. An etcd member that was added for the
 * new machine votes from then on.
 */
export const add: ActionHandler = {
  begin(world, step, batch, execution) {
    const unknown = batch.newcomers ?? [];
    const announced = unknown.filter((name) => world.etcd?.members().includes(name));
    const [take, them, their] = unknown.length > 1 ? ['take', 'them', 'their'] : ['takes', 'it', 'its'];
    if (unknown.length > 0)
      world.assume({
        fact: `what ${list(unknown)} ${take} over once ${step.id} has added ${them}`,
        assumed: `every pod that ${step.newNodes ? 'fits the pool and ' : ''}cannot be scheduled elsewhere; ${announced.length > 0 ? 'no API server' : 'no API server or etcd member'}`,
        why: step.newNodes
          ? 'only the labels, taints, zones and instance type that the plan gives are checked'
          : `${their} labels, taints, zone and size are not in the inventory; for control-plane nodes, set role: control-plane on the step`,
        place: placeOf(step, 'nodes'),
      });
    world.nodeState.addedNodes.expect(unknown, step.newNodes);
    const end = start.begin(world, step, batch, execution);
    const ready = world.clock.now + execution.duration;
    let joined = false;
    return {
      look() {
        if (joined || world.clock.now < ready || joinFailureReason(world, step, batch) !== undefined) return;
        joined = true;
        joinControlPlane(world, step, batch);
        if (typeof end === 'function') end();
        if (unknown.length > 0) world.nodeState.join(unknown);
        for (const name of announced) world.etcd?.hostReady(name);
        if (announced.length > 0) scheduleRejoinCheck(world);
      },
      waitsFor: () => (joined ? undefined : joinFailureReason(world, step, batch)),
      failedAt: () => undefined,
      place: placeOf(step, 'action'),
    };
  },
};
