import { isRecord } from '../../../model/values.js';
import { child, type Cursor, placeAt, text } from '../../../model/cursor.js';
import { type Draft, given } from '../../../input/read/kubectl/draft.js';
import { imageOf } from '../../../input/read/kubectl/image.js';
import { pushKubelet } from '../../../input/read/kubectl/kubelet-config.js';
import type { ReaderPart } from '../../../input/read/subject-parts.js';

/** Whether a document is the `nodeupconfig` of kops. It is not an API object, but holds the kubelet's settings. */
const isNodeup = (document: unknown): boolean =>
  isRecord(document) &&
  document.apiVersion === undefined &&
  isRecord(document.KubeletConfig) &&
  (document.KubernetesVersion !== undefined || document.ClusterName !== undefined);

/**
 * Reads the kubelet's settings, kube-proxy's image and the intended Kubernetes version (https://github.com/kubernetes/kops,
 * pkg/apis/nodeup/config.go).
 */
function readNodeup(cursor: Cursor, draft: Draft): void {
  const version = text(cursor, 'KubernetesVersion');
  if (version !== undefined) draft.once.kubernetesVersion.push({ ...given(version, placeAt(cursor, 'KubernetesVersion')), intended: true });
  const cluster = text(cursor, 'ClusterName');
  if (cluster !== undefined) draft.once.cluster.push(given(cluster, placeAt(cursor, 'ClusterName')));
  pushKubelet(child(cursor, 'KubeletConfig')!, draft);
  const proxy = child(cursor, 'KubeProxy');
  const image = text(proxy, 'image');
  const tag = image === undefined ? undefined : imageOf(image).version;
  if (tag !== undefined) draft.once.kubeProxyVersion.push({ ...given(tag, placeAt(proxy!, 'image')), intended: true });
}

export const reader: ReaderPart = { document: { accepts: isNodeup, read: readNodeup } };
