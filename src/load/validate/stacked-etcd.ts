import type { Finding } from '../../model/finding.js';
import { type Inventory, isControlPlane } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../read/explain/problem.js';

/** Warns of stacked etcd without control-plane nodes, because steps on them would be treated as steps on workers. */
export function stackedEtcdProblems({ etcd, nodes, loadBalancers }: Inventory): Finding[] {
  if (etcd?.topology !== 'stacked' || (etcd.members?.length ?? 0) > 0 || nodes.length === 0 || nodes.some(isControlPlane)) return [];
  if (loadBalancers.some(({ fronts, members }) => fronts === 'kube-apiserver' && (members?.length ?? 0) > 0)) return [];
  const message = identified(
    'etcd is stacked, but no node has the control-plane role, so all are treated as workers: set roles: [control-plane]',
    'no-control-plane-role',
  );
  return [problem('input/contradiction', placeOf(etcd, 'topology'), message, 'no control-plane nodes', 'warning')];
}
