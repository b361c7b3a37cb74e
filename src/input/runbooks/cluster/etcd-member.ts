import type { Output } from '../text/evaluation.js';
import { type ClusterView, outcome } from './view.js';

/**
 * A health check of the etcd member on one node. It stands for a check of all members only on a node that the script has disrupted, because
 * any other member is healthy without the disrupted one.
 */
export function etcdMember(node: string | undefined, view: ClusterView, healthy = 'ok', unhealthy = ''): Output | undefined {
  return node !== undefined && view.changes.get(node)?.upgrades ? outcome(view.observe('etcd-healthy'), healthy, unhealthy) : undefined;
}
