import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { PodSet } from '../workload/pod-set.js';

/** The effect on resolvers that use some DNS endpoints. */
export interface DnsLookups {
  /** Share of first queries that get no answer. */
  readonly fraction: number;
  /** Share of lookups that still fail when the resolver has tried again. */
  readonly afterRetries: { readonly least: number; readonly most: number };
  /** Clients that reuse a source port stay on a dead address. */
  readonly pinned: boolean;
  readonly causes: readonly Cause[];
}

/**
 * The cache TTL of NodeLocal DNSCache (`cache { success 9984 30; denial 9984 5 }`, kubernetes
 * `cluster/addons/dns/nodelocaldns/nodelocaldns.yaml`). Medium confidence: read in copies of the manifest.
 */
export const NODE_LOCAL_DNS_TTL = 30_000;

/**
 * Lookups fail at dead endpoints, and at the others if they are overloaded. glibc tries twice, 5 s apart (resolv.conf(5), `attempts` and
 * `timeout`). With a new socket, as after an ICMP error, the retry is independent. After a timeout, glibc keeps its socket
 * (`resolv/res_send.c`, send_dg), and conntrack picks the same endpoint. `test/lab/lookups.test.ts` measures both bounds.
 */
export function evaluateDnsLookups(set: PodSet, view: readonly string[], inventory: Inventory): DnsLookups {
  // With node-local routing, a DaemonSet pod only serves the node that goes down with it.
  if (inventory.dns?.preferSameNode === true && set.facts.kind === 'DaemonSet' && set.living() > 0) return UNAFFECTED;
  const dead = set.endpointHealth(view);
  const overloaded = overload(set, dead.fraction, inventory);
  const fraction = dead.fraction + (1 - dead.fraction) * overloaded.fraction;
  return {
    fraction,
    afterRetries: { least: fraction * fraction, most: fraction },
    // NodeLocal DNSCache skips conntrack and forwards overloaded TCP (https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/).
    pinned: dead.fraction > 0 && inventory.dns?.nodeLocalCache !== true,
    causes: [...dead.causes, ...overloaded.causes],
  };
}

const UNAFFECTED: DnsLookups = { fraction: 0, afterRetries: { least: 0, most: 0 }, pinned: false, causes: [] };

const NO_OVERLOAD = { fraction: 0, causes: [] };

/** The share of queries that the remaining pods cannot serve. Overload from before the plan does not count. */
function overload(set: PodSet, dead: number, { dns }: Inventory): { fraction: number; causes: readonly Cause[] } {
  const [peak, each] = [dns?.peakQueriesPerSecond, dns?.queriesPerSecondPerReplica];
  const living = set.living();
  if (!dns || peak === undefined || each === undefined || living === 0 || dead >= 1) return NO_OVERLOAD;
  const first = set.facts.pods.filter((pod) => pod.ready !== false).length;
  if (living >= first) return NO_OVERLOAD;
  const fraction = 1 - (living * each) / (peak * (1 - dead));
  if (fraction <= 0) return NO_OVERLOAD;
  return {
    fraction,
    causes: [
      ...set.losses(),
      {
        at: 0,
        code: 'dns-overloaded',
        event: `${living} of ${first} DNS pods remain and can serve ${living * each} of ${peak} queries per second`,
        label: `${living} pods remain and can serve ${living * each} of these queries`,
        place: placeOf(dns, 'peakQueriesPerSecond'),
      },
    ],
  };
}
