import { findRunbookClusters } from './runbook-cluster.js';
import { dirname, isAbsolute, join } from 'node:path';
import type { Finding } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import type { Parsed } from '../../input/read/fragment.js';
import { usesSiblingFiles, inventoryReferences, mayUseAsInventory } from '../../input/load/inventory-files.js';
import { hasClusterData } from '../../input/load/documents.js';
import { canonicalPath, refuseTwoStdins, STDIN, relativeToCwd } from './files.js';
import { isDocument } from '../../source/file-names.js';
import { bundleGaps, isRedactedResource } from './bundle-gaps.js';
import { bundleOf } from './bundles.js';
import { glob, isGlob } from './glob.js';
import { isSymlink, isUnrelated, firstProblemPosition, unreadFileFinding } from './unrecognized.js';
import { fileProblem, fileNote, skippedFile } from './file-problem.js';
import type { Configuration, Settings } from '../../engine/policy/settings.js';
import { removedInventories } from './inventories.js';
import type { Progress } from '../../model/progress.js';
import { isLfsPointer, isTable, TABLE, UNFETCHED } from '../../source/open.js';
import { createLoader, type Loader, type InputFilter } from './loader.js';
import { addFolderRunbooks } from './folder-runbooks.js';
import { withVersionFiles } from './version-files.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { filesForPlan, hasPlan, namedFilesOf } from './named-files.js';
import { lazy } from '../../model/memoize.js';

/**
 * Reads the files that the arguments select, and the inventories that their plans refer to. An unreadable file is a finding and does not
 * stop the others. `before` gives a file's settings before a change, so that an inventory removed from the configuration is still checked.
 */
export function discoverInputs(
  paths: readonly string[],
  inventory: readonly string[] | undefined,
  configuration: Configuration,
  progress: Progress,
  before?: (file: string) => Settings,
  filter?: InputFilter,
): DiscoveredInputs {
  refuseTwoStdins([...paths, ...(inventory ?? [])]);
  const loader = createLoader(configuration, progress, before, filter);
  const { take, parsed, problems } = loader;

  const given = paths.length > 0 ? paths : ['.'];
  for (const path of given) configuration.of(path === '-' ? STDIN : path);
  const byArgument = given.map((path) => take(path));
  const notLinted = filter?.findRunbooks ? addFolderRunbooks(given, byArgument, loader, configuration, filter.findRunbooks) : [];
  const asked = new Set(byArgument.flat());
  const byName = new Map(parsed.map((one) => [one.file, one]));
  const named = namedFilesOf(byArgument.map((files) => files.flatMap((file) => byName.get(file) ?? [])));
  const namedFacts = paths.length > 0 ? named.groups.map((files) => files.map(({ file }) => file)) : [];
  const selected = inventory?.flatMap((path) => take(path));
  for (const [path, { whenEmpty }] of loader.folders) if (whenEmpty && !byArgument[given.indexOf(path)]?.length) problems.push(whenEmpty);
  // The paths of a comparison hold manifests, and `--inventory` may select within a named folder.
  const added = filter?.skips ? [] : namedFacts.filter((files) => !files.some((file) => selected?.includes(file)));
  const override = selected && [...selected, ...added.flat()];
  if (override === undefined) {
    // `parsed` grows during the loop, because a referenced file may contain plans with further references.
    for (const [index, document] of parsed.entries()) {
      const loaded = lazy(() => withOwnFiles(document));
      const ownFiles = (): Parsed[] => {
        const plan = loaded();
        return parsed.filter((one) => !one.runbook && mayUseAsInventory(plan, one.file));
      };
      const commandLine = namedFacts.length > 0 && hasPlan(document) ? filesForPlan(document, named, ownFiles) : undefined;
      // Replaced files are read only to report what they would add. The folder of a runbook is often full of unrelated YAML.
      const skipsOwnFiles = commandLine?.replaces && (document.runbook || !usesSiblingFiles(document));
      const plan = skipsOwnFiles ? document : loaded();
      parsed[index] = commandLine ? { ...plan, commandLine } : plan;
    }
  }
  const strays = override === undefined ? findRunbookClusters(loader, named, asked) : [];
  const { unrecognizedFiles, notes: skipped } = reviewSkippedFiles(loader, configuration);
  const notes = [...skipped, ...strays, ...notLinted];
  const scoped = withVersionFiles(loader, configuration, [...paths, ...(inventory ?? [])]);
  return { parsed: scoped, problems, unrecognizedFiles, ignored: [...loader.gitIgnored], inventory: override, asked, namedFacts, notes };

  /** Loads the files that a plan names, or else those of the configuration, or else those in its folder. */
  function withOwnFiles(document: Parsed): Parsed {
    for (const { value, place } of inventoryReferences(document)) follow(value, place);
    const settings = configuration.of(document.file);
    const removed = removedInventories(before?.(document.file), settings);
    let result = document;
    if (document.inventory) for (const { value, place } of settings.inventory ?? []) reach(value, value, place);
    else if (!document.factsOnly && document.file !== STDIN && usesSiblingFiles(document)) {
      const beside = new Set(take(dirname(document.file), undefined, true));
      // If the configuration no longer names an inventory and none is beside the plan, it is reported as missing.
      if (removed.length > 0 && parsed.some((one) => one !== document && beside.has(one.file) && hasClusterData(one)))
        result = { ...document, inventory: [relativeToCwd(dirname(document.file)).replace(/^\.$/, ''), ...removed] };
    }
    if (result.inventory) for (const file of removed.flatMap((one) => (isGlob(one) ? glob(one) : one))) take(file);
    return result;
  }

  function follow(reference: string, place: Place): void {
    reach(place.file === STDIN || isAbsolute(reference) ? reference : join(dirname(place.file), reference), reference, place);
  }
  function reach(path: string, reference: string, place: Place): void {
    if (!isGlob(reference)) {
      take(path, place);
      return;
    }
    const matches = glob(path);
    if (matches.length === 0)
      problems.push(fileProblem(place.file, identified(`no file matches ${reference}`, 'unmatched-file-pattern', reference), place));
    for (const match of matches) take(match, place);
  }
}

/** Decides which unrecognized files were probably meant as input. Those are added to the loader's inputs or problems. */
function reviewSkippedFiles(
  { known, parsed, problems, unrecognized, unconfigured }: Loader,
  configuration: Configuration,
): Pick<Required<DiscoveredInputs>, 'unrecognizedFiles' | 'notes'> {
  // An unparsable file beside valid input may be a truncated plan or dump, so it must not be skipped.
  const beside = new Set(parsed.map(({ file }) => dirname(file)));
  const mayBeInput = (one: Parsed): boolean => {
    if (isRedactedResource(one)) return false;
    // Collectors write `null`, or an empty error file, when they have nothing to report.
    if (bundleOf(one.file)) return one.source.text.trim() !== 'null' && !one.file.endsWith('errors.json') && !isUnrelated(one);
    return beside.has(dirname(one.file)) && (isSymlink(one.file) || !isUnrelated(one));
  };
  const skipped = unrecognized.filter(({ file }) => !known.get(canonicalPath(file)));
  const broken = skipped.filter((one) => isDocument(one.file) && one.problems.length > 0 && !onlyComments(one) && mayBeInput(one));
  for (const one of broken) {
    if (isSymlink(one.file))
      problems.push(
        fileProblem(
          one.file,
          identified(
            `${one.file} is a link to an unreadable file${firstProblemPosition(one, one.problems)}`,
            'unreadable-link',
            one.file,
            firstProblemPosition(one, one.problems),
          ),
        ),
      );
    else parsed.push(one);
  }
  // A file that a configuration extends can have any name.
  const configFiles = new Set(configuration.parsed().map(({ file }) => canonicalPath(file)));
  const rest = skipped.filter((one) => !broken.includes(one) && !configFiles.has(canonicalPath(one.file)));
  const isUnfetched = ({ source }: Parsed) => isLfsPointer(source.text);
  const tables = rest.filter(({ source }) => isTable(source.text));
  const others = rest.filter((one) => !isUnfetched(one) && !tables.includes(one) && !bundleOf(one.file));
  const suspect = others.filter(({ file }) => beside.has(dirname(file)) && !isSymlink(file)).flatMap((one) => unreadFileFinding(one) ?? []);
  const unrecognizedFiles = others
    .map(({ file }) => file)
    .filter((file) => !suspect.some(({ evidence }) => evidence[0].place.file === file));
  problems.push(...suspect.filter(({ severity }) => severity === 'error'));
  const notes = [
    ...suspect.filter(({ severity }) => severity !== 'error'),
    ...unconfigured.values(),
    ...bundleGaps(parsed, rest),
    ...unfetched(rest.filter(isUnfetched)),
    ...tables.map(({ file }) => fileNote('input/file', { file, pointer: '' }, TABLE, 'the table lacks the fields that are simulated')),
  ];
  return { unrecognizedFiles, notes };
}

/** Every file that was read, including configuration. No output may overwrite one. */
export const inputPaths = (parsed: readonly Parsed[], configuration: Configuration): string[] =>
  [...parsed, ...configuration.parsed()].map(({ file }) => file);

const onlyComments = ({ source: { text: all } }: Parsed): boolean => /\S/.test(all) && !/^[^\S\n]*[^\s#]/m.test(all);

/** One warning for all Git LFS pointers, since each may stand for a cluster or for something unrelated. */
function unfetched([first, ...more]: readonly Parsed[]): Finding[] {
  if (!first) return [];
  const message =
    more.length === 0
      ? identified(`${UNFETCHED}; the clusters that it describes are unknown`, 'unfetched-file', UNFETCHED)
      : identified(
          `${UNFETCHED}; the clusters that it and ${more.length} more describe are unknown`,
          'unfetched-files',
          UNFETCHED,
          more.length,
        );
  const finding = skippedFile(first.file, message, 'git lfs pull');
  return [more.every(({ file }) => dirname(file) === dirname(first.file)) ? finding : { ...finding, doubt: { through: 'disruption' } }];
}
