import type { Pod, Service } from '../../../model/inventory.js';
import { isAddress } from '../join/addresses.js';
import { child, children, type Cursor, intOrString, originOf, strings, text, texts, word } from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { type KubeObject, NAME_FIELDS, type NamedObject, withName } from './objects.js';
import { known, unlessEmpty } from '../draft.js';
import { serviceDetails } from './references/routes.js';
import type { Kind } from './kind.js';
import { type FieldMap, whole } from '../../../kubernetes/kept-fields.js';

const FIELDS = {
  ...NAME_FIELDS,
  type: 'spec/type',
  clusterIP: 'spec/clusterIP',
  externalTrafficPolicy: 'spec/externalTrafficPolicy',
  internalTrafficPolicy: 'spec/internalTrafficPolicy',
  trafficDistribution: 'spec/trafficDistribution',
  protocol: 'spec/ports',
  externalIPs: 'spec/externalIPs',
  targetPort: 'spec/ports',
  selector: 'spec/selector',
} as const;

/** A Service; UDP where one of its ports is, since that is what outlives a change of endpoints. */
function readService({ cursor, name, metadata }: NamedObject, draft: Draft): void {
  const spec = child(cursor, 'spec');
  const ports = children(spec, 'ports');
  const protocols = ports.map((port) => text(port, 'protocol') ?? 'TCP');
  const mainPort = Math.max(0, protocols.indexOf('UDP'));
  const clusterIP = text(spec, 'clusterIP') ?? '';
  const service = known<Service>({
    name,
    namespace: text(metadata, 'namespace') ?? 'default',
    type: word(spec, 'type', ['ClusterIP', 'NodePort', 'LoadBalancer', 'ExternalName']),
    // A redacted address is left out: two Services with it would be taken for one.
    clusterIP: clusterIP === 'None' || isAddress(clusterIP) ? clusterIP : undefined,
    externalTrafficPolicy: word(spec, 'externalTrafficPolicy', ['Cluster', 'Local']),
    internalTrafficPolicy: word(spec, 'internalTrafficPolicy', ['Cluster', 'Local']),
    trafficDistribution: word(spec, 'trafficDistribution', ['PreferClose', 'PreferSameZone', 'PreferSameNode']),
    protocol: protocols[mainPort],
    externalIPs: unlessEmpty(texts(spec, 'externalIPs')),
    targetPort: intOrString(ports[mainPort], 'targetPort'),
    selector: strings(spec, 'selector'),
    at: originOf(cursor, FIELDS),
  });
  draft.services.push(service);
}

/** An Endpoints object: the addresses of a Service, ready ones and others. */
function readEndpoints({ cursor, name, metadata }: NamedObject, draft: Draft): void {
  const endpoints = children(cursor, 'subsets').flatMap((subset) => [
    ...children(subset, 'addresses').flatMap((address) => addressed(address, text(address, 'ip'), true)),
    ...children(subset, 'notReadyAddresses').flatMap((address) => addressed(address, text(address, 'ip'), false)),
  ]);
  push(cursor, name, metadata, endpoints, 'subsets', draft);
}

/**
 * An EndpointSlice; a condition that is not given counts as ready, as the API says
 * (https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#ready).
 */
function readSlice(object: KubeObject, draft: Draft): void {
  const { cursor } = object;
  const metadata = child(cursor, 'metadata');
  const name = strings(metadata, 'labels')?.['kubernetes.io/service-name'];
  if (name === undefined) return;
  const endpoints = children(cursor, 'endpoints').flatMap((endpoint) => {
    const ready = child(endpoint, 'conditions')?.value.ready !== false;
    return texts(endpoint, 'addresses')
      .slice(0, 1)
      .flatMap((ip) => addressed(endpoint, ip, ready));
  });
  push(cursor, name, metadata!, endpoints, 'endpoints', draft);
}

function push(cursor: Cursor, name: string, metadata: Cursor, endpoints: Pod[], field: string, draft: Draft): void {
  const at = originOf(cursor, { ...NAME_FIELDS, endpoints: field });
  draft.services.push({ name, namespace: text(metadata, 'namespace') ?? 'default', endpoints, at });
}

function addressed(cursor: Cursor, ip: string | undefined, ready: boolean): Pod[] {
  if (ip === undefined || !isAddress(ip)) return [];
  const node = text(cursor, 'nodeName');
  const target = child(cursor, 'targetRef');
  const name = target?.value.kind === 'Pod' ? text(target, 'name') : undefined;
  return [{ name: name ?? ip, ip, ready, ...(node !== undefined && { node }), at: originOf(cursor, { node: 'nodeName' }) }];
}

export const SERVICES: Kind = {
  group: '',
  kind: 'Service',
  plural: 'services',
  fields: {
    spec: whole(`type selector ports clusterIP externalIPs externalTrafficPolicy internalTrafficPolicy trafficDistribution
    publishNotReadyAddresses sessionAffinity externalName`),
    status: { loadBalancer: { ingress: whole('ip hostname') } },
  },
  read: withName(readService),
  list: 'services',
  details: serviceDetails,
  provesAbsence: true,
  hasAddresses: true,
};

const TARGET = whole('kind name');
const ADDRESS: FieldMap = { ...whole('ip nodeName'), targetRef: TARGET };

export const ENDPOINTS: Kind = {
  group: '',
  kind: 'Endpoints',
  plural: 'endpoints',
  fields: { subsets: { addresses: ADDRESS, notReadyAddresses: ADDRESS, ports: true } },
  optional: true,
  read: withName(readEndpoints),
};

export const ENDPOINT_SLICES: Kind = {
  group: 'discovery.k8s.io',
  kind: 'EndpointSlice',
  plural: 'endpointslices',
  fields: { ...whole('addressType ports'), endpoints: { ...whole('addresses conditions nodeName zone hints'), targetRef: TARGET } },
  optional: true,
  read: readSlice,
};
