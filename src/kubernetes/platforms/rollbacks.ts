/** The downgrades of a control plane that its provider supports. */
import type { Inventory } from '../../model/inventory.js';
import { compareMinors, parseVersion } from '../versions.js';
import { providerOf, providerOfVersion } from './detect.js';
import type { Platform } from './platform.js';

/** The provider of a cluster, if it can roll back. A node's label alone does not show who runs the control plane. */
export function providerWithRollback({ kubernetesVersion, controlPlane, nodes }: Inventory): Platform | undefined {
  const ofNodes = (): Platform | undefined => (controlPlane?.managed ? nodes.map(providerOf).find(Boolean)?.provider : undefined);
  const provider = providerOfVersion(kubernetesVersion) ?? ofNodes();
  return provider?.rollbackDays === undefined ? undefined : provider;
}

export function isPreviousMinor(from: string | undefined, to: string | undefined): boolean {
  const [current, target] = [from, to].map((text) => parseVersion(text ?? ''));
  return current !== undefined && target !== undefined && compareMinors(target, current) === -1;
}

/** What the provider requires of a rollback, as a clause. */
export const rollbackCondition = ({ title, rollbackDays }: Platform, to: string): string =>
  `${title} has upgraded the control plane from ${to} within the last ${rollbackDays} days`;
