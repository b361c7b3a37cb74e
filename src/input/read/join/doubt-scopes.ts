/** Completes the scopes of doubts with what a reader of one file cannot know. */
import type { Finding } from '../../../model/finding.js';
import { etcdHost, type Inventory, isControlPlane } from '../../../model/inventory.js';

/** If the input shows no control plane and no provider, any node may run it. */
function controlPlaneHosts({ nodes, loadBalancers, etcd, controlPlane }: Inventory): string[] {
  const balancers = loadBalancers.filter(({ fronts }) => fronts === 'kube-apiserver');
  const servers = [
    ...nodes.filter(isControlPlane).map(({ name }) => name),
    ...balancers.flatMap(({ members = [] }) => members.flatMap(({ node }) => node ?? [])),
  ];
  return [
    ...(servers.length > 0 || controlPlane?.managed ? servers : nodes.map(({ name }) => name)),
    ...balancers.flatMap(({ hosts = [] }) => hosts),
    ...(etcd?.members?.flatMap((member) => member.node ?? etcdHost(etcd, member) ?? []) ?? []),
  ];
}

/** Adds the hosts of the control plane to a doubt about the control plane. */
export function withControlPlaneHosts(finding: Finding, inventory: Inventory): Finding {
  const { doubt } = finding;
  if (!doubt?.controlPlane) return finding;
  const nodes = [...new Set([...(doubt.nodes ?? []), ...controlPlaneHosts(inventory)])];
  return nodes.length > 0 ? { ...finding, doubt: { ...doubt, nodes } } : finding;
}

/** In a fleet, a doubt concerns only the clusters that were read from the files of its evidence. */
export function withinOwnClusters(findings: readonly Finding[], inventories: readonly Inventory[]): readonly Finding[] {
  if (inventories.length < 2) return findings;
  const files = new Set(inventories.flatMap((inventory) => inventory.files));
  return findings.map((finding) => {
    const paths = finding.evidence.map(({ place }) => place.file).filter((file) => files.has(file));
    return finding.doubt ? { ...finding, doubt: { ...finding.doubt, paths: [...new Set(paths)] } } : finding;
  });
}
