/**
 * kube-scheduler spreads replicas by hostname and zone unless a pod has its own topologySpreadConstraints (kubernetes
 * `pkg/scheduler/framework/plugins/podtopologyspread/plugin.go`, systemDefaultConstraints). That score has weight 2 and free resources
 * have weight 1 (`pkg/scheduler/apis/config/v1/default_plugins.go`), so free resources only break ties here.
 */
import { probabilityAllInBatch, NEGLIGIBLE_PROBABILITY } from '../drain/upcoming-batches.js';
import type { PodSet } from '../workload/pod-set.js';
import { hasGroupNodes } from './group-nodes.js';
import type { SchedulerContext, SchedulingRequest } from './types.js';
import { nodesByZone } from './volumes.js';

/** What one replica in a domain costs (`podtopologyspread/scoring.go`, topologyNormalizingWeight). maxSkew only adds a constant. */
const weightOf = (domains: number): number => Math.log(domains + 2);

/** Spreading penalties are integers, as upstream, so these only break ties. The replaced pod's requests still count on its node. */
const REPLACED_POD_PENALTY = 0.5;
const BATCH_PENALTY = 0.25;

/**
 * Which of many equal hosts takes a pod is unknown. The likely run avoids hosts that a later batch drains together with another
 * replica. The opposite is explored if no budget would prevent the outage.
 */
function sharesBatch({ population, choices }: SchedulerContext, set: PodSet, occupied: ReadonlySet<readonly string[]>): boolean {
  const { budget, dns, place } = set.facts;
  return (
    budget === undefined &&
    !dns &&
    [...occupied].some(({ length }) => probabilityAllInBatch(set.facts.replicas, length, population.total) >= NEGLIGIBLE_PROBABILITY) &&
    choices.fact({
      key: 'pods that have moved share a batch',
      options: ['on nodes in different batches', 'on nodes in the same batch'],
      what: 'where rescheduled pods run',
      clauses: ['rescheduled pods run on nodes in different batches', 'rescheduled pods run on nodes in the same batch'],
      place,
      collect: 'kubectl get pods -A -o wide',
    }) === 1
  );
}

/** How much worse a host is for a pod than the best conceivable one, which has penalty 0. A result above `toBeat` is a lower bound. */
export function hostPenalty(context: SchedulerContext, { set, replaced }: SchedulingRequest): (host: string, toBeat?: number) => number {
  const { inventory, population, replicas, upcomingBatches } = context;
  // The zone of a pod on a group node is usually unknown.
  const zones = hasGroupNodes(population) || set.facts.scheduling?.topologySpreadConstraints?.length ? undefined : nodesByZone(inventory);
  const byZone = zones && zones.size > 1 ? replicas.byZone(set) : undefined;
  const byHost = replicas.byHost(set);
  const hostWeight = weightOf(population.total);
  const zoneWeight = weightOf(zones?.size ?? 0);
  const lowest = byZone && byZone.size === zones?.size ? Math.round(Math.min(...byZone.values()) * zoneWeight) : 0;
  const occupied = upcomingBatches.of(byHost.keys());
  const prefersOccupied = sharesBatch(context, set, occupied);
  return (host, toBeat = Infinity) => {
    const inZone = byZone?.get(population.hosts.get(host)!.node.zone!) ?? 0;
    const spreading = Math.max(0, Math.round((byHost.get(host) ?? 0) * hostWeight + inZone * zoneWeight) - lowest);
    if (spreading > toBeat) return spreading;
    const batch = occupied.size > 0 ? upcomingBatches.next(host) : undefined;
    const isAvoided = (batch !== undefined && occupied.has(batch)) !== prefersOccupied;
    return spreading + (host === replaced?.host ? REPLACED_POD_PENALTY : 0) + (isAvoided ? BATCH_PENALTY : 0);
  };
}
