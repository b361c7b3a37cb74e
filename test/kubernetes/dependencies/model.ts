/** Inventories that are written as the model itself, for facts that no small dump states. */
import { graphOf } from '../../../src/kubernetes/dependencies/graph.js';
import { deployment, object } from './objects.js';

export const at = { file: 'inventory.yaml', pointer: '' };
const located = (item: object) => ({ at, ...item });
const EMPTY = { name: 'a', nodes: [], loadBalancers: [], services: [], workloads: [], webhooks: [] };

/** Gives a place to each item of the lists, and to their pods, members and endpoints. */
export function model(fields: object, base: object = EMPTY) {
  const withParts = (item) => {
    const parts = ['pods', 'members', 'endpoints', 'instances'].flatMap((key) => (item[key] ? [[key, item[key].map(located)]] : []));
    return located({ ...item, ...Object.fromEntries(parts) });
  };
  const placed = Object.entries(fields).map(([key, value]) => [key, Array.isArray(value) ? value.map(withParts) : withParts(value)]);
  return { ...base, ...Object.fromEntries(placed) };
}

export const declaring = (name: string, dependsOn: string, container = {}) =>
  deployment(name, container, {}, { annotations: { 'premortem.dev/depends-on': dependsOn } });

export const ingress = (name: string, backend: string, host?: string) =>
  object('networking.k8s.io/v1', 'Ingress', name, {
    spec: { rules: [{ host, http: { paths: [{ path: '/', backend: { service: { name: backend } } }] } }] },
  });

/** The targets of the edges from an entity, except its Namespace. */
export const targetsOf = (inventory, id: string) =>
  (graphOf(inventory).needs.get(id) ?? []).filter(({ via }) => via !== 'namespace').map(({ to }) => to);
