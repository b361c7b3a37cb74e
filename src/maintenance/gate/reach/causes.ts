/** Which faults have one cause: those of one workload, those of the pods on one maintained node, and those of a node that is down. */
import { blocks, type Difference } from '../recovery/difference.js';
import { nodeOfPod } from './ownership.js';
import type { Reach } from './reach.js';
import { subjectOf } from './subject.js';

/** The same differences, in which the faults that have one cause have the same `cause`: the id of a node or of a workload. */
export function withCauses(differences: readonly Difference[], { comparison, maintained }: Reach): Difference[] {
  const isDown = (node: string | undefined): boolean => node !== undefined && comparison.now.nodes.get(node)?.isReady !== true;
  const workloads = new Map<Difference, string>();
  // Undefined for a workload whose faults are not all on one maintained node.
  const nodes = new Map<string, string | undefined>();
  for (const fault of differences.filter((one) => blocks(one) && one.check !== 'node' && one.cause === undefined)) {
    const { object, pods, workloads: all } = subjectOf(fault, comparison);
    if (pods.length === 0 || all.length > 1) continue;
    const workload = all[0]!;
    workloads.set(fault, workload);
    const node = fault.node ?? (object?.kind === 'Pod' ? nodeOfPod(object) : undefined);
    if (node === undefined && fault.check !== 'workload') continue;
    const isOnlyThere = maintained.has(node ?? '') && (!nodes.has(workload) || nodes.get(workload) === node);
    nodes.set(workload, isOnlyThere ? node : undefined);
  }
  return differences.map((difference) => {
    if (!blocks(difference) || difference.cause !== undefined) return difference;
    const workload = workloads.get(difference);
    const node = isDown(difference.node) ? difference.node : nodes.get(workload ?? '');
    const cause = node === undefined ? workload : `Node ${node}`;
    return cause === undefined ? difference : { ...difference, cause };
  });
}
