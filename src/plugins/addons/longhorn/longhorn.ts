/** Follows longhorn/longhorn-manager v1.12.1. `replicas.ts` names the functions. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { resourcesOf } from '../../../model/resource.js';
import type { Addon, Installation } from '../../../kubernetes/addons/addon.js';
import {
  findResource,
  statusFieldSymptom,
  groupWorkloads,
  membersOf,
  type Redundancy,
  redundancyOutages,
  type WorkloadGroup,
} from '../../../kubernetes/addons/members.js';
import { kubectlIn } from '../../../model/shell-words.js';
import { simulateReplicas } from './replicas.js';
import { DRAIN_POLICY, NODE, REPLICA, replicaDirectories, SETTING, storageOf, VOLUME } from './storage.js';

const isInstanceManager = ({ kind, labels }: Workload): boolean =>
  kind === 'InstanceManager' || labels?.['longhorn.io/component'] === 'instance-manager';

const knowsReplicasIn = (inventory: Inventory, namespace: string | undefined): boolean =>
  resourcesOf(inventory, REPLICA).some((replica) => replica.namespace === namespace) ||
  inventory.emptySources?.includes(`replicas.${REPLICA.group}`) === true;

export const longhorn: Addon = {
  name: 'Longhorn',
  // v1.5.0 has one instance manager on each node (InstanceManagerTypeAllInOne), and the setting node-drain-policy.
  modelled: { table: 'Longhorn', version: '1.12', since: '1.5' },
  requests: [SETTING, VOLUME, REPLICA, NODE],
  health: {
    addon: 'Longhorn',
    group: 'longhorn.io',
    kind: 'Volume',
    plural: 'volumes',
    paths: ['status.robustness'],
    isStorage: true,
    // A detached volume is `unknown` (VolumeRobustness in the API types of longhorn/longhorn-manager).
    symptoms: (volume) => statusFieldSymptom(volume, 'status.robustness', ['degraded', 'faulted'], 'is'),
  },
  apiClient: { image: /longhorn-manager$/, role: 'storage' },
  // longhorn/longhorn-manager environmentCheck: the manager exits without iscsiadm on its host
  hostTools: { image: /longhorn-manager$/, packages: /iscsi/ },
  hostDirectories: replicaDirectories,
  refine(workload, inventory) {
    // An instance manager is only ever recreated on its own node.
    const node = isInstanceManager(workload) ? workload.pods?.[0]?.node : undefined;
    if (node === undefined) return undefined;
    // Its host mounts stand for the data only if the replicas cannot be followed.
    const volumes = knowsReplicasIn(inventory, workload.namespace) && { volumes: [] };
    return { managedBy: 'InstanceManager', nodeSelector: { 'kubernetes.io/hostname': node }, ...volumes };
  },
  detect: (inventory) =>
    groupWorkloads(inventory, (workload) => (isInstanceManager(workload) ? 'longhorn' : undefined)).map((managers) =>
      installation(managers, inventory),
    ),
};

function installation({ name, namespace, workloads }: WorkloadGroup, inventory: Inventory): Installation {
  const knowsReplicas = knowsReplicasIn(inventory, namespace);
  const members = membersOf(workloads, ({ node }) => node !== undefined);
  const storage = storageOf(members, namespace, inventory);
  const unknownPlacement: Redundancy = {
    target: 'a Longhorn volume',
    tolerates: 1,
    domainOf: ({ node }) => node,
    reason: { text: 'several storage nodes are down, and the input does not list the replicas', place: placeOf(workloads[0]!) },
    isAssumed: true,
  };
  return {
    addon: 'Longhorn',
    name,
    namespace,
    place: placeOf(findResource(inventory, SETTING, namespace, DRAIN_POLICY) ?? workloads[0]!),
    members,
    consumers: storage.volumes.flatMap(({ consumers }) => consumers.map(({ workload }) => workload)),
    ...(knowsReplicas && { resyncs: true }),
    budgetsOnlyHoldDrains: knowsReplicas,
    settings: 'longhorn',
    awaitingCordon: storage.needsCordon ? members.filter(({ workload }) => workload.budget) : [],
    // https://longhorn.io/kb/troubleshooting-volume-with-multipath/
    disturbedBy: { unit: 'multipathd.service', effect: 'Longhorn volumes may not mount' },
    remedy: knowsReplicas
      ? 'Keep the PodDisruptionBudgets of Longhorn. Drain one node at a time. Give each volume a replica on another node that is not cordoned, or set node-drain-policy to block-for-eviction-if-contains-last-replica and provide a node for the copy.'
      : 'Longhorn removes its PodDisruptionBudget once other nodes hold the data. To check that, add the output of kubectl get volumes.longhorn.io,replicas.longhorn.io,settings.longhorn.io -A -o json.',
    recovery: {
      command: `states=$(${kubectlIn(namespace)} get volumes.longhorn.io -o jsonpath='{.items[*].status.robustness}') && ! echo "$states" | grep -E 'degraded|faulted'`,
      patterns: [/longhorn|\blhv\b/, /robustness.*healthy|degraded/],
    },
    simulate: (view) =>
      knowsReplicas
        ? simulateReplicas(storage, view)
        : { mayEvict: () => 'unknown', update: () => redundancyOutages(view, unknownPlacement) },
  };
}
