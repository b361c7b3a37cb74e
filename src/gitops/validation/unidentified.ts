/** Documents that are meant as manifests, but lack an API version, a kind or a name. Nothing else sees them as objects. */
import type { Finding } from '../../model/finding.js';
import { findResult } from '../../model/collections.js';
import { isRecord, type Json, textAt, valueAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import { isDocument } from '../../source/file-names.js';
import { matchesPath } from '../../source/paths.js';
import type { RepositoryChange } from '../change.js';
import { isBelow } from '../tree.js';
import { definitionOf, isNamespacedKind, type Side } from './surroundings.js';

const IDENTITY = ['apiVersion', 'kind', 'metadata.name'];

/** The configuration of many tools has an API version and a kind, but no name. */
function isOfKnownKind({ clusters }: RepositoryChange, side: Side, value: Json): boolean {
  const definition = findResult(clusters, (cluster) => definitionOf(cluster, side, { value }));
  return isNamespacedKind(value, definition) !== undefined;
}

/** In the changed files. It is an error if the file holds or held objects that are deployed. */
export function unidentifiedDocuments(change: RepositoryChange, side: Side): Finding[] {
  const { tree, ownFiles, deployments } = change[side];
  const isCandidate = (file: string): boolean =>
    isDocument(file) &&
    tree.kind(file) === 'file' &&
    !ownFiles.has(file) &&
    !['template', 'encrypted'].includes(tree.role(file)) &&
    !tree.charts.some((chart) => isBelow(file, chart)) &&
    !change.settings.exclude.some((pattern) => matchesPath(file, pattern));
  const objects = change.clusters.flatMap(({ base, head }) => [...base.values(), ...head.values()]);
  const deployed = new Set(objects.flatMap(({ place }) => (place.pointer.includes('#') ? [] : [place.file])));
  // Patches and values are read by a deployment, and need no identity.
  const files = [...change.changedFiles].filter((file) => isCandidate(file) && (deployed.has(file) || !deployments.used.has(file)));
  return files.flatMap((file) =>
    tree.parsed(file).documents.flatMap((document, index) => {
      const missing = IDENTITY.filter((path) => textAt(document, path) === undefined);
      if (!isRecord(document) || missing.length !== 1 || valueAt(document, 'metadata.generateName') !== undefined) return [];
      if (missing[0] === 'metadata.name' && !isOfKnownKind(change, side, document)) return [];
      const known = IDENTITY.slice(1).flatMap((path) => textAt(document, path) ?? []);
      const text = `${known.join(' ')} cannot be applied: ${missing[0]} is missing or not a string`;
      const wording = identified(text, 'manifest/unidentified', ...known, ...missing);
      return [problem('manifest/rejected', { file, pointer: `/${index}` }, wording, 'invalid', deployed.has(file) ? 'error' : 'warning')];
    }),
  );
}
