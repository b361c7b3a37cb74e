import type { Inventory } from '../model/inventory.js';
import { platformOf } from './platforms/detect.js';
import { registered } from '../model/registry.js';

/**
 * Whether the etcd member of a lost control-plane machine stays registered until it is removed explicitly, as by `kubeadm reset`. False
 * unless etcd is known to be stacked.
 */
export function leavesStaleMembers(inventory: Inventory): boolean {
  const { controlPlane, etcd } = inventory;
  return (
    etcd?.topology === 'stacked' &&
    controlPlane?.managed !== true &&
    (controlPlane?.keeper ?? '') === '' &&
    (platformOf(inventory) ?? registered('defaultPlatform')).etcdMemberOfLostNode === 'stays'
  );
}
