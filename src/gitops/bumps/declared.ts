/** Lists the versions that one side of a change declares. */
import type { Place } from '../../model/place.js';
import { setupApiGroups } from '../../kubernetes/platforms/names.js';
import type { VersionDeclaration, SourceDocument, VersionSource } from '../../input/runbooks/version-declaration.js';
import { fileSources, mayBeFileSource, objectSources } from '../versions/sources.js';
import { apiGroupOf, isApiObject, keyOf } from '../../input/read/desired-object.js';
import { isRecord, type Json, textAt, valueAt } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { matchesPath } from '../../source/paths.js';
import { isDocument } from '../../source/file-names.js';
import type { RepositoryChange } from '../change.js';
import type { ClusterChange } from '../clusters.js';
import { isKustomization, isVariablesFile, type Tree } from '../tree.js';

export interface DeclaredVersion extends VersionDeclaration {
  readonly version: string;
  readonly place: Place;
  readonly imagePlace: Place | undefined;
  /** The cluster that the object is deployed to, and its key there. */
  readonly deployed?: { readonly cluster: ClusterChange; readonly key: string };
}

interface PlacedDocument {
  readonly value: Json;
  readonly place: Place;
}

/** Also parses variable files that use Ansible's YAML tags. */
export function parsedFile(tree: Tree, file: string): Parsed {
  const parsed = tree.parsed(file);
  if (parsed.problems.length === 0) return parsed;
  return tree.parse({ file, text: parsed.source.text.replace(/ !(?:vault|unsafe)\b/g, (tag) => ' '.repeat(tag.length)) });
}

export interface DeclaredSides {
  readonly base: readonly DeclaredVersion[];
  readonly head: readonly DeclaredVersion[];
}

export function declaredSides(change: RepositoryChange): DeclaredSides {
  const head = declaredVersions(change, 'head');
  return { head, base: head.length > 0 && change.base !== change.head ? declaredVersions(change, 'base') : head };
}

function declaredVersions(change: RepositoryChange, side: 'base' | 'head'): DeclaredVersion[] {
  const { tree, ownFiles, snapshots } = change[side];
  const observed = new Set(snapshots.flatMap(({ inventory }) => inventory.files));
  const isDeclared = (file: string): boolean =>
    tree.role(file) === 'input'
      ? !observed.has(file) &&
        tree.parsed(file).documents.some((value) => isApiObject(value) && setupApiGroups().includes(apiGroupOf({ value })))
      : !ownFiles.has(file) && tree.role(file) !== 'encrypted';
  const files = tree.files.filter(
    (file) =>
      (isDocument(file) || isVariablesFile(file)) &&
      !isKustomization(file) &&
      (!tree.onlyDeclaresObjects(file) || mayBeFileSource(tree.text(file)!)) &&
      isDeclared(file) &&
      !change.settings.exclude.some((pattern) => matchesPath(file, pattern)),
  );
  const documents = files.flatMap((file) =>
    parsedFile(tree, file).documents.flatMap((value, index) => (isRecord(value) ? [{ value, place: { file, pointer: `/${index}` } }] : [])),
  );
  return [
    ...change.clusters.flatMap((cluster) => readVersions([...cluster[side].values()], objectSources(), tree, cluster)),
    ...readVersions(documents, fileSources(), tree),
  ];
}

function readVersions(
  placed: readonly PlacedDocument[],
  sources: readonly VersionSource[],
  tree: Tree,
  cluster?: ClusterChange,
): DeclaredVersion[] {
  const documents: (SourceDocument & PlacedDocument)[] = placed.map(({ value, place }) => ({
    value,
    place,
    file: place.file,
    others: () => documents,
  }));
  return documents.flatMap((document) =>
    sources
      .flatMap((source) => source(document))
      .flatMap((declaration) => {
        const placeAt = (field: string): Place => ({
          file: document.file,
          pointer: `${document.place.pointer}/${field.replaceAll('.', '/')}`,
        });
        const [place, imagePlace] = [placeAt(declaration.field), declaration.image && placeAt(declaration.image.field)];
        const value = declaration.version ?? valueAt(document.value, declaration.field);
        const version = typeof value === 'number' ? writtenNumber(tree, place) : textAt(value, '');
        return version === undefined
          ? []
          : [{ ...declaration, version, place, imagePlace, ...(cluster && { deployed: { cluster, key: keyOf(document) } }) }];
      }),
  );
}

/** YAML reads an unquoted 1.30 as 1.3. */
function writtenNumber(tree: Tree, { file, pointer }: Place): string | undefined {
  const { source } = parsedFile(tree, file);
  const { start, end } = source.locate(pointer);
  return /^[\d.]+$/.exec(source.text.slice(start, end))?.[0];
}
