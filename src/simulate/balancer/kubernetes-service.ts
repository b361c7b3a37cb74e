import { PASS_THROUGH_TRAITS, fixedSetting, type BalancerTraits } from '../../kubernetes/balancers/traits.js';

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
