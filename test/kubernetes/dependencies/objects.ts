/** Small Kubernetes objects, and their graph as lines of text. */
import { graphOf } from '../../../src/kubernetes/dependencies/graph.js';
import type { Inventory } from '../../../src/model/inventory.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

export const object = (apiVersion: string, kind: string, name: string, rest = {}, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'shop', ...metadata },
  ...rest,
});

export const node = (name: string, address: string, labels = {}) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  status: { addresses: [{ type: 'InternalIP', address }] },
});

const CONTROL_PLANE = { 'node-role.kubernetes.io/control-plane': '' };
export const NODES = [node('cp-1', '10.0.0.11', CONTROL_PLANE), node('w-1', '10.0.0.21', { disk: 'ssd' }), node('w-2', '10.0.0.22')];

export const service = (name: string, spec = {}, metadata = {}) =>
  object('v1', 'Service', name, { spec: { selector: { app: name }, ports: [{ port: 80 }], ...spec } }, metadata);

export const template = (name: string, container = {}, pod = {}) => ({
  metadata: { labels: { app: name } },
  spec: { containers: [{ name, image: `${name}:1`, ...container }], ...pod },
});

export const deployment = (name: string, container = {}, pod = {}, metadata = {}) =>
  object('apps/v1', 'Deployment', name, { spec: { template: template(name, container, pod) } }, metadata);

export function pod(name: string, kind: string, nodeName: string, labels = {}, spec = {}) {
  const owner = name.replace(/-\d+$/, '');
  const metadata = { labels: { app: owner, ...labels }, ownerReferences: [{ kind, name: owner, controller: true }] };
  return object('v1', 'Pod', name, { spec: { ...template(owner).spec, nodeName, ...spec }, status: { phase: 'Running' } }, metadata);
}

export const env = (values: Record<string, string>) => ({ env: Object.entries(values).map(([name, value]) => ({ name, value })) });

export const dump = (items: readonly object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, undefined, 1);

export const readAll = (items: readonly object[], files: Record<string, string> = {}) =>
  read(Object.entries({ 'dump.json': dump(items), ...files }).map(([file, text]) => parseInput({ file, text })));

export const inventoryOf = (items: readonly object[], files: Record<string, string> = {}) => readAll(items, files).inventories[0]!;

/** The edges of some types, sorted. */
export function edgesOf(inventory: Inventory, ...types: string[]): string[] {
  const edges = graphOf(inventory).edges.filter(({ type, via }) => types.includes(type) && via !== 'namespace');
  return edges
    .map(({ from, to, port, toPods, when, optional, basis, problem }) =>
      [
        `${from} -> ${to}${port ? `:${port}` : ''}`,
        toPods?.join(),
        when !== 'run' && when,
        optional && 'optional',
        basis === 'inferred' && basis,
        problem && 'PROBLEM',
      ]
        .filter(Boolean)
        .join(' '),
    )
    .sort();
}
