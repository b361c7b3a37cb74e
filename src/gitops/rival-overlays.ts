/** Kustomizations that declare the same workload or deployer are alternatives, and stand for separate clusters. */
import { posix } from 'node:path';
import { isRecord, textAt, textsAt } from '../model/values.js';
import type { Unit } from './render/units.js';
import { joinPath, type Tree } from './tree.js';

type Identity = readonly [kind: string, namespace: string, name: string];

const EXCLUSIVE_KIND =
  /^kind: *["']?(Deployment|StatefulSet|DaemonSet|CronJob|Rollout|Application|ApplicationSet|HelmRelease|Kustomization)\b/m;

/** Read from the text, because most manifests of a large repository are never parsed. */
const identitiesIn = (text: string): Identity[] =>
  text.split(/^---/m).flatMap((document): Identity[] => {
    const kind = EXCLUSIVE_KIND.exec(document)?.[1];
    const metadata = (kind && /^metadata:.*(?:\r?\n[ #].*)*/m.exec(document)?.[0]) ?? '';
    const field = (key: string): string => new RegExp(`[\\s{,]${key}: *["']?([^\\s"',}]+)`).exec(metadata)?.[1] ?? '';
    return kind && field('name') ? [[kind, field('namespace'), field('name')]] : [];
  });

export function identitiesAt(tree: Tree, path: string, known: Map<string, readonly Identity[]>): readonly Identity[] {
  return known.getOrInsertComputed(path, () => {
    known.set(path, []);
    const file = tree.kustomizationIn(path);
    if (file === undefined) return identitiesIn(tree.text(path) ?? '');
    // A patch or a replacement may rename anything.
    if (/metadata[/.]name\b|allowNameChange/.test(tree.text(file) ?? '')) return [];
    const document = tree.parsed(file).documents.find(isRecord);
    const [prefix = '', suffix = '', own] = ['namePrefix', 'nameSuffix', 'namespace'].map((key) => textAt(document, key));
    // The namespace of an Application only tells which Argo CD reads it.
    return [...textsAt(document, 'resources'), ...textsAt(document, 'bases')]
      .flatMap((child) => identitiesAt(tree, joinPath(path, child), known))
      .map(([kind, namespace, name]): Identity => [kind, kind.startsWith('Application') ? '' : (own ?? namespace), prefix + name + suffix]);
  });
}

/** The paths of the kustomizations that have a rival in their target. */
function findRivals(tree: Tree, units: readonly Unit[], targetOf: (unit: Unit) => string): string[] {
  const known = new Map<string, readonly Identity[]>();
  const overlays = units.filter(({ kind }) => kind === 'kustomization');
  const claims = [...Map.groupBy(overlays, targetOf)].flatMap(([target, own]) =>
    (own.length > 1 ? own : []).flatMap(({ path }) =>
      [...new Set(identitiesAt(tree, path, known).map(String))].map((identity) => ({ path, key: `${target} ${identity}` })),
    ),
  );
  return [...Map.groupBy(claims, ({ key }) => key).values()].flatMap((same) => (same.length > 1 ? same.map(({ path }) => path) : []));
}

/** The name of a rival's cluster: that of its folder, or its path if it competes with a folder of the same name. */
export function nameRivals(tree: Tree, units: readonly Unit[], targetOf: (unit: Unit) => string): Map<string, string> {
  const rivals = new Set(findRivals(tree, units, targetOf));
  const own = units.filter(({ path }) => rivals.has(path));
  const namesakes = new Set(findRivals(tree, own, ({ path }) => posix.basename(path)));
  return new Map(own.map(({ path }) => [path, namesakes.has(path) ? path : posix.basename(path)]));
}
