import { POD_FACT_NAMES, POD_FACTS } from '../../../input/read/kubectl/pod-facts.js';
import { withdrawnImages } from '../../../kubernetes/admission/images.js';
import { isAutoscaler } from '../../../kubernetes/addons/autoscaler.js';
import { findNode, type Inventory, isControlPlane, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ScaledToZero, scaledToZeroIn } from '../facts/scaled-to-zero.js';
import { unknownRow, relation, type Row } from '../relation.js';
import { qualifiedName } from '../../../model/resource.js';
import { nodesOfPods, withMovingNodes } from '../facts/pods.js';
import { memoize } from '../../../model/memoize.js';
import { groupOfWorkload } from '../facts/pod-groups.js';
import { budgetKeepsPod } from './budget.js';

const fields = {
  name: { type: 'string', what: 'its name, as namespace/name', fact: 'workloads' },
  path: { type: 'string', what: 'as namespace/Kind/name', fact: 'workloads' },
  namespace: { type: 'string', what: 'its namespace', fact: 'workloads' },
  kind: { type: 'string', what: 'Deployment, DaemonSet, StatefulSet, ...', fact: 'workloads' },
  replicas: { type: 'int', what: 'how many pods it should have', fact: 'replicas' },
  pods: { type: 'int', what: 'how many pods are listed', fact: 'pods' },
  nodes: { type: 'list<string>', what: 'names of the nodes that its pods run on', fact: 'pods' },
  initialNodes: { type: 'list<string>', what: 'the same before the plan, and so where its volumes and cached images are', fact: 'pods' },
  addsNodes: { type: 'bool', what: 'whether it is a node autoscaler: cluster-autoscaler, Karpenter' },
  budget: { type: 'bool', what: 'whether it has a PodDisruptionBudget' },
  budgetKeepsPod: { type: 'bool', what: 'whether that budget lets a drain evict some of its pods, but never all' },
  volumes: { type: 'list<string>', what: 'types of its volumes: emptyDir, hostPath, persistentVolumeClaim, ...', fact: 'volumes' },
  spreading: { type: 'string', what: 'how strictly its pods are spread', words: ['none', 'preferred', 'required'] },
  grace: { type: 'double', what: 'terminationGracePeriodSeconds; defaults to 30' },
  execProbeTimeout: {
    type: 'int',
    what: 'the shortest exec probe timeout in seconds; 0 if it has none',
  },
  selects: { type: 'list<string>', what: 'the keys of its nodeSelector; empty if unset' },
  tolerates: {
    type: 'list<string>',
    what: 'keys of the taints with the effect NoSchedule that its pods tolerate, whatever their value; * for all',
    fact: 'tolerations',
  },
  onControlPlane: {
    type: 'bool',
    what: 'whether its pods run on, or are restricted to, control-plane nodes',
    fact: 'pods',
  },
  idleFrom: {
    type: 'double',
    what: 'when it is scaled to zero, in seconds since the plan started; later than any plan if never',
  },
  idleTo: { type: 'double', what: 'when it is scaled up again; later than any plan if never' },
  images: { type: 'list<string>', what: 'images of its containers', fact: 'images' },
  withdrawnImages: {
    type: 'list<string>',
    what: 'those that were removed from their registry, unless every node has them',
    fact: 'images',
  },
} as const;

export const workload = relation({
  name: 'workload',
  what: 'A workload. One row of unknowns if workloads are missing.',
  example: 'workload.kind == "StatefulSet" && "hostPath" in workload.volumes',
  fields,
  podFields: ['nodes'],
  rows: (world) => {
    const { inventory } = world;
    if (inventory.workloads.length === 0 && inventory.unsaid?.has('workloads'))
      return [unknownRow(fields, placeOf(inventory, 'workloads'), 'workloads')];
    return rowsOf(inventory)(scaledToZeroIn(world));
  },
});

/** The plans that scale nothing share these rows. */
const rowsOf = memoize((inventory: Inventory) =>
  memoize((idle: (workload: Workload) => ScaledToZero) => inventory.workloads.map((one) => rowOf(one, idle(one), inventory))),
);

/** The fields that have their own location, and their names in the inventory. */
const LOCATED: readonly (readonly [keyof typeof fields, keyof Workload])[] = [
  ...POD_FACT_NAMES.flatMap((name) => (POD_FACTS[name].inRules ? [[POD_FACTS[name].inRules, name] as const] : [])),
  ['replicas', 'replicas'],
];

function rowOf(one: Workload, idle: ScaledToZero, inventory: Inventory): Row<typeof fields> {
  const name = qualifiedName(one);
  const nodes = nodesOfPods(one.pods);
  return {
    values: {
      name,
      path: [one.namespace, one.kind, one.name].filter(Boolean).join('/'),
      namespace: one.namespace,
      kind: one.kind,
      replicas: one.replicas ?? one.pods?.length,
      pods: one.pods?.length,
      nodes,
      initialNodes: nodes,
      addsNodes: isAutoscaler(one),
      budget: one.budget !== undefined,
      budgetKeepsPod: budgetKeepsPod(inventory, one),
      volumes: one.volumes?.map(({ type }) => type),
      spreading: one.spreading,
      grace: one.terminationGracePeriodSeconds ?? 30,
      execProbeTimeout: one.execProbeTimeout ?? 0,
      selects: Object.keys(one.nodeSelector ?? {}),
      images: one.images,
      withdrawnImages: one.images && withdrawnImages(inventory, one),
      tolerates: one.tolerations && toleratedBy(one.tolerations),
      onControlPlane: isOnControlPlane(one, inventory),
      ...idle,
    },
    place: placeOf(one, 'name'),
    // Few rows match a rule, and only those need locations.
    get places() {
      return Object.fromEntries(LOCATED.flatMap(([field, own]) => (one[own] === undefined ? [] : [[field, placeOf(one, own)]])));
    },
    pods: withMovingNodes(() => [groupOfWorkload(inventory, one)]),
    of: name,
  };
}

const toleratedBy = (tolerations: NonNullable<Workload['tolerations']>): string[] =>
  tolerations
    .filter(({ effect }) => effect === undefined || effect === '' || effect === 'NoSchedule')
    .map(({ key }) => (key === undefined || key === '' ? '*' : key));

/** Decided by node selectors and listed pods. A DaemonSet without listed pods runs there if it tolerates the control-plane taint. */
function isOnControlPlane(
  { kind, pods, nodeSelector, requiredLabels = [], tolerations }: Workload,
  inventory: Inventory,
): boolean | undefined {
  if ([...Object.keys(nodeSelector ?? {}), ...requiredLabels].some((label) => ROLES.has(label))) return true;
  const nodes = pods?.map(({ node }) => (node === undefined ? undefined : findNode(inventory, node)));
  if (nodes?.some((node) => node !== undefined && isControlPlane(node))) return true;
  if (nodes !== undefined && nodes.length > 0) return nodes.every((node) => node !== undefined) ? false : undefined;
  return kind === 'DaemonSet' && tolerations && toleratedBy(tolerations).some((key) => ROLES.has(key) || key === '*') ? true : undefined;
}

const ROLES: ReadonlySet<string> = new Set(['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master']);
