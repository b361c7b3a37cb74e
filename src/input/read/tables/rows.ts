import type { Node, Service, Workload } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import { definedFields } from '../../../model/values.js';
import type { TableRow } from '../../../source/kubectl-text.js';
import type { ListedBudget, ListedPod } from '../fragment.js';
import { isAddress } from '../join/addresses.js';

type Cells = TableRow['cells'];

export interface Identity {
  readonly name: string;
  readonly namespace: string;
  readonly at: Place;
}

const known = (cell = ''): string | undefined => (/^(?:|<\w+>|N\/A)$/.test(cell) ? undefined : cell);
const address = (cell = ''): string | undefined => (isAddress(cell) ? cell : undefined);

/** `a=b,c=d`. The set-based terms of a selector name no single label and are left out. */
function labelsOf(cell = ''): Record<string, string> | undefined {
  const pairs = cell.split(',').filter((term) => /^[\w./-]+=[\w.-]*$/.test(term));
  return pairs.length > 0 ? Object.fromEntries(pairs.map((pair) => pair.split('='))) : undefined;
}

export function nodeOf({ name, at }: Identity, cells: Cells): Node {
  const status = cells.STATUS!.split(',');
  const labels = labelsOf(cells.LABELS);
  return {
    name,
    at,
    unschedulable: status.includes('SchedulingDisabled'),
    ...definedFields({
      ready: status.includes('Ready') || (status.includes('NotReady') ? false : undefined),
      roles: known(cells.ROLES)?.split(','),
      kubeletVersion: known(cells.VERSION),
      internalIP: address(cells['INTERNAL-IP']),
      osImage: known(cells['OS-IMAGE']),
      kernelVersion: known(cells['KERNEL-VERSION'])?.split(' ')[0],
      containerRuntimeVersion: known(cells['CONTAINER-RUNTIME']),
      zone: labels?.['topology.kubernetes.io/zone'] ?? known(cells.ZONE),
      labels,
    }),
  };
}

/** STATUS is mostly the state of a container. Only these values give the phase of the pod. */
const PHASES = new Map([
  ['Running', 'Running'],
  ['Pending', 'Pending'],
  ['Completed', 'Succeeded'],
  ['Succeeded', 'Succeeded'],
  ['Evicted', 'Failed'],
  ['Failed', 'Failed'],
]);

function isComplete(fraction = '0/0'): boolean {
  const [ready, total] = fraction.split('/');
  return ready === total;
}

export const podOf = (identity: Identity, cells: Cells): ListedPod => ({
  ...identity,
  ready: cells.STATUS === 'Running' && isComplete(cells.READY) && isComplete(known(cells['READINESS GATES'])),
  ...definedFields({ node: known(cells.NODE), ip: address(cells.IP), phase: PHASES.get(cells.STATUS!), labels: labelsOf(cells.LABELS) }),
});

export const workloadOf = (identity: Identity, cells: Cells, kind: string): Workload => ({
  ...identity,
  kind,
  replicas: Number(cells.DESIRED ?? cells.READY!.split('/').at(-1)),
  ...definedFields({
    images: known(cells.IMAGES)?.split(','),
    labels: labelsOf(cells.SELECTOR),
    nodeSelector: labelsOf(cells['NODE SELECTOR']),
  }),
});

const amount = (cell = ''): number | string | undefined => (/^\d+$/.test(cell) ? Number(cell) : known(cell));

export const budgetOf = (identity: Identity, cells: Cells): ListedBudget => ({
  ...identity,
  ...definedFields({ minAvailable: amount(cells['MIN AVAILABLE']), maxUnavailable: amount(cells['MAX UNAVAILABLE']) }),
});

const SERVICE_TYPES = ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'] as const;

export const serviceOf = (identity: Identity, cells: Cells): Service => ({
  ...identity,
  ...definedFields({
    type: SERVICE_TYPES.find((type) => type === cells.TYPE),
    clusterIP: cells['CLUSTER-IP'] === 'None' ? 'None' : address(cells['CLUSTER-IP']),
    protocol: ['UDP', 'TCP', 'SCTP'].find((protocol) => cells['PORT(S)']!.includes(`/${protocol}`)),
    selector: labelsOf(cells.SELECTOR),
  }),
});
