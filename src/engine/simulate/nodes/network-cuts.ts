/** What the node lifecycle controller makes of nodes that are cut off the network. `observeHosts` reports the certain evictions. */
import { sumOf } from '../../../model/collections.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { possibleImpact } from '../engine/exposures.js';
import { CUT_SILENCE_MARGIN, HEARTBEAT_AFTER_CUT } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import { type Batch, clientsOfBatch } from '../plan/batches.js';
import { evictionRiskOf } from '../workload/tolerations.js';
import { describeStop, type HostStop } from './machines.js';
import { mainZoneOf, zoneOf } from './zones.js';
import { whenNoticed } from '../workload/taint-eviction.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';

/** In milliseconds: the cut of one node, and the whole of merged batches. */
interface CutTimes {
  readonly once: number;
  readonly duration: number;
}

/** A host by its name, or the group nodes that are cut off at one time. */
interface CutNodes {
  readonly host: string | undefined;
  readonly count: number;
  readonly zone: string;
  /** The shortest toleration of their pods; null if none is ever evicted. */
  readonly toleration: number | null;
}

/** Drained nodes are under maintenance, and are left out. */
function nodesInService({ before, population, nodeState, pods, lifecycle }: World, batch: Batch): CutNodes[] {
  const hosts = batch.hosts.flatMap((host): CutNodes[] => {
    const { node, appliance } = population.hosts.get(host)!;
    if (appliance || nodeState.isDrained(host)) return [];
    const { after } = evictionRiskOf(pods.setsAtStop(host), areEvictablePodsKnown(before, node), lifecycle.toleration);
    return [{ host, count: 1, zone: zoneOf(node), toleration: after }];
  });
  const count = Math.ceil(sumOf(batch.classes.values(), (size) => size) / batch.rounds);
  if (count === 0 || nodeState.isBatchDrained(batch)) return hosts;
  const toleration = areEvictablePodsKnown(before) ? null : lifecycle.toleration;
  return [...hosts, { host: undefined, count, zone: mainZoneOf(population, batch), toleration }];
}

function causeOf({ count, names }: Batch, cut: HostStop): Cause {
  const event = count === 1 ? describeStop(names[0]!, cut) : `${count} hosts are cut off the network`;
  return { at: cut.at, event, nodes: names, label: 'no heartbeat reaches the API', place: cut.place };
}

/** Call when the cut begins. A cut that ends shortly before a deadline of the controller gives a possible impact. */
export function reportCutNodes(world: World, batch: Batch, cut: HostStop, { once, duration }: CutTimes): void {
  const { clock, lifecycle, ledger, grace } = world;
  const cause = causeOf(batch, cut);
  world.kubeletsCutOff(clientsOfBatch(world.population, batch), cause, once);
  const all = nodesInService(world, batch);
  if (all.length === 0) return;
  const key = `cut ${cut.step}`;
  const end = cut.at + once;
  const readyAt = cut.at + duration + HEARTBEAT_AFTER_CUT;
  const impactOn = (some: readonly CutNodes[]) => ({
    class: some.length === 1 && some[0]?.host !== undefined ? { node: some[0].host } : { step: cut.step },
    nodes: sumOf(some, ({ count }) => count),
    causes: [cause],
  });
  let isNotReady = false;

  whenNoticed(world, cut, grace, () => {
    isNotReady = true;
    // No order of steps avoids this. What users feel of it has its own impacts.
    ledger.state('node-not-ready', key, { ...impactOn(all), alone: true });
    clock.schedule(readyAt, EVENT_RANK.control, () => ledger.state('node-not-ready', key, null));
  });

  clock.schedule(end, EVENT_RANK.control, () => {
    if (lifecycle.from() === undefined) return;
    const overdue = end - lifecycle.observedSince(cut.at) - grace;
    if (overdue + CUT_SILENCE_MARGIN < 0) return;
    const expose = (kind: 'node-not-ready' | 'pod-eviction', some: readonly CutNodes[]) =>
      world.expose(possibleImpact({ kind, key: `${key} ${kind}`, from: end, to: readyAt, ...impactOn(some) }));
    if (!isNotReady) expose('node-not-ready', all);
    const nearlyEvicted = all.filter(
      ({ toleration, zone }) =>
        toleration !== null && overdue <= toleration && overdue + CUT_SILENCE_MARGIN >= toleration && lifecycle.state(zone) === 'evicting',
    );
    if (nearlyEvicted.length > 0) expose('pod-eviction', nearlyEvicted);
  });
}
