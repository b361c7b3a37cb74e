/** The custom resources whose controllers read the endpoints of a Service themselves, and route requests from outside to its pods. */
import type { Inventory } from '../model/inventory.js';
import { lazy, memoize } from '../model/memoize.js';
import { registered } from '../model/registry.js';
import { qualifiedKind, type RouteKind } from '../model/resource.js';
import { objectsOfKind } from './dependencies/objects.js';

/** By `Kind.group`. */
export const customRouteKinds = lazy((): ReadonlyMap<string, RouteKind> => {
  const kinds = [...registered('addons'), ...registered('platforms')].flatMap(({ routes = [] }) => routes);
  return new Map(kinds.map((kind) => [qualifiedKind(kind), kind]));
});

/** Whether the cluster defines such a kind and the input lacks its objects, so that they may route to any Service. */
export const hasUnseenRoutes = memoize((inventory: Inventory): boolean =>
  objectsOfKind(inventory, 'CustomResourceDefinition').some(
    ({ defines = '' }) =>
      customRouteKinds().has(defines) && !inventory.listedKinds?.has(defines) && objectsOfKind(inventory, defines).length === 0,
  ),
);
