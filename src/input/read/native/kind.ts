import type { VersionKind } from '../../../generated/versions.js';
import { isRecord } from '../../../model/values.js';

/** The `apiVersion` of native documents. */
export const API_VERSION = 'premortem.dev/v1alpha1';

export const KINDS = ['ClusterInventory', 'ChangePlan', 'Drill'] as const;

/** Whether a document declares this kind, even if it is otherwise invalid. */
export function isNative(document: unknown, kind: (typeof KINDS)[number] | VersionKind): boolean {
  if (!isRecord(document)) return false;
  const { apiVersion, kind: own } = document;
  return (
    own === kind &&
    (apiVersion === undefined || (typeof apiVersion === 'string' && (apiVersion.startsWith('premortem') || !apiVersion.includes('/'))))
  );
}

/** Whether a file only records the observed result of a change. Such a file is kept next to its plan and is not an input. */
export const isObservation = ({ documents }: { readonly documents: readonly unknown[] }): boolean =>
  documents.length > 0 && documents.every((document) => isRecord(document) && document['kind'] === 'Observation');
