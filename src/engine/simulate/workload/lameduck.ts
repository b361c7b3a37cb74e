import { milliseconds } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import { COREDNS_LAMEDUCK } from '../engine/timing.js';

/**
 * How long a terminating DNS pod still responds, milliseconds (https://coredns.io/plugins/health/). kube-dns and a Corefile without the
 * option have no lameduck. If neither is known, kubeadm's is assumed; a wrong guess shifts an outage by at most that time.
 */
export function lameduckOf({ dns }: Inventory): { readonly time: number; readonly byDefault: boolean } {
  if (dns?.lameduck !== undefined) return { time: milliseconds(dns.lameduck) ?? 0, byDefault: false };
  const none = dns?.corefile !== undefined || dns?.provider?.toLowerCase() === 'kube-dns';
  return none ? { time: 0, byDefault: false } : { time: COREDNS_LAMEDUCK, byDefault: true };
}
