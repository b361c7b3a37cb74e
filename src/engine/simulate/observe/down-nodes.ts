import { uniqueBy } from '../../../model/collections.js';
import type { DownBatch } from '../nodes/down-nodes.js';
import type { Population } from '../nodes/population.js';
import { stopCause, type Machine } from '../nodes/machines.js';
import type { Observer } from './observer.js';
import { mainZoneOf } from '../nodes/zones.js';
import type { Cause } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';

/**
 * Group nodes that stay down until their pods are evicted: for the grace period plus the default toleration. If so many are down that the
 * controller pauses evictions, their pods are unavailable until the nodes return.
 */
export function observeDownNodes(world: World): Observer {
  const { before, downNodes, population, clock, lifecycle, ledger } = world;
  const { grace, toleration } = lifecycle;
  // If all pods are known, their nodes are simulated individually, and group nodes have none to evict.
  const hasNoPods = areEvictablePodsKnown(before) && population.overflowHosts === 0;
  const seen = new Set<DownBatch>();
  const taintedAt = new Map<DownBatch, number>();
  const reported = new Map<string, DownBatch>();
  // Hand-written workloads are a selection. Only a dump has `objects`.
  const observeWorkers = observeAllWorkersDown(world, hasNoPods && before.objects !== undefined && before.services.length > 0);

  function isEvicted(down: DownBatch): boolean {
    const tainted = taintedAt.get(down);
    if (tainted === undefined) return false;
    const since = lifecycle.observedSince(tainted);
    return clock.now - since >= toleration && lastsFor(down, since - down.at + toleration);
  }

  function taint(down: DownBatch, key: string, areAllWorkersDown: boolean): void {
    if (taintedAt.has(down) || reported.has(key)) return;
    if (lifecycle.state(mainZoneOf(population, down.batch)) === 'evicting') {
      taintedAt.set(down, clock.now);
      clock.wake(clock.now + toleration);
    } else if (!areAllWorkersDown && lastsFor(down, grace + toleration)) {
      reported.set(key, down);
      const paused = {
        at: clock.now,
        event: `kube-controller-manager pauses evictions when this many nodes in a zone are NotReady (unhealthy-zone-threshold), so pods on ${down.step}'s nodes are not rescheduled`,
        label: 'too many nodes are down at once, so evictions pause',
        place: down.place,
      };
      const target = `whatever runs only on the ${down.nodes} nodes of ${down.step}`;
      ledger.state('service-unreachable', key, { nodes: down.nodes, target, causes: [downCause(down), paused] });
    }
  }

  return () => {
    const areAllWorkersDown = observeWorkers();
    if (downNodes.all.length === 0 && reported.size === 0) return;
    for (const [key, down] of reported) {
      if (downNodes.all.includes(down)) continue;
      reported.delete(key);
      ledger.state('pod-eviction', key, null);
      ledger.state('service-unreachable', key, null);
    }
    // While the controller cannot write, nothing changes.
    if (lifecycle.from() === undefined) return;
    for (const down of downNodes.all) {
      if (!seen.has(down) && lastsFor(down, grace)) clock.wake(down.at + grace);
      seen.add(down);
    }
    for (const down of downNodes.all) {
      if (down.isDrained || hasNoPods || !lastsFor(down, grace) || clock.now - lifecycle.observedSince(down.at) < grace) continue;
      const key = `${down.step} ${down.nodeClass}`;
      taint(down, key, areAllWorkersDown);
      if (!isEvicted(down)) continue;
      reported.set(key, down);
      ledger.state('pod-eviction', key, { nodes: down.nodes, exposure: population.overflowHosts === 0, causes: [downCause(down)] });
    }
  };
}

const lastsFor = ({ downtime }: DownBatch, duration: number): boolean => downtime === undefined || downtime >= duration;

/**
 * While no worker is up, only pods that tolerate the control plane's taint run. The observer returns whether that is so now. If all pods
 * and Services are known, each has its own impact, and this one is not recorded.
 */
function observeAllWorkersDown(
  { downNodes, population, machines, nodeState, apiWorks, clock, ledger }: World,
  isComplete: boolean,
): () => boolean {
  const workers = population.classes.reduce((sum, { count, host }) => sum + (isWorker(population, host) ? count : 0), 0);
  let hosts = { version: -1, down: [] as readonly Machine[] };
  let state: 'up' | 'down' | 'awaiting-api' = 'up';
  let causes: readonly Cause[] = [];

  function areAllDown(): boolean {
    if (hosts.version !== machines.version)
      hosts = { version: machines.version, down: machines.down().filter(({ host }) => isWorker(population, host.name)) };
    if (downNodes.all.length + downNodes.removed.length + hosts.down.length === 0) return false;
    const down = [...downNodes.all, ...downNodes.removed].reduce((sum, { concurrent }) => sum + concurrent, hosts.down.length);
    return workers > 0 && down >= workers - 1e-6 && !nodeState.addedNodes.isOpen();
  }

  function stopCauses(): readonly Cause[] {
    const steps = uniqueBy([...downNodes.all, ...downNodes.removed], (down) => down.step);
    if (steps.length === 0) return hosts.down.flatMap(({ host }) => stopCause(machines, host.name));
    return steps.map((down) => downCause({ ...down, nodes: down.all, concurrent: (down.concurrent * down.all) / down.nodes }));
  }

  return () => {
    const next = areAllDown() ? 'down' : state !== 'up' && !apiWorks() ? 'awaiting-api' : 'up';
    if (next === state) return state !== 'up';
    if (state === 'up') causes = stopCauses();
    if (next === 'awaiting-api') {
      const event = 'the workers are back, but their kubelets cannot start pods until they reach the API';
      const label = 'these nodes cannot start pods until the API is available';
      causes = [...causes, { at: clock.now, event, label, place: causes[0]!.place }];
    }
    state = next;
    // No plan avoids the outage of a single worker.
    const impact = { nodes: workers, target: 'whatever runs on workers', ...(workers === 1 && { alone: true as const }), causes };
    if (!isComplete) ledger.state('service-unreachable', 'no worker', state === 'up' ? null : impact);
    return state !== 'up';
  };
}

const isWorker = (population: Population, host: string | undefined): boolean => {
  const found = host === undefined ? undefined : population.hosts.get(host);
  return found === undefined || (!found.controlPlane && !found.appliance);
};

function downCause({ at, step, nodes, concurrent, place, process, isCut }: DownBatch): Cause {
  const many = nodes === 1 ? 'a node' : `${nodes} nodes`;
  const turns = concurrent < nodes ? ' in turn' : '';
  const what = process === undefined ? many : `${process} on ${many}`;
  const are = nodes === 1 || process !== undefined ? 'is' : 'are';
  const state = isCut ? 'off the network' : 'down';
  return { at, event: `${step} takes ${what} ${state}${turns}`, label: `${what} ${are} ${state}${turns} from this step`, place };
}
