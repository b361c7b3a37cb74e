import { parseVersion } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import { DELETE_LOCAL_DATA_REMOVED_IN as REMOVED_IN } from '../../../model/drain-flags.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { World } from '../engine/world.js';
import type { DrainRefusal } from './types.js';

/** kubectl exits on an unknown flag before it cordons the node. Undefined if it knows all flags of the step. */
export function removedFlagRefusal(world: World, step: ActionStep): DrainRefusal[] | undefined {
  if (step.flags?.deleteLocalData !== true || !isRecentKubectl(world, step)) return undefined;
  return [
    {
      target: `version 1.${REMOVED_IN} and later`,
      flag: 'renamed',
      event: `kubectl drain fails: --delete-local-data was removed in kubectl 1.${REMOVED_IN}`,
      subject: 'kubectl',
      label: 'unknown flag: --delete-local-data',
      place: placeOf(step, 'flags/deleteLocalData'),
    },
  ];
}

/** The minor version of the API server, or else of a kubelet. */
export const clusterMinor = ({ kubernetesVersion, nodes }: Inventory): number | undefined =>
  parseVersion(kubernetesVersion ?? nodes[0]?.kubeletVersion ?? '')?.minor;

/** kubectl is assumed to be within one minor version of the cluster, and most likely to match it. */
function isRecentKubectl({ before, choices }: World, step: ActionStep): boolean {
  const minor = clusterMinor(before);
  if (minor !== undefined && minor - 1 >= REMOVED_IN) return true;
  if (minor !== undefined && minor + 1 < REMOVED_IN) return false;
  const option = choices.pick({
    key: 'kubectl version',
    kind: 'fact',
    options: [`before 1.${REMOVED_IN}`, `1.${REMOVED_IN} or later`],
    likely: minor === REMOVED_IN ? 1 : 0,
    what: 'the version of kubectl',
    place: placeOf(step, 'action'),
    collect: 'kubectl version --client',
  });
  return option === 1;
}
