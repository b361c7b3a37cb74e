import { regex } from '../../model/regex.js';
import type { ReaderPart } from '../../read/subject-parts.js';
import { certificates, readCertificateList } from './certificates.js';
import { readKubeadm } from './configuration.js';
import { KUBEADM_CONFIG_MAP, KUBEADM_GROUP } from './platform.js';

export const reader: ReaderPart = {
  kinds: [
    ...['ClusterConfiguration', 'MasterConfiguration', 'ClusterStatus', 'InitConfiguration', 'JoinConfiguration'].map((kind) => ({
      group: KUBEADM_GROUP,
      kind,
      read: readKubeadm,
    })),
    { group: `output.${KUBEADM_GROUP}`, kind: 'CertificateExpirationInfo', read: readCertificateList },
  ],
  adapters: [certificates],
  configMaps: [
    {
      name: regex`^${KUBEADM_CONFIG_MAP}$`,
      namespace: 'kube-system',
      keys: { ClusterConfiguration: readKubeadm, MasterConfiguration: readKubeadm, ClusterStatus: readKubeadm },
    },
  ],
};
