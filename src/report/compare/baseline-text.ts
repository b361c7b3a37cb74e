import type { AcceptedDocument, BaselineDocument } from '../../generated/documents.js';
import { printJson } from '../formats/json.js';

/** Serializes a baseline in a stable order, to keep diffs small. */
export function baselineText(findings: readonly AcceptedDocument[]): string {
  const key = ({ rule, plan = '', cluster = '', fingerprint }: AcceptedDocument) => [rule, plan, cluster, fingerprint].join('\0');
  const document: BaselineDocument = { version: 1, findings: findings.toSorted((a, b) => (key(a) < key(b) ? -1 : 1)) };
  return printJson(document);
}
