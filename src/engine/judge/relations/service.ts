import type { Inventory, Service } from '../../../model/inventory.js';
import { podsBehind } from '../../../kubernetes/service-endpoints.js';
import { placeOf } from '../../../model/place.js';
import { unknownRow, relation, type Row } from '../relation.js';
import { qualifiedName } from '../../../model/resource.js';
import { nodesOfPods, withMovingNodes } from '../facts/pods.js';
import { memoize } from '../../../model/memoize.js';
import { groupsOfService } from '../facts/pod-groups.js';

const fields = {
  name: { type: 'string', what: 'its name, as namespace/name', fact: 'services' },
  type: {
    type: 'string',
    what: 'the Service type; defaults to ClusterIP',
    words: ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName'],
  },
  externalTrafficPolicy: {
    type: 'string',
    what: 'Local sends external traffic only to endpoints on the receiving node; defaults to Cluster',
    words: ['Cluster', 'Local'],
  },
  endpoints: { type: 'int', what: 'how many endpoints it has', fact: 'services' },
  nodes: { type: 'list<string>', what: 'names of the nodes that they are on', fact: 'services' },
} as const;

export const service = relation({
  name: 'service',
  what: 'A Service and its endpoints. One row of unknowns if Services are missing.',
  example: 'service.externalTrafficPolicy == "Local" && service.nodes.exists(node, node in step.nodes)',
  fields,
  podFields: ['nodes'],
  rows: ({ inventory }) =>
    inventory.services.length === 0 && inventory.unsaid?.has('services')
      ? [unknownRow(fields, placeOf(inventory, 'services'), 'services')]
      : rowsOf(inventory),
});

/** The variants of a plan share these rows. */
const rowsOf = memoize((inventory: Inventory) => inventory.services.map((one) => rowOf(one, inventory)));

function rowOf(one: Service, inventory: Inventory): Row<typeof fields> {
  const name = qualifiedName(one);
  const pods = podsBehind(one, inventory.workloads);
  return {
    values: {
      name,
      type: one.type ?? 'ClusterIP',
      externalTrafficPolicy: one.externalTrafficPolicy ?? 'Cluster',
      endpoints: pods?.length,
      nodes: nodesOfPods(pods),
    },
    place: placeOf(one, 'name'),
    places: { externalTrafficPolicy: placeOf(one, 'externalTrafficPolicy'), endpoints: placeOf(one, 'endpoints') },
    pods: withMovingNodes(() => groupsOfService(inventory, one)),
    of: name,
  };
}
