import { fieldOf, isRecord } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import { child, type Cursor, placeAt, text } from '../../../model/cursor.js';
import type { Draft } from './draft.js';

/** The keys that hold the server's version in `kubectl version`, `/version`, support bundles and APIServerInfo. */
const FORMS = ['serverVersion', 'info', 'data'];

const hasVersion = (value: unknown): boolean => typeof fieldOf(value, 'gitVersion') === 'string';

/** Whether a document is the server's version and nothing else. */
export function isVersion(document: unknown): boolean {
  if (!isRecord(document)) return false;
  const { kind } = document;
  if (kind !== undefined && kind !== 'APIServerInfo') return false;
  if (hasVersion(document.clientVersion)) return true;
  if (hasVersion(document) && (document.major !== undefined || document.gitCommit !== undefined)) return true;
  return FORMS.some((form) => hasVersion(document[form]));
}

/** Reads the API server's version. That of the client is ignored. */
export function readVersion(cursor: Cursor, draft: Draft): void {
  const form = FORMS.find((name) => isRecord(cursor.value[name]));
  const at = form === undefined ? cursor : child(cursor, form)!;
  const version = text(at, 'gitVersion');
  if (version !== undefined) {
    draft.once.kubernetesVersion.push({ value: version, place: placeAt(at, 'gitVersion') });
    return;
  }
  draft.remarks.add({
    rule: 'input/ignored',
    severity: 'info',
    key: 'client version',
    irrelevant: 'nothing depends on the version of kubectl',
    message: identified('this output has only the kubectl version: the server version is missing', 'client-version-only'),
    evidence: [{ place: placeAt(cursor, 'clientVersion'), label: 'the client only' }],
    remediation: 'run this with access to the cluster: kubectl version -o json',
  });
}
