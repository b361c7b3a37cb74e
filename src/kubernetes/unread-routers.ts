/** Signs of routers and meshes that are not simulated, and that may choose the endpoints of a Service without kube-proxy. */
import type { ClusterObject } from '../model/cluster-object.js';
import type { Inventory, Service } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { placeOf, type Place } from '../model/place.js';
import { qualifiedName } from '../model/resource.js';
import { customRouteKinds } from './custom-routes.js';
import { entityKind } from './dependencies/entity.js';
import { ingressControllersOf } from './dependencies/extractors/selection.js';
import { objectsOfKind } from './dependencies/objects.js';

export interface UnreadRouter {
  /** A product, an API group or a workload. */
  readonly name: string;
  readonly place: Place;
  /** Absent if the router may lead to any Service. */
  readonly leadsTo?: (service: Service) => boolean;
}

/** No field marks a routing resource, so the name of its kind decides. This word list is the project's own. */
export const isNamedLikeRoute = (kind: string): boolean =>
  /(?:Route(?:r|Group|TCP|UDP)?|Virtual(?:Service|Server)|TransportServer|^(?:TCP)?Mapping|Upstream|TrafficSplit|\wIngress)$/.test(kind);

const isUnlisted = (inventory: Inventory, kind: string, source: string): boolean =>
  objectsOfKind(inventory, kind).length === 0 && !inventory.emptySources?.includes(source);

/** The API group of a definition or an aggregated API that serves routes, if the input lacks those routes. */
function groupOfUnlistedRoutes(inventory: Inventory, { kind, name, defines }: ClusterObject): string | undefined {
  const group = name.slice(name.indexOf('.') + 1);
  const served = kind === 'APIService' ? [...customRouteKinds().values()].find((one) => one.group === group) : undefined;
  const routeKind = served?.kind ?? defines?.split('.')[0];
  if (routeKind === undefined || !isNamedLikeRoute(routeKind)) return undefined;
  return isUnlisted(inventory, entityKind(group, routeKind), served ? `${served.plural}.${group}` : name) ? group : undefined;
}

function routerShownBy(inventory: Inventory, object: ClusterObject): UnreadRouter | undefined {
  const { mesh, backendWords, group, at: place } = object;
  // The proxy of the client chooses the endpoint, so a mesh also matters to a workload outside of that mesh.
  const name = mesh ?? groupOfUnlistedRoutes(inventory, object);
  if (name !== undefined) return { name, place };
  if (!backendWords) return undefined;
  const leadsTo = ({ name: service, namespace = 'default' }: Service): boolean =>
    backendWords.includes(service) && ((object.namespace ?? 'default') === namespace || backendWords.includes(namespace));
  return { name: group, place, leadsTo };
}

/** One router can have several entries. */
export const unreadRoutersOf = memoize((inventory: Inventory): readonly UnreadRouter[] => {
  const objects = [...(inventory.objects?.values() ?? [])];
  const hasRoutes =
    inventory.listedKinds?.has('Ingress') || objects.some(({ references }) => references.some(({ type }) => type === 'route'));
  const controllers = hasRoutes ? [] : ingressControllersOf(inventory);
  return [
    ...objects.flatMap((object) => routerShownBy(inventory, object) ?? []),
    ...controllers.map((controller) => ({ name: qualifiedName(controller), place: placeOf(controller) })),
  ];
});
