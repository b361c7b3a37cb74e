import type { Inventory } from '../model/inventory.js';

/** Distributions with their name in the version: `v1.31.1+k3s1`, `v1.31.1+rke2r1`. */
const SUFFIX = /\+(k3s|rke2)/;

/** The cluster's installer, declared or inferred from its versions. */
export function installerOf({ controlPlane, kubernetesVersion, nodes }: Inventory): string | undefined {
  return controlPlane?.installer ?? SUFFIX.exec(kubernetesVersion ?? '')?.[1] ?? SUFFIX.exec(nodes[0]?.kubeletVersion ?? '')?.[1];
}

/** The value of `controlPlane.keeper` for the etcd of kops. */
export const ETCD_MANAGER = 'etcd-manager';
