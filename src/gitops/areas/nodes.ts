/** What the nodes lose if an edit moves the pods of a workload that serves its own node. */
import { workloadsById } from '../../kubernetes/dependencies/objects.js';
import { tolerates } from '../../kubernetes/scheduler/filters/taint-toleration.js';
import type { Taint } from '../../kubernetes/scheduler/framework.js';
import { RolloutScheduler } from '../../kubernetes/scheduler/rollout-scheduler.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import { valueAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { LISTED } from '../merge/outcome.js';
import { sidesOf, storedChanges } from '../merge/sides.js';
import { areaOf } from './cluster.js';

const PLACEMENT = ['nodeSelector', 'affinity', 'tolerations'];

/**
 * A node has this taint until its network plugin runs. The DaemonSet controller tolerates only its NoExecute form
 * (`AddOrUpdateDaemonPodTolerations` in kubernetes `pkg/controller/daemon/util`).
 */
const NOT_READY: Taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };

const startsOnNewNode = ({ tolerations = [] }: Workload): boolean => tolerations.some((one) => tolerates(one, NOT_READY));

const eligibleNodes = (inventory: Inventory, workload: Workload): readonly string[] =>
  new RolloutScheduler(inventory, new Set(), [workload]).begin(workload, false).eligible;

const hostPortsOf = ({ hostPorts = [] }: Workload): string[] =>
  hostPorts.map(({ hostPort, protocol = 'TCP' }) => `${hostPort}/${protocol}`);

/** The loss, as the object of "not judged". Undefined if the workload still serves each node that it served. */
export function lossOfNodes(cluster: ClusterChange, key: string): string | undefined {
  const { before, after } = sidesOf(cluster);
  const [old, now] = [before, after].map(({ inventory }) => inventory && workloadsById(inventory).get(key));
  if (!old || !now) return undefined;
  const closed = hostPortsOf(old).filter((port) => !hostPortsOf(now).includes(port));
  if (closed.length > 0) return `the clients of its former host port ${firstOf(closed, LISTED)}`;
  if (!storedChanges(cluster, key).some((path) => PLACEMENT.includes(path[3] ?? ''))) return undefined;
  const isAgent = now.kind === 'DaemonSet';
  const usesHostNetwork = valueAt(cluster.head.get(key)!.value, 'spec.template.spec.hostNetwork') === true;
  if (!isAgent && !usesHostNetwork && hostPortsOf(now).length === 0) return undefined;
  const served = isAgent ? eligibleNodes(before.inventory!, old) : (old.pods ?? []).flatMap(({ node }) => node ?? []);
  const remaining = new Set(eligibleNodes(after.inventory!, now));
  const left = [...new Set(served)].filter((node) => !remaining.has(node));
  if (left.length > 0) return `it leaves ${firstOf(left, LISTED)}`;
  const strandsNodes = isAgent && startsOnNewNode(old) && !startsOnNewNode(now) && areaOf(cluster, key) === 'network';
  return strandsNodes ? 'it no longer starts on a node that is not Ready' : undefined;
}
