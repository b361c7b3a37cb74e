import { clusterGateSettleTime } from '../../../kubernetes/addons/recovery.js';
import { pollsApi } from '../../../model/gate-command.js';
import { placeOf } from '../../../model/place.js';
import { rolloutPace } from '../../../kubernetes/rolling-update.js';
import { memoize } from '../../../model/memoize.js';
import { type ActionStep, actionsOf, type Gate, type Step } from '../../../model/plan.js';
import { definedFields } from '../../../model/values.js';
import { isRollingOut } from '../actions/workload-controller.js';
import { identified, type Worded } from '../../../model/wording.js';
import { isApiserverRestarting } from '../control-plane/background-restarts.js';
import { hostsWithOldProcess } from '../control-plane/old-processes.js';
import { ALL_SERVERS, confirmReconnected } from '../control-plane/etcd-return.js';
import { usesLocalEtcd } from '../control-plane/local-apiserver.js';
import { APISERVER_START_TIME } from '../engine/timing.js';
import type { PodSet } from '../workload/pod-set.js';
import { membersDown, membersDraining, instancesDown } from './balancer-gates.js';
import { type Batch, EMPTY_BATCH } from './batches.js';
import { checksAnyOf, unmetHostGateReason } from './host-gates.js';
import type { World } from '../engine/world.js';
import { operatorsOf } from '../addons/operators.js';

/** Gates that query the API (`kubectl wait`, `kubectl get endpoints`). */
const API_GATES: ReadonlySet<Gate> = new Set([
  'node-ready',
  'node-not-ready',
  'node-rebooted',
  'endpoints-in-api',
  'endpoints-on-nodes',
  'pods-ready',
]);

/**
 * Why a gate does not hold now, as a clause, or undefined if it does. A gate sees only what its command would: the API's view, or a node's
 * rules. It checks its step's nodes, or all if there are none. A custom command is assumed to pass, unless it checks an add-on,
 * polls the API, or is `premortem gate`. `deadline` is when the plan goes on without it.
 */
export function unmetGateReason(world: World, gate: Gate, step: Step, batch: Batch, deadline: number): Worded | undefined {
  if (typeof gate === 'object' && pollsApi(gate.command)) {
    if (!world.apiAnswers()) return identified('the API is unavailable', 'api-unavailable');
    confirmReconnected(world, ALL_SERVERS, deadline);
  }
  if (typeof gate === 'object')
    return clusterNotRecovered(world, gate.command, step, deadline) ?? operatorsOf(world)?.unmetGateReason(gate);
  // Removed hosts, and those that have not joined yet, are not checked.
  const all = () => world.machines.all.filter(({ up, stop }) => up || stop?.gone === false).map(({ host }) => host.name);
  const own = batch.count === 0 && gate !== 'pods-ready' ? all() : batch.hosts;
  if (API_GATES.has(gate) && !world.apiWorks()) return identified('the API is unavailable', 'api-unavailable');
  if (API_GATES.has(gate)) confirmReconnected(world, ALL_SERVERS, deadline);
  switch (gate) {
    case 'node-ready':
      return nodesNotReady(world, step, batch, own);
    case 'node-not-ready':
    case 'node-rebooted':
    case 'host-down':
    case 'host-up':
      return unmetHostGateReason(world, gate, step, batch, own);
    case 'apiserver-ready':
      return apiserversNotReady(world, own, deadline);
    case 'etcd-healthy':
      return etcdNotHealthy(world, step);
    case 'endpoints-in-api':
      return staleEndpoints(world);
    case 'pods-ready':
      return step.kind === 'action' ? podsNotReady(world, step.action === 'gate' ? step.pods : undefined, step.until) : podsNotReady(world);
    case 'endpoints-on-nodes':
      return staleEndpoints(world) ?? staleRules(world);
    case 'lb-member-up':
      return membersDown(world, step, own);
    case 'lb-member-drained':
      return membersDraining(world, step, own);
    case 'lb-ready':
      return instancesDown(world, own);
  }
}

/** What `premortem gate --since` waits for, on all nodes. It misses a host that just stopped unless it settles for the grace period. */
function clusterNotRecovered(world: World, command: string, step: Step, deadline: number): Worded | undefined {
  const settle = clusterGateSettleTime(command);
  if (settle === undefined) return undefined;
  const firstUnmet = (...gates: Gate[]): Worded | undefined =>
    gates.reduce<Worded | undefined>((reason, gate) => reason ?? unmetGateReason(world, gate, step, EMPTY_BATCH, deadline), undefined);
  if (settle < world.grace) return firstUnmet('node-ready', 'endpoints-in-api');
  const down =
    world.machines.down().find(({ stop }) => stop?.gone === false)?.host.name ??
    world.downNodes.all.map((batch) => `a node that ${batch.step} stops`)[0];
  if (down !== undefined) return identified(`${down} is not Ready`, 'node-not-ready', down);
  return firstUnmet(
    'node-ready',
    'apiserver-ready',
    ...(world.etcd?.isUndeclared === false ? ['etcd-healthy' as const] : []),
    'endpoints-in-api',
  );
}

/** The API reports a node as Ready until its lease expires, so the gate passes for a host that has just stopped. This is reported. */
function nodesNotReady(world: World, step: Step, batch: Batch, own: readonly string[]): Worded | undefined {
  for (const host of own) {
    const machine = world.machines.get(host);
    if (!machine || machine.up || !machine.stop) continue;
    if (world.clock.now - machine.stop.at >= world.grace)
      return identified(`${host} is down, and no step starts it while the plan waits`, 'host-stays-down', host);
    world.assume({
      fact: `whether ${host} is up when the gate of ${step.id} passes`,
      assumed: 'it is down, but the API reports it as Ready until its lease expires',
      why: 'node-ready queries the API, which has not yet marked the node NotReady',
      place: placeOf(step, 'gate'),
    });
  }
  for (const down of world.downNodes.all) {
    const isChecked = down.async
      ? checksAnyOf(batch, down)
      : down.downtime === undefined && (batch.count === 0 || batch.classes.has(down.nodeClass));
    if (!isChecked) continue;
    if (world.clock.now - down.at >= world.grace)
      return identified(
        `${down.nodes === 1 ? 'a node' : `${down.nodes} nodes`} that ${down.step} stops ${down.nodes === 1 ? 'is' : 'are'} down, and no step starts ${down.nodes === 1 ? 'it' : 'them'} while the plan waits`,
        'nodes-stay-down',
        down.step,
      );
    world.assume({
      fact: `whether the nodes that ${down.step} stops are up when the gate of ${step.id} passes`,
      assumed: 'they are down, but the API reports them as Ready until their leases expire',
      why: 'node-ready queries the API, which has not yet marked them NotReady',
      place: placeOf(step, 'gate'),
    });
  }
  const stale = world.connections.episodes().find(({ component, at }) => component === 'kubelet' && world.clock.now - at >= world.grace);
  if (!stale) return undefined;
  const kubelets = `${Math.round(stale.weight)} kubelets cannot reach the API`;
  return stale.disconnected
    ? identified(`${kubelets}: ${stale.balancer} is unavailable`, 'kubelets-without-balancer', stale.balancer)
    : identified(`${kubelets} through their dead connection to ${stale.backend}`, 'kubelets-on-dead-connection', stale.backend);
}

function apiserversNotReady(world: World, own: readonly string[], deadline: number): Worded | undefined {
  const serves = new Set(world.rotation.balancers().flatMap(({ members: names }) => names));
  const stale = hostsWithOldProcess(world, own);
  const isDown = (host: string): boolean => world.machines.get(host)?.serving === false || isApiserverRestarting(world, host);
  const down = own.find((host) => serves.has(host) && !stale.includes(host) && isDown(host));
  if (down !== undefined) return identified(`kube-apiserver on ${down} is not serving`, 'api-server-down', down);
  if (stale.length > 0) return undefined;
  if (!world.apiWorks()) return identified('the API is unavailable', 'api-unavailable');
  // These API servers are now known to have started, unless the wait can give up first.
  const started = own.filter((host) => (world.readySince.get(host) ?? -Infinity) + APISERVER_START_TIME.most <= deadline);
  for (const host of started) world.readySince.delete(host);
  for (const server of [...own, ALL_SERVERS]) confirmReconnected(world, server, deadline);
  // The health endpoints of an API server fail while its etcd does not answer.
  if (usesLocalEtcd(world.inventory())) for (const host of started) world.etcd?.confirmRejoined(host);
  return undefined;
}

function etcdNotHealthy(world: World, step: Step): Worded | undefined {
  if (!world.etcd || world.etcd.isUndeclared) {
    world.assume({
      fact: `the result of the etcd-healthy gate of ${step.id}`,
      isNoun: true,
      assumed: 'every member healthy',
      why: 'the input does not describe etcd',
      place: placeOf(step, 'gate'),
    });
    return undefined;
  }
  if (hostsWithOldProcess(world, world.etcd.members()).length > 0) return undefined;
  const at = world.etcd.allRejoinedAt();
  const [dead] = world.etcd.dead();
  if (dead !== undefined)
    return identified(`the etcd member of the old ${dead} stays unhealthy until it is removed`, 'dead-etcd-member', dead);
  if (at === undefined) return identified('an etcd member is down, and no step starts it while the plan waits', 'etcd-member-stays-down');
  if (at > world.clock.now) world.clock.wake(at);
  return at > world.clock.now ? identified('an etcd member has not rejoined', 'etcd-member-not-rejoined') : undefined;
}

/** A pod that was not Ready before the plan is not waited for. */
function isAsBrokenAsBefore(set: PodSet): boolean {
  const unready = set.facts.pods.filter(({ ready }) => ready === false).length;
  return unready > 0 && set.replicas <= set.facts.pods.length && set.healthy() >= set.facts.pods.length - unready;
}

const startsRollouts = memoize((steps: readonly Step[]): boolean =>
  actionsOf(steps).some(({ async, workload }) => async === true && workload !== undefined),
);

/**
 * Whether a wait for less than a finished rollout holds. A Deployment is Available with all but its `maxUnavailable` pods (kubernetes
 * `pkg/controller/deployment/sync.go`, calculateStatus), and its old pods count.
 */
function hasEnoughPods(set: PodSet, until: ActionStep['until']): boolean {
  if (until === undefined) return false;
  const { kind, strategy } = set.facts;
  const isRolling = until === 'available' && strategy?.type !== 'Recreate';
  const unavailable = isRolling ? rolloutPace(definedFields({ kind, strategy }), set.replicas).unavailable : 0;
  return set.healthy() >= set.replicas - unavailable;
}

/** `workloads` limits the check to their pods. */
function podsNotReady(world: World, workloads?: readonly string[], until?: ActionStep['until']): Worded | undefined {
  const { pods, population } = world;
  const checked = workloads && new Set(workloads.map((workload) => pods.findSet(workload)));
  // The replacement of a pod with a stable identity is only created once that pod is gone.
  const awaitsOldPod = (set: PodSet): boolean => set.kind !== 'DaemonSet' && pods.unscheduled(set) > 0 && checked !== undefined;
  const changesWorkloads = startsRollouts(population.steps);
  const candidates = checked ? [...checked].filter((set) => set !== undefined) : changesWorkloads ? world.workloads.sets : [];
  const pending = pods.pending();
  const rollingOut = candidates.filter((set) => (isRollingOut(world, set) || awaitsOldPod(set)) && !pending.includes(set));
  const isChecked = (set: PodSet): boolean => checked?.has(set) ?? !isAsBrokenAsBefore(set);
  const waiting = [...pending, ...rollingOut].filter((set) => isChecked(set) && !hasEnoughPods(set, until));
  if (waiting.length === 0) return undefined;
  const [first, ...others] = new Set(waiting.map(({ facts }) => facts.label));
  const named = others.length === 0 ? first : `${first} and ${others.length} more`;
  // A surge or scale-up is pending, but no replica is missing.
  if (waiting.every((set) => set.healthy() >= set.replicas))
    return identified(`new pods of ${named} do not become Ready, so the old pods remain`, 'rollout-stalled', first);
  return identified(
    waiting.length === 1 ? `a pod of ${named} is not ready` : `${waiting.length} pods of ${named} are not ready`,
    'pods-not-ready',
    first,
  );
}

/** Holds if no pod is pending and every listed endpoint is alive. */
function staleEndpoints(world: World): Worded | undefined {
  const wrong = world.workloads.sets.find(
    (set) => !set.isServing() && set.listed().length > 0 && set.endpointHealth(set.listed()).fraction > 0,
  );
  return (
    podsNotReady(world) ??
    (wrong
      ? identified(`the API still lists terminated pods of ${wrong.facts.label}`, 'terminated-pods-listed', wrong.facts.label)
      : undefined)
  );
}

/** Holds if every node's rules match the API's endpoints. With a stale watch, that is only so if nothing has changed. */
function staleRules(world: World): Worded | undefined {
  const wrong = world.connections
    .episodes()
    .find(
      ({ component, view }) =>
        component === 'kube-proxy' && world.workloads.sets.some((set) => !sameAddresses(view.get(set) ?? [], set.listed())),
    );
  return (
    wrong &&
    identified(
      `kube-proxy on ${Math.round(wrong.weight)} nodes receives no updates over its dead connection to ${wrong.backend}`,
      'kube-proxy-on-dead-connection',
      wrong.backend,
    )
  );
}

const sameAddresses = (known: readonly string[], listed: readonly string[]): boolean =>
  known === listed || (known.length === listed.length && known.every((address) => listed.includes(address)));
