import { runsAs } from '../../../kubernetes/balancers/vendors.js';
import type { Inventory, LoadBalancer } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { withoutItems } from '../engine/lists.js';
import type { Balancer, BalancerState, HaInstances, InstanceEvents } from './balancers.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Population } from '../nodes/population.js';
import type { Clock } from '../engine/clock.js';
import type { HostStop, Machines } from '../nodes/machines.js';
import { Configurations } from './configurations.js';
import { closedPortPeer, isBalancerRelocated, createHaInstances } from './ha-instances.js';
import { instanceNames } from './instance-names.js';
import type { Rotation, RotationContext, RotationListener } from './rotation.js';
import { balancersOf, followsControlPlane } from './build-balancers.js';
import { apiPortOf } from './direct-virtual-ips.js';
import { withLeaseEndpoint } from './lease-endpoint.js';
import { ownEndpointsOf } from './own-endpoints.js';
import { stopsProxy } from './instance-stops.js';
import { createDirectVrrp } from './vrrp/direct.js';
import { createProxiedVrrp, isBehindVrrp } from './vrrp/proxied.js';
import { healthChecks } from './health-checks.js';

/** The members in rotation whose API server is serving. Queried at every event, so cached until a machine or rotation changes. */
function watchServingMembers(machines: Machines, revision: () => number): (balancer: Balancer) => readonly string[] {
  const known = new Map<Balancer, readonly string[]>();
  let [machinesVersion, cachedRevision] = [-1, -1];
  return (balancer) => {
    if (machinesVersion !== machines.version || cachedRevision !== revision()) {
      known.clear();
      [machinesVersion, cachedRevision] = [machines.version, revision()];
    }
    return known.getOrInsertComputed(balancer, () => {
      const idle = machines.idleOf(balancer.members).map(({ host }) => host.name);
      return withoutItems(balancer.membersInRotation(), idle);
    });
  };
}

export const createBalancerState = (clock: Clock, serves: BalancerState['serves']): BalancerState => ({
  markedDown: new Map(),
  configurations: new Map(),
  clock,
  instances: new Map(),
  unreachable: new Map(),
  versions: new Map(),
  joined: new Map(),
  revision: 0,
  serves,
});

/** Without a balancer, the direct path to the API servers is modelled as one. */
export function createRotation(
  inventory: Inventory,
  population: Population,
  clock: Clock,
  choices: ScenarioChoices,
  machines: Machines,
  listener: RotationListener,
): Rotation {
  const state = createBalancerState(clock, (host) => machines.get(host)?.serving === true);
  const { markedDown, instances, configurations, unreachable } = state;
  let described = inventory.loadBalancers;
  let current = build(inventory);
  let list = [...current.values()].filter(({ own }) => !own);
  let ownPaths = [...current.values()].filter(({ own }) => own);
  // Members that are not serving at the start are already marked down.
  for (const balancer of list)
    for (const host of balancer.members)
      if (machines.get(host)?.serving === false && balancer.checksOf(host).reactionTo('port-closed'))
        markedDown.get(balancer.name)!.add(host);

  const changed = () => {
    rotation.version = ++state.revision;
  };

  /** The connections of outside clients are not simulated, so their load balancers lose none. */
  function connectionsLostAt(name: string): InstanceEvents['lost'] {
    return (stop, peer, closes) => {
      const balancer = current.get(name);
      if (balancer) listener.connectionsLost(balancer, stop, peer, closes);
    };
  }

  function createInstances(balancer: LoadBalancer, members: readonly string[], onChange: () => void): HaInstances {
    const { name } = balancer;
    const names = instanceNames(balancer, population.steps, choices);
    if (!configurations.has(name)) configurations.set(name, new Configurations(balancer, names, () => instances.get(name)?.active?.()));
    if (!isBehindVrrp(balancer, inventory)) return createHaInstances(balancer, members, machines, clock, choices, onChange);
    const onElection = (): void => {
      onChange();
      listener.instanceChanged();
    };
    return createProxiedVrrp(balancer, inventory, { machines, clock, choices }, { changed: onElection, lost: connectionsLostAt(name) });
  }

  function build(from: Inventory): Map<string, Balancer> {
    const onChange = (name: string, members: readonly string[]) => () => {
      changed();
      for (const host of members) listener.markedUp(current.get(name)!, host);
    };
    return balancersOf(from, population, state, {
      ofBalancer(balancer, members) {
        const notify = onChange(balancer.name, members);
        const unit = createInstances(balancer, members, notify);
        const own = runsAs(balancer.vendor) === 'pod' ? ownEndpointsOf(from).find(({ role }) => role === 'balancer') : undefined;
        if (own?.target.kind !== 'node') return unit;
        const released = (stop: HostStop) =>
          listener.connectionsLost(current.get(balancer.name)!, stop, closedPortPeer(balancer.name), false);
        return withLeaseEndpoint(unit, balancer, own, own.target.node, { machines, clock }, { changed: notify, released });
      },
      ofVirtualIp: (name, virtualIp, members) =>
        createDirectVrrp(
          virtualIp,
          apiPortOf(from),
          { machines, clock, choices },
          { changed: onChange(name, members), lost: connectionsLostAt(name) },
        ),
    });
  }

  const named = (name: string) => current.get(name);
  const context: RotationContext = { state, clock, choices, machines, listener, named, balancers: () => list, changed };

  const rotation: { version: number } & Omit<Rotation, 'version'> = {
    version: 0,
    balancers: context.balancers,
    ownPaths: () => ownPaths,
    named,
    servingMembers: watchServingMembers(machines, () => state.revision),
    ...healthChecks(inventory, {
      ...context,
      balancers: () => [...list, ...ownPaths.filter(({ own }) => own?.role === 'pods' || own?.role === 'nodes')],
    }),
    ...instanceEvents(context),
    admit(host, leads) {
      state.joined.set(host, leads);
      if (leads) for (const balancer of described.filter(followsControlPlane)) instances.get(balancer.name)?.admit?.(host);
    },
    changed,
    stateOfEntrance(balancer, serves) {
      const own = { ...createBalancerState(clock, serves), instances, configurations };
      instances.set(
        balancer.name,
        createInstances(balancer, [], () => {
          own.revision++;
        }),
      );
      return own;
    },
    reread(next, closed, by) {
      changed();
      unreachable.clear();
      for (const [name, cause] of closed) unreachable.set(name, cause);
      const relocated = next.loadBalancers.filter((balancer) =>
        described.some((one) => one.name === balancer.name && isBalancerRelocated(one, balancer)),
      );
      for (const { name } of relocated) instances.delete(name);
      for (const balancer of next.loadBalancers) {
        const own = current.get(balancer.name)?.configurations;
        if (own && !described.includes(balancer) && own.inForce.settings !== balancer) own.configure(undefined, () => balancer);
      }
      described = next.loadBalancers;
      current = build(next);
      list = [...current.values()].filter(({ own }) => !own);
      ownPaths = [...current.values()].filter(({ own }) => own);
      for (const { name } of relocated) {
        const balancer = current.get(name);
        if (by && balancer) listener.connectionsLost(balancer, by, closedPortPeer(name), false);
      }
    },
  };
  return rotation;
}

function instanceEvents({
  state: { instances, configurations },
  clock,
  listener,
  named,
}: RotationContext): Pick<Rotation, 'instanceStopped' | 'instanceReturned' | 'instancesOf' | 'spareInstances' | 'failOver'> {
  return {
    instanceStopped(host, stop) {
      for (const [name, unit] of instances) {
        const balancer = named(name);
        const isProcessGone = stop.cutUntil === undefined && stopsProxy(stop);
        if (isProcessGone && unit.hosts.includes(host)) configurations.get(name)?.stopped(host);
        const found = unit.stopped(host, stop);
        if (found) listener.instanceChanged();
        if (balancer && found && !found.mirrored)
          listener.connectionsLost(balancer, stop, found.peer, !stop.abrupt && balancer.traits.closesOnStop);
      }
    },
    instanceReturned(host, process, by) {
      const brought = by && { step: by.id, place: placeOf(by, 'action') };
      for (const [name, unit] of instances) {
        if (!unit.hosts.includes(host)) continue;
        if (process === undefined || stopsProxy({ process })) configurations.get(name)?.started(host);
        const found = unit.returned(host, { process, by: brought });
        listener.instanceChanged();
        const balancer = named(name);
        if (!found || found.mirrored || !balancer) continue;
        const stop: HostStop = { ...found.stop, ...brought, at: clock.now, abrupt: false, returns: host };
        listener.connectionsLost(balancer, stop, found.peer, false);
      }
    },
    instancesOf: (names) => [...new Set(names.flatMap((name) => instances.get(name)?.hosts ?? []))].reverse(),
    spareInstances: (name) => instances.get(name)?.spare(),
    failOver(name, stop, to) {
      const balancer = named(name);
      configurations.get(name)?.failOver(to);
      const found = instances.get(name)?.failOver(to, stop);
      listener.instanceChanged();
      if (balancer && found && !found.mirrored) listener.connectionsLost(balancer, stop, found.peer, false);
    },
  };
}
