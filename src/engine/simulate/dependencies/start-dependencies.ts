import type { Need } from '../../../model/edge.js';
import type { StartDependency } from '../../../kubernetes/dependencies/start-dependency.js';
import { startDependenciesOf } from '../../../kubernetes/dependencies/detect.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { PodSet } from '../workload/pod-set.js';
import { type Dependency, hasReadyPod, type PodStart } from './dependency.js';

const initialNodes = memoize(({ pods }: WorkloadFacts): ReadonlySet<string> => new Set(pods.flatMap(({ node }) => node ?? [])));

/** The detected dependencies that the plan can make unavailable: those whose providers are all simulated. */
export function startDependencies(inventory: Inventory, sets: readonly PodSet[], choices: ScenarioChoices): Dependency[] {
  /** Nodes have run the earlier revision, but the kubelet may have removed its images since. */
  function hasEarlierImages(place: Place): boolean {
    const clauses = ['still have', 'no longer have'].map((verb) => `nodes ${verb} the images of the earlier revision`);
    return choices.fact({ key: 'earlier images', options: ['yes', 'no'], what: `whether ${clauses[0]}`, clauses, place }) === 0;
  }

  function applies(need: Need, { facts }: PodSet, start: PodStart, { place }: StartDependency): boolean {
    const { pod, hasMoved, hasNewImage, isNewMachine } = start;
    if (need === 'always' || isNewMachine) return true;
    if (need === 'uncached' && hasNewImage) return hasNewImage !== 'earlier' || !hasEarlierImages(place);
    if (need === 'new-node' || !hasMoved) return false;
    if (need === 'moved') return true;
    if (initialNodes(facts).has(pod?.host ?? '')) return false;
    const what = 'whether nodes have cached the images of the pods that move to them';
    const clauses = ['have not', 'have'].map((verb) => `nodes ${verb} cached the images of the pods that move to them`);
    return choices.fact({ key: 'image cache', options: ['no', 'yes'], what, clauses, place }) === 0;
  }

  return startDependenciesOf(inventory).flatMap((detected): Dependency[] => {
    const providers = sets.filter(({ facts }) => detected.providers.includes(facts.key));
    if (providers.length < detected.providers.length) return [];
    return [
      {
        name: detected.name,
        place: detected.place,
        providers,
        isAvailable: () => hasReadyPod(providers),
        blocks({ set, start }) {
          const need = detected.dependents.get(set.facts.key);
          return need !== undefined && start !== undefined && applies(need, set, start, detected);
        },
      },
    ];
  });
}
