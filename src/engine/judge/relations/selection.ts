import { sumOf } from '../../../model/collections.js';
import { countOf, type Inventory, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import { relation, type Row } from '../relation.js';

const fields = {
  what: { type: 'string', what: 'the owner of the selector: route reflectors, DNS, or a workload as namespace/name' },
  label: { type: 'string', what: 'the selected label' },
  value: { type: 'string', what: 'the required value; empty if any value matches' },
  nodes: {
    type: 'int',
    what: 'how many nodes match now; unknown if some node labels are missing',
    fact: 'labels',
  },
} as const;

export const selection = relation({
  name: 'selection',
  what: 'A node selector, with one row per label.',
  example: 'selection.label == removal.label',
  fields,
  rows: ({ inventory }) => selections(inventory),
});

const selections = memoize((inventory: Inventory): readonly Row<typeof fields>[] => {
  const { networking, dns, workloads } = inventory;
  const countNodes = labelCounter(inventory);
  const rowOf = (what: string, label: string, value: string | undefined, place: Place): Row<typeof fields> => ({
    values: { what, label, value: value ?? '', nodes: countNodes(label, value) },
    place,
    of: what,
  });
  const rows = (what: string, selector: Readonly<Record<string, string>> | undefined, place: Place) =>
    Object.entries(selector ?? {}).map(([label, value]) => rowOf(what, label, value, place));
  const ofWorkload = (workload: Workload): Row<typeof fields>[] => {
    const what = [workload.namespace, workload.name].filter(Boolean).join('/');
    const required = (workload.requiredLabels ?? []).map((label) => rowOf(what, label, undefined, placeOf(workload, 'requiredLabels')));
    return [...rows(what, workload.nodeSelector, placeOf(workload, 'nodeSelector')), ...required];
  };
  return [
    ...(networking
      ? rows('route reflectors', networking.routeReflectors?.nodeSelector, placeOf(networking, 'routeReflectors/nodeSelector'))
      : []),
    ...(dns ? rows('DNS', dns.nodeSelector, placeOf(dns, 'nodeSelector')) : []),
    ...workloads.flatMap(ofWorkload),
  ];
});

/** Counts the nodes with a label, or a label and value. Each query scans the nodes once. */
function labelCounter({ nodes }: Inventory): (label: string, value: string | undefined) => number | undefined {
  const known = new Map<string, number | undefined>();
  return (label, value) => {
    const key = value === undefined ? label : `${label}=${value}`;
    const has = (labels: Readonly<Record<string, string>> = {}) =>
      Object.hasOwn(labels, label) && (value === undefined || labels[label] === value);
    return known.getOrInsertComputed(key, () =>
      nodes.some(({ labels }) => labels === undefined) ? undefined : sumOf(nodes, (node) => (has(node.labels) ? countOf(node) : 0)),
    );
  };
}
