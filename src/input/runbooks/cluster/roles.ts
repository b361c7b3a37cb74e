/** The units and files that a node has because of its role, before a runbook changes anything. */
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { distributionOf, platformOfService } from '../../../kubernetes/platforms/detect.js';
import { unitsOf } from '../../../kubernetes/platforms/names.js';
import type { Platform } from '../../../kubernetes/platforms/platform.js';

export interface NodeRole {
  readonly isServer: boolean;
  /** A node without one is taken to have been set up by kubeadm. */
  readonly distribution: Platform | undefined;
}

/** Undefined if the host is no node. */
export function roleOf(inventory: Inventory | undefined, host: string): NodeRole | undefined {
  const node = inventory && findNode(inventory, host);
  return node && { isServer: isControlPlane(node), distribution: distributionOf(inventory, node) };
}

/** The unit of a distribution that a node runs, as its installer names it. */
export const distributionUnitOf = ({ isServer, distribution }: NodeRole): string | undefined =>
  unitsOf(distribution)?.[isServer ? 'server' : 'agent'];

/** Whether a node runs a unit of a distribution. Undefined if its own is not known, for other units, and for names of hand-written units. */
export function runsUnit(role: NodeRole | undefined, unit: string): boolean | undefined {
  const own = role && distributionUnitOf(role);
  const name = unit.replace(/\.service$/, '');
  const owner = platformOfService(name);
  const { server = name, agent } = unitsOf(owner) ?? {};
  return own && owner && (name === server || name === agent) ? name === own : undefined;
}

/** Whether only the nodes that run a unit have its file. */
export const isInstalledByRole = (unit: string): boolean => platformOfService(unit.replace(/\.service$/, ''))?.hasOneUnit === true;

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
  const { servers, agents, both } = distribution.files ?? {};
  if (both?.test(path)) return true;
  if (servers?.test(path)) return isServer;
  if (agents?.test(path)) return !isServer;
  const [, unit = ''] = /^\/(?:etc|usr\/(?:local\/)?lib)\/systemd\/system\/([\w-]+)\.service(?:\.env)?$/.exec(path) ?? [];
  return isInstalledByRole(unit) ? runsUnit(role, unit) : undefined;
}
