import { installerOf } from '../platforms/detect.js';
import type { Inventory } from '../model/inventory.js';

/** Installers that leave the etcd member of a lost machine registered. k3s, RKE2 and others remove it with the node. */
const LEAVE_MEMBERS: ReadonlySet<string> = new Set(['kubeadm', 'kubespray', 'k0s']);

/**
 * Whether the etcd member of a lost control-plane machine stays registered until it is removed explicitly, as by `kubeadm reset`. False
 * unless etcd is known to be stacked.
 */
export function leavesStaleMembers(inventory: Inventory): boolean {
  const { controlPlane, etcd } = inventory;
  const installer = installerOf(inventory);
  return (
    etcd?.topology === 'stacked' &&
    controlPlane?.managed !== true &&
    (controlPlane?.keeper ?? '') === '' &&
    (installer === undefined || LEAVE_MEMBERS.has(installer))
  );
}
