/** `eksctl upgrade cluster`, followed by `eksctl upgrade nodegroup` for each managed node group. */
import { isKind, nameOf } from '../../gitops/desired/object.js';
import { listAt, textAt } from '../../model/values.js';
import type { Declaration, VersionSource } from '../../gitops/versions/declaration.js';
import { eksMaxUnavailable, mayBeManagedBy, upgradeManagedPool } from '../../gitops/versions/managed.js';
import { rolloutOf, upgradeControlPlane } from '../../gitops/versions/steps.js';

export const eksctl: VersionSource = (document) => {
  if (!isKind(document, 'eksctl.io', 'ClusterConfig')) return [];
  const fits: Declaration['fits'] = ({ inventory }) => mayBeManagedBy('eks', inventory);
  const common = { tool: 'eksctl', field: 'metadata.version', cluster: nameOf(document), fits };
  const groups = listAt(document.value, 'managedNodeGroups');
  const controlPlane: Declaration = {
    ...common,
    subject: `ClusterConfig ${common.cluster}`,
    scope: 'control-plane',
    rollout: (to) => ({ steps: [upgradeControlPlane(to)] }),
  };
  const rollout: Declaration['rollout'] = (to, { inventory }) =>
    rolloutOf(
      groups.flatMap((group) => {
        const maxUnavailable = eksMaxUnavailable(group, 'updateConfig.maxUnavailable', 'updateConfig.maxUnavailablePercentage');
        return upgradeManagedPool('eks', { name: textAt(group, 'name'), isOnly: groups.length === 1 }, to, { maxUnavailable }, inventory);
      }),
    );
  return groups.length === 0
    ? [controlPlane]
    : [controlPlane, { ...common, subject: `managedNodeGroups of ${common.cluster}`, scope: 'nodes', drainsWorkers: true, rollout }];
};
