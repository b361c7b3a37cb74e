/** The custom resources whose references are known: those of the Gateway API, and those that add-ons declare. */
import { below, type GeneratedSecret, type Link, type LinkedKind, linksTo } from '../model/links.js';
import { lazy } from '../model/memoize.js';
import { registered } from '../model/registry.js';
import { type Json, recordAt, textAt } from '../model/values.js';
import { entityKind } from './dependencies/entity.js';

const group = 'gateway.networking.k8s.io';
const FILTERS = 'rules.filters rules.backendRefs.filters';
const STATED = { namespace: 'stated', choice: 'default' } as const;

const PARENTS = linksTo('ListenerSet', 'parentRefs.name', { namespace: 'stated', choice: 'explicit' });
const FILTER_LINKS: readonly Link[] = [
  ...below(FILTERS, 'extensionRef.name')
    .split(' ')
    .map((path) => ({ path })),
  ...linksTo('Service', below(FILTERS, 'requestMirror.backendRef.name'), { ...STATED, isWeak: true }),
];

/**
 * From kubernetes-sigs/gateway-api `config/crd/standard`. The dependency graph has the Gateways and backends of routes, and the
 * certificates of Gateways. A Gateway has no row, because its controller may create Services and workloads.
 */
const GATEWAY_API: readonly LinkedKind[] = [
  ...['HTTPRoute', 'GRPCRoute'].map((kind) => ({ group, kind, links: [...PARENTS, ...FILTER_LINKS] })),
  ...['TLSRoute', 'TCPRoute', 'UDPRoute'].map((kind) => ({ group, kind, links: PARENTS })),
  { group, kind: 'BackendTLSPolicy', links: [{ path: 'validation.caCertificateRefs.name' }] },
  {
    group,
    kind: 'ListenerSet',
    links: [...linksTo('Gateway', 'parentRef.name', STATED), ...linksTo('Secret', 'listeners.tls.certificateRefs.name', STATED)],
  },
];

export const GATEWAY_LINKS: readonly Link[] = [
  { path: 'gatewayClassName', kind: 'GatewayClass', namespace: 'none' },
  { path: 'infrastructure.parametersRef.name' },
  ...linksTo('Secret', 'tls.backend.clientCertificateRef.name', STATED),
  { path: 'tls.frontend.default.validation.caCertificateRefs.name', namespace: 'stated' },
  { path: 'tls.frontend.perPort.tls.validation.caCertificateRefs.name', namespace: 'stated' },
];

/** By the kind in the id of an entity. */
export const linkedKinds = lazy((): ReadonlyMap<string, LinkedKind> => {
  const rows = [...GATEWAY_API, ...registered('addons').flatMap(({ kinds = [] }) => kinds)];
  return new Map(rows.map((row) => [entityKind(row.group, row.kind), row]));
});

export const linkedKindOf = (object: Json): LinkedKind | undefined =>
  linkedKinds().get(entityKind(textAt(object, 'apiVersion')?.split('/')[0] ?? '', textAt(object, 'kind') ?? ''));

/** Undefined if it is unknown what the controller of an object creates. */
export function generatedSecretsOf(object: Json): readonly GeneratedSecret[] | undefined {
  const row = linkedKindOf(object);
  if (!row?.secrets) return row && [];
  return row.secrets(recordAt(object, 'spec'), textAt(object, 'metadata.name') ?? '');
}
