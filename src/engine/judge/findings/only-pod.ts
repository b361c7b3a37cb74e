/** The catalogue's answer for the downtime of single pods, in words. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { qualifiedName } from '../../../model/resource.js';
import { describeScaleReverter, NO_EVIDENCE, replicaObstacle } from '../../../kubernetes/software/obstacles.js';
import { declaredName } from '../../../model/declaration.js';
import { shellWord } from '../../../model/shell-words.js';

const MAX_NAMED = 3;

export const scalableOption = (workload: string): string => `--scalable ${shellWord(workload)}`;

export const questionAbout = (workload: string): string =>
  `May ${workload} run as two pods for good? If so, pass ${scalableOption(workload)}.`;

function adviceOnReplica(inventory: Inventory, workload: Workload): string {
  const [name, obstacle] = [qualifiedName(workload), replicaObstacle(inventory, workload)];
  if (obstacle === NO_EVIDENCE) return questionAbout(declaredName(workload));
  if (obstacle !== undefined) return `Do not add a replica: ${name} ${obstacle}.`;
  const reverter = describeScaleReverter(inventory, workload);
  return `${name} may get a second replica${reverter === undefined ? '' : `, but ${reverter}`}.`;
}

export const adviceOnOnlyPods = (inventory: Inventory, workloads: readonly Workload[]): string =>
  [
    'Agree on the downtime with the workload owner.',
    ...workloads.slice(0, MAX_NAMED).map((workload) => adviceOnReplica(inventory, workload)),
    ...(workloads.length > MAX_NAMED ? ['premortem fix on the snapshot has the advice for each workload.'] : []),
  ].join(' ');
