/** From external-secrets/external-secrets `apis/externalsecrets/v1/externalsecret_types.go`. */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import { below, type GeneratedSecret, linksTo } from '../../../model/links.js';
import { type Json, listAt, recordAt, textAt, valueAt } from '../../../model/values.js';

const group = 'external-secrets.io';
const STORES = below('secretStoreRef data.sourceRef.storeRef dataFrom.sourceRef.storeRef', 'name');

function keysOf(spec: Json): string[] | undefined {
  if (['dataFrom', 'target.template.templateFrom'].some((path) => valueAt(spec, path))) return undefined;
  const fetched = listAt(spec, 'data').map((entry) => textAt(entry, 'secretKey') ?? '');
  return [...Object.keys(recordAt(spec, 'target.template.data')), ...fetched];
}

/** With another `creationPolicy` than Owner, the default, the Secret outlives the ExternalSecret. `manifest` selects another kind. */
function secrets(spec: Json, ownName: string): GeneratedSecret[] | undefined {
  if (valueAt(spec, 'target.manifest')) return undefined;
  const policy = textAt(spec, 'target.creationPolicy') ?? 'Owner';
  if (policy === 'Merge' || policy === 'None') return [];
  const keys = policy === 'CreateOrMerge' ? undefined : keysOf(spec);
  return [{ name: textAt(spec, 'target.name') || ownName, keys, outlives: policy !== 'Owner' }];
}

export const externalSecrets: Addon = {
  name: 'External Secrets',
  requests: [],
  kinds: [
    {
      group,
      kind: 'ExternalSecret',
      links: [
        ...linksTo(`SecretStore.${group}`, STORES, { choice: 'default' }),
        ...linksTo(`ClusterSecretStore.${group}`, STORES, { choice: 'explicit', namespace: 'none' }),
        { path: 'target.template.templateFrom.configMap.name', kind: 'ConfigMap' },
        { path: 'target.template.templateFrom.secret.name', kind: 'Secret' },
      ],
      secrets,
    },
    { group, kind: 'SecretStore' },
    { group, kind: 'ClusterSecretStore', clusterScoped: true },
  ],
  detect: () => [],
};
