/** What the node lifecycle controller makes of nodes that are cut off the network. `observeHosts` reports the certain evictions. */
import { sumOf } from '../../../model/collections.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { possibleImpact } from '../engine/exposures.js';
import { NODE_MONITOR_PERIOD, NODE_READY_AFTER_CUT, NODE_STATUS_UPDATE_PERIOD } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import { type Batch, clientsOfBatch } from '../plan/batches.js';
import { evictionRiskOf } from '../workload/tolerations.js';
import { describeStop, type HostStop } from './machines.js';
import { mainZoneOf, zoneOf } from './zones.js';
import { whenNoticed } from '../workload/taint-eviction.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';
import { durationQuestion } from '../engine/questions.js';

/** The taint can come earlier than it is simulated, and it stays after the cut until the node is Ready. */
const EVICTION_MARGIN = NODE_STATUS_UPDATE_PERIOD + NODE_MONITOR_PERIOD + NODE_READY_AFTER_CUT.most;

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

/** Call when the cut begins. A cut that ends shortly before a toleration expires gives a possible eviction. */
export function reportCutNodes(world: World, batch: Batch, cut: HostStop, { once, duration }: CutTimes): void {
  const { clock, choices, lifecycle, ledger, grace } = world;
  const cause = causeOf(batch, cut);
  world.kubeletsCutOff(clientsOfBatch(world.population, batch), cause, once);
  const all = nodesInService(world, batch);
  if (all.length === 0) return;
  const key = `cut ${cut.step}`;
  const end = cut.at + once;
  const impactOn = (some: readonly CutNodes[]) => ({
    class: some.length === 1 && some[0]?.host !== undefined ? { node: some[0].host } : { step: cut.step },
    nodes: sumOf(some, ({ count }) => count),
    causes: [cause],
  });

  function exposeLateEvictions(): void {
    if (lifecycle.from() === undefined) return;
    const taintedFor = end - lifecycle.since(cut.at) - grace;
    const atRisk = all.filter(
      ({ toleration, zone }) =>
        toleration !== null &&
        taintedFor <= toleration &&
        taintedFor + EVICTION_MARGIN >= toleration &&
        lifecycle.state(zone) === 'evicting',
    );
    if (atRisk.length > 0)
      world.expose(possibleImpact({ kind: 'pod-eviction', key, from: end, to: end + NODE_READY_AFTER_CUT.likely, ...impactOn(atRisk) }));
  }

  whenNoticed(world, cut, grace, () => {
    // A warning, as for a node without redundancy. What users feel has its own impacts.
    ledger.state('node-not-ready', key, { ...impactOn(all), alone: true });
    clock.schedule(end, EVENT_RANK.control, exposeLateEvictions);
    const question = durationQuestion('a node', 'takes', ' to be Ready after a network cut');
    const readyAt = cut.at + duration + choices.range('node after a cut', NODE_READY_AFTER_CUT, question, cut.place);
    clock.schedule(readyAt, EVENT_RANK.control, () => ledger.state('node-not-ready', key, null));
  });
}
