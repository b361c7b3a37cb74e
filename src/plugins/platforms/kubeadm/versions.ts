/** kubeadm's ClusterConfiguration. The upgrade is a manual procedure, so only the versions are checked. */
import { isApiObject, isKind } from '../../../input/read/desired-object.js';
import type { VersionSource, VersionSources } from '../../../input/runbooks/version-declaration.js';
import { textAt } from '../../../model/values.js';
import { KUBEADM_GROUP } from './platform.js';

const isKubeadmConfiguration = (value: unknown): boolean => isApiObject(value) && isKind({ value }, KUBEADM_GROUP, 'ClusterConfiguration');

const kubeadm: VersionSource = ({ value }) =>
  isKubeadmConfiguration(value)
    ? [
        {
          tool: 'kubeadm',
          subject: 'ClusterConfiguration',
          scope: 'control-plane',
          field: 'kubernetesVersion',
          cluster: textAt(value, 'clusterName'),
          rollout: () => ({ notSimulated: 'the rollout depends on the runbook, which premortem lint can check' }),
        },
      ]
    : [];

export const versions: VersionSources = { files: [kubeadm] };
