/** Image registries that run in the cluster that pulls from them. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { scalarAt, textAt, valuesAt } from '../../../model/values.js';
import { pullsAlways, runsImage } from '../../pod-templates.js';
import type { Edge } from '../../../model/edge.js';
import { DNS, workloadId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { backendsOf } from '../selected-pods.js';
import { ingressControllersOf } from './selection.js';

const BALANCER_ADDRESS = 'status.loadBalancer.ingress.ip';
export const EXPOSED_SERVICES: ResourceRequest = {
  group: '',
  kind: 'Service',
  paths: [BALANCER_ADDRESS],
  when: (content) => ['NodePort', 'LoadBalancer'].includes(textAt(content, 'spec.type') ?? ''),
};
export const INGRESSES: ResourceRequest = {
  group: 'networking.k8s.io',
  kind: 'Ingress',
  paths: ['spec.rules.host', 'spec.rules.http.paths.path', 'spec.rules.http.paths.backend.service.name'],
};

/** Harbor's components find each other through cluster DNS: https://github.com/rancher/rancher/issues/34257 */
const HARBOR_COMPONENT = /\/(?:harbor-core|harbor-db|registry-photon)[:@]/;

interface Route {
  /** namespace/name */
  readonly service: string;
  readonly viaIngress?: true;
}

/** The Service behind each address. A node port has the key `:port`. */
function routesOf(inventory: Inventory): ReadonlyMap<string, Route> {
  const routes = new Map<string, Route>();
  for (const service of inventory.services)
    for (const address of [`${service.name}.${service.namespace}.svc`, service.clusterIP, ...(service.externalIPs ?? [])])
      if (address) routes.set(address, { service: qualifiedName(service) });
  for (const service of resourcesOf(inventory, EXPOSED_SERVICES)) {
    const ports = valuesAt(service.content, 'spec.ports.nodePort').map((port) => `:${String(port)}`);
    for (const address of [...ports, ...valuesAt(service.content, BALANCER_ADDRESS)])
      routes.set(String(address), { service: qualifiedName(service) });
  }
  const paths = resourcesOf(inventory, INGRESSES).flatMap(({ namespace, content }) =>
    valuesAt(content, 'spec.rules').flatMap((rule) =>
      valuesAt(rule, 'http.paths').map((path) => ({
        host: scalarAt(rule, 'host'),
        prefix: scalarAt(path, 'path') ?? '/',
        service: `${namespace}/${textAt(path, 'backend.service.name')}`,
      })),
    ),
  );
  // The longest prefix of the registry API wins.
  for (const { host, prefix, service } of paths.sort((a, b) => a.prefix.length - b.prefix.length))
    if (host && '/v2/'.startsWith(prefix)) routes.set(host, { service, viaIngress: true });
  return routes;
}

function routeTo(registry: string, routes: ReadonlyMap<string, Route>, { nodes }: Inventory): Route | undefined {
  const [host = '', port] = registry.split(':');
  const nodePort = routes.get(`:${port}`);
  if (nodePort && (['localhost', '127.0.0.1'].includes(host) || nodes.some(({ name, internalIP }) => host === name || host === internalIP)))
    return nodePort;
  return routes.get(host.replace(/\.svc\..*/, '.svc'));
}

/** Everything that has to be Ready for a pull. */
function componentEdges(inventory: Inventory, registry: string, route: Route): Edge[] {
  const service = inventory.services.find((candidate) => qualifiedName(candidate) === route.service);
  if (!service) return [];
  const component = (role: string, providers: readonly EntityId[]): Edge[] => {
    const via = `${role}image registry ${registry}`;
    const common = { from: `Registry ${registry}`, type: 'registry', when: 'run', basis: 'inferred', via, anyOf: via } as const;
    return providers.map((to) => ({ ...common, to, place: placeOf(service) }));
  };
  const backends = backendsOf(inventory, service).map(({ workload }) => workload);
  const harbor = inventory.workloads.filter(
    (workload) => workload.namespace === service.namespace && runsImage(workload, HARBOR_COMPONENT),
  );
  return [
    ...component('', backends.map(workloadId)),
    ...component('the ingress controller of ', route.viaIngress ? ingressControllersOf(inventory).map(workloadId) : []),
    ...harbor.filter((workload) => !backends.includes(workload)).flatMap((one) => component(`${one.name} of `, [workloadId(one)])),
    ...component('cluster DNS for ', harbor.length > 0 || /\.svc\b/.test(registry) ? [DNS] : []),
  ];
}

function pullEdge(inventory: Inventory, registry: string, workload: Workload, images: readonly string[]): Edge {
  const need = images.some((image) => pullsAlways(inventory, workload, image)) ? 'always' : 'uncached';
  const via = need === 'always' ? 'image, pulled at every start' : 'image, unless the node has cached it';
  const [from, to] = [workloadId(workload), `Registry ${registry}`];
  return { from, to, type: 'registry', when: 'start', basis: 'stated', via, place: placeOf(workload, 'images'), need };
}

export function registryEdges(inventory: Inventory): Edge[] {
  const pulls = inventory.workloads.flatMap((workload) =>
    (workload.images ?? []).filter((image) => /^[^/]*[.:][^/]*\//.test(image)).map((image) => ({ workload, image })),
  );
  if (pulls.length === 0) return [];
  const routes = routesOf(inventory);
  return [...Map.groupBy(pulls, ({ image }) => image.slice(0, image.indexOf('/')))].flatMap(([registry, users]) => {
    const route = routeTo(registry, routes, inventory);
    const components = route ? componentEdges(inventory, registry, route) : [];
    if (components.length === 0) return [];
    const byWorkload = [...Map.groupBy(users, ({ workload }) => workload)];
    return [
      ...byWorkload.map(([workload, own]) =>
        pullEdge(
          inventory,
          registry,
          workload,
          own.map(({ image }) => image),
        ),
      ),
      ...components,
    ];
  });
}
