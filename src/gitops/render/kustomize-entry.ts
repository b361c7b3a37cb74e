import { type Json, listAt, pick, recordAt, recordOf, textAt } from '../../model/values.js';
import type { Build } from './kustomize.js';
import { ENTRY } from './kustomize-layers.js';
import { localReference, type Stage, stagedName, stageResource } from './kustomize-stage.js';

/**
 * Stages a build below `entry`. Flux and Argo CD edit the kustomization of the folder that they deploy, if it has one, so a prefix or
 * an image of theirs replaces the one that is there.
 */
export function stageEntry(stage: Stage, { resources, components = [], overrides = {}, path }: Build): void {
  for (const item of [...resources, ...components]) stageResource(stage, item);
  const fromEntry = (item: string): string => `../${stagedName(stage, item)}`;
  const patches = listAt(overrides, 'patches').map((patch) => pick(recordOf(patch), ['patch', 'target', 'options']));
  if (listAt(overrides, 'patches').some((patch) => textAt(patch, 'path'))) stage.unapplied.push({ path: 'source.kustomize.patches.path' });
  const entry = { resources: resources.map(fromEntry), buildMetadata: ['originAnnotations'] };
  const file = path !== undefined && resources[0] === path ? stage.tree.kustomizationIn(path) : undefined;
  const own = file === undefined && { ...overrides, patches, components: components.map(fromEntry) };
  stage.files.set(ENTRY, JSON.stringify({ ...own, ...entry }));
  stage.edited = file === undefined ? ENTRY : stagedName(stage, file);
  if (file === undefined || components.length + Object.keys(overrides).length === 0) return;
  const name = stagedName(stage, file);
  const edits = { ...overrides, patches, components: components.map((item) => localReference(stage, file, item)) };
  stage.files.set(name, JSON.stringify(edited(JSON.parse(String(stage.files.get(name))) as Json, edits)));
}

function edited(kustomization: Json, edits: Json): Json {
  const merge = (key: string, value: unknown): unknown => {
    if (!Array.isArray(value)) return typeof value === 'object' ? { ...recordAt(kustomization, key), ...value } : value;
    const replaced = new Set(key === 'images' || key === 'replicas' ? value.map((item) => textAt(item, 'name')) : []);
    return [...listAt(kustomization, key).filter((item) => !replaced.has(textAt(item, 'name'))), ...(value as unknown[])];
  };
  return { ...kustomization, ...Object.fromEntries(Object.entries(edits).map(([key, value]) => [key, merge(key, value)])) };
}
