import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { nameOfPart, namesOfPart, sizeOfPart } from '../../../model/node-set.js';
import type { SeenClients, SeenEndpoint, State } from '../../../model/state.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { hasTrait } from '../../../model/actions.js';
import { createChoices, LIKELY_SCENARIO, type Scenario } from './choices.js';
import { executeSteps, type PlanExecution } from '../plan/executor.js';
import type { World } from './world.js';
import { buildPopulation } from '../nodes/build-population.js';
import { createWorld } from './create-world.js';
import { describePod } from '../workload/pod-names.js';

/** The nodes that are down at time `at` because of a step. If the step stands for several batches, those of the batch in progress. */
function listStoppedNodes({ parts, nodeCount, from, to, rounds = 1, turn = nodeCount }: TimelineStep, at: number): State['hosts'] {
  const roundDuration = (to - from) / rounds;
  const round = Math.floor((at - from) / roundDuration);
  let [before, left] = [round * turn, turn];
  const names = parts.flatMap((part): string[] => {
    const size = sizeOfPart(part);
    const count = Math.max(0, Math.min(left, size - before));
    const { entry, first } = part;
    const own = first === undefined || count === 0 ? part : { entry, first: first + before, last: first + before + count - 1 };
    before = Math.max(0, before - size);
    left -= count;
    return count === 0 ? [] : count < 3 ? namesOfPart(own) : [nameOfPart(own)];
  });
  return names.map((name) => ({ name, up: false, serving: false, since: from + round * roundDuration }));
}

/** A simulation that advances on demand and keeps its history, so that the cluster's state at any time can be queried. */
export interface SimulationReplay {
  /** The state `at` milliseconds after the start of the plan. The result does not depend on earlier calls. */
  readonly stateAt: (at: number) => State;
  /** Simulates the events of the next point in time, before a query needs them. Returns false once the simulation has ended. */
  readonly advance: () => boolean;
}

export function createReplay(inventory: Inventory, plan: Plan, scenario: Scenario = LIKELY_SCENARIO): SimulationReplay {
  const population = buildPopulation(inventory, plan);
  const world = createWorld(inventory, population, createChoices(scenario));
  const execution = executeSteps(world, plan);
  const { clock, machines } = world;
  const hostNames = machines.all.map(({ host }) => host.name);
  const moments: { readonly state: State; readonly running: readonly TimelineStep[] }[] = [];
  const dnsPods: PodsByAddress = new Map();
  function record(): void {
    world.observe();
    execution.update();
    moments.push({ state: captureState(world, execution, hostNames, dnsPods), running: execution.running() });
  }
  function advance(): boolean {
    if (!clock.step()) return false;
    record();
    return true;
  }
  record();
  return {
    advance,
    stateAt(at) {
      while ((clock.next() ?? Number.POSITIVE_INFINITY) <= at && advance());
      const { state, running } = moments.findLast((moment) => moment.state.at <= at) ?? moments[0]!;
      const groupNodes = running
        .filter(({ action, to }) => hasTrait(action, 'stopsHost') && at < to)
        .flatMap((step) => listStoppedNodes(step, at).filter(({ name }) => machines.get(name) === undefined));
      return { ...state, at, hosts: [...state.hosts, ...groupNodes] };
    },
  };
}

/** The pod that had each address last. It is kept after the pod is gone, because stale clients still use the address. */
type PodsByAddress = Map<string, Pick<SeenEndpoint, 'pod' | 'host'>>;

/** A snapshot of the simulated hosts, load balancers, etcd, DNS and API clients. Omits nodes that are only simulated as a group. */
function captureState(world: World, execution: PlanExecution, hostNames: readonly string[], dnsPods: PodsByAddress): State {
  const { machines, rotation, connections, etcd } = world;
  const { dns } = world.workloads;
  const liveAddresses = new Set((dns?.pods ?? []).filter(({ alive }) => alive).map(({ address }) => address));
  for (const pod of dns?.pods ?? []) dnsPods.set(pod.address, { pod: describePod(pod), ...(pod.host !== undefined && { host: pod.host }) });
  const withLiveness = (addresses: readonly string[]) =>
    addresses.map((address) => ({ address, alive: liveAddresses.has(address), ...dnsPods.get(address) }));
  const quorum = etcd?.quorum();
  const episodes = connections.episodes();
  const components = ['kube-proxy', 'kubelet'] as const;
  return {
    at: world.clock.now,
    steps: execution.running().map(({ id }) => id),
    ended: execution.done(),
    hosts: machines
      .idleOf(hostNames)
      .filter(({ up, host, stop }) => (up ? host.controlPlane : stop !== undefined))
      .map(({ host, up, serving, stop }) => ({ name: host.name, up, serving, ...(stop && { since: stop.at }) })),
    balancers: rotation.balancers().map((balancer) => ({
      name: balancer.name,
      members: balancer.members.map((name) => ({ name, inRotation: balancer.inRotation(name), up: machines.get(name)?.serving ?? false })),
    })),
    ...(etcd && quorum && { etcd: { up: quorum.up, needs: quorum.needs, size: etcd.members().length } }),
    ...(dns && {
      dns: {
        pods: dns.pods.map(({ name, address, host, terminating }) => ({ name, address, terminating, ...(host !== undefined && { host }) })),
        listed: withLiveness(dns.listed()),
      },
    }),
    clients: components.flatMap((component) => {
      const stale = episodes.filter((episode) => episode.component === component);
      const staleByBackend = new Map<string, number>();
      for (const { backend, weight } of stale) staleByBackend.set(backend, (staleByBackend.get(backend) ?? 0) + weight);
      const live = [...connections.shares(component)].flatMap(([backend, all]): SeenClients[] => {
        const nodes = all - (staleByBackend.get(backend) ?? 0);
        if (nodes < 1e-6) return [];
        return [
          {
            component,
            class: {},
            nodes,
            exact: false,
            backend,
            why: [],
            ...(component === 'kube-proxy' && dns && { endpoints: withLiveness(dns.listed()) }),
          },
        ];
      });
      const left = stale.map(
        (episode): SeenClients => ({
          component,
          class: { [component === 'kubelet' ? 'kubeletBackend' : 'kubeProxyBackend']: episode.backend },
          nodes: episode.weight,
          exact: episode.exact,
          backend: episode.backend,
          deafSince: episode.at,
          why: [...episode.causes],
          ...(component === 'kube-proxy' && dns && { endpoints: withLiveness(episode.view.get(dns) ?? []) }),
        }),
      );
      return [...live, ...left];
    }),
  };
}
