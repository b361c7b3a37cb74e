/** Writes the changes into the plain manifests of a repository, keeping their comments and layout. */
import { patched, mergeKeyAt } from '../../kubernetes/patch.js';
import type { ObjectName, Patch, WorkloadChange } from '../../model/patches.js';
import { list } from '../../model/list.js';
import { token } from '../../model/place.js';
import { fieldOf, isEqual, isRecord, type Json, numberAt, recordOf, recordsOf, textAt, valueAt, valuesAt } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import type { Change } from '../repair/change.js';
import { applyEdits, combineEdits, editFailure, eolOf, type Outcome } from '../repair/edit.js';
import { appendToBlockList, type Editable, removeKey, setValue } from '../repair/mapping.js';
import { yamlLines } from '../../source/yaml/write.js';
import { idOf, type InputObject, type Objects, objectsInFile } from '../catalogue/patches/objects.js';
import { isChart } from '../../kubernetes/reconcilers.js';
import { isRefusal, type Refusal } from '../catalogue/patches/step.js';

type Files = ReadonlyMap<string, Parsed>;

function listEdits(document: Editable, pointer: string, items: readonly Json[], patches: readonly Json[], key: string): Outcome[] {
  return patches.flatMap((patch) => {
    const index = items.findIndex((item) => item[key] === patch[key]);
    if (index >= 0) return patchEdits(document, `${pointer}/${index}`, items[index]!, patch);
    return (key === 'name' ? undefined : appendToBlockList(document, pointer, [patch])) ?? editFailure('a list cannot be extended');
  });
}

/** Edits of nested mappings come first, because they may insert at the same offset as those of their parent. */
function patchEdits(document: Editable, pointer: string, object: Json, patch: Json): Outcome[] {
  const [nested, own]: [Outcome[], Outcome[]] = [[], []];
  for (const [key, value] of Object.entries(patch)) {
    const [old, below] = [fieldOf(object, key), `${pointer}/${token(key)}`];
    if (value === null) own.push(removeKey(document, pointer, key));
    else if (isRecord(value) && isRecord(old)) nested.push(...patchEdits(document, below, old, value));
    else if (mergeKeyAt(key) !== undefined && recordsOf(old).length > 0)
      nested.push(...listEdits(document, below, recordsOf(old), recordsOf(value), mergeKeyAt(key)!));
    else if (old !== value) own.push(setValue(document, pointer, [key], value));
  }
  return [...nested, ...own];
}

/** Undefined unless the new text has exactly the expected objects. */
function reread(parsed: Parsed, text: string | undefined, expected: readonly Json[]): Parsed | undefined {
  const result = text === undefined ? undefined : parseInput({ file: parsed.file, text });
  const values = result?.problems.length === 0 ? objectsInFile(result).map(({ value }) => value) : undefined;
  return isEqual(values, expected) ? result : undefined;
}

function withPatch(parsed: Parsed, { place, value }: InputObject, content: Json): Parsed | undefined {
  const outcome = combineEdits(patchEdits(parsed as Editable, place.pointer, value, content));
  const expected = objectsInFile(parsed).map((one) => (one.value === value ? patched(value, content) : one.value));
  return reread(parsed, 'edits' in outcome ? applyEdits(parsed.source.text, outcome.edits) : undefined, expected);
}

/** kustomize may add a namespace and labels to both objects, so the budget takes those of the workload's manifest. */
function withBudget(parsed: Parsed, { value: workload }: InputObject, { name, content }: Patch): Parsed | undefined {
  const namespace = textAt(workload, 'metadata.namespace');
  const spec = { ...recordOf(content.spec), selector: valueAt(workload, 'spec.selector') };
  const budget = { ...content, metadata: { name, ...(namespace !== undefined && { namespace }) }, spec };
  const { text } = parsed.source;
  const lines = [...(text.endsWith('\n') ? [] : ['']), ...(/^---\s*$(?![^])/m.test(text) ? [] : ['---']), ...yamlLines(budget), ''];
  const expected = [...objectsInFile(parsed).map(({ value }) => value), budget];
  return parsed.syntax === 'yaml' ? reread(parsed, text + lines.join(eolOf(text)), expected) : undefined;
}

/** Whether a kustomization, or a Flux Kustomization, sets the replicas of this name or has an inline patch that mentions it. */
const overrides = ({ documents }: Parsed, name: string): boolean =>
  documents.some((document) =>
    ['replicas', 'patches', 'patchesJson6902', 'patchesStrategicMerge', 'spec.patches']
      .flatMap((path) => valuesAt(document, path))
      .some((entry) =>
        (
          JSON.stringify(entry)
            .replaceAll('\\n', ' ')
            .match(/[\w.-]+/g) ?? ([] as string[])
        ).includes(name),
      ),
  );

/** The one manifest of an object. One without a namespace may get it from the tool that applies it. */
function manifestOf(files: Files, object: ObjectName, live: Objects): InputObject | Refusal {
  const { kind, namespace, name } = object;
  const found = [...files.values()]
    .flatMap(objectsInFile)
    .filter((one) => one.kind === kind && one.name === name && (textAt(one.value, 'metadata.namespace') ?? namespace) === namespace);
  const [own] = found;
  if (!own) return { reason: `no plain manifest declares ${idOf(object)}` };
  if (found.length > 1) return { reason: `${idOf(object)} occurs in ${list(found.map(({ place }) => place.file))}` };
  const namesake = textAt(own.value, 'metadata.namespace') === undefined && live.namespacesOf(kind, name).length > 1;
  if (namesake) return { reason: `${own.place.file} has no namespace, and several namespaces have a ${kind} ${name}` };
  const overlay = [...files.values()].find((parsed) => overrides(parsed, name));
  return overlay ? { reason: `${overlay.file} may override what ${own.place.file} declares` } : own;
}

function withChange(before: Files, { target, patches, owners }: WorkloadChange, live: Objects): Files | Refusal {
  if (owners.some(isChart)) return { reason: 'a chart renders it, so the change belongs in the chart or its values' };
  const files = new Map(before);
  for (const patch of patches) {
    const manifest = manifestOf(files, patch.isNew ? target : patch, live);
    if (isRefusal(manifest)) return manifest;
    const { file } = manifest.place;
    const replicas = [manifest, live.copiesOf(target)[0]!].map(({ value }) => numberAt(value, 'spec.replicas') ?? 1);
    if (valueAt(patch.content, 'spec.replicas') !== undefined && replicas[0] !== replicas[1])
      return { reason: `${file} declares ${replicas[0]} replicas, but the cluster has ${replicas[1]}` };
    const edited = patch.isNew ? withBudget(files.get(file)!, manifest, patch) : withPatch(files.get(file)!, manifest, patch.content);
    if (!edited) return { reason: `${file} cannot be edited automatically` };
    files.set(file, edited);
  }
  return files;
}

export interface ManifestEdits {
  readonly files: readonly Change[];
  /** For each change, the files that have all of it, or why none has any. */
  readonly outcomes: readonly (readonly string[] | Refusal)[];
}

export function editManifests(manifests: readonly Parsed[], changes: readonly WorkloadChange[], live: Objects): ManifestEdits {
  let files: Files = new Map(manifests.map((parsed) => [parsed.file, parsed]));
  const outcomes = changes.map((change) => {
    const [before, after] = [files, withChange(files, change, live)];
    if (isRefusal(after)) return after;
    files = after;
    return [...after.keys()].filter((file) => after.get(file) !== before.get(file));
  });
  const edited = manifests.filter((parsed) => files.get(parsed.file) !== parsed);
  return { files: edited.map(({ file, source }) => ({ file, before: source.text, after: files.get(file)!.source.text })), outcomes };
}
