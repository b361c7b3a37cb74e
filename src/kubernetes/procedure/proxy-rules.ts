/**
 * The command that counts a node's kube-proxy rules for an address. Undefined without kube-proxy. iptables is the default mode on Linux.
 */
export function proxyRulesCommand(mode: string | undefined, grep: string, v6 = false): string | undefined {
  if (mode === 'none') return undefined;
  if (mode === 'ipvs') return `ipvsadm -Ln | ${grep}`;
  if (mode === 'nftables') return `nft list table ${v6 ? 'ip6' : 'ip'} kube-proxy | ${grep}`;
  return `${v6 ? 'ip6tables-save' : 'iptables-save'} -t nat | ${grep}`;
}
