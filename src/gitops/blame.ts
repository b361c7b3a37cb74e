/** Traces a finding about a rendered object back to the line that a change edited. */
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
import type { Tree } from './tree.js';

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
    const key = changed.find((candidate) => affectedBy(candidate) && isWithin(place, affectedBy(candidate)!));
    if (key !== undefined) return key;
  }
  const values = new Set(identity.split(/[\s,:;()]+/));
  const isNamed = (object: DesiredObject): boolean =>
    values.has(`${namespaceOf(object)}/${nameOf(object)}`) || (rule.includes('dns') && nameOf(object).includes('dns'));
  return changed.find(
    (key) => (isWorkload(objectOf(key)) || /^(?:PodDisruptionBudget|Service)$/.test(kindOf(objectOf(key)))) && isNamed(objectOf(key)),
  );
}

/** The edit that best explains how an object changed: in its manifest, a patch, chart values or a template. */
export function changedPlace(change: RepositoryChange, cluster: ClusterChange, key: string, hint?: Place): Place | undefined {
  const [old, now] = [cluster.base.get(key), cluster.head.get(key)];
  const object = (now ?? old)!;
  const files = [...new Set([object.place.file, ...object.inputs])].filter(
    (file) => change.changedFiles.has(file) && change.head.tree.kind(file) === 'file',
  );
  const isWritten = now !== undefined && !now.place.pointer.includes('#');
  if (!old && isWritten && files.includes(now.place.file)) return placeInNewObject(now, hint);
  const all = changedValues(old?.value, now?.value);
  const decisive = all.filter(({ path }) => path.some((name) => DECISIVE_FIELD.test(name)));
  const effects = (decisive.length > 0 ? decisive : all).slice(0, MAX_EFFECTS);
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

function placeInNewObject(object: DesiredObject, hint: Place | undefined): Place {
  if (hint && isWithin(hint, object) && !hint.pointer.endsWith('/metadata/name')) return hint;
  const field = Object.keys(recordAt(object.value, 'spec')).find((name) => DECISIVE_FIELD.test(name));
  return { ...object.place, pointer: `${object.place.pointer}/${field ? `spec/${field}` : 'metadata/name'}` };
}

const MAX_EFFECTS = 50;

interface Edit {
  readonly place: Place;
  readonly key: string;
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
  const identity = (document: unknown): string =>
    ['kind', 'metadata.namespace', 'metadata.name'].map((path) => textAt(document, path)).join();
  const previous = new Map(base.tree.parsed(file).documents.map((document) => [identity(document), document]));
  const structured = documents.flatMap((document, index) =>
    changedValues(previous.get(identity(document)), document).map(({ path, after }): Edit => {
      const place = { file, pointer: `/${[index, ...path].map(token).join('/')}` };
      return { place, key: path.at(-1) ?? '', value: after, name: textAt(document, 'metadata.name') };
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
