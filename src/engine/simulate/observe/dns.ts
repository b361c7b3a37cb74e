import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { NODE_LOCAL_DNS_TTL, type DnsLookups, evaluateDnsLookups } from '../service/dns-lookups.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Observer } from './observer.js';
import type { World } from '../engine/world.js';

/** DNS lookups on nodes with current Service rules. They fail if endpoints are dead or overloaded, or if there are none. */
export function observeDns({ population, connections, inventory, clock, ledger }: World, dns: PodSet): Observer {
  let since: number | undefined;
  let seen: { readonly version: number; readonly live: number; readonly inventory: Inventory; readonly covers: boolean } | undefined;
  let found: DnsLookups | undefined;
  const isCacheValid = (now: Inventory) =>
    now.dns?.nodeLocalCache === true && since !== undefined && clock.now - since < NODE_LOCAL_DNS_TTL;
  return () => {
    let staleNodes = 0;
    for (const episode of connections.episodes()) if (episode.component === 'kube-proxy') staleNodes += episode.weight;
    const live = population.total - staleNodes;
    const now = inventory();
    if (seen?.version === dns.version && seen.live === live && seen.inventory === now && seen.covers === isCacheValid(now)) return;
    if (!found || seen?.version !== dns.version || seen.inventory !== now) found = evaluateDnsLookups(dns, dns.listed(), now);
    seen = { version: dns.version, live, inventory: now, covers: false };
    if (found.fraction === 0 || live <= 1e-6) {
      since = undefined;
      ledger.state('dns-resolution', 'all', null);
      return;
    }
    const { dns: described } = inventory();
    const cached = described?.nodeLocalCache === true;
    if (since === undefined) {
      since = clock.now;
      if (cached) clock.wake(since + NODE_LOCAL_DNS_TTL);
    }
    // NodeLocal DNSCache answers names that were looked up in the last 30 s, so some clients notice nothing at first.
    const covers = isCacheValid(now);
    seen = { version: dns.version, live, inventory: now, covers };
    ledger.state('dns-resolution', 'all', {
      nodes: live,
      exact: staleNodes === 0,
      fraction: found.fraction,
      afterRetries: covers ? { ...found.afterRetries, least: 0 } : found.afterRetries,
      causes: [
        ...found.causes,
        ...(cached
          ? [
              {
                at: since,
                event: 'NodeLocal DNSCache serves cached records for at most 30s and forwards other queries to the DNS pods over TCP',
                label: 'serves cached records for at most 30s',
                place: placeOf(described, 'nodeLocalCache'),
              },
            ]
          : []),
      ],
    });
  };
}
