/** Which nodes may announce a Service: setL2AdvertisementsToPools (`internal/config/config.go`) and l2AdsForService of MetalLB v0.16.1. */
import { LOAD_BALANCER_SERVICES } from '../../../kubernetes/external-load-balancers.js';
import { matchesRequirement } from '../../../kubernetes/selector.js';
import { type Requirement } from '../../../model/cluster-object.js';
import type { Inventory, Service } from '../../../model/inventory.js';
import { type DeclaredFields, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { scalarAt, valuesAt } from '../../../model/values.js';
import { findResource, requirementOf } from '../../../kubernetes/addons/members.js';

const POOL_ANNOTATIONS = ['ip-allocated-from-pool', 'address-pool'].flatMap((name) =>
  ['metallb.io', 'metallb.universe.tf'].map((prefix) => `metadata.annotations[${prefix}/${name}]`),
);
const SERVICES: ResourceRequest = { ...LOAD_BALANCER_SERVICES, paths: [...POOL_ANNOTATIONS, 'spec.loadBalancerClass'] };
const SELECTORS = ['spec.nodeSelectors', 'spec.ipAddressPoolSelectors', 'spec.serviceSelectors'];
const POOLS = 'spec.ipAddressPools';
const SELECTION = 'ipAddressPoolSelectors ipAddressPools nodeSelectors serviceSelectors';

const request = (kind: string, spec: DeclaredFields, more: Partial<ResourceRequest>): ResourceRequest => ({
  group: 'metallb.io',
  kind,
  plural: `${kind.toLowerCase()}s`,
  paths: [],
  fields: { spec },
  ...more,
});
const L2 = request('L2Advertisement', { modelled: SELECTION, irrelevant: 'interfaces' }, { paths: [POOLS], wholePaths: SELECTORS });
const BGP = request(
  'BGPAdvertisement',
  { modelled: `${SELECTION} peers`, irrelevant: 'aggregationLength aggregationLengthV6 communities localPref' },
  { paths: [POOLS, 'spec.peers'], wholePaths: SELECTORS },
);
const POOL = request('IPAddressPool', { irrelevant: 'addresses autoAssign avoidBuggyIPs serviceAllocation' }, { supplementary: true });
const PEER = request(
  'BGPPeer',
  {
    modelled: 'nodeSelectors',
    irrelevant: `bfdProfile connectTime disableMP dualStackAddressFamily dynamicASN ebgpMultiHop enableGracefulRestart holdTime interface
      keepaliveTime localASN myASN password passwordSecret peerASN peerAddress peerPort routerID sourceAddress vrf`,
  },
  { wholePaths: ['spec.nodeSelectors'], supplementary: true },
);

export const ADVERTISEMENT_REQUESTS: readonly ResourceRequest[] = [SERVICES, L2, BGP, POOL, PEER];

/** Alternative sets of requirements. */
export type Selectors = readonly (readonly Requirement[])[];

export const selects = (selectors: Selectors, valueOf: (key: string) => string | undefined): boolean =>
  selectors.some((terms) => terms.every((term) => matchesRequirement(valueOf(term.key), term)));

/** An empty list selects everything. */
function selectorsAt(content: unknown, path: string): Selectors {
  const selectors = valuesAt(content, path).map((selector) => {
    const labels = Object.entries(valuesAt(selector, 'matchLabels')[0] ?? {}).map(([key, values]) => ({ key, operator: 'In', values }));
    return [...labels, ...valuesAt(selector, 'matchExpressions')].map(requirementOf);
  });
  return selectors.length > 0 ? selectors : [[]];
}

const selectsObject = (advertisement: unknown, path: string, object: unknown): boolean =>
  selects(selectorsAt(advertisement, path), (key) => scalarAt(object, `metadata.labels[${key}]`));

/** Undefined if the input does not show it. */
function coversPool(advertisement: unknown, pool: string | undefined, inventory: Inventory): boolean | undefined {
  const names = valuesAt(advertisement, POOLS);
  const hasSelectors = valuesAt(advertisement, 'spec.ipAddressPoolSelectors').length > 0;
  if ((names.length === 0 && !hasSelectors) || names.includes(pool)) return true;
  if (pool === undefined) return undefined;
  if (!hasSelectors) return false;
  const object = resourcesOf(inventory, POOL).find(({ name }) => name === pool);
  return object && selectsObject(advertisement, 'spec.ipAddressPoolSelectors', object.content);
}

/** A BGP advertisement reaches a router only from the nodes that have a session with it. */
function withPeers(advertisement: unknown, nodes: Selectors, inventory: Inventory): Selectors {
  const names = valuesAt(advertisement, 'spec.peers');
  const peers = resourcesOf(inventory, PEER).filter(({ name }) => names.length === 0 || names.includes(name));
  if (peers.length === 0) return nodes;
  return peers.flatMap(({ content }) =>
    selectorsAt(content, 'spec.nodeSelectors').flatMap((own) => nodes.map((terms) => [...terms, ...own])),
  );
}

/** The nodes that may announce a Service; undefined if another controller serves it. */
export function selectorsOf({ type, namespace, name }: Service, inventory: Inventory): Selectors | undefined {
  if (type !== 'LoadBalancer') return undefined;
  const service = findResource(inventory, SERVICES, namespace, name)?.content;
  const pool = POOL_ANNOTATIONS.map((path) => scalarAt(service, path)).find(Boolean);
  if (pool === undefined && scalarAt(service, 'spec.loadBalancerClass')?.includes('metallb') === false) return undefined;
  const candidates = [...resourcesOf(inventory, L2), ...resourcesOf(inventory, BGP)].filter(({ content }) =>
    selectsObject(content, 'spec.serviceSelectors', service),
  );
  const covering = (answer: boolean | undefined) => candidates.filter(({ content }) => coversPool(content, pool, inventory) === answer);
  // An advertisement that only may apply is not relied on while another one does.
  const selectors = (covering(true).length > 0 ? covering(true) : covering(undefined)).flatMap(({ kind, content }) => {
    const nodes = selectorsAt(content, 'spec.nodeSelectors');
    return kind === BGP.kind ? withPeers(content, nodes, inventory) : nodes;
  });
  return selectors.length > 0 ? selectors : [[]];
}
