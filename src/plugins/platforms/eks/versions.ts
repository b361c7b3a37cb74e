/** `eksctl upgrade cluster`, followed by `eksctl upgrade nodegroup` for each managed node group. */
import { isKind, nameOf } from '../../../input/read/desired-object.js';
import type { VersionDeclaration, ProviderSchema, VersionSource, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { rolloutOf, upgradeControlPlane, upgradeManagedPool } from '../../../gitops/versions/steps.js';
import { listAt, textAt } from '../../../model/values.js';
import { readApiFields, readAttributes } from '../../../input/read/pools/settings.js';
import { mayBeManagedBy } from '../../../kubernetes/platforms/rollouts.js';
import { NODE_GROUPS } from './platform.js';

const eksctl: VersionSource = (document) => {
  if (!isKind(document, 'eksctl.io', 'ClusterConfig')) return [];
  const fits: VersionDeclaration['fits'] = ({ inventory }) => mayBeManagedBy('eks', inventory);
  const common = { tool: 'eksctl', provider: 'eks', field: 'metadata.version', cluster: nameOf(document), fits };
  const groups = listAt(document.value, 'managedNodeGroups');
  const controlPlane: VersionDeclaration = {
    ...common,
    subject: `ClusterConfig ${common.cluster}`,
    scope: 'control-plane',
    rollout: (to) => ({ steps: [upgradeControlPlane(to)] }),
  };
  const rollout: VersionDeclaration['rollout'] = (to, { inventory }) =>
    rolloutOf(
      groups.flatMap((group) => {
        const { options } = readApiFields(NODE_GROUPS, group);
        return upgradeManagedPool('eks', { name: textAt(group, 'name'), isOnly: groups.length === 1 }, to, options, inventory);
      }),
    );
  return groups.length === 0
    ? [controlPlane]
    : [controlPlane, { ...common, subject: `managedNodeGroups of ${common.cluster}`, scope: 'nodes', drainsWorkers: true, rollout }];
};

export const RESOURCES: ProviderSchema = {
  provider: 'eks',
  cluster: { type: 'aws_eks_cluster', version: 'version' },
  pool: { type: 'aws_eks_node_group', version: 'version', name: 'node_group_name', cluster: 'cluster_name', image: 'release_version' },
  settings: (pool) => readAttributes(NODE_GROUPS, () => pool).options,
};

export const versions: VersionSources = { files: [eksctl], fileGroup: 'eksctl.io', terraform: RESOURCES };
