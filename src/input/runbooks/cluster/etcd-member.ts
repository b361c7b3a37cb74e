import type { Output } from '../text/evaluation.js';
import { type ClusterView, type Health, healthOf, outcome } from './view.js';

/**
 * The health of the etcd member on one node. It stands for the health of all members only on a node that the script has disrupted, because
 * any other member is healthy without the disrupted one.
 */
export const memberHealth = (node: string | undefined, view: ClusterView): Health | undefined =>
  node !== undefined && view.changes.get(node)?.upgrades ? healthOf(view, 'etcd-healthy') : undefined;

/** A check of that member which prints nothing if the member does not answer. */
export function etcdMember(node: string | undefined, view: ClusterView, healthy: string, failing: string): Output | undefined {
  const health = memberHealth(node, view);
  return health && outcome(health === 'healthy', healthy, health === 'failing' ? failing : '');
}
