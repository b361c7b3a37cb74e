import { isControlPlane, type Node, findNode, namesOfNode, type Workload } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { ListedPod } from '../fragment.js';
import { type Cluster, listed } from './facts.js';
import { evidence, some } from '../../../model/remarks.js';
import { qualifiedName } from '../../../model/resource.js';

/**
 * Reports dumps that seem to come from two clusters: two kube-system namespaces, two kubeadm cluster names, one node name with two uids,
 * or disjoint node dumps.
 */
export function oneCluster(cluster: Cluster): void {
  const dumps = cluster.fragments.filter(({ authority }) => authority === 'dumped');
  const uids = dumps.flatMap(({ systemUid }) => (systemUid ? [systemUid] : []));
  const namespace = uids.find(({ value }) => value !== uids[0]!.value);
  if (namespace) reportTwoClusters(cluster, 'their kube-system namespaces differ', uids[0]!.place, namespace.place);
  const names = dumps.flatMap((fragment) => (fragment.cluster ? [fragment.cluster] : []));
  const name = names.find(({ value }) => value !== names[0]!.value);
  if (name) reportTwoClusters(cluster, `kubeadm calls one ${names[0]!.value} and the other ${name.value}`, names[0]!.place, name.place);
  checkNodeUids(cluster);
  checkDisjointDumps(cluster);
}

function reportTwoClusters({ remarks }: Cluster, why: string, one: Place, other: Place, severity: 'error' | 'warning' = 'error'): void {
  remarks.add({
    rule: 'input/contradiction',
    severity,
    key: 'two clusters',
    doubt: {},
    message: identified(`these dumps seem to come from two clusters: ${why}`, 'two-clusters', why),
    evidence: [evidence(one, 'one cluster'), evidence(other, 'another one')],
    remediation: 'put each cluster in its own directory, or select the files of one with --inventory',
  });
}

/** A node has the same uid in every dump of its cluster, unless it was recreated. */
function checkNodeUids(cluster: Cluster): void {
  const dumps = cluster.fragments.filter(({ nodeUids }) => nodeUids !== undefined);
  if (dumps.length < 2) return;
  const first = new Map<string, { uid: string; node: Node }>();
  const differ: { name: string; place: Place; other: Place }[] = [];
  let unchanged = 0;
  for (const { nodes, nodeUids } of dumps) {
    for (const node of nodes ?? []) {
      const uid = nodeUids!.get(node.name);
      if (uid === undefined) continue;
      const known = first.get(node.name);
      if (!known) first.set(node.name, { uid, node });
      else if (known.uid === uid) unchanged++;
      else differ.push({ name: node.name, place: placeOf(known.node, 'name'), other: placeOf(node, 'name') });
    }
  }
  const [one] = differ;
  if (!one) return;
  const which = some(differ.map(({ name }) => name));
  if (unchanged === 0)
    return reportTwoClusters(cluster, `${which} ${differ.length === 1 ? 'has' : 'have'} a different uid in each`, one.place, one.other);
  cluster.remarks.add({
    rule: 'input/contradiction',
    severity: 'warning',
    key: 'made anew',
    doubt: {},
    message: identified(
      `${which} ${differ.length === 1 ? 'was' : 'were'} recreated between two dumps: one dump is outdated`,
      'recreated-nodes',
      which,
      differ.length,
    ),
    evidence: [evidence(one.place, 'one uid here'), evidence(one.other, 'another one here')],
  });
}

/** Two dumps that each have a control plane and workers, but no node in common, are unlikely to be parts of one cluster. */
function checkDisjointDumps(cluster: Cluster): void {
  const whole = cluster.fragments.flatMap(({ authority, nodes }) =>
    authority === 'dumped' && nodes?.some(isControlPlane) && !nodes.every(isControlPlane) ? [nodes] : [],
  );
  const [first, ...rest] = whole;
  if (!first || rest.length === 0) return;
  const names = new Set(first.map(({ name }) => name));
  const other = rest.find((nodes) => !nodes.some(({ name }) => names.has(name)));
  const why = 'each has a control plane, and they have no node in common';
  if (other) reportTwoClusters(cluster, why, placeOf(first[0]!), placeOf(other[0]!), 'warning');
}

/** Reports dumped pods on unknown nodes. Such a node may be gone, or may be a known node without pods under another name. */
export function checkPodNodes(cluster: Cluster, nodes: readonly Node[], workloads: readonly Workload[]): void {
  if (nodes.length === 0) return;
  const isKnown = (name: string): boolean => findNode({ nodes }, name) !== undefined;
  const placed = listed(cluster, 'pods').filter((pod): pod is ListedPod & { node: string } => pod.node !== undefined);
  const onUnknownNodes = placed.filter(({ node }) => !isKnown(node));
  const [first] = onUnknownNodes;
  if (!first) return;
  const where = some(onUnknownNodes.map(({ node }) => node));
  const dumped = cluster.fragments.find(({ authority, nodes: list }) => authority === 'dumped' && list)?.nodes?.[0];
  const why = `the pods run on ${where}, and none of these is among the nodes`;
  if (onUnknownNodes.length === placed.length && dumped)
    return reportTwoClusters(cluster, why, placeOf(dumped, 'name'), placeOf(first, 'node'));
  const affected = workloads.filter(({ kind, pods }) => kind !== 'DaemonSet' && pods?.some(({ node }) => node && !isKnown(node)));
  const occupied = new Set(placed.map(({ node }) => node));
  const empty = nodes.filter((node) => namesOfNode(node).some((name) => !occupied.has(name))).map(({ name }) => name);
  cluster.remarks.add({
    rule: 'input/reference',
    severity: 'warning',
    key: 'pods elsewhere',
    doubt: { workloads: affected.map(qualifiedName), ...(empty.length > 0 && { nodes: empty }), through: 'disruption' },
    message: identified(
      `pods run on ${where}, which ${new Set(onUnknownNodes.map(({ node }) => node)).size === 1 ? 'is' : 'are'} not among the known nodes: the plan's effect on them is unknown`,
      'pods-on-unknown-nodes',
      where,
    ),
    evidence: [evidence(placeOf(first, 'node'), 'no such node'), evidence(placeOf(nodes[0]!), 'the known nodes')],
    remediation: 'collect nodes and pods of the whole cluster at the same time: kubectl get nodes,pods -A -o json',
  });
}
