import { evidence } from '../../../model/remarks.js';
import type { ApiClient } from '../../../model/inventory.js';
import { noteApiClient } from './api-clients.js';
import { child, children, type Cursor, placeAt, text } from '../../../model/cursor.js';
import { type Draft, given } from './draft.js';
import type { KubeObject } from './objects.js';
import { baseName } from '../../../source/paths.js';
import { API_PATH } from '../../../model/doubt.js';

export const kubeconfigOf =
  (client: ApiClient['name']) =>
  (object: KubeObject, draft: Draft): void =>
    readKubeconfig(object, draft, client);

/** The client that a kubeconfig belongs to, from its user or file name. After TLS bootstrapping, a kubelet's user is `default-auth`. */
function clientOf(cursor: Cursor, context: Cursor | undefined): { readonly name: ApiClient['name']; readonly node?: string } {
  const user = text(context, 'user') ?? '';
  const file = baseName(cursor.base.file);
  if (user.startsWith('system:node:')) return { name: 'kubelet', node: user.slice('system:node:'.length) };
  if (user === 'default-auth') return { name: 'kubelet' };
  const named = (['kubelet', 'kube-proxy', 'controller-manager', 'scheduler'] as const).find((name) => `${user} ${file}`.includes(name));
  return { name: named ?? 'kubectl' };
}

/** Reads only the server of a kubeconfig's current context. With several clusters and no current context, nothing is read. */
export function readKubeconfig(object: KubeObject, draft: Draft, client?: ApiClient['name']): void {
  const { cursor } = object;
  const clusters = children(cursor, 'clusters');
  const current = text(cursor, 'current-context');
  const context = children(cursor, 'contexts').find((candidate) => candidate.value.name === current);
  const inner = child(context, 'context');
  const chosen = text(inner, 'cluster');
  const named = clusters.filter((cluster) => cluster.value.name === chosen);
  const [cluster, ...others] = named.length > 0 ? named : clusters;
  const details = child(cluster, 'cluster');
  const server = text(details, 'server');
  if (server === undefined) return;
  if (others.length > 0) {
    draft.remarks.add({
      rule: 'input/unknown',
      severity: 'warning',
      key: 'kubeconfig clusters',
      doubt: API_PATH,
      message: `this kubeconfig names ${clusters.length} clusters and no current context: cannot tell which one is meant`,
      evidence: [evidence(placeAt(cursor, 'clusters'), 'several clusters')],
      remediation: 'kubectl config view --minify',
      missing: { fact: "the API's address", collect: 'kubectl config view --minify' },
    });
    return;
  }
  const { name, node } = client ? { name: client, node: undefined } : clientOf(cursor, inner);
  noteApiClient(name, details!, 'server', draft, node);
  // A separate file is a user's access to the cluster. The nodes use the one in kube-proxy's ConfigMap.
  const own = cursor.base.embedded === undefined;
  draft.once.endpoint.push({ ...given(server, placeAt(details!, 'server')), ...(own && { intended: true as const }) });
}
