import { CHECK_FIELDS, ms, periodicCheck } from '../../../kubernetes/balancers/health-checks.js';
import { PASS_THROUGH_TRAITS, fixedSetting } from '../../../kubernetes/balancers/traits.js';
import type { BalancerVendor } from '../../../kubernetes/balancers/vendor.js';

/**
 * Azure Load Balancer, from its documentation. Flows pass through. Established TCP flows continue when an instance's probe fails (with the
 * Standard SKU, even if all probes fail). The idle timeout is 4 min (configurable from 4 to 30), and keepalives reset it. An idle flow is
 * dropped silently unless the rule enables TCP reset. Probes run every 15 s with a threshold of two (low confidence).
 */
const IDLE = 240_000;

export const azureLb: BalancerVendor = {
  name: 'azure-lb',
  fields: `${CHECK_FIELDS} connectionTermination tcp/idleTimeout tcpReset`,
  runsAs: 'managed',
  traits: (balancer) => ({
    ...PASS_THROUGH_TRAITS,
    ...periodicCheck(balancer, { interval: 15_000, fall: 2 }),
    closes: fixedSetting(balancer.connectionTermination ?? false, 'vendor'),
    idle: fixedSetting(ms(balancer.tcp?.idleTimeout) ?? IDLE, 'tcp/idleTimeout'),
    notifiesClientOnIdleTimeout: balancer.tcpReset ?? false,
    dropsUnmatched: true,
  }),
};
