import { readBudget } from './budgets.js';
import { readCertificateList } from '../../platforms/kubeadm/certificate-list.js';
import { readConfigMap } from './configmaps.js';
import { child, placeAt, strings, text } from './cursor.js';
import { type Draft, given } from './draft.js';
import { readHealthCheck } from './health-checks.js';
import { readKubeadm } from '../../platforms/kubeadm/configuration.js';
import { readKubeconfig } from './kubeconfig.js';
import { readKubeletConfiguration } from './kubelet-config.js';
import { readKubeProxyConfiguration } from './kube-proxy-config.js';
import { readNode } from './nodes.js';
import { type KubeObject, withName } from './objects.js';
import { readPod } from './pods.js';
import { readEndpoints, readService, readSlice } from './services.js';
import { readUpgradePlan } from '../../platforms/system-upgrade-controller/plan-reader.js';
import { readPersistentVolume } from './volumes.js';
import { readWebhooks } from './webhooks.js';
import { readWorkload } from './workloads.js';

/** Reads the objects of some kinds. */
export interface KindReader {
  readonly kinds: readonly string[];
  /** The API groups of these kinds, with '' for the core group. Other groups reuse names: Longhorn has a kind Node. */
  readonly groups: readonly string[];
  readonly read: (object: KubeObject, draft: Draft) => void;
}

/** Every kind that is read. */
export const KINDS: readonly KindReader[] = [
  { kinds: ['Node'], groups: [''], read: withName(readNode) },
  { kinds: ['Pod'], groups: [''], read: withName(readPod) },
  { kinds: ['Deployment', 'DaemonSet', 'StatefulSet', 'ReplicaSet'], groups: ['apps', 'extensions'], read: withName(readWorkload) },
  { kinds: ['PodDisruptionBudget'], groups: ['policy'], read: withName(readBudget) },
  { kinds: ['PersistentVolume'], groups: [''], read: readPersistentVolume },
  { kinds: ['ConfigMap'], groups: [''], read: withName(readConfigMap) },
  { kinds: ['Service'], groups: [''], read: withName(readService) },
  { kinds: ['Endpoints'], groups: [''], read: withName(readEndpoints) },
  { kinds: ['EndpointSlice'], groups: ['discovery.k8s.io'], read: readSlice },
  {
    kinds: ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'],
    groups: ['admissionregistration.k8s.io'],
    read: withName(readWebhooks),
  },
  { kinds: ['MachineHealthCheck'], groups: ['cluster.x-k8s.io', 'machine.openshift.io'], read: withName(readHealthCheck) },
  { kinds: ['Plan'], groups: ['upgrade.cattle.io'], read: readUpgradePlan },
  { kinds: ['Namespace'], groups: [''], read: readNamespace },
  {
    kinds: ['ClusterConfiguration', 'MasterConfiguration', 'ClusterStatus', 'InitConfiguration', 'JoinConfiguration'],
    groups: ['kubeadm.k8s.io'],
    read: readKubeadm,
  },
  { kinds: ['CertificateExpirationInfo'], groups: ['output.kubeadm.k8s.io'], read: readCertificateList },
  { kinds: ['KubeletConfiguration'], groups: ['kubelet.config.k8s.io'], read: readKubeletConfiguration },
  { kinds: ['KubeProxyConfiguration'], groups: ['kubeproxy.config.k8s.io'], read: readKubeProxyConfiguration },
  { kinds: ['Config'], groups: [''], read: readKubeconfig },
];

/** The kube-system namespace is never recreated, so its uid identifies the cluster. */
function readNamespace(object: KubeObject, draft: Draft): void {
  const metadata = child(object.cursor, 'metadata');
  const name = text(metadata, 'name');
  if (name !== undefined) draft.namespaceLabels.set(name, strings(metadata, 'labels') ?? {});
  const uid = text(metadata, 'uid');
  if (uid !== undefined && metadata!.value.name === 'kube-system') draft.once.systemUid.push(given(uid, placeAt(metadata!, 'uid')));
}
