import { posix } from 'node:path';
import type { Repository, Snapshot } from '../../gitops/repository.js';
import { holdsUpgradePlan } from '../../gitops/versions/sources.js';
import { isNative } from '../../input/read/native/kind.js';
import { memoize } from '../../model/memoize.js';
import { nameOf } from '../../input/read/desired-object.js';
import { recordOf } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { withIncludes } from '../../input/runbooks/open.js';
import { isPlan, readFile } from '../../input/load/documents.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { relativeToCwd, walk, type WalkResult } from '../discovery/files.js';
import { discoverInputs } from '../discovery/discover.js';
import { inventoriesByFolder } from '../discovery/drills.js';
import { isDocument } from '../../source/file-names.js';
import { NO_PROGRESS } from '../../model/progress.js';
import { plainObjects } from '../../gitops/render/kustomize.js';
import { findOverrideFiles } from '../../gitops/render/units.js';
import { isBelow, type Tree } from '../../gitops/tree.js';

export const holdsPlan = ({ documents }: Parsed): boolean => documents.some(isPlan);
export const holdsDrill = ({ documents }: Parsed): boolean => documents.some((document) => isNative(document, 'Drill'));

/** A file with such a name that cannot be parsed may be a damaged snapshot or plan, which must not be skipped. */
export const INPUT_NAME = /^(?:.*[^a-z])?(?:plan|drill|inventory|cluster|dump|snapshot|nodes|pods)[^a-z]/i;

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
  // Patches and values are most of the files of a large repository, and are neither plans nor snapshots.
  const overrides = new Set(
    findOverrideFiles(tree).filter((file) => !/apiVersion|kind\W+(?:ChangePlan|Drill)/.test(tree.text(file) ?? '')),
  );
  const documents = tree.files.filter((file) => isDocument(file) && !isRuleFile(file) && !overrides.has(file));
  const withheld = new Set(documents.filter((file) => tree.onlyDeclaresObjects(file) || !['input', 'other'].includes(tree.role(file))));
  const hasManifests = withheld.size > 0;
  if (hasManifests) for (const file of documents) if (!withheld.has(file) && isUnrelated(tree, file)) withheld.add(file);
  for (const file of overrides) withheld.add(file);
  const filter = { parse: tree.parse, walk: cachingWalk(tree), skips: (file: string) => withheld.has(relativeToCwd(file)) };
  const { parsed } = discoverInputs(paths, inventory, config, NO_PROGRESS, undefined, filter);
  const hasPlans = parsed.some(holdsPlan);
  const snapshots = snapshotsIn(parsed);
  const observed = new Set(snapshots.flatMap((snapshot) => snapshot.inventory.files));
  if (hasPlans) {
    // Steps apply upgrade Plans by file name, and a plan without a snapshot has only the manifests as facts.
    const isNeeded = (file: string): boolean =>
      snapshots.length > 0 ? holdsUpgradePlan(tree, file) : tree.role(file) === 'manifest' && plainObjects(tree.parsed(file)).length > 0;
    for (const file of withheld) if (isNeeded(file)) withheld.delete(file);
  } else {
    for (const input of parsed.filter(({ file }) => !observed.has(file))) {
      if (isExportedManifest(input)) tree.reclassify(input.file, 'manifest');
      if (isExportedManifest(input) || (hasManifests && !isDocument(input.file))) withheld.add(input.file);
    }
  }
  const inputs = [...withIncludes(parsed), ...config.parsed()].map(({ file }) => file).filter((file) => !withheld.has(file));
  return {
    tree,
    hasDrills: parsed.some(holdsDrill),
    snapshots,
    withheld,
    ownFiles: new Set([...inputs, ...tree.files.filter(isRuleFile)]),
  };
}

/** Lists each folder of a tree once. */
export const cachingWalk = memoize((_tree: Tree): typeof walk => {
  const results = new Map<string, WalkResult>();
  return (path) => {
    const result = results.getOrInsertComputed(path, () => walk(path));
    return { ...result, candidates: [...result.candidates] };
  };
});

const isUnrelated = (tree: Tree, file: string): boolean =>
  tree.role(file) === 'other' && tree.parsed(file).problems.length > 0 && !INPUT_NAME.test(posix.basename(file));

/** Objects that were saved with `kubectl get`, including their status, and now serve as manifests. */
const isExportedManifest = ({ documents, problems }: Parsed): boolean =>
  problems.length === 0 &&
  documents
    .map(recordOf)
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
