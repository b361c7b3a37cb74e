/** The units and files that a node has because of its role, before a runbook changes anything. */
import { distributionOn } from '../../platforms/components.js';
import { findNode, type Inventory, isControlPlane } from '../../model/inventory.js';

export interface NodeRole {
  readonly isServer: boolean;
  /** k3s, rke2 or k0s. Any other node is taken to have been set up by kubeadm. */
  readonly distribution: string | undefined;
}

/** Undefined if the host is no node. */
export function roleOf(inventory: Inventory | undefined, host: string): NodeRole | undefined {
  const node = inventory && findNode(inventory, host);
  if (!node) return undefined;
  return {
    isServer: isControlPlane(node),
    distribution: /\+(k3s|rke2|k0s)/.exec(node.kubeletVersion ?? inventory.kubernetesVersion ?? '')?.[1],
  };
}

/** The unit of k3s or RKE2 that a node runs, as their installers name it. */
export function distributionUnitOf({ isServer, distribution }: NodeRole): string | undefined {
  if (distribution !== 'k3s' && distribution !== 'rke2') return undefined;
  return isServer ? distribution.replace('rke2', 'rke2-server') : `${distribution}-agent`;
}

/** Whether a node runs a unit of k3s or RKE2. Undefined for other distributions, other units, and the names of hand-written units. */
export function runsUnit(role: NodeRole | undefined, unit: string): boolean | undefined {
  const own = role && distributionUnitOf(role);
  const name = unit.replace(/\.service$/, '');
  return own && distributionOn(name) && name !== 'k3s-server' && name !== 'rke2' ? name === own : undefined;
}

/** kubeadm writes these when a node joins. */
const JOINED_FILES = ['/etc/kubernetes/kubelet.conf', '/var/lib/kubelet/config.yaml'];

/** Whether a file exists; undefined unless that follows from the role. */
export function hasFile(role: NodeRole | undefined, path: string): boolean | undefined {
  if (!role) return undefined;
  const { isServer, distribution } = role;
  if (/^\/etc\/kubernetes\/manifests\/kube-(?:apiserver|scheduler|controller-manager)\.yaml$/.test(path))
    return isServer && distribution === undefined;
  if (!isServer && /^\/(?:var\/lib\/etcd(?:\/member)?\/?|etc\/kubernetes\/manifests\/etcd\.yaml)$/.test(path)) return false;
  if (distribution === undefined) return JOINED_FILES.includes(path) || (path === '/etc/kubernetes/admin.conf' ? isServer : undefined);
  if (/^\/var\/lib\/rancher\/(\w+)\/server(?:\/(?:db|token|node-token))?\/?$/.exec(path)?.[1] === distribution) return isServer;
  // Only servers write a kubeconfig.
  if (distribution !== 'k0s' && path === `/etc/rancher/${distribution}/${distribution}.yaml`) return isServer;
  if (distribution === 'k3s' && /^\/usr\/local\/bin\/k3s(?:-agent)?-uninstall\.sh$/.test(path)) return isServer !== path.includes('agent');
  if (path === '/usr/local/bin/k3s' && distribution === 'k3s') return true;
  const [, unit] = /^\/(?:etc|usr\/(?:local\/)?lib)\/systemd\/system\/(k3s(?:-agent)?)\.service(?:\.env)?$/.exec(path) ?? [];
  return unit === undefined ? undefined : runsUnit(role, unit);
}
