import { existsSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import type { GitOpsSettings } from '../../model/options.js';
import { DEFAULT_THRESHOLD, type FailOn, type Entry, type Settings, type Configuration } from '../../engine/policy/settings.js';
import type { ConfigDocument, IgnoreDocument } from '../../generated/documents.js';
import { token } from '../../model/place.js';
import type { Suppression } from '../../model/suppression.js';
import { tolerationsIn } from '../../input/read/tolerations.js';
import { matchesPath } from '../../source/paths.js';
import { STDIN, normalizePath, relativeToCwd } from '../discovery/files.js';
import { nearestFolder, type Layer, Layers, type UnsavedFile, upward } from './layers.js';
import { planFileOf } from '../../engine/policy/scope.js';
import { plansIn } from './plans.js';
import { loadBaselines } from './baselines.js';
import { commandRowsIn } from '../../input/read/command-rows.js';

/**
 * The default age in days after which an observed fact is stale. A quarter is our estimate of how often clusters are upgraded (Kubernetes
 * releases three times a year).
 */
const STALE_FACTS_AFTER = 90;

/**
 * Each document uses the named configuration, or else the nearest `premortem.yaml` above it, up to `top`. Rules that are `locked` further
 * up stay locked, even without `extends`. Throws a CommandError if a file cannot be read.
 */
export function loadConfiguration(named: string | undefined, top?: string, unsaved?: readonly UnsavedFile[]): Configuration {
  const layers = new Layers(unsaved);
  const byFolder = new Map<string, { readonly layers: readonly Layer[]; readonly above: readonly Layer[] }>();
  const byFile = new Map<string, Settings>();
  const bySame = new Map<string, Settings>();

  const layersOf = (folder: string) =>
    byFolder.getOrInsertComputed(folder, () => {
      const [nearest, ...rest] = named === undefined ? upward(folder, top, unsaved) : [named];
      return { layers: nearest === undefined ? [] : layers.of(nearest), above: rest.flatMap((file) => layers.of(file)) };
    });
  return {
    pathOf: relativeToCwd,
    pathFrom: (folder, file) => normalizePath(relative(folder, file)),
    loadBaselines,
    of(path) {
      const file = relativeToCwd(path);
      const known = byFile.get(file);
      if (known) return known;
      const { layers: own, above } = layersOf(file === STDIN ? '.' : nearestFolder(file));
      const settings = merge(own, above, file);
      // Equal settings share one object, so that `all` lists them once.
      const key = JSON.stringify(settings, (_, value: unknown) => (value instanceof Set ? [...value] : value));
      const same = bySame.get(key) ?? settings;
      bySame.set(key, same);
      byFile.set(file, same);
      return same;
    },
    all: () => [...bySame.values()],
    idle: (files) =>
      layers.all().flatMap((layer) =>
        (layer.config.overrides ?? []).flatMap(({ paths }, i) =>
          [paths].flat().flatMap((value, j): Entry[] => {
            const pointer = `/0/overrides/${i}/paths${Array.isArray(paths) ? `/${j}` : ''}`;
            return files.some((file) => isFor(value, layer, file)) ? [] : [{ value, place: { file: layer.file, pointer } }];
          }),
        ),
      ),
    problems: () => layers.problems,
    parsed: () => layers.parsed,
  };
}

/** The settings of the working directory, or of the named configuration. */
export const settings = (named: string | undefined): Settings => loadConfiguration(named).of('.');

function merge(layers: readonly Layer[], above: readonly Layer[], file: string): Settings {
  const parts = layers.flatMap((layer) => partsOf(layer, file));
  const last = <K extends keyof ConfigDocument>(key: K): { value: NonNullable<ConfigDocument[K]>; layer: Layer } | undefined => {
    const part = parts.findLast(({ document }) => document[key] !== undefined);
    return part && { value: part.document[key]!, layer: part.layer };
  };
  const entries = <K extends 'disable' | 'drills'>(key: K) =>
    parts.flatMap(({ document, layer, pointer }) =>
      ((document[key] ?? []) as readonly string[]).map((value, i) => ({
        value,
        place: { file: layer.file, pointer: `${pointer}/${key}/${i}` },
        folder: layer.folder,
      })),
    );
  const rules = parts.flatMap(({ document, layer }) => [document.rules ?? []].flat().map((folder) => within(layer.folder, folder)));
  const inventory = last('inventory');
  const baseline = last('baseline');
  const gitops = last('gitops');
  const nearest = layers.at(-1);
  return {
    rules,
    cases: rules,
    disable: entries('disable').map(({ value, place }) => ({ value, place })),
    severity: parts.flatMap(({ document, layer, pointer }) =>
      Object.entries(document.severity ?? {}).map(([rule, severity]) => ({
        value: { rule, severity },
        place: { file: layer.file, pointer: `${pointer}/severity/${token(rule)}`, key: true as const },
      })),
    ),
    ignores: parts.flatMap(({ document, layer, pointer }) =>
      (document.ignores ?? []).map((ignore, i) => suppression(ignore, layer, `${pointer}/ignores/${i}`)),
    ),
    tolerations: parts.flatMap(({ document, layer, pointer }) => tolerationsIn(document, layer.file, pointer)),
    declarations: layers.flatMap(({ config: { workloads = [] }, file: source }) =>
      workloads.map(({ namespace, name, ...facts }) => ({ ...facts, workload: `${namespace}/${name}`, source })),
    ),
    commands: layers.flatMap((layer) => commandRowsIn(layer.config, layer.file)),
    locked: [...layers, ...above].flatMap(({ config, file: at, builtOn }) => {
      const own = [...layers, ...above].filter((layer) => builtOn.has(layer.file)).flatMap((layer) => partsOf(layer, file));
      const from = thresholdIn(own.map(({ document }) => document));
      return (config.locked ?? []).map((rule, i) => ({
        value: { rule, builtOn, failOn: from },
        place: { file: at, pointer: `/0/locked/${i}` },
      }));
    }),
    drills: entries('drills'),
    plans: [...above, ...layers].flatMap(plansIn),
    listsPlans: [...above, ...layers].some(({ config }) => config.plans !== undefined),
    failOn: thresholdIn(parts.map(({ document }) => document)),
    assumeCluster: last('assumeCluster')?.value ?? false,
    failOnDoubt: last('failOnDoubt')?.value ?? false,
    ...(inventory && {
      inventory: [inventory.value].flat().map((value, i) => ({
        value: within(inventory.layer.folder, value),
        place: { file: inventory.layer.file, pointer: `/0/inventory${Array.isArray(inventory.value) ? `/${i}` : ''}` },
      })),
    }),
    versions: layers.flatMap(({ config: { versions = [] }, folder, file: at }) =>
      [versions].flat().map((value, i) => ({
        value: within(folder, value),
        place: { file: at, pointer: `/0/versions${Array.isArray(versions) ? `/${i}` : ''}` },
      })),
    ),
    baseline: baseline && {
      value: within(baseline.layer.folder, baseline.value),
      place: { file: baseline.layer.file, pointer: '/0/baseline' },
    },
    staleFactsAfter: last('staleFactsAfter')?.value ?? STALE_FACTS_AFTER,
    ...(gitops && { gitops: gitOpsSettings(gitops.value, gitops.layer.folder) }),
    ...(nearest && { file: nearest.file }),
  };
}

function gitOpsSettings({ clusters = [], exclude }: NonNullable<ConfigDocument['gitops']>, folder: string): GitOpsSettings {
  const resolved = (paths: string | readonly string[] = []): string[] =>
    [paths].flat().map((path) => within(folder, path).replace(/\/$/, ''));
  return {
    clusters: clusters.map(({ name, paths, inventory }) => ({ name, paths: resolved(paths), inventory: resolved(inventory) })),
    exclude: resolved(exclude),
  };
}

interface Part {
  readonly document: ConfigDocument;
  readonly layer: Layer;
  readonly pointer: string;
}

/** A configuration, followed by its `overrides` that match a file. */
export function partsOf(layer: Layer, file: string): Part[] {
  const overrides = (layer.config.overrides ?? []).flatMap((document, i): Part[] =>
    [document.paths].flat().some((pattern) => isFor(pattern, layer, file))
      ? [{ document: document as ConfigDocument, layer, pointer: `/0/overrides/${i}` }]
      : [],
  );
  return [{ document: layer.config, layer, pointer: '/0' }, ...overrides];
}

/** Whether a pattern of `overrides` matches a document. */
const isFor = (pattern: string, { folder }: Layer, file: string): boolean =>
  matchesPath(file === STDIN ? file : normalizePath(relative(folder, file)), normalizePath(pattern).replace(/\/$/, ''));

const suppressions = new WeakMap<IgnoreDocument, Suppression>();

/** Converts an entry of `ignores`. All documents share the object, so that a match in any of them marks it as used. */
function suppression(ignore: IgnoreDocument, { file, folder }: Layer, pointer: string): Suppression {
  const known = suppressions.get(ignore);
  if (known) return known;
  const { rule, paths, ...rest } = ignore;
  const planFile = planFileOf({ ...rest, place: { file } });
  const made: Suppression = {
    by: 'config',
    rules: [rule],
    ...rest,
    place: { file, pointer: `${pointer}/rule` },
    ...(planFile !== undefined && !existsSync(planFile) && { lacksPlanFile: true }),
    ...(paths !== undefined && { paths: [paths].flat().map((path) => within(folder, path).replace(/\/$/, '')) }),
  };
  suppressions.set(ignore, made);
  return made;
}

const within = (folder: string, path: string): string => normalizePath(isAbsolute(path) ? path : join(folder, path));

/** `failOnDoubt` alone is a threshold too: errors and doubts fail. */
function thresholdIn(documents: readonly Pick<ConfigDocument, 'failOn' | 'failOnDoubt'>[]): FailOn {
  const failOn = documents.findLast((document) => document.failOn !== undefined)?.failOn;
  const failOnDoubt = documents.findLast((document) => document.failOnDoubt !== undefined)?.failOnDoubt;
  return failOn ?? (failOnDoubt ? 'error' : DEFAULT_THRESHOLD);
}
