/** The variables of a Flux Kustomization, and the references to them (fluxcd/kustomize-controller `docs/spec/v1/kustomizations.md`). */
import { hash } from 'node:crypto';
import { lazy } from '../../model/memoize.js';
import { type Place, token, tokens } from '../../model/place.js';
import { fieldOf, recordAt, valueAt } from '../../model/values.js';
import { offsets } from '../../input/read/explain/problem.js';
import type { DesiredObject } from '../../input/read/desired-object.js';
import type { Tree } from '../tree.js';
import type { Effect, Override, OverrideSet } from './override.js';

export interface Substitution {
  readonly kustomization: DesiredObject;
  /** The ConfigMaps of `substituteFrom` that are in the repository. */
  readonly sources: readonly DesiredObject[];
  /** The objects that variables are replaced in, before that. */
  readonly objects: readonly DesiredObject[];
  readonly hasAllVariables: boolean;
  readonly hasAllObjects: boolean;
}

/** `${NAME}`, or the start of an expression with it. `$${NAME}` is escaped. */
const REFERENCE = /(?<!\$)\$\{#?([A-Za-z_]\w*)(\})?/g;

interface Variable extends Override {
  readonly effect: () => Effect | undefined;
}

/** The place of a key, if it is written in the object's own document and not added by a patch or a generator. */
function writtenAt(tree: Tree, { place }: DesiredObject, path: string, name: string): Place | undefined {
  const isWritten = fieldOf(valueAt(tree.parsed(place.file).documents[Number(tokens(place.pointer)[0])], path), name) !== undefined;
  return isWritten ? { ...place, pointer: `${place.pointer}/${path.replaceAll('.', '/')}/${token(name)}` } : undefined;
}

function firstMention(tree: Tree, files: readonly string[], text: string): Place | undefined {
  const file = files.find((candidate) => tree.text(candidate)?.includes(text));
  const start = file === undefined ? -1 : tree.text(file)!.indexOf(text);
  return file === undefined ? undefined : offsets(file, start, start + text.length);
}

function variablesOf(tree: Tree, { kustomization, sources, objects, hasAllVariables, hasAllObjects }: Substitution): Variable[] {
  const references = objects.flatMap((object) =>
    [...JSON.stringify(object.value).matchAll(REFERENCE)].map(([, name, end]) => ({ name: name!, object, isPlain: end !== undefined })),
  );
  const used = new Set(references.map(({ name }) => name));
  const holders = [...sources.map((source) => [source, 'data'] as const), [kustomization, 'spec.postBuild.substitute'] as const];
  const defined = new Map(
    holders.flatMap(([holder, path]) => Object.keys(recordAt(holder.value, path)).map((name) => [name, { holder, path }])),
  );
  const definitions = [...defined].map(([name, { holder, path }]): Variable => {
    const locate = (): Place | undefined => writtenAt(tree, holder, path, name) ?? firstMention(tree, holder.inputs, `${name}=`);
    // A ConfigMap, or a patch of many Kustomizations, may serve others.
    const isShared = (): boolean => holder !== kustomization || !writtenAt(tree, holder, path, name);
    const isUsedElsewhere = (): boolean =>
      isShared() && tree.files.some((file) => new RegExp(`\\$\\{#?${name}\\b`).test(tree.text(file) ?? ''));
    const effect = (): Effect | undefined =>
      used.has(name) || (hasAllObjects && !isUsedElsewhere() ? 'no manifest refers to it' : undefined);
    return { kind: 'variable', name, group: '', isExempt: !/^\w+$/.test(name), locate, effect };
  });
  const plain = new Map(references.flatMap(({ name, object, isPlain }) => (isPlain ? [[name, object] as const] : [])));
  const uses = [...plain].map(
    ([name, { place, inputs }]): Variable => ({
      kind: 'reference to the variable',
      name,
      group: '',
      locate: () => firstMention(tree, [place.file, ...inputs], `\${${name}}`),
      effect: () => defined.has(name) || (hasAllVariables ? 'nothing defines it, so Flux inserts an empty string' : undefined),
    }),
  );
  return [...definitions, ...uses];
}

export function variableOverrides(tree: Tree, substitution: Substitution): OverrideSet {
  const { kustomization, sources, objects } = substitution;
  return {
    run: hash('sha256', JSON.stringify([kustomization, ...sources, ...objects].map(({ value }) => value))),
    place: { ...kustomization.place, pointer: `${kustomization.place.pointer}/spec/postBuild` },
    overrides: lazy(() => variablesOf(tree, substitution)),
    leavesTrace: (override) => (override as Variable).effect() === true,
    examine: (overrides) => new Map(overrides.flatMap((one) => [(one as Variable).effect() ?? []].flat().map((effect) => [one, effect]))),
  };
}
