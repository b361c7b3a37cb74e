/** Traces a finding about a rendered object back to the line that a change edited. */
import { posix } from 'node:path';
import { findResult } from '../model/collections.js';
import { touchedLines } from '../report/compare/changed-lines.js';
import type { Finding } from '../model/finding.js';
import { memoizePerKey } from '../model/memoize.js';
import { type Place, token, tokens } from '../model/place.js';
import { type DesiredObject, isWorkload, kindOf, nameOf, namespaceOf } from '../input/read/desired-object.js';
import { isPodAutoscaler, scaleTargetOf } from './desired/replicas.js';
import { changedValues, type ValueChange } from './desired/values.js';
import { recordAt, textAt } from '../model/values.js';
import { offsets } from '../input/read/explain/problem.js';
import { suppressionsOf } from '../input/read/suppressions.js';
import { lineOf, locationOf, startsOf } from '../source/location.js';
import type { Source } from '../source/source.js';
import type { RepositoryChange } from './change.js';
import type { ClusterChange } from './clusters.js';
import type { DeployedObject } from './delivery.js';
import { isBelow, joinPath, type Tree } from './tree.js';

const DECISIVE_FIELD =
  /^(?:apiVersion|(?:min|max)?replicas|minAvailable|maxUnavailable|failurePolicy|nodeSelector|affinity|tolerations|requests|topologySpreadConstraints)$/i;

export const isWithin = ({ file, pointer }: Place, { place }: DesiredObject): boolean =>
  file === place.file && `${pointer}/`.startsWith(`${place.pointer}/`);

/** The changed object that a finding is about: by its evidence, else by the values that identify it. */
export function changedSubject({ evidence, identity = '', rule }: Finding, { base, head, changed }: ClusterChange): string | undefined {
  const objectOf = (key: string): DesiredObject => head.get(key) ?? base.get(key)!;
  const affectedBy = (key: string): DesiredObject | undefined =>
    head.get(isPodAutoscaler(objectOf(key)) ? scaleTargetOf(objectOf(key)) : key);
  for (const { place } of evidence) {
    const around = changed.filter((candidate) => affectedBy(candidate) && isWithin(place, affectedBy(candidate)!));
    // The objects of a remote chart lie within their deployer.
    const [key] = around.toSorted((a, b) => affectedBy(b)!.place.pointer.length - affectedBy(a)!.place.pointer.length);
    if (key !== undefined) return key;
  }
  const values = new Set(identity.split(/[\s,:;()]+/));
  const isNamed = (object: DesiredObject): boolean =>
    values.has(`${namespaceOf(object)}/${nameOf(object)}`) || (rule.includes('dns') && nameOf(object).includes('dns'));
  const isDeleted = (key: string): boolean => !head.has(key) && key.split(' ').every((word) => values.has(word));
  const deleted = /^manifest\/(?:data-deleted|network-removed)$/.test(rule) ? changed.find(isDeleted) : undefined;
  return (
    deleted ??
    changed.find(
      (key) => (isWorkload(objectOf(key)) || /^(?:PodDisruptionBudget|Service)$/.test(kindOf(objectOf(key)))) && isNamed(objectOf(key)),
    )
  );
}

/** The edit that best explains how an object changed: in its manifest, a patch, chart values or a template. */
export function changedPlace(change: RepositoryChange, cluster: ClusterChange, key: string, hint?: Place): Place | undefined {
  const [old, now] = [cluster.base.get(key), cluster.head.get(key)];
  const object = (now ?? old)!;
  const sources = sourceFilesOf(now ? change.head.tree : change.base.tree, object);
  if (!now) return causeOfRemoval(change, object, sources);
  const edited = sources.filter((file) => isEditedFile(change, file));
  const files = old ? edited : withoutDeployers(edited, now);
  const isWritten = !now.place.pointer.includes('#');
  if (!old && isWritten && files.includes(now.place.file)) return placeInNewObject(now, hint);
  const all = changedValues(old?.value, now.value);
  const decisive = all.filter(({ path }) => path.some((name) => DECISIVE_FIELD.test(name)));
  const faulty = all.filter(({ path }) => hint?.pointer.endsWith(`/${path.map(token).join('/')}`));
  const effects = ([faulty, decisive].find(({ length }) => length > 0) ?? all).slice(0, MAX_EFFECTS);
  const hinted = tokens(hint?.pointer ?? '').at(-1) ?? '';
  let best: { readonly place: Place; readonly score: number } | undefined;
  for (const file of files)
    for (const edit of editsIn(change, file)) {
      const similarity = Math.max(0, ...effects.map((effect) => similarityOf(edit, effect) * (effect.path.includes(hinted) ? 2 : 1)));
      const isAbout = isWithin(edit.place, object) || (edit.name !== undefined && nameOf(object).includes(edit.name));
      const isBelowHint = edit.place.file === hint?.file && edit.place.pointer.startsWith(`${hint.pointer}/`);
      const score = similarity + (isAbout ? 3 : 0) + (isWithin(edit.place, object) ? 1 : 0) + (isBelowHint ? 3 : 0);
      if (!best || score > best.score) best = { place: edit.place, score };
    }
  return best?.place;
}

const isTemplate = (file: string): boolean => /(?:^|\/)templates\/(?:.*\/)?[^_/][^/]*$/.test(file);
const isEditedFile = ({ changedFiles, head }: RepositoryChange, file: string): boolean =>
  changedFiles.has(file) && head.tree.kind(file) === 'file';

/** The files that may have shaped an object. Of the templates of a chart, only those that name its kind count, if any does. */
function sourceFilesOf(tree: Tree, object: DesiredObject): string[] {
  const files = [...new Set([object.place.file, ...object.inputs])];
  const own = files.filter((file) => isTemplate(file) && tree.text(file)?.split(/\W+/).includes(kindOf(object)));
  return own.length === 0 ? files : [...own, ...files.filter((file) => !isTemplate(file))];
}

const deployerFilesOf = ({ delivery: { deployer } }: DeployedObject): string[] =>
  deployer.object ? [deployer.object.place.file, ...deployer.object.inputs] : [];

/** A new Application or Kustomization explains a new object only if the change adds none of the object's own files. */
function withoutDeployers(files: readonly string[], object: DeployedObject): readonly string[] {
  const own = files.filter((file) => !deployerFilesOf(object).includes(file));
  return own.length > 0 ? own : files;
}

/** The edit that renames an object, takes its file off a list, or changes a value that its template reads. Otherwise, the only edit. */
function causeOfRemoval(change: RepositoryChange, old: DeployedObject, files: readonly string[]): Place | undefined {
  const templates = files.filter(isTemplate);
  const isGone = (file: string): boolean => change.head.tree.kind(file) === 'missing';
  if (templates.length > 0 && templates.every(isGone)) return { file: templates[0]!, pointer: '' };
  const edits = files.filter((file) => isEditedFile(change, file)).flatMap((file) => editsIn(change, file));
  const structured = edits.filter(({ path }) => path !== undefined);
  const source = templates.map((file) => change.base.tree.text(file)).join('\n');
  const namesOwnFile = ({ place, before }: Edit): boolean =>
    typeof before === 'string' && isBelowOrSame(old.place.file, joinPath(posix.dirname(place.file), before));
  const tests: readonly ((edit: Edit) => boolean)[] = [
    ({ before }) => before === nameOf(old),
    (edit) => LISTS_FILES.test(edit.path![0] ?? '') && namesOwnFile(edit),
    ({ path, value }) => !value && source.includes(`.${path!.join('.')}`),
    ({ before, value }) => before === true && !value,
    ({ path }) => source.includes(`.${path!.join('.')}`),
    () => structured.length === 1,
  ];
  const cause = findResult(tests, (test) => structured.find(test));
  return (cause ?? (edits.length === 1 ? edits[0] : undefined))?.place;
}

const LISTS_FILES = /^(?:resources|bases|components)$/;
const isBelowOrSame = (file: string, path: string): boolean => file === path || isBelow(file, path);

/** The start of the document that followed a removed one, or else the whole file. */
export function placeOfRemoval({ base, head }: RepositoryChange, { file, pointer }: Place): Place {
  const { documents } = head.tree.parsed(file);
  const later = new Set(
    base.tree
      .parsed(file)
      .documents.slice(Number(tokens(pointer)[0]) + 1)
      .map(identityOf),
  );
  const next = documents.findIndex((document) => later.has(identityOf(document)));
  return { file, pointer: next < 0 ? '' : `/${next}` };
}

const identityOf = (document: unknown): string =>
  ['kind', 'metadata.namespace', 'metadata.name'].map((path) => textAt(document, path)).join();

function placeInNewObject(object: DesiredObject, hint: Place | undefined): Place {
  if (hint && isWithin(hint, object) && !hint.pointer.endsWith('/metadata/name')) return hint;
  const field = Object.keys(recordAt(object.value, 'spec')).find((name) => DECISIVE_FIELD.test(name));
  return { ...object.place, pointer: `${object.place.pointer}/${field ? `spec/${field}` : 'metadata/name'}` };
}

const MAX_EFFECTS = 50;

interface Edit {
  readonly place: Place;
  readonly key: string;
  /** Unknown for an edit that is only seen as a line. */
  readonly path?: readonly string[];
  readonly before?: unknown;
  /** The new value, or the whole line of a template or an embedded document. Undefined if the value was removed. */
  readonly value: unknown;
  /** The name of the object that the edited document declares or patches. */
  readonly name?: string | undefined;
}

function similarityOf({ key, value }: Edit, { path, after }: ValueChange): number {
  const sameValue = value !== undefined && (value === after || String(value).endsWith(`: ${String(after)}`));
  const isInline = String(value).includes(`${path.at(-1)}: ${String(after)}`);
  return (sameValue ? 3 : 0) + (key === path.at(-1) || isInline ? 2 : 0);
}

const editsIn = memoizePerKey(findEdits);

function findEdits({ base, head }: RepositoryChange, file: string): Edit[] {
  const { documents, source } = head.tree.parsed(file);
  const lines = touchedLines(base.tree.text(file), source.text);
  const previous = new Map(base.tree.parsed(file).documents.map((document) => [identityOf(document), document]));
  const structured = documents.flatMap((document, index) =>
    changedValues(previous.get(identityOf(document)), document).map(({ path, before, after }): Edit => {
      const place = { file, pointer: `/${[index, ...path].map(token).join('/')}` };
      return { place, path, before, key: path.at(-1) ?? '', value: after, name: textAt(document, 'metadata.name') };
    }),
  );
  const textual = [...lines].flatMap((line): Edit[] => {
    const text = lineOf(source, line)?.trim() ?? '';
    return /^(?:#|$)/.test(text) ? [] : [{ place: linePlace(source, line), key: text.split(':')[0]!, value: text }];
  });
  return [...structured.filter(({ value }) => !String(value).includes('\n')), ...textual];
}

function linePlace(source: Source, line: number): Place {
  const start = startsOf(source, line + 1)[line - 1] ?? 0;
  const text = lineOf(source, line) ?? '';
  return offsets(source.file, start + Math.max(0, text.search(/\S/)), start + text.length);
}

/** The lines with an ignore comment in an object's own document, in its patches and in its values. */
export function commentedPlaces(tree: Tree, object: DesiredObject): Place[] {
  const files = [...new Set([object.place.file, ...object.inputs])].filter((file) => tree.text(file)?.includes('premortem-ignore'));
  return files.flatMap((file) => {
    const parsed = tree.parsed(file);
    const { source, documents } = parsed;
    const isAboutObject = (line: number): boolean => {
      const index = documents.findLastIndex((_, i) => locationOf(source, source.locate(`/${i}`)).line <= line);
      if (file === object.place.file) return tokens(object.place.pointer)[0] === String(index);
      return nameOf(object).includes(textAt(documents[index], 'metadata.name') ?? '');
    };
    return suppressionsOf(parsed).suppressions.flatMap(({ line }) =>
      line !== undefined && isAboutObject(line) ? [linePlace(source, line)] : [],
    );
  });
}
