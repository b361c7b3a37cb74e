/** What only kubeadm writes (https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/). */
import type { Entry } from '../../../input/runbooks/edits/files.js';
import { CONFIG_MAP, environmentFile } from '../../../input/runbooks/edits/formats.js';
import { apiEndpoint, KUBELET_FLAGS } from '../../../input/runbooks/edits/settings.js';
import type { FilesPart } from '../../../input/runbooks/subject-parts.js';

const FLAGS: Entry = { format: environmentFile('KUBELET_KUBEADM_ARGS'), sections: [KUBELET_FLAGS], component: 'kubelet' };
const CLUSTER: Entry = { format: CONFIG_MAP, sections: [apiEndpoint('kubeadm', 'ClusterConfiguration/controlPlaneEndpoint', '')] };

const FILES = new Map([
  ['/var/lib/kubelet/kubeadm-flags.env', FLAGS],
  ['ConfigMap kube-system/kubeadm-config', CLUSTER],
]);

export const files: FilesPart = { configurationAt: (target) => FILES.get(target) };
