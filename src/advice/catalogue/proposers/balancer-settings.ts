import type { LoadBalancer } from '../../../model/inventory.js';
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import { type MitigationContext, propose, type Proposer, stepsCausingStaleWatches, withBalancer } from '../mitigation.js';

const fronting = (situation: MitigationContext) =>
  stepsCausingStaleWatches(situation).length === 0
    ? []
    : situation.inventory.loadBalancers.filter((balancer) => balancer.fronts === 'kube-apiserver');

/** Closing the connections of a member that is marked down makes its clients reconnect. */
export const closeOnMarkDown: Proposer = (situation) =>
  fronting(situation).flatMap((balancer) => {
    const { closes, closesInUi } = balancerTraitsOf(balancer);
    const value = closesInUi?.value ?? closes.words.true;
    if (closes.value === true || value === undefined || closes.field.includes('/')) return [];
    // An unknown product that only forwards packets, or only answers DNS queries, has no connections to close.
    const isUnknown = (balancer.vendor ?? 'generic') === 'generic';
    if (isUnknown && balancer.mode === 'pass-through') return [];
    const set = value === 'true' ? true : value;
    const setting = closesInUi ? `${closesInUi.name} to ${closesInUi.closes}` : `${closes.field}: ${value}`;
    return propose(situation, {
      change: isUnknown
        ? `make ${balancer.name} close the connections of a member that it marks down`
        : `set ${setting} on ${balancer.name}`,
      kind: 'setting',
      who: 'network',
      inventory: withBalancer(situation.inventory, balancer, { [closes.field]: set } as Partial<LoadBalancer>),
      cost: 'also disconnects every client when the health check flaps',
    });
  });

/** A shorter server-side TCP keepalive detects sooner that a rebooted member has lost the connection. */
export const shorterKeepAlive: Proposer = (situation) =>
  fronting(situation).flatMap((balancer) => {
    const { keepAlive, passThrough } = balancerTraitsOf(balancer);
    if (passThrough || keepAlive.field !== 'tcp/keepAliveInterval') return [];
    const value = keepAlive.value ?? keepAlive.default;
    if (typeof value === 'number' && value <= 60_000) return [];
    return propose(situation, {
      change: `set tcp.keepAliveInterval: 60s on ${balancer.name}`,
      kind: 'setting',
      who: 'network',
      inventory: withBalancer(situation.inventory, balancer, { tcp: { ...balancer.tcp, keepAliveInterval: '60s' } }),
      cost: 'closes no connections while the member is down',
    });
  });
