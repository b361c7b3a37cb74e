import { registered } from '../../../model/registry.js';
import { lazy } from '../../../model/memoize.js';
import { isRecord } from '../../../model/values.js';
import { openText } from '../../../source/open.js';
import { evidence } from '../../../model/remarks.js';
import { token } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { KnownConfigMap } from '../subject-parts.js';
import { child, type Cursor, cursorOf, placeAt, text } from '../../../model/cursor.js';
import { type Draft, given } from './draft.js';
import { kubeconfigOf } from './kubeconfig.js';
import { readKubeletConfiguration } from './kubelet-config.js';
import { readKubeProxyConfiguration } from './kube-proxy-config.js';
import { type KubeObject, type NamedObject, withName } from './objects.js';
import { configMapData } from './allow-lists/config-maps.js';
import { configMapMentions } from './references/mentions.js';
import type { Kind } from './kind.js';
import { API_PATH } from '../../../model/doubt.js';

type Read = (object: KubeObject, draft: Draft) => void;

const knownConfigMaps = lazy((): readonly KnownConfigMap[] => [
  ...registered('platformReader').flatMap(({ configMaps = [] }) => configMaps),
  {
    name: /^kube-proxy$/,
    namespace: 'kube-system',
    keys: { 'config.conf': readKubeProxyConfiguration, 'kubeconfig.conf': kubeconfigOf('kube-proxy') },
  },
  { name: /^kube-proxy-config$/, namespace: 'kube-system', keys: { config: readKubeProxyConfiguration } },
  { name: /^kubelet-config(-\d+\.\d+)?$/, namespace: 'kube-system', keys: { kubelet: readKubeletConfiguration } },
  { name: /^cluster-info$/, namespace: 'kube-public', keys: { kubeconfig: kubeconfigOf('cluster-info') } },
]);

/** Reads Corefiles and the well-known ConfigMaps of kubeadm and network plugins. The dependency graph reads the others. */
function readConfigMap({ cursor, name, metadata }: NamedObject, draft: Draft): void {
  const namespace = text(metadata, 'namespace') ?? 'kube-system';
  const data = child(cursor, 'data');
  if (!data) return;
  const known = knownConfigMaps().find((candidate) => candidate.name.test(name) && candidate.namespace === namespace);
  if (known) {
    for (const [key, read] of Object.entries(known.keys)) if (typeof data.value[key] === 'string') readEmbedded(data, key, read, draft);
    return;
  }
  if (name === 'cilium-config') return readCilium(data, draft);
  const corefile = typeof data.value.Corefile === 'string' ? data.value.Corefile : undefined;
  if (corefile !== undefined && !/node-?local/.test(name)) draft.once.corefile.push(given(corefile, placeAt(data, 'Corefile')));
}

/** Reads a YAML document that is embedded in a ConfigMap value. Its fields and errors are located at that value. */
function readEmbedded(data: Cursor, key: string, read: Read, draft: Draft): void {
  const place = placeAt(data, token(key));
  const opened = openText(place.file, String(data.value[key]));
  const [problem] = opened.problems;
  if (problem) {
    draft.remarks.add({
      rule: 'input/schema',
      severity: 'warning',
      key: `embedded ${key}`,
      doubt: API_PATH,
      remediation: 'correct the ConfigMap, or collect it again',
      message: identified(`the text of ${key} cannot be read: ${problem.message}`, 'unreadable-config-map', key, problem.message),
      evidence: [evidence(place, 'cannot be read')],
    });
  }
  for (const document of opened.documents) {
    if (!isRecord(document)) continue;
    const cursor = cursorOf(document, { file: place.file, pointer: place.pointer, embedded: true, remarks: draft.remarks });
    read({ kind: text(cursor, 'kind') ?? key, apiVersion: text(cursor, 'apiVersion'), cursor }, draft);
  }
}

/** Cilium can serve Services without kube-proxy (https://docs.cilium.io/en/stable/network/kubernetes/kubeproxy-free/). */
function readCilium(data: Cursor, draft: Draft): void {
  const key = 'kube-proxy-replacement';
  const value = data.value[key];
  if (value === 'true' || value === true || value === 'strict') draft.once.kubeProxyMode.push(given('none', placeAt(data, key)));
}

/** ConfigMaps are not listed; `configMapsFor` names them. */
export const configMapKind = lazy(
  (): Kind => ({
    group: '',
    kind: 'ConfigMap',
    fields: { data: configMapData() },
    read: withName(readConfigMap),
    details: (object) => ({ mentions: configMapMentions(object) }),
  }),
);
