/**
 * From the definitions in traefik/traefik `docs/content/reference/dynamic-configuration`, and from `resolveReference` in
 * `pkg/provider/kubernetes/crd`. Traefik does not read the `store` of a route. The dependency graph has the Services of routes.
 */
import { below, type Link, type LinkedKind, linksTo } from '../../../model/links.js';

const group = 'traefik.io';
const STATED = { namespace: 'stated' } as const;

const backendLinks = (backends: string): Link[] => [
  ...linksTo(`TraefikService.${group}`, below(backends, 'name'), { ...STATED, choice: 'explicit' }),
  ...linksTo(`Middleware.${group}`, below(backends, 'middlewares.name'), STATED),
  ...linksTo(`ServersTransport.${group}`, below(backends, 'serversTransport'), STATED),
];

const TLS: readonly Link[] = [
  { path: 'tls.secretName', kind: 'Secret' },
  { path: 'tls.options.name', kind: `TLSOption.${group}`, ...STATED, builtIn: 'default' },
];

const TRANSPORT = [...linksTo('Secret', 'certificatesSecrets rootCAsSecrets rootCAs.secret'), ...linksTo('ConfigMap', 'rootCAs.configMap')];

const alias = (namespace: string, name: string): string => `${namespace}-${name}@kubernetescrd`;
const SHARED = { group, alias, isInert: true } as const;

export const TRAEFIK_KINDS: readonly LinkedKind[] = [
  {
    group,
    kind: 'IngressRoute',
    links: [
      ...linksTo(`Middleware.${group}`, 'routes.middlewares.name', STATED),
      ...linksTo(`IngressRoute.${group}`, 'parentRefs.name', STATED),
      ...backendLinks('routes.services'),
      ...TLS,
    ],
  },
  {
    group,
    kind: 'IngressRouteTCP',
    links: [
      ...linksTo(`MiddlewareTCP.${group}`, 'routes.middlewares.name', STATED),
      ...linksTo(`ServersTransportTCP.${group}`, 'routes.services.serversTransport', STATED),
      ...TLS,
    ],
  },
  { group, kind: 'IngressRouteUDP' },
  {
    ...SHARED,
    kind: 'Middleware',
    links: [
      ...linksTo(`Middleware.${group}`, 'chain.middlewares.name', STATED),
      ...linksTo('Service', 'errors.service.name', { ...STATED, choice: 'default' }),
      ...backendLinks('errors.service'),
      ...linksTo('Secret', below('basicAuth digestAuth rateLimit.redis', 'secret')),
      ...linksTo('Secret', below('forwardAuth.tls rateLimit.redis.tls', 'caSecret certSecret')),
    ],
  },
  { ...SHARED, kind: 'MiddlewareTCP' },
  {
    ...SHARED,
    kind: 'TraefikService',
    links: backendLinks('weighted.services highestRandomWeight.services mirroring mirroring.mirrors failover.service failover.fallback'),
  },
  { ...SHARED, kind: 'ServersTransport', links: TRANSPORT },
  { ...SHARED, kind: 'ServersTransportTCP', links: TRANSPORT.map((link) => ({ ...link, path: `tls.${link.path}` })) },
  { group, alias, kind: 'TLSOption', links: linksTo('Secret', 'clientAuth.secretNames') },
  { group, kind: 'TLSStore', links: linksTo('Secret', 'certificates.secretName defaultCertificate.secretName') },
];
