/** A SealedSecret becomes the Secret of the same name (the package `v1alpha1` of bitnami-labs/sealed-secrets). */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import { type Json, recordAt } from '../../../model/values.js';

const keysOf = (spec: Json): string[] => ['encryptedData', 'template.data'].flatMap((path) => Object.keys(recordAt(spec, path)));

export const sealedSecrets: Addon = {
  name: 'Sealed Secrets',
  requests: [],
  kinds: [{ group: 'bitnami.com', kind: 'SealedSecret', secrets: (spec, name) => [{ name, keys: keysOf(spec) }] }],
  detect: () => [],
};
