import { posix } from 'node:path';
import type { Inventory } from '../../model/inventory.js';
import { type DesiredObject, isKind, nameOf } from '../../gitops/desired/object.js';
import { recordAt } from '../../gitops/desired/values.js';
import type { Fragment, Parsed } from '../../read/fragment.js';
import { isNative } from '../../read/native/kind.js';
import { withIncludes } from '../../runbooks/open.js';
import { readFile } from '../../read/read.js';
import { type Configuration, relativeToCwd } from '../config/settings.js';
import { discoverInputs } from '../discovery/discover.js';
import { inventoriesByFolder } from '../discovery/drills.js';
import { isDocument, walk, type WalkResult } from '../discovery/files.js';
import { NO_PROGRESS } from '../progress.js';
import { plainObjects } from '../../gitops/render/kustomize.js';
import { isBelow, type Tree } from './tree.js';

/** The observed state of one cluster: dumps, an inventory, or both. */
export interface Snapshot {
  readonly inventory: Inventory;
  /** The file that lists its nodes. */
  readonly file: string;
  readonly fragments: readonly Fragment[];
  readonly objects: readonly DesiredObject[];
}

/** One state of a repository, divided into what was observed and what is desired. */
export interface Repository {
  readonly tree: Tree;
  readonly walk: typeof walk;
  readonly hasPlans: boolean;
  readonly snapshots: readonly Snapshot[];
  /** Files that must not be read as observed facts. */
  readonly withheld: ReadonlySet<string>;
  /** Plans, snapshots, rules and configuration. */
  readonly ownFiles: ReadonlySet<string>;
}

export const holdsPlan = ({ documents }: Parsed): boolean =>
  documents.some((document) => isNative(document, 'ChangePlan') || isNative(document, 'Drill'));

/** A file with such a name that cannot be parsed may be a damaged snapshot or plan, which must not be skipped. */
const INPUT_NAME = /^(?:.*[^a-z])?(?:plan|drill|inventory|cluster|dump|snapshot|nodes|pods)[^a-z]/i;

/** Must be called with the tree's folder as the working directory. */
export function openRepository(
  tree: Tree,
  paths: readonly string[],
  inventory: readonly string[] | undefined,
  config: Configuration,
): Repository {
  const ruleFolders = tree.files
    .filter((file) => posix.basename(file) === 'rule.yaml' && tree.role(file) === 'other')
    .map((file) => posix.dirname(file));
  const isRuleFile = (file: string): boolean => ruleFolders.some((folder) => isBelow(file, folder));
  const documents = tree.files.filter((file) => isDocument(file) && !isRuleFile(file));
  const withheld = new Set(documents.filter((file) => tree.onlyDeclaresObjects(file) || !['input', 'other'].includes(tree.role(file))));
  const hasManifests = withheld.size > 0;
  if (hasManifests) for (const file of documents) if (!withheld.has(file) && isUnrelated(tree, file)) withheld.add(file);
  const filter = { parse: tree.parse, walk: cachingWalk(), skips: (file: string) => withheld.has(relativeToCwd(file)) };
  const { parsed } = discoverInputs(paths, inventory, config, NO_PROGRESS, undefined, filter);
  const hasPlans = parsed.some(holdsPlan);
  const snapshots = snapshotsIn(parsed);
  const observed = new Set(snapshots.flatMap((snapshot) => snapshot.inventory.files));
  if (hasPlans) {
    // Steps apply upgrade Plans by file name, and a plan without a snapshot has only the manifests as facts.
    const isNeeded = (object: DesiredObject): boolean => snapshots.length === 0 || isKind(object, 'upgrade.cattle.io', 'Plan');
    const mayBeNeeded = (file: string): boolean => snapshots.length === 0 || tree.text(file)?.includes('upgrade.cattle.io') === true;
    for (const file of withheld)
      if (mayBeNeeded(file) && tree.role(file) === 'manifest' && plainObjects(tree.parsed(file)).some(isNeeded)) withheld.delete(file);
  } else {
    for (const input of parsed.filter(({ file }) => !observed.has(file))) {
      if (isExportedManifest(input)) tree.reclassify(input.file, 'manifest');
      if (isExportedManifest(input) || (hasManifests && !isDocument(input.file))) withheld.add(input.file);
    }
  }
  const inputs = [...withIncludes(parsed), ...config.parsed()].map(({ file }) => file).filter((file) => !withheld.has(file));
  return { tree, walk: filter.walk, hasPlans, snapshots, withheld, ownFiles: new Set([...inputs, ...tree.files.filter(isRuleFile)]) };
}

function cachingWalk(): typeof walk {
  const results = new Map<string, WalkResult>();
  return (path) => {
    const result = results.get(path) ?? walk(path);
    results.set(path, result);
    return { ...result, candidates: [...result.candidates] };
  };
}

const isUnrelated = (tree: Tree, file: string): boolean =>
  tree.role(file) === 'other' && tree.parsed(file).problems.length > 0 && !INPUT_NAME.test(posix.basename(file));

/** Objects that were saved with `kubectl get`, including their status, and now serve as manifests. */
const isExportedManifest = ({ documents, problems }: Parsed): boolean =>
  problems.length === 0 &&
  documents
    .map((document) => recordAt(document, ''))
    .every((value) => nameOf({ value }) !== '' && value.kind !== 'Pod' && !String(value.apiVersion).startsWith('premortem.'));

function snapshotsIn(parsed: readonly Parsed[]): Snapshot[] {
  const byName = new Map(parsed.map((input) => [input.file, input]));
  const inventories = inventoriesByFolder({ parsed, asked: new Set(byName.keys()) }).filter(({ nodes }) => nodes.length > 0);
  return inventories.map((inventory) => {
    const files = inventory.files.flatMap((file) => byName.get(file) ?? []);
    const fragments = files.flatMap((input) => readFile({ ...input, factsOnly: true }).fragments);
    return {
      inventory,
      file: inventory.nodes[0]!.at.file,
      fragments: fragments.filter(
        ({ cluster, authority }) => authority !== 'written' || (cluster?.value ?? inventory.name) === inventory.name,
      ),
      objects: files.flatMap(plainObjects),
    };
  });
}
