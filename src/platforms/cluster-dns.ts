/** Generic names for cluster DNS. */
const DNS_WORDS: ReadonlySet<string> = new Set(['dns', 'coredns', 'kube-dns']);

/** The namespaces in which distributions run cluster DNS. */
const DNS_NAMESPACES: ReadonlySet<string> = new Set(['kube-system', 'openshift-dns']);

/** Whether a name or namespace/Kind/name in a step refers to cluster DNS. `own` lists its other names in this cluster. */
export function refersToDns(given: string, own: readonly (string | undefined)[]): boolean {
  const [namespace, kind, ...rest] = given.toLowerCase().split('/');
  const base = rest.at(-1) ?? kind ?? namespace!;
  return (
    (DNS_WORDS.has(base) || own.some((name) => name?.toLowerCase() === base)) &&
    (kind === undefined || kind === base || DNS_NAMESPACES.has(namespace!))
  );
}
