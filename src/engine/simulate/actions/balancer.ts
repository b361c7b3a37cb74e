import { runsAs } from '../../../kubernetes/balancers/vendors.js';
import { describeDuration } from '../../../model/duration.js';
import type { Inventory, LoadBalancer } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Batch } from '../plan/batches.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';

/**
 * The load balancers and member hosts that a step targets. The defaults are all API load balancers and the hosts of the batch. `hosts` is
 * undefined if the step names neither a member nor nodes.
 */
export function targetsOf(
  world: World,
  step: ActionStep,
  batch: Batch,
): { names: readonly string[]; hosts: readonly string[] | undefined } {
  const names = step.loadBalancer === undefined ? world.rotation.balancers().map((balancer) => balancer.name) : [step.loadBalancer];
  if (step.member === undefined) return { names, hosts: batch.count === 0 ? undefined : batch.hosts };
  const members = world.inventory().loadBalancers.flatMap((balancer) => balancer.members ?? []);
  const member = members.find((entry) => entry.node === step.member || entry.name === step.member || entry.address === step.member);
  return { names, hosts: [member?.node ?? step.member] };
}

/**
 * Enables or disables a pool member. F5 (by secondary sources) and nginx (inferred) keep its established connections. Other load balancers
 * close them, at once or after a delay.
 */
export const lbMember: ActionHandler = {
  begin(world, step, batch, { id }) {
    const { names, hosts = [] } = targetsOf(world, step, batch);
    if (step.operation === undefined) return undefined;
    if (step.operation === 'enable') addMembers(world, step, names, hosts);
    for (const host of hosts) {
      const causeOn = (name: string): Cause => ({
        at: world.clock.now,
        event: `${id} disables ${host} on ${name}`,
        nodes: [host],
        label: `disables ${host} on ${name}`,
        place: placeOf(step, 'operation'),
      });
      for (const name of names) {
        world.rotation.administer(name, host, step.operation, causeOn(name));
        closeMemberConnections(world, step, name, host);
      }
      // A worker is in no pool of the API, so a step that names no load balancer means its other pools.
      const isForAll = step.loadBalancer === undefined && !world.population.hosts.get(host)?.controlPlane;
      for (const { balancer, administer } of world.entrances)
        if (isForAll || balancer.name === step.loadBalancer) administer(host, step.operation, causeOn(balancer.name));
    }
    return undefined;
  },
};

/** Adds new control-plane nodes to the member lists that lack them. */
function addMembers(world: World, step: ActionStep, names: readonly string[], hosts: readonly string[]): void {
  const inventory = world.inventory();
  const loadBalancers = inventory.loadBalancers.map((balancer): LoadBalancer => {
    const { name, members } = balancer;
    const fresh = hosts.filter(
      (host) => names.includes(name) && world.population.hosts.get(host)?.joins && !members?.some(({ node }) => node === host),
    );
    if (fresh.length === 0 || !members) return balancer;
    return { ...balancer, members: [...members, ...fresh.map((node) => ({ node, at: placeOf(step, 'member') }))] };
  });
  if (loadBalancers.some((balancer, index) => balancer !== inventory.loadBalancers[index]))
    reloadBalancerSettings(world, { ...inventory, loadBalancers });
}

/** Reloads the load balancers' settings. Those that clients can no longer reach stay unreachable. */
export function reloadBalancerSettings(world: World, inventory: Inventory): void {
  const closed = world.rotation.balancers().flatMap(({ name, closedBy }) => (closedBy ? [[name, closedBy] as const] : []));
  world.reconfigure(inventory, new Map(closed));
}

/** Closes the connections of a disabled member, if the load balancer does that and the member is not enabled again first. */
function closeMemberConnections(world: World, step: ActionStep, name: string, host: string): void {
  const balancer = world.rotation.named(name);
  const ends = balancer?.traits.closesOnDisable;
  if (!ends?.operations.includes(step.operation!)) return;
  const cut = () => {
    if (world.rotation.named(name)?.inRotation(host)) return;
    const later = ends.after > 0 ? ` ${describeDuration(ends.after)} after ${step.id}` : ` at ${step.id}`;
    world.connections.cut(name, host, {
      at: world.clock.now,
      event: `${name} closes the connections to ${host}${later}`,
      nodes: [host],
      label: ends.after > 0 ? `closes its connections ${describeDuration(ends.after)} later` : 'closes its connections here',
      place: placeOf(step, 'operation'),
    });
  };
  if (ends.after === 0) cut();
  else world.clock.schedule(world.clock.now + ends.after, EVENT_RANK.network, cut);
}

export const lbConnections: ActionHandler = {
  begin(world, step, batch, { id }) {
    const { names, hosts = [undefined] } = targetsOf(world, step, batch);
    for (const host of hosts)
      for (const name of names)
        world.connections.cut(name, host, {
          at: world.clock.now,
          event: `${id} deletes the connections of ${host ?? name}`,
          nodes: host === undefined ? [] : [host],
          label: 'closes the connections here',
          place: placeOf(step, 'action'),
        });
    return undefined;
  },
};

/** If the inventory lists no second instance, both cases are explored. */
function hasStandby(world: World, name: string): boolean {
  const balancer = world.inventory().loadBalancers.find((one) => one.name === name);
  if (!balancer || runsAs(balancer.vendor) === 'managed' || world.rotation.instancesOf([name]).length > 1) return true;
  return (
    world.choices.fact({
      key: `standby ${name}`,
      options: ['it has one, which takes over immediately', 'it has none'],
      what: `whether ${name} has a standby`,
      clauses: [`${name} has a standby`, `${name} has no standby`],
      place: placeOf(balancer, 'hosts'),
    }) === 0
  );
}

/** The standby does not know the open connections unless they are mirrored. A client finds out when its next packet gets an RST. */
export const failover: ActionHandler = {
  begin(world, step, batch, { id }) {
    const stop = { at: world.clock.now, abrupt: step.mode === 'abrupt', step: id, place: placeOf(step, 'action'), gone: false };
    for (const name of targetsOf(world, step, batch).names)
      if (hasStandby(world, name)) world.rotation.failOver(name, stop, step.to);
      else
        for (const unit of world.rotation.instancesOf([name]))
          world.rotation.instanceStopped(unit, { ...stop, process: 'the active machine' });
    return undefined;
  },
};
