import { BUILT_IN_NODE_LABELS } from '../../../kubernetes/scheduler/filters/node-affinity.js';
import { type Inventory, isControlPlane, labelOf } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { RunContext } from '../workload/run-context.js';
import { areConstraintsSimulated } from './constrained-workloads.js';
import { hasLocalVolume, hasZonalVolume, nodesByZone } from './volumes.js';

/** Records what scheduling a pod assumes about node labels, other pods and volumes. */
export function assumeSchedulable({ inventory, population, assume }: RunContext, facts: WorkloadFacts): void {
  const isSimulated = areConstraintsSimulated(population, facts);
  const { label, selectorIsKnown, place, volumes } = facts;
  const labels = (facts.nodeSelector ?? facts.requiredLabels) ? unknownLabels(inventory)(facts) : [];
  if (labels.length > 0)
    assume({
      fact: `which nodes have ${list(labels)}, which pods of ${label} require`,
      assumed: selectorIsKnown ? 'only the nodes that list it' : 'every node whose labels are unknown',
      why: 'the labels of some nodes are unknown',
      place,
    });
  if (facts.scheduling ? !isSimulated && facts.kind !== 'DaemonSet' : facts.mindsOthers)
    assume({
      fact: `whether a remaining node satisfies the inter-pod affinity of ${label}`,
      assumed: 'one does',
      why: facts.scheduling ? 'its pods or the nodes are not simulated individually' : 'the inventory does not list its affinity terms',
      place,
    });
  if (hasLocalVolume(facts) || (isSimulated && !hasZonalVolume(facts) && facts.pods[0]?.volumeTopology)) return;
  if (hasZonalVolume(facts)) {
    if (!nodesByZone(inventory))
      assume({
        fact: `whether a node is left in the zone of the volumes of ${label}`,
        assumed: 'one is',
        why: 'the zones of some nodes are unknown',
        place,
      });
  } else if (volumes?.some(({ type }) => type === 'persistentVolumeClaim'))
    assume({
      fact: 'whether persistent volumes follow pods that move to other nodes',
      assumed: 'they do',
      why: 'the input does not bind them to a node or zone',
      place,
    });
}

/** The labels that a workload requires and that are unknown on some worker, as `key=value`. */
const unknownLabels = memoize((inventory: Inventory) => {
  const unlabelled = inventory.nodes.filter((node) => node.labels === undefined && !isControlPlane(node));
  return memoize(({ nodeSelector = {}, requiredLabels = [] }: WorkloadFacts): readonly string[] => {
    const isUnknown = (key: string) => !BUILT_IN_NODE_LABELS.has(key) && unlabelled.some((node) => labelOf(node, key) === undefined);
    return [
      ...Object.entries(nodeSelector).flatMap(([key, value]) => (isUnknown(key) ? [value === '' ? key : `${key}=${value}`] : [])),
      ...requiredLabels.filter(isUnknown),
    ];
  });
});
