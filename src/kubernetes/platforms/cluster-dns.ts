import { lazy } from '../../model/memoize.js';
import { registered } from '../../model/registry.js';

const GENERIC_CLUSTER_DNS_NAMES: ReadonlySet<string> = new Set(['dns', 'coredns', 'kube-dns']);

/** The cluster DNS of each platform that does not use CoreDNS's usual names. */
export const platformDns = lazy(() =>
  registered('platforms').flatMap(({ dns }) => (dns?.names ? { namespace: 'kube-system', ...dns, names: dns.names } : [])),
);

export const dnsNamespaces = lazy((): ReadonlySet<string> => new Set(['kube-system', ...platformDns().map(({ namespace }) => namespace)]));

export const dnsNames = lazy((): ReadonlySet<string> => new Set(['coredns', 'kube-dns', ...platformDns().flatMap(({ names }) => names)]));

/** Whether the DNS of this namespace or name runs on every node, which then prefers its own pod. */
export const runsOnEveryNode = (name = ''): boolean =>
  platformDns().some((dns) => dns.runsOnEveryNode && (dns.namespace === name || dns.names.includes(name)));

/** Whether a name or namespace/Kind/name in a step refers to cluster DNS. `aliases` are the other names of DNS in this cluster. */
export function refersToDns(reference: string, aliases: readonly (string | undefined)[]): boolean {
  const [namespace, kind, ...rest] = reference.toLowerCase().split('/');
  const base = rest.at(-1) ?? kind ?? namespace!;
  return (
    (GENERIC_CLUSTER_DNS_NAMES.has(base) || aliases.some((name) => name?.toLowerCase() === base)) &&
    (kind === undefined || kind === base || dnsNamespaces().has(namespace!))
  );
}
