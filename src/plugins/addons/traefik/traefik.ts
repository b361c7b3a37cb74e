/** The kinds follow the definitions in traefik/traefik-helm-chart `traefik/crds`. */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import type { RouteKind } from '../../../model/resource.js';
import { TRAEFIK_KINDS } from './references.js';

const routeKind = (kind: string, ...fields: string[]): RouteKind => ({
  group: 'traefik.io',
  kind,
  plural: `${kind.toLowerCase()}s`,
  backends: fields.map((field) => `spec.${field}`),
});

export const traefik: Addon = {
  name: 'Traefik',
  requests: [],
  routes: [
    ...['IngressRoute', 'IngressRouteTCP', 'IngressRouteUDP'].map((kind) => routeKind(kind, 'routes.services')),
    routeKind('TraefikService', 'weighted.services', 'highestRandomWeight.services', 'mirroring', 'failover.service', 'failover.fallback'),
  ],
  kinds: TRAEFIK_KINDS,
  apiClient: { image: /traefik$/, role: 'ingress' },
  detect: () => [],
};
