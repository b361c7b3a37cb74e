import { isVaultServer } from '../addons/vault/vault.js';
import { recordOf, textAt } from '../model/values.js';
import type { Source } from './snapshot.js';

/** The ConfigMaps that show whether the collected Vault servers unseal themselves. */
export function vaultConfigMaps(lists: readonly Source[]): { readonly namespace: string; readonly name: string }[] {
  const statefulSets = lists.find(({ name }) => name === 'statefulsets.apps')?.items ?? [];
  return statefulSets.flatMap(({ name, json }) => {
    const object = recordOf(JSON.parse(json));
    return isVaultServer(object) ? [{ namespace: textAt(object, 'metadata.namespace') ?? 'default', name: `${name}-config` }] : [];
  });
}
