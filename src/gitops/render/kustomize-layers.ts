/** The kustomizations of a staged build, in the order in which kustomize applies them. */
import { posix } from 'node:path';
import { type Json, textsAt } from '../../model/values.js';
import { joinPath, KUSTOMIZATION_NAMES } from '../tree.js';
import type { Stage } from './kustomize-stage.js';
import { textOf } from './tools.js';

export const ENTRY = 'entry/kustomization.yaml';

export interface Layer {
  /** The name of its staged file. */
  readonly name: string;
  readonly fields: Json;
  /** The staged manifests and kustomizations whose objects it transforms. A component also transforms those of its parent. */
  readonly scope: readonly string[];
  /** Whether some of those objects were left out, such as the ones of a remote base. */
  readonly isIncomplete: boolean;
}

/** A kustomization that is included several times is listed once, with all of its scopes. */
export function layersOf({ files, kustomizations }: Stage): Layer[] {
  const layers = new Map<string, Layer>();
  const visit = (name: string, inherited: readonly string[], parents: readonly string[]): readonly string[] => {
    const known = layers.get(name);
    if (parents.includes(name) || (known && inherited.every((item) => known.scope.includes(item)))) return known?.scope ?? [];
    const fields = JSON.parse(textOf(files.get(name))) as Json;
    const scope = new Set([...inherited, ...(known?.scope ?? []), name]);
    for (const key of ['resources', 'bases', 'components'])
      for (const reference of textsAt(fields, key)) {
        const path = joinPath(posix.dirname(name), reference);
        const child = KUSTOMIZATION_NAMES.map((file) => joinPath(path, file)).find((file) => kustomizations.has(file));
        const added = child === undefined ? [path] : visit(child, key === 'components' ? [...scope] : [], [...parents, name]);
        for (const item of added) scope.add(item);
      }
    const isIncomplete = [...scope].some((item) => kustomizations.get(item)?.omitsObjects);
    layers.set(name, { name, fields, scope: [...scope], isIncomplete });
    return [...scope];
  };
  visit(ENTRY, [], []);
  return [...layers.values()];
}

/** The text of a patch, whether it is given inline, as a path or as an entry with either. */
export function patchText({ files }: Stage, { name }: Layer, patch: unknown): string {
  const { path, patch: inline } = typeof patch === 'string' ? { path: patch, patch: '' } : (patch as Json);
  return typeof path === 'string' && path !== '' ? textOf(files.get(joinPath(posix.dirname(name), path))) : String(inline ?? '');
}
