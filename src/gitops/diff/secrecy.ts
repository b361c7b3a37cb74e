/** Decides from its position in a manifest or in chart values whether a value is a credential. */
import { isRecord, type Json, stringOf } from '../../model/values.js';
import { isDescriptive, isSecretKey, isSecretVariable } from '../../source/secrets/names.js';

/** `named`: it is below a key that names a credential, where names and switches may still be shown. `all`: nothing below it is shown. */
export type Secrecy = 'none' | 'named' | 'all';

/** Keys whose value only refers to a Secret or configures its use. */
const REFERENCE = /Refs?$|^existing\w*Secret$|^imagePullSecrets$|^secret(?:Name|Key)$|^serviceAccountToken$/;
const PUBLIC = /^(?:kind|defaultMode|optional|items|mountPath|verbs|operations|permissions|scopes|roles)$/;
/** Beside these, `key` is the key of a label, a taint or an entry. */
const SELECTING = ['operator', 'effect', 'name', 'path', 'property', 'value', 'values'];

const isSecretWord = (word: unknown): boolean => isSecretVariable(stringOf(word));

function namesCredential(parent: Json, key: string): boolean {
  if (/^(?:value|values|defaultValue)$/.test(key)) return [parent.name, parent.key].some(isSecretWord) || isKeyName(stringOf(parent.name));
  if (key === 'key') return !SELECTING.some((sibling) => sibling in parent);
  // In an ExternalSecret, `secretKey` is the name of an entry.
  if (key === 'secretKey') return !('remoteRef' in parent);
  // As a mapping, `authorization` holds permissions. As text, it is the HTTP header.
  if (REFERENCE.test(key) || (/authorization$/i.test(key) && [parent[key]].flat().every(isRecord))) return false;
  return isSecretWord(key) || isKeyName(key) || (isSecretKey(key) && !isDescriptive(key)) || (key === 'secrets' && isRecord(parent[key]));
}

const isKeyName = (name: string): boolean => /(?:[a-z]Key|[._-]key|[._-]KEY|salt|SALT)$/.test(name) && !/^topology|public/i.test(name);

/** The secrecy of one field of a mapping. */
export function secrecyOf(parent: Json, key: string, inherited: Secrecy): Secrecy {
  if (inherited === 'all' || key === 'stringData' || key === 'encryptedData') return 'all';
  // `kubectl apply` keeps a copy of the whole object in an annotation.
  if (key.endsWith('/last-applied-configuration') || (key === 'data' && (parent.kind === 'Secret' || inherited === 'named'))) return 'all';
  if (namesCredential(parent, key)) return 'named';
  return REFERENCE.test(key) || PUBLIC.test(key) || isDescriptive(key) ? 'none' : inherited;
}

/** The strings and numbers below a value that are secret by their position, each with the key that it stands under. */
export function secretScalars(value: unknown, secrecy: Secrecy, key = ''): (readonly [key: string, value: string])[] {
  if (Array.isArray(value)) return value.flatMap((item) => secretScalars(item, secrecy, key));
  if (isRecord(value)) return Object.entries(value).flatMap(([own, item]) => secretScalars(item, secrecyOf(value, own, secrecy), own));
  return secrecy !== 'none' && (typeof value === 'string' || typeof value === 'number') ? [[key, String(value)]] : [];
}
