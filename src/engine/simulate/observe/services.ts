import { isPinnedToNode } from '../../../model/inventory.js';
import type { Cause } from '../../../model/timeline.js';
import { hasEditedSelector, hasEditedSelectors, reselected } from '../service/edited-selectors.js';
import { markSinglePodImpact, evaluateEndpoints, servicesOf, currentEndpointsView } from '../service/running.js';
import type { RunningService } from '../service/services.js';
import type { ServiceFacts } from '../service/service-facts.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Observer } from './observer.js';
import type { World } from '../engine/world.js';

/**
 * Service connections from nodes with current rules, which fail if endpoints are dead or there are none. Services without a working
 * endpoint at the start are ignored.
 */
export function observeServices({ before: inventory, population, connections, services, workloads, ledger }: World): Observer | undefined {
  const { changes } = workloads;
  const working = services.filter(({ facts, sets }) => !isMember(sets) && sets.some((set) => isWorking(facts, set)));
  if (working.length === 0) return undefined;
  /** Sets that had a dead endpoint, or none, when they last changed. */
  const degraded = new Set(working.flatMap(({ sets }) => sets.filter((set) => !set.isServing())));
  /** Sets whose own health does not tell that of their Service. */
  const sharing = new Set(working.flatMap(({ sets, selected }) => (sets.length > 1 || selected ? sets : [])));
  const served = servicesOf(working);
  let read = changes.length;

  const countStaleNodes = () =>
    connections.episodes().reduce((sum, episode) => sum + (episode.component === 'kube-proxy' ? episode.weight : 0), 0);

  /** `selector` is set if an edited selector leaves out the Ready pods. */
  function update(service: RunningService, selector?: Cause): void {
    if (!service.selected && service.sets.every((set) => set.isServing()))
      return ledger.state('service-unreachable', service.facts.key, null);
    const verdict = evaluateEndpoints(service, currentEndpointsView(service.sets));
    if (verdict.fraction === 0) return ledger.state('service-unreachable', service.facts.key, null);
    const staleNodes = countStaleNodes();
    const causes = verdict.causes.length > 0 ? verdict.causes : service.sets.flatMap((set) => set.losses());
    const live = population.total - staleNodes;
    ledger.state(
      'service-unreachable',
      service.facts.key,
      live > 1e-6
        ? {
            ...(!selector && selectsOnePod(service) && { class: { selection: 'one pod' } }),
            nodes: live,
            exact: staleNodes === 0,
            fraction: verdict.fraction,
            exposure: !selector && isLocalIngress(service),
            target: service.facts.key,
            ...(!selector && markSinglePodImpact(service, inventory)),
            causes: selector ? [selector] : causes,
          }
        : null,
    );
  }

  function updateEdited(): void {
    for (const original of working.filter((one) => hasEditedSelector(workloads, one))) {
      const { service, cause } = reselected(workloads, original);
      update(service, cause);
    }
  }

  return () => {
    if (hasEditedSelectors(workloads)) updateEdited();
    if (read === changes.length) return;
    const relevant = new Set(changes.slice(read).filter((set) => !set.isServing() || degraded.has(set) || sharing.has(set)));
    for (const set of relevant) {
      if (set.isServing()) degraded.delete(set);
      else degraded.add(set);
      for (const service of served.get(set) ?? NONE) if (!hasEditedSelector(workloads, service)) update(service);
    }
    read = changes.length;
  };
}

function isWorking({ selections }: ServiceFacts, set: PodSet): boolean {
  const selection = selections?.get(set.facts.key);
  if (selection) return [...selection.pods].some((name) => set.named(name)?.alive);
  return set.isServing() || (set.living() > 0 && set.listed().length > 0);
}

const selectsOnePod = ({ sets, selected }: RunningService): boolean => sets.length === 1 && selected?.get(sets[0]!)?.size === 1;

const NONE: readonly RunningService[] = [];

/** The Service of one member of a group with a shared budget, such as a Ceph monitor. Clients also know the other members. */
const isMember = (sets: readonly PodSet[]): boolean =>
  sets.length === 1 && sets[0]!.budgetPeers.length > 1 && isPinnedToNode(sets[0]!.facts);

/** An ingress DaemonSet with externalTrafficPolicy Local. External traffic avoids nodes without a pod, and internal use is unknown. */
const isLocalIngress = ({ facts, sets }: RunningService): boolean => facts.local && sets.every((set) => set.facts.kind === 'DaemonSet');
