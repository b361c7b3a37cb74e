/** The patches, image pins and replica counts of a build. kustomize itself tells what they match, by applying a marker in their place. */
import { hash } from 'node:crypto';
import { lazy } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import { isEqual, isRecord, type Json, listAt, pick, recordAt, textAt, valueAt } from '../../model/values.js';
import { parseYaml } from '../../source/yaml/parse.js';
import type { Build } from '../render/kustomize.js';
import { type Layer, layersOf, patchText } from '../render/kustomize-layers.js';
import type { Stage } from '../render/kustomize-stage.js';
import { type StagedFiles, unlessFailing } from '../render/tools.js';
import { type Effect, MAX_RENDERS, type Override, type OverrideSet } from './override.js';

/** In the order of `configureBuiltinTransformers` in kubernetes-sigs/kustomize `api/internal/target/kusttarget_configplugin.go`. */
const FIELDS = ['patchesStrategicMerge', 'patches', 'patchesJson6902', 'replicas', 'images'] as const;

interface Entry extends Override {
  readonly layer: Layer;
  readonly field: (typeof FIELDS)[number];
  readonly value: unknown;
  /** Its position among all entries of the build. */
  readonly order: number;
}

function describeTarget(target: Json): string {
  const name = [textAt(target, 'namespace'), textAt(target, 'name')].filter(Boolean).join('/');
  const selectors = ['labelSelector', 'annotationSelector'].flatMap((key) => textAt(target, key) ?? []);
  return [textAt(target, 'kind') ?? 'objects', name, selectors.length > 0 && `with ${selectors.join(',')}`].filter(Boolean).join(' ');
}

function describe(stage: Stage, layer: Layer, field: Entry['field'], value: unknown): Pick<Override, 'kind' | 'name'> {
  if (field === 'images' || field === 'replicas')
    return { kind: field === 'images' ? 'image pin for' : 'replica count for', name: textAt(value, 'name') ?? '' };
  const target = valueAt(value, 'target');
  const [document] = target ? [] : parseYaml('patch', patchText(stage, layer, value)).documents;
  return {
    kind: 'patch for',
    name: describeTarget(isRecord(target) ? target : { ...recordAt(document, 'metadata'), kind: textAt(document, 'kind') }),
  };
}

/** What Flux or Argo CD adds to a kustomization comes last in its lists. */
function placeOf(stage: Stage, build: Build, layer: Layer, field: Entry['field'], index: number): Place {
  const added = layer.name === stage.edited ? listAt(build.overrides, field).length : 0;
  const own = listAt(layer.fields, field).length - added;
  const file = stage.kustomizations.get(layer.name)?.file;
  if (index >= own || file === undefined)
    return { ...build.place, pointer: `${build.place.pointer}${build.pointer ?? ''}/${field}/${index - own}` };
  const written = listAt(stage.tree.parsed(file).documents.find(isRecord), field);
  const same = written.findIndex((item) => isEqual(item, listAt(layer.fields, field)[index]));
  return { file, pointer: `/0/${field}/${same < 0 ? index : same}` };
}

/** A target without selectors matches by the identities of the objects in its layer. Those in the output tell their source files. */
function matchedBy(layer: Layer, value: unknown, identities: () => string): Pick<Override, 'matchedBy'> {
  const target = valueAt(value, 'target');
  if (!isRecord(target) || target.labelSelector || target.annotationSelector) return {};
  return { matchedBy: () => JSON.stringify([target, layer.scope, identities()]) };
}

function entriesOf(stage: Stage, build: Build, output: readonly Json[]): Entry[] {
  let digest: string | undefined;
  const identities = (): string =>
    (digest ??= hash('sha256', JSON.stringify(output.map((value) => pick(value, ['apiVersion', 'kind', 'metadata'])))));
  const entries = layersOf(stage).flatMap((layer) =>
    FIELDS.flatMap((field) => listAt(layer.fields, field).map((value, index) => ({ layer, field, value, index }))),
  );
  return entries.map(({ layer, field, value, index }, order) => ({
    ...describe(stage, layer, field, value),
    ...matchedBy(layer, value, identities),
    file: layer.name,
    // It may be meant for an object that was left out.
    isExempt: layer.isIncomplete,
    locate: () => placeOf(stage, build, layer, field, index),
    layer,
    field,
    value,
    order,
  }));
}

const markOf = ({ order }: Entry): string => `premortem-${order}-mark`;

/** An entry that marks what this one matches. Undefined if kustomize fails when it matches nothing. */
function markerOf(entry: Entry): Json | undefined {
  if (entry.field === 'images') return { name: textAt(entry.value, 'name'), newTag: markOf(entry) };
  const target = valueAt(entry.value, 'target');
  return target ? { target, patch: JSON.stringify([{ op: 'add', path: `/${markOf(entry)}`, value: true }]) } : undefined;
}

function pinnedImage(pin: unknown): string {
  const [name, newName = name, tag, digest] = ['name', 'newName', 'newTag', 'digest'].map((key) => textAt(pin, key));
  return `"${newName}${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}${(tag ?? digest) ? '"' : ''}`;
}

/** `render` builds the staged files, and `output` is its result for those of the stage. */
export function kustomizeOverrides(
  stage: Stage,
  build: Build,
  render: (files: StagedFiles) => readonly Json[],
  output: readonly Json[],
): OverrideSet {
  const entries = lazy(() => entriesOf(stage, build, output));
  let renders = 0;
  /** The output as text, with each entry replaced by a list of entries. */
  const renderWith = (replace: (entry: Entry) => readonly unknown[]): string | undefined => {
    const files = new Map(stage.files);
    for (const layer of new Set(entries().flatMap((entry) => (entry.isExempt ? [] : [entry.layer])))) {
      const lists = FIELDS.map((field) => [
        field,
        entries().flatMap((one) => (one.layer === layer && one.field === field ? replace(one) : [])),
      ]);
      files.set(layer.name, JSON.stringify({ ...layer.fields, ...Object.fromEntries(lists) }));
    }
    renders++;
    return unlessFailing(() => JSON.stringify(render(files)));
  };
  /** The build up to an entry, since a later one may delete or overwrite what it did. */
  const renderUpTo = (last: Entry, instead: readonly unknown[]): string | undefined =>
    renderWith((entry) => (entry === last ? instead : entry.order < last.order ? [entry.value] : []));
  const texts = lazy(() => ({ output: JSON.stringify(output) }));
  const marked = lazy(() => ({
    text: renderWith((entry) => [entry.field === 'images' ? undefined : markerOf(entry), entry.value].filter(Boolean)),
  }));
  const leavesTrace = (entry: Entry): boolean =>
    entry.field === 'images'
      ? texts().output.includes(pinnedImage(entry.value))
      : !markerOf(entry) || marked().text?.includes(markOf(entry)) === true;
  const effectOf = (entry: Entry): Effect | undefined => {
    if (entry.isExempt || renders >= MAX_RENDERS) return undefined;
    const matches = leavesTrace(entry) || renderUpTo(entry, [markerOf(entry)])?.includes(markOf(entry));
    if (matches === false) return entry.field === 'images' ? 'no container has an image of that name' : 'its target matches no object';
    return matches;
  };
  /** An entry that only repeats what is there already is no mistake. */
  const isOverwritten = (entry: Entry): boolean => {
    if (entry.isExempt || entry === entries().at(-1) || renders >= MAX_RENDERS) return false;
    if (entry.field === 'images' && leavesTrace(entry)) return false;
    if (renderWith((other) => (other === entry ? [] : [other.value])) !== texts().output) return false;
    const [applied, skipped] = [renderUpTo(entry, [entry.value]), renderUpTo(entry, [])];
    return applied !== undefined && skipped !== undefined && applied !== skipped;
  };
  return {
    run: output,
    place: build.place,
    overrides: entries,
    leavesTrace: (override) => !override.isExempt && leavesTrace(override as Entry),
    examine(overrides, isNew) {
      renders = 0;
      const effects = new Map(
        (overrides as Entry[]).flatMap((entry) => [effectOf(entry) ?? []].flat().map((effect) => [entry, effect] as const)),
      );
      // Overwriting an existing entry is what an overlay is for.
      for (const [entry, effect] of effects)
        if (effect === true && isNew(entry) && isOverwritten(entry))
          effects.set(entry, 'a later patch, image pin or replica count overwrites it');
      return effects;
    },
  };
}
