import { balancersUsingService, isBalancer } from '../../../kubernetes/balancers/vendors.js';
import { CONTROLLERS, distributionOn, isDocker, isRuntime, isSameService } from '../../../kubernetes/platforms/components.js';
import { hasTrait } from '../../../model/actions.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { EVERY_NODE } from '../../../model/targets.js';
import { platformOfService } from '../../../kubernetes/platforms/detect.js';
import { hangApiserver, hostCause, shutdownDelay, startApiserver, stopApiserver } from '../control-plane/apiserver.js';
import { noteEtcdReturn } from '../control-plane/etcd-return.js';
import type { NodeClass } from '../nodes/population.js';
import { kubeletTraits } from '../connections/clients/kubelet.js';
import { kubeProxyTraits } from '../connections/clients/kube-proxy.js';
import type { ClientTraits } from '../connections/clients/traits.js';
import { EVENT_RANK } from '../engine/clock.js';
import { APISERVER_REPLACEMENT_TIME, DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';
import type { ClientSelection } from '../connections/connections.js';
import { type Batch, batchesOf, clientsOfBatch } from '../plan/batches.js';
import type { World } from '../engine/world.js';
import { restartDocker, restartContainerRuntime, stopContainers } from './container-runtime.js';
import type { ActionExecution, ActionHandler } from './handler.js';
import { scheduleRejoinCheck } from './etcd.js';
import { keepProcessStopped, type Nodes, type ProcessStart, startPerNode, startStoppedProcess } from './stopped-processes.js';
import { reconnectRestartedNodes } from './hosts.js';
import { rollout } from './pods.js';
import { resetPodReadiness } from './readiness-reset.js';
import { stopKubelets } from './stop-kubelets.js';

/** A step without nodes applies to every instance of its component. */
const isEverywhere = (step: ActionStep, batch: Batch): boolean => step.nodes === undefined && batch.count === 0;

const targetedBatch = (world: World, step: ActionStep, batch: Batch): Batch =>
  isEverywhere(step, batch) ? (batchesOf(world.inventory(), world.population, EVERY_NODE, undefined)[0] ?? batch) : batch;

export const targetedClients = (world: World, step: ActionStep, batch: Batch): ClientSelection =>
  clientsOfBatch(world.population, targetedBatch(world, step, batch));

const isFullySelected = (nodeClass: NodeClass, selection: ClientSelection): boolean =>
  nodeClass.host !== undefined ? selection.hosts.has(nodeClass.host) : (selection.classes.get(nodeClass.id) ?? 0) >= nodeClass.count;
/** The selected hosts that run an etcd member, or the control-plane hosts among them if etcd is unknown. */
export const etcdHostsIn = (world: World, selection: ClientSelection): string[] =>
  world.etcd?.members().filter((host) => selection.hosts.has(host)) ?? controlPlaneOf(world, selection);
export const controlPlaneOf = (world: World, selection: ClientSelection): string[] =>
  [...selection.hosts].filter((host) => world.population.hosts.get(host)?.controlPlane);

function among(hosts: readonly string[], nodes: Nodes): string[] {
  const names = new Set(nodes.hosts);
  return hosts.filter((host) => names.has(host));
}

type NodeComponent = 'kubelet' | 'kube-proxy';

/** Restarts or replaces one component on some hosts or nodes. This also starts it where an earlier step has stopped it. */
export function restartComponent(component: string | undefined): ActionHandler {
  return {
    begin(world, step, batch, execution) {
      const finish = interruptComponent(component).begin(world, step, batch, execution);
      const isStopped = world.stoppedProcesses.some((stopped) => isSameService(stopped.component, component));
      if (!isStopped || step.operation === 'stop' || typeof finish !== 'function') return finish;
      return () => {
        startStoppedProcess(world, component, batch, step);
        finish();
      };
    },
  };
}

function interruptComponent(component: string | undefined): ActionHandler {
  return {
    begin(world, step, batch, execution) {
      const selection = targetedClients(world, step, batch);
      if (component === 'coredns' || component === 'kube-dns') return rollout.begin(world, step, batch, execution);
      if (component === 'kubelet') {
        const start = stopKubelets(world, step, targetedBatch(world, step, batch), Math.max(1, batch.rounds), execution);
        return startPerNode(targetedBatch(world, step, batch), (started) => {
          start(started);
          for (const host of started.hosts) world.recoveredHosts.add(host);
          restartNodeComponent(world, component, clientsOfBatch(world.population, started), step);
          resetPodReadiness(world, step, { ...batch, hosts: among(batch.hosts, started) });
        });
      }
      if (step.stopsContainers) return stopContainers(world, step, targetedBatch(world, step, batch), execution);
      if (isDocker(component)) return restartDocker.begin(world, step, targetedBatch(world, step, batch), execution);
      if (isRuntime(component)) return restartContainerRuntime.begin(world, step, targetedBatch(world, step, batch), execution);
      if (component === 'kube-proxy') return () => restartNodeComponent(world, component, selection, step);
      const other = `client/${component ?? ''}` as const;
      if (world.population.classes.some((nodeClass) => nodeClass.others.some(({ client }) => client.component === other)))
        return () => world.connections.restart(other, selection, reconnectRestartedNodes(world, step));
      const control = controlPlaneOf(world, selection);
      if (component === 'kube-apiserver') {
        for (const host of control) stopApiserver(world, host, step, execution.id, execution.duration);
        return startPerNode(targetedBatch(world, step, batch), (started) => {
          for (const host of among(control, started)) scheduleProcessStart(world, host);
        });
      }
      if (CONTROLLERS.includes(component ?? '')) {
        if (control.length > 0) world.leaders.lost(placeOf(step, 'component'));
        return startPerNode(targetedBatch(world, step, batch), () => undefined);
      }
      if (component !== undefined && isBalancer(component)) return stopBalancer(world, step, component, batch, selection, execution.id);
      const on = distributionOn(component);
      if (on !== undefined) return restartDistribution(world, step, on, targetedBatch(world, step, batch), batch, execution);
      if (component === 'etcd') {
        const members = etcdHostsIn(world, selection);
        for (const host of members) stopEtcdMember(world, host, step);
        return () => {
          // A member may have been added or removed while its process was stopped.
          for (const host of etcdHostsIn(world, selection)) {
            if (step.installer === undefined) noteEtcdReturn(world, host);
            startEtcdMember(world, host);
          }
        };
      }
      if (component !== undefined) assumeHarmless(world, step, component);
      return undefined;
    },
  };
}

/** Stops a process of load balancers. A step without nodes stops it on all their instances. */
function stopBalancer(
  world: World,
  step: ActionStep,
  component: string,
  batch: Batch,
  selection: ClientSelection,
  id: string,
): ProcessStart {
  const { clock, machines, rotation } = world;
  const stop = { at: clock.now, abrupt: false, step: id, place: placeOf(step, 'action'), gone: false, process: component };
  const balancers = balancersUsingService(component, world.inventory().loadBalancers).map(({ name }) => name);
  const hosts = isEverywhere(step, batch) ? rotation.instancesOf(balancers) : [...selection.hosts];
  for (const host of hosts) rotation.instanceStopped(host, stop);

  function startOn(nodes: Nodes, by?: ActionStep): void {
    const start = (): void => {
      for (const host of among(hosts, nodes)) rotation.instanceReturned(host, component, by);
    };
    // An instance whose host is about to reboot must not reclaim the virtual IP first.
    if (by && hasTrait(by.action, 'stopsHost')) clock.schedule(clock.now, EVENT_RANK.plan, start);
    else start();
  }

  const all = { hosts, classes: batch.classes };
  const areMachines = hosts.length > 0 && hosts.every((host) => machines.get(host));
  return areMachines ? Object.assign(startPerNode(all, startOn), { nodes: all }) : (by) => startOn(all, by);
}

/** Reports that the effects of stopping an unmodelled component are not simulated. */
const assumeHarmless = (world: World, step: ActionStep, component: string): void =>
  world.assume({
    fact: `what stops working while ${component} is down at ${step.id}`,
    assumed: 'no simulated effect',
    why: 'the simulation covers only the control plane, kubelet, kube-proxy, DNS, load balancers and the clients in the inventory',
    place: placeOf(step, 'component'),
  });

/** Whether kube-apiserver and etcd keep running while a distribution's service is down. A start replaces them only if they have changed. */
function keepsStaticPods({ choices }: World, step: ActionStep): boolean {
  if (!platformOfService(step.component)?.keepsStaticPods || step.action !== 'restart') return false;
  return (
    step.operation === 'stop' ||
    choices.fact({
      key: `static pods ${step.id}`,
      options: ['they keep running', 'they are replaced'],
      what: `what happens to the API servers and etcd at ${step.id}`,
      clauses: [`the API servers and etcd keep running at ${step.id}`, `the API servers and etcd are replaced at ${step.id}`],
      place: placeOf(step, 'component'),
    }) === 0
  );
}

/** Restarts a k3s or RKE2 service with all components that it embeds. Containers keep running (https://docs.k3s.io/upgrades/killall). */
function restartDistribution(
  world: World,
  step: ActionStep,
  on: 'servers' | 'agents' | 'both',
  targeted: Batch,
  batch: Batch,
  execution: { readonly duration: number; readonly id: string },
): () => void {
  const { hosts, classes } = targeted;
  const isServer = (host: string) => world.population.hosts.get(host)?.controlPlane === true;
  const reached = on === 'agents' ? [] : hosts.filter(isServer);
  const servers = reached.length > 0 && keepsStaticPods(world, step) ? [] : reached;
  const nodes = {
    hosts: hosts.filter((host) => (isServer(host) ? on !== 'agents' : on !== 'servers')),
    classes: on === 'servers' ? new Map<string, number>() : classes,
  };
  const selection = clientsOfBatch(world.population, nodes);
  const startKubelets = stopKubelets(world, step, { ...targeted, ...nodes }, Math.max(1, batch.rounds), execution);
  const members = etcdHostsIn(world, { ...selection, hosts: new Set(servers) });
  for (const host of members)
    world.etcd?.memberStopped(host, {
      ...hostCause(world, step, host, `${step.component} on ${host} stops, which stops its etcd member`, `etcd stops on ${host}`),
      code: 'etcd-stopped',
    });
  for (const host of servers) stopApiserver(world, host, step, execution.id, execution.duration);
  if (servers.length > 0) world.leaders.lost(placeOf(step, 'component'));
  return startPerNode(nodes, (some) => {
    const started = { hosts: among(nodes.hosts, some), classes: on === 'servers' ? nodes.classes : some.classes };
    const clients = clientsOfBatch(world.population, started);
    const rejoining = among(members, started);
    for (const host of rejoining) world.etcd?.hostReady(host);
    if (rejoining.length > 0) scheduleRejoinCheck(world);
    for (const host of among(servers, started)) scheduleProcessStart(world, host);
    startKubelets(started);
    for (const host of started.hosts) world.recoveredHosts.add(host);
    restartNodeComponent(world, 'kube-proxy', clients, step);
    restartNodeComponent(world, 'kubelet', clients, step);
    resetPodReadiness(world, step, { ...batch, hosts: among(batch.hosts, started) });
  });
}

/** Restarts the kubelet or kube-proxy, in the new version if the step is an upgrade. */
export function restartNodeComponent(world: World, component: NodeComponent, selection: ClientSelection, step: ActionStep): void {
  if (step.action === 'upgrade' && step.to !== undefined) upgradeClients(world, component, selection, step);
  world.connections.restart(component, selection, reconnectRestartedNodes(world, step));
  if (component === 'kubelet') world.kubeletsRestarted(selection, reconnectRestartedNodes(world, step)(component));
}

/** Starts kube-apiserver after all other events of this instant, so that it stays down if the next step stops its host right away. */
export function scheduleProcessStart(world: World, host: string): void {
  const { clock, machines } = world;
  const halted = machines.get(host)?.halted;
  clock.schedule(clock.now, EVENT_RANK.late, () => {
    const machine = machines.get(host);
    if (machine?.up && machine.halted === halted) startApiserver(world, host);
  });
}

/** With stacked etcd, the local API server hangs while its member is down. */
export function stopEtcdMember(world: World, host: string, step: ActionStep): void {
  world.etcd?.memberStopped(host, {
    ...hostCause(world, step, host, `etcd on ${host} stops`, `etcd stops on ${host}`),
    code: 'etcd-stopped',
  });
  if (world.etcd?.stacked) hangApiserver(world, host, step, 'stops');
}

export function startEtcdMember(world: World, host: string): void {
  world.etcd?.hostReady(host);
  scheduleRejoinCheck(world);
  const isStopped = world.stoppedProcesses.some(({ component, hosts }) => component === 'kube-apiserver' && hosts.has(host));
  if (world.etcd?.stacked && !isStopped) startApiserver(world, host);
}

/** Sets the client version of the fully upgraded classes. A partly upgraded class keeps its old version, as the worse case. */
function upgradeClients(world: World, component: NodeComponent, selection: ClientSelection, step: ActionStep): void {
  const whole = world.population.classes.filter((nodeClass) => isFullySelected(nodeClass, selection));
  const traits = (nodeClass: NodeClass): ClientTraits => {
    const node = { ...nodeClass.example, [component === 'kubelet' ? 'kubeletVersion' : 'kubeProxyVersion']: step.to! };
    const upgraded = component === 'kubelet' ? kubeletTraits(node, world.inventory()) : kubeProxyTraits(node, world.inventory());
    return { ...upgraded, place: placeOf(step, 'to') };
  };
  world.upgrade(
    component,
    whole.map((nodeClass) => nodeClass.id),
    traits,
  );
}

export const restart: ActionHandler = {
  /** An API server cannot start until the old process has served out its shutdown delay. */
  lasts(world, step, { hosts }) {
    if (step.component !== 'kube-apiserver' || step.operation === 'stop') return undefined;
    const estimate = step.async ? APISERVER_REPLACEMENT_TIME : DEFAULT_ACTION_DURATIONS.restart;
    if (step.operation !== 'start') return estimate;
    const stopping = world.stoppedProcesses.filter(({ component }) => component === step.component);
    if (!hosts.some((host) => world.machines.get(host)?.serving && stopping.some((one) => one.hosts.has(host)))) return estimate;
    const delay = shutdownDelay(world, step);
    const { least, likely, most } = estimate;
    return { least: least + delay, likely: likely + delay, most: most + delay };
  },
  begin(world, step, batch, execution) {
    if (!step.together) return operate(world, step, batch, execution);
    const ends = step.together.map((component) => operate(world, { ...step, component }, batch, execution));
    return () => {
      for (const end of ends.toReversed()) if (typeof end === 'function') end();
    };
  },
};

function operate(world: World, step: ActionStep, batch: Batch, execution: ActionExecution): ReturnType<ActionHandler['begin']> {
  const { component, operation } = step;
  const mayReplaceStaticPods = platformOfService(component)?.keepsStaticPods === true;
  if (operation === 'start' && !mayReplaceStaticPods) return () => startStoppedProcess(world, component, batch, step);
  const timing = operation === 'stop' ? { ...execution, duration: Number.POSITIVE_INFINITY } : execution;
  const stopped = restartComponent(component).begin(world, step, batch, timing);
  if (operation !== 'stop' || typeof stopped !== 'function') return stopped;
  const { on, nodes = on ? targetedBatch(world, step, batch) : batch }: ProcessStart = stopped;
  keepProcessStopped(world, step, execution.id, nodes, stopped);
  return undefined;
}
