import { PASS_THROUGH_TRAITS, fixedSetting, type BalancerTraits } from '../../../kubernetes/balancers/traits.js';
import { API_SERVICE, apiServiceOf } from '../../../kubernetes/api-service.js';
import { isSince } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import type { Host, Population } from '../nodes/population.js';
import type { OwnEndpoint } from './own-endpoints.js';

/**
 * The lease reconciler renews its 15 s leases every 10 s (`DefaultEndpointReconcilerTTL` and `DefaultEndpointReconcilerInterval` in
 * kubernetes `pkg/controlplane`).
 */
const LEASE = 15_000;
const RECONCILE = 10_000;

/**
 * The `kubernetes` Service as a path to the API. Each node's Service rules forward a connection to one API server, which stays an endpoint
 * until its lease expires. Rule changes do not affect established connections.
 */
export const kubernetesService: BalancerTraits = {
  ...PASS_THROUGH_TRAITS,
  detection: { least: LEASE - RECONCILE, likely: LEASE, most: LEASE + RECONCILE },
  refusal: { least: LEASE - RECONCILE, likely: LEASE, most: LEASE + RECONCILE },
  detectionField: 'controlPlane',
  closes: fixedSetting(false, 'controlPlane'),
  markUp: 0,
};

interface ServicePath {
  readonly own: OwnEndpoint;
  readonly members: readonly string[];
  readonly membersDeregister: boolean;
}

/** The path of pods to the API servers. Undefined if the input shows neither where the Service leads nor a client that uses it. */
export function servicePathOf(inventory: Inventory, { classes }: Population, servers: readonly Host[]): ServicePath | undefined {
  const service = apiServiceOf(inventory);
  const hasWatchers = (): boolean => classes.some(({ others }) => others.some(({ client }) => client.path === KUBERNETES_SERVICE_PATH));
  if ((!service || service.isBalanced) && !hasWatchers()) return undefined;
  const isEndpoint = ({ name, joins }: Host): boolean => (joins ? service?.pinnedTo === undefined : !service?.omitted.has(name));
  return {
    own: {
      name: KUBERNETES_SERVICE_PATH,
      role: 'pods',
      client: `clients of ${API_SERVICE}`,
      host: 'kubernetes.default.svc',
      target: { kind: 'any' },
      via: 'endpoints',
      place: service?.place ?? placeOf(inventory, 'spec/controlPlane'),
    },
    members: servers.filter(isEndpoint).map(({ name }) => name),
    // Since 1.28.0, an API server removes its own endpoint on graceful shutdown (kubernetes#116685).
    membersDeregister: isSince(inventory.kubernetesVersion, '1.28.0'),
  };
}
