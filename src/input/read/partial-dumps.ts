/** Detects dumps that were taken without `--all-namespaces`. The workloads that they lack would otherwise look like passed checks. */
import type { Doubt } from '../../model/doubt.js';
import { isControlPlane, namesOfNode, type Node, type Workload } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import { placeOf } from '../../model/place.js';
import { qualifiedName } from '../../model/resource.js';
import { identified } from '../../model/wording.js';
import { isSystemNamespace } from '../../kubernetes/platforms/detect.js';
import type { Cluster } from './join/facts.js';
import { evidence } from '../../model/remarks.js';

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/namespaces/#initial-namespaces */
export const INITIAL_NAMESPACES: readonly string[] = ['default', 'kube-node-lease', 'kube-public', 'kube-system'];

/** Whether the dumps show that a cluster with nothing but system pods has no other applications. */
function isEmptyCluster({ fragments }: Cluster, nodes: readonly Node[]): boolean {
  const namespaces = fragments.flatMap(({ namespaceLabels, services = [], budgets = [] }) => [
    ...(namespaceLabels?.keys() ?? []),
    ...[...services, ...budgets].map(({ namespace }) => namespace ?? 'default'),
  ]);
  // Every cluster has the namespace `default` and a Service in it, so a list of all namespaces or Services includes it.
  return (nodes.every(isControlPlane) || namespaces.includes('default')) && namespaces.every((name) => INITIAL_NAMESPACES.includes(name));
}

/**
 * A listing of kube-system has the pods of a DaemonSet or static Pods, and says nothing about any node. Without these, someone has selected
 * the objects, and only the nodes that have none of the pods are in doubt.
 */
function doubtAboutApplications({ fragments }: Cluster, nodes: readonly Node[]): Doubt {
  const pods = fragments.flatMap(({ pods: listed = [] }) => listed);
  if (pods.some((pod) => pod.static ?? pod.owner?.kind === 'DaemonSet')) return {};
  const used = new Set(pods.map(({ node }) => node));
  return { nodes: nodes.flatMap(namesOfNode).filter((name) => !used.has(name)) };
}

/** Reports dumped pods that lack either the system pods or all others. */
export function reportPartialDump(cluster: Cluster, nodes: readonly Node[]): void {
  const { fragments, remarks } = cluster;
  // A snapshot states what it lacks, and hand-written workloads are a deliberate selection.
  if (fragments.some(({ emptySources, authority, workloads }) => emptySources ?? (authority === 'written' && workloads?.length))) return;
  const pods = fragments.flatMap(({ pods: listed = [], workloads = [] }) => [
    ...listed,
    ...workloads.filter((workload) => workload.pods?.length),
  ]);
  const namespaces = [...new Set(pods.map(({ namespace }) => namespace ?? 'default'))].sort();
  const lacksSystemPods = !namespaces.some(isSystemNamespace);
  const hasApplications = fragments.some(({ workloads }) => workloads?.some(({ namespace }) => namespace !== 'kube-system'));
  const lacksApplications = namespaces.join() === 'kube-system' && !hasApplications && !isEmptyCluster(cluster, nodes);
  if (!pods[0] || nodes.length === 0 || !(lacksSystemPods || lacksApplications)) return;
  remarks.add({
    rule: 'input/ignored',
    severity: 'warning',
    key: 'some namespaces',
    doubt: lacksSystemPods ? {} : doubtAboutApplications(cluster, nodes),
    message: identified(
      `the dump has pods of only ${namespaces.length === 1 ? 'the namespace' : 'the namespaces'} ${firstOf(namespaces, 4)}: workloads in other namespaces are not checked`,
      'partial-namespaces',
    ),
    evidence: [evidence(placeOf(pods[0]), 'list pods with --all-namespaces')],
    remediation: 'kubectl get pods,deployments,daemonsets,statefulsets,poddisruptionbudgets --all-namespaces -o json',
  });
}

/** Reports the workloads that have Ready pods by their status, and none in a dump that has other pods. Such pods may be on any node. */
export function reportMissingPods({ fragments, remarks }: Cluster, workloads: readonly Workload[]): void {
  if (!fragments.some(({ pods }) => pods?.length)) return;
  const describe = (names: string): string => `the dump lacks the pods of ${names}, which may be on any node`;
  for (const workload of workloads.filter(({ kind, readyReplicas, pods }) => kind !== 'DaemonSet' && readyReplicas && !pods))
    remarks.add({
      rule: 'input/ignored',
      severity: 'warning',
      key: 'missing pods',
      doubt: {},
      subject: qualifiedName(workload),
      message: identified(describe(qualifiedName(workload)), 'dump/missing-pods'),
      many: (_count, names) => identified(describe(names), 'dump/missing-pods'),
      evidence: [evidence(placeOf(workload), 'has Ready pods by its status')],
      remediation: 'kubectl get pods --all-namespaces -o json',
    });
}
