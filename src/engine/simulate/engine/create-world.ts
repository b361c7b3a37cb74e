import type { Inventory } from '../../../model/inventory.js';
import { applySettingsInForce } from '../balancer/administration.js';
import { watchApiAvailability } from '../balancer/api-availability.js';
import { createRunAssumptions } from './run-assumptions.js';
import { assumeEtcdPlacement, assumeUntrackedPods, initiallyDownHosts } from '../nodes/initial-state.js';
import { createDownNodes } from '../nodes/down-nodes.js';
import type { ScenarioChoices } from './choices.js';
import { clientOn, type Population, balancerNamed, type NodeClass } from '../nodes/population.js';
import type { ClientTraits, Component } from '../connections/clients/traits.js';
import { startClock } from './clock.js';
import type { Connections } from '../connections/connections.js';
import { controllersReachApi } from '../control-plane/controllers.js';
import { markDownServingMember } from '../balancer/graceful-mark-down.js';
import { etcdMembers } from '../control-plane/etcd-members.js';
import { defaultToleration, notReadyDelay } from '../nodes/eviction-policy.js';
import { createPossibleImpacts } from './exposures.js';
import { createNodeLabels } from '../nodes/labels.js';
import { watchLeaders } from '../control-plane/leader-election.js';
import { createImpactLedger } from './ledger.js';
import { type Lifecycle, watchLifecycle } from '../nodes/lifecycle-controller.js';
import { createMachines } from '../nodes/machines.js';
import { watchStaleClients } from '../observe/stale-clients.js';
import type { Observer } from '../observe/observer.js';
import { observersOf } from '../observe/observers.js';
import { watchReconnectStorms } from '../observe/reconnect-storms.js';
import { createRunningServices, currentEndpointsView } from '../service/running.js';
import type { StoppedKubelets } from '../nodes/stopped-kubelets.js';
import { isBalancerRelocated } from '../balancer/ha-instances.js';
import { createDependencies } from '../dependencies/dependencies.js';
import { createAdmission } from '../dependencies/admission.js';
import { localImages } from '../dependencies/local-images.js';
import { missingObjects } from '../dependencies/missing-objects.js';
import { createNeeds } from '../dependencies/needs.js';
import { cniEndpoints } from '../dependencies/cni-endpoints.js';
import { createObjectChanges } from '../dependencies/object-changes.js';
import { createLosses } from '../workload/losses.js';
import { createPodLifecycle } from '../workload/create-pod-lifecycle.js';
import { createWorkloads } from '../workload/create-workloads.js';
import type { StoppedProcess } from '../actions/stopped-processes.js';
import { isStoppedEverywhere } from '../control-plane/stopped-controllers.js';
import { queueWrites } from '../control-plane/controller-writes.js';
import { watchZoneHealth } from '../nodes/zone-health.js';
import type { World } from './world.js';
import { createEtcd } from '../control-plane/create-etcd.js';
import { entrancesOf } from '../../../kubernetes/entrances.js';
import { createEntranceRotation } from '../balancer/entrance-rotation.js';
import { createRotation } from '../balancer/create-rotation.js';
import { createConnections } from '../connections/create-connections.js';

/** Builds the cluster as it is before the first step, and connects its parts. */
export function createWorld(inventory: Inventory, population: Population, choices: ScenarioChoices): World {
  const clock = startClock();
  let current = inventory;
  const now = () => current;
  const grace = notReadyDelay(inventory);
  const toleration = defaultToleration(inventory);
  const ledger = createImpactLedger(() => clock.now);
  const versions = trackClientUpgrades(population);
  const { assume, all: assumed } = createRunAssumptions();
  const { expose, all: exposed } = createPossibleImpacts(clock);

  const machines = createMachines(population.hosts, choices);
  const initiallyDown = initiallyDownHosts(population, etcdMembers(inventory, population), choices);
  for (const [host, cause] of initiallyDown) machines.serve(host, cause);
  const rotation = createRotation(inventory, population, clock, choices, machines, {
    markedDown(balancer, host) {
      connections.markedDown(balancer, host);
      if (machines.get(host)?.serving) markDownServingMember(balancer, host, machines, connections, choices, population, clock, expose);
    },
    instanceChanged: () => applySettingsInForce(world),
    markedUp: () => connections.retry(),
    connectionsLost: (balancer, stop, peer, closes) => connections.loseBalancer(balancer, stop, peer, closes),
  });
  const etcd = createEtcd(inventory, population, clock, choices, initiallyDown);
  assumeEtcdPlacement(inventory, population, assume);
  const api = watchApiAvailability(machines, rotation, etcd);
  const leaders = watchLeaders(inventory, clock, choices, [grace, toleration, grace + toleration]);
  const stoppedProcesses: StoppedProcess[] = [];
  const runs = (component: string): boolean => !isStoppedEverywhere(component, stoppedProcesses, machines);
  const hasLeader = (): boolean => runs('kube-controller-manager') && !leaders.isVacant();
  const writes = queueWrites(api.takesWrites, hasLeader, () => runs('kube-scheduler'));
  const downNodes = createDownNodes();
  const stoppedKubelets: StoppedKubelets[] = [];
  const episodes = () => connections.episodes();
  const controllers = controllersReachApi(inventory, api, episodes, choices);
  const failures = { machines, downNodes, stoppedKubelets, episodes };
  const zones = watchZoneHealth(inventory, population, failures, clock, (began) => lifecycle.observedSince(began));
  const canWrite = () => (etcd?.quorum().has ?? true) && controllers();
  const lifecycle: Lifecycle = watchLifecycle(canWrite, zones, leaders, clock, grace, toleration);
  const workloads = createWorkloads(population.workloads, population, now);
  assumeUntrackedPods(inventory, population, assume);
  const labels = createNodeLabels(inventory, population);
  const objects = createObjectChanges(inventory, choices);
  const cluster = { inventory, workloads, services: population.services, machines };
  const needs = createNeeds(cluster, () => clock.now, ledger);
  const toStart = [
    ...missingObjects(population, objects, labels, choices),
    ...localImages({ inventory, machines, choices, isCordoned: (host) => nodeState.isCordoned(host) }, workloads.sets),
    ...needs.toStart,
    ...cniEndpoints(population, rotation, machines),
  ];
  const admission = createAdmission({ inventory, steps: population.steps, objects, choices, assume }, workloads.sets);
  const dependencies = createDependencies(
    now,
    workloads,
    population.services,
    machines,
    clock,
    choices,
    writes,
    assume,
    toStart,
    admission,
  );
  const effects = { dependencies, needs, labels, losses: createLosses({ ...cluster, choices, assume, ledger, objects }) };
  const { pods, nodeState } = createPodLifecycle(
    workloads,
    inventory,
    population,
    machines,
    clock,
    choices,
    writes,
    effects,
    lifecycle,
    assume,
  );
  const services = createRunningServices(population, workloads.sets, choices);
  const parts = { before: inventory, inventory: now, population, rotation, clock, lifecycle, workloads, services, ledger, assume };
  const clients = watchStaleClients(parts, () => connections);
  const busiestApiServer = choices.isLikely ? () => connections.fullest('kubelet') : undefined;
  const reconnects = watchReconnectStorms(population, machines, rotation, clock, now, busiestApiServer, expose);
  const shares = new Map(inventory.loadBalancers.flatMap(({ name, shares: given }) => (given ? [[name, given] as const] : [])));
  const connections: Connections = createConnections(
    population,
    rotation,
    machines,
    clock,
    choices,
    {
      clientOf: versions.clientOf,
      view: () => currentEndpointsView(workloads.sets),
      becameStale: clients.onStale,
      moved: reconnects.moved,
      serves: api.serves,
      recovered: clients.recovered,
    },
    shares,
  );

  let observers: readonly Observer[] = [];
  // One literal: adding properties later gives each world its own hidden class in V8, which deoptimizes the code that uses it.
  const world: World = {
    clock,
    choices,
    population,
    machines,
    rotation,
    entrances: entrancesOf(inventory).map((entrance) =>
      createEntranceRotation(entrance, population, rotation, { clock, choices, machines }),
    ),
    connections,
    etcd,
    leaders,
    lifecycle,
    readySince: new Map(),
    etcdReturnedAt: new Map(),
    backups: [],
    workloads,
    services,
    pods,
    nodeState,
    labels,
    objects,
    downNodes,
    stoppedKubelets,
    recoveredHosts: new Set(),
    stoppedProcesses,
    disabledUnits: new Map(),
    ledger,
    exposures: () => [...clients.kubelets.exposures, ...exposed],
    expose,
    kubeletsRestarted: clients.kubelets.restarted,
    kubeletsCutOff: (who, cause, duration) => clients.kubelets.cutOff(who, cause, duration, (one) => versions.clientOf(one, 'kubelet')),
    grace,
    apiWorks: api.takesWrites,
    apiAnswers: api.answers,
    restarts: new Set(),
    triggeredStops: new Set(),
    busiestApiServer: reconnects.busiest,
    assumed,
    assume,
    inventory: now,
    before: inventory,
    reconfigure(next, closed, by) {
      const before = rotation.balancers().filter(({ name, traits }) => traits.reloads && isBalancerReconfigured(name, current, next));
      current = next;
      workloads.reloadBudgets(next);
      rotation.reread(next, closed, by);
      for (const balancer of before) connections.reloaded(balancer);
      connections.retry();
    },
    upgrade(component, classes, traits) {
      versions.upgrade(component, classes, traits);
      connections.upgraded();
    },
    observe() {
      if (!clock.hasChanged) return;
      writes.flush();
      dependencies.settle(nodeState.addedNodes.isOpen());
      for (let at = 0; at < observers.length; at++) observers[at]!();
    },
  };
  observers = observersOf(world, effects, clients, reconnects);
  return world;
}

/** Whether the settings of a load balancer differ while it stays on the same machines. */
function isBalancerReconfigured(name: string, before: Inventory, after: Inventory): boolean {
  const [old, next] = [balancerNamed(before, name), balancerNamed(after, name)];
  return old !== next && !(old && next && isBalancerRelocated(old, next));
}

/** Tracks how the API clients (kubelet, kube-proxy) of each group of equivalent nodes behave as the plan upgrades them. */
function trackClientUpgrades(population: Population) {
  const upgraded = new Map<string, ClientTraits>();
  const upgrade: World['upgrade'] = (component, classes, traits) => {
    for (const nodeClass of population.classes)
      if (classes.includes(nodeClass.id)) upgraded.set(`${component}|${nodeClass.id}`, traits(nodeClass));
  };
  const clientOf = (nodeClass: NodeClass, component: Component): ClientTraits =>
    (upgraded.size > 0 ? upgraded.get(`${component}|${nodeClass.id}`) : undefined) ?? clientOn(nodeClass, component);
  return { upgrade, clientOf };
}
