import { hasNodeLocalData } from '../../../kubernetes/pod-data.js';
import { isPinnedToNode, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { unknownRow, relation } from '../relation.js';
import { qualifiedName } from '../../../model/resource.js';
import { groupBy } from '../../../model/collections.js';

const fields = {
  name: { type: 'string', what: 'the workload as namespace/name; for a group, the first name and a count', fact: 'workloads' },
  nodes: { type: 'list<string>', what: 'names of the nodes that the pods run on', fact: 'pods' },
  onNodes: {
    type: 'bool',
    what: 'whether the data is node-local: a local volume, or a hostPath of a StatefulSet or of pods pinned by node name',
    fact: 'volumes',
  },
} as const;

export const data = relation({
  name: 'data',
  what: 'The data of a workload, or of node-pinned workloads that share a PodDisruptionBudget, such as Ceph disks. One row of unknowns if workloads are missing.',
  example: 'data.onNodes && data.nodes.exists(node, node in step.allNodes)',
  fields,
  rows: ({ inventory }) => {
    const { workloads, unsaid } = inventory;
    if (workloads.length === 0 && unsaid?.has('workloads')) return [unknownRow(fields, placeOf(inventory, 'workloads'), 'workloads')];
    return groupsOf(workloads).map((group) => {
      const one = group[0]!;
      const name = qualifiedName(one);
      const nodes = group.flatMap(({ pods }) => pods?.map(({ node }) => node) ?? [undefined]);
      return {
        values: {
          name: group.length === 1 ? name : `${name} and ${group.length - 1} more`,
          nodes: nodes.every((node) => node !== undefined) ? [...new Set(nodes)] : undefined,
          onNodes: hasNodeLocalData(one),
        },
        place: placeOf(one, 'name'),
        places: { ...(one.volumes && { onNodes: placeOf(one, 'volumes') }) },
        of: name,
      };
    });
  },
});

function groupsOf(workloads: readonly Workload[]): readonly (readonly Workload[])[] {
  const owners = workloads.filter(({ kind }) => kind !== 'DaemonSet');
  const groups = groupBy(owners, (one) => (one.budget && isPinnedToNode(one) ? one.budget : one));
  return [...groups.values()];
}
