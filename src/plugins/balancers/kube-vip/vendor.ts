import { type Range, range } from '../../../model/duration.js';
import { CHECK_FIELDS, periodicCheck } from '../../../kubernetes/balancers/health-checks.js';
import { ipvsTraits } from '../../../kubernetes/balancers/traits.js';
import type { BalancerVendor } from '../../../kubernetes/balancers/vendor.js';

/** Leader election timers in seconds. */
interface Lease {
  readonly duration: number;
  readonly retry: number;
}

/** Defaults of `leaseDuration`, `leaseRenewDuration` and `leaseRetry` (kube-vip `cmd/kube-vip.go`); commit 7caf5f6 raised them for v1.1.0. */
export const LEASE = {
  raisedIn: '1.1.0',
  before: { duration: 5, renew: 3, retry: 1 },
  since: { duration: 15, renew: 10, retry: 2 },
} as const;

/**
 * From the leader's failure to the next leader. The lease runs from the last renewal, up to one retry period earlier; a candidate can be
 * about one period late both in seeing that renewal and in taking the lease. `shortest` widens the range when the timers are unknown.
 */
export const electionTime = (lease: Lease, shortest: Lease = lease): Range => ({
  least: Math.max(0, shortest.duration - shortest.retry) * 1000,
  likely: lease.duration * 1000,
  most: (lease.duration + 2 * lease.retry) * 1000,
});

/**
 * kube-vip in front of the API. One control-plane node holds the virtual IP (ARP or BGP), and packets pass through. With `lb_enable`, IPVS
 * on that node balances over all API servers. A health check every 5 s is assumed (low confidence).
 *
 * By default (`enableLoadBalancer` in kube-vip `cmd/kube-vip.go`), all connections go to the holder's own API server, and the address moves
 * when the holder cannot renew its lease there. Without a manifest the version is unknown, so the election time spans the old and the
 * current defaults.
 */
export const kubeVip: BalancerVendor = {
  name: 'kube-vip',
  infrastructure: { network: ['kube-vip'] },
  fields: `${CHECK_FIELDS} expireNodestConn connectionTermination lbEnable`,
  runsAs: 'pod',
  traits(balancer) {
    const takeover = electionTime(LEASE.since, LEASE.before);
    const common = { ...ipvsTraits(balancer), takeover };
    if (balancer.lbEnable) return { ...common, ...periodicCheck(balancer, { interval: 5000, fall: 1 }) };
    const detection = range(balancer.failover) ?? takeover;
    return { ...common, spreads: false, detection, refusal: detection, detectionField: 'failover', markUp: 0 };
  },
};
