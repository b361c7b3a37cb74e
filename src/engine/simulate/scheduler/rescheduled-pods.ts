import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import { findNode } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type NodePart, sizeOfPart } from '../../../model/node-set.js';
import { batchKey } from '../drain/drained-nodes.js';
import type { Batch } from '../plan/batches.js';
import { hasUnknownPlacement } from '../workload/facts.js';
import type { PodSet, SelectedPod } from '../workload/pod-set.js';
import type { RunContext } from '../workload/run-context.js';
import { groupNodeParts } from './group-nodes.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';
import type { FeasibleNodes, PossibleNodes } from './volumes.js';

/** How many of a pod's possible nodes the plan has not reached, and the probability that the pod is on one of those. */
interface Estimate {
  remaining: number;
  undisturbed: number;
}

/** The project's own threshold: a pod that is less likely to be disrupted is assumed not to be. It does not apply to DNS pods. */
const RARE = 0.1;
const SCENARIOS = ['likely', 'earliest', 'latest'] as const;

const matchingParts = memoize((_batch: Batch) => new Map<string, readonly NodePart[]>());

/** How many of a pod's possible nodes are in a batch. */
function overlapWith({ inventory, population }: RunContext, batch: Batch): (among: PossibleNodes) => number {
  const overlaps = new Map<FeasibleNodes, number>();
  const occurrences = new Map<string, number>();
  for (const host of batch.hosts) increment(occurrences, host, 1);
  const count = ({ key, matches, hosts, unschedulable }: FeasibleNodes): number =>
    matchingParts(batch)
      .getOrInsertComputed(key, () =>
        groupNodeParts(inventory, population, batch).filter(({ entry }) => matches(findNode(inventory, entry)!)),
      )
      .reduce((sum, part) => sum + sizeOfPart(part) - unschedulable.common(part), batch.hosts.filter((host) => hosts.has(host)).length);
  return ({ offer, except }) =>
    except.reduce(
      (sum, host) => sum - (occurrences.get(host) ?? 0),
      overlaps.getOrInsertComputed(offer, () => count(offer)),
    );
}

function pickScenario({ choices }: RunContext, { facts }: PodSet): (typeof SCENARIOS)[number] {
  const isUnlisted = hasUnknownPlacement(facts);
  const pods = facts.dns ? 'DNS pods' : 'pods';
  const index = choices.fact({
    key: `where ${pods} ${isUnlisted ? 'run' : 'have moved'}`,
    options: isUnlisted
      ? ['on any nodes', 'on nodes that the plan disrupts early', 'on nodes that the plan disrupts last or not at all']
      : ['anywhere', 'on nodes that the plan disrupts next', 'on nodes that the plan has finished or disrupts last'],
    what: isUnlisted ? `where unlisted ${pods} run` : `where rescheduled ${pods} run`,
    clause: `${isUnlisted ? 'unlisted' : 'rescheduled'} ${pods} run ${OPTION_PLACEHOLDER}`,
    place: facts.place,
    collect: facts.dns ? 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide' : 'kubectl get pods -A -o wide',
  });
  return SCENARIOS[index]!;
}

function assumeUndisturbed({ assume }: RunContext, { facts }: PodSet): void {
  const isUnlisted = hasUnknownPlacement(facts);
  assume({
    fact: isUnlisted ? `where the pods of ${facts.label} run` : `which nodes the pods of ${facts.label} have moved to`,
    assumed: `${isUnlisted ? 'on' : 'to'} nodes other than the few that the plan disrupts next`,
    why: 'fewer than 10% of the eligible nodes are disrupted',
    place: facts.place,
  });
}

/**
 * Decides which pods with an unknown node are in a batch. Each possible node is equally likely, and replicas are spread
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#internal-default-constraints).
 * The likely run finds a pod once its probability reaches 50%. The earliest and the latest batch are explored too.
 */
export function locateRescheduledPods(context: RunContext): (batch: Batch) => (set: PodSet) => readonly SelectedPod[] {
  const estimates = new Map<string, Estimate>();
  const checkedByBatch = new Map<string, Set<Estimate>>();
  const scenarioOf = memoize((set: PodSet) => pickScenario(context, set));
  const assumeOnce = memoize((set: PodSet) => assumeUndisturbed(context, set));

  return (batch) => {
    const checked = checkedByBatch.getOrInsertComputed(batchKey(batch), () => new Set<Estimate>());
    const overlapOf = overlapWith(context, batch);
    return (set) => {
      const found: SelectedPod[] = [];
      let occupied: readonly string[] | undefined;
      for (const pod of set.pods) {
        const { among } = pod;
        const overlap = among && !pod.terminating ? overlapOf(among) : 0;
        if (!among || overlap === 0) continue;
        const estimate = estimates.getOrInsertComputed(`${set.facts.key} ${pod.name}`, () => ({ remaining: among.total, undisturbed: 1 }));
        // A pod that was not on these nodes for the drain is not there for the reboot either.
        if (checked.has(estimate)) continue;
        checked.add(estimate);
        // It shares no host with a replica while other nodes remain.
        occupied ??= batch.hosts.filter((host) => set.podsOn(host).length > 0);
        const shared = occupied.filter((host) => among.offer.hosts.has(host) && !among.except.includes(host)).length;
        const excluded = estimate.remaining > overlap ? shared : 0;
        const nodes = overlap - excluded;
        estimate.remaining -= excluded;
        if (nodes <= 0) continue;
        const probability = estimate.remaining <= 0 ? nodes / among.total : Math.min(1, nodes / estimate.remaining);
        // The replicas that were found already take one node each, if there are enough.
        const taken = batch.rounds === 1 && nodes > found.length && estimate.remaining > found.length ? found.length : 0;
        const besideOthers = taken === 0 ? probability : (nodes - taken) / (estimate.remaining - taken);
        estimate.remaining -= nodes;
        estimate.undisturbed *= 1 - probability;
        const isRare = !set.facts.dns && !among.isExplored && 1 - estimate.undisturbed < RARE;
        if (isRare) assumeOnce(set);
        const scenario = probability >= 1 || isRare ? 'likely' : scenarioOf(set);
        // Two replicas in one batch are a further coincidence, so the pod prefers a batch without another.
        const isLikely = estimate.undisturbed <= 0.5 && (besideOthers > 0.5 || found.length + occupied.length === 0);
        if (scenario === 'latest' ? probability >= 1 : scenario === 'earliest' || isLikely) found.push({ set, pod });
      }
      return found;
    };
  };
}
