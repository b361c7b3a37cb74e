import type { ConfigDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import { readDocument } from './native/normalize.js';
import type { Parsed } from './fragment.js';
import { allTolerationsIn, tolerationProblems } from './tolerations.js';

/** Reads a configuration. An invalid one yields problems and no settings. */
export function readConfig(parsed: Parsed): { readonly config: ConfigDocument; readonly findings: readonly Finding[] } {
  if (parsed.problems.length > 0) return { config: {}, findings: parsed.problems };
  const { document, findings: mismatches } = readDocument('ConfigDocument', parsed.documents[0], 0, parsed);
  const config = document as ConfigDocument;
  const findings = mismatches.length > 0 ? mismatches : allTolerationsIn(config, parsed.file).flatMap(tolerationProblems);
  return { config: findings.length > 0 ? {} : config, findings };
}
