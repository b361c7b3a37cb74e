/** Joins the facts of files into inventories, and pairs each plan with the inventories that it is checked against. */
import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { firstOf } from '../../model/list.js';
import type { Place } from '../../model/place.js';
import type { Pair, Plan } from '../../model/plan.js';
import { identified, type Wording } from '../../model/wording.js';
import { folderOf, matchesPath } from '../../source/paths.js';
import { didYouMean } from '../../source/nearest.js';
import { isInvalidCluster, isPlan, readFile } from './documents.js';
import { problem, unusedInput } from '../read/explain/problem.js';
import type { Parsed, Reading } from '../read/fragment.js';
import { isInventoryOf } from './inventory-files.js';
import { joinFragments } from '../read/join/join.js';
import { isNative } from '../read/native/kind.js';

export type FileReading = Reading & { readonly parsed: Parsed };

export interface Pairing {
  readonly pairs: readonly Pair[];
  readonly inventories: readonly Inventory[];
  readonly findings: readonly Finding[];
  /** Some plan has no inventory. */
  readonly isIncomplete: boolean;
}

export const isInvalid = ({ invalid, parsed }: FileReading): boolean => invalid || parsed.problems.length > 0;

/** Whether a file holds both a plan and an inventory. The facts of another such file describe another cluster or time. */
const isSelfContained = ({ parsed: { documents } }: FileReading): boolean =>
  documents.some(isPlan) && documents.some((document) => isNative(document, 'ClusterInventory'));

/** If the description of a cluster is invalid and no file beside it lists nodes, a cluster in a folder below must not take its place. */
function withoutSubstitutes(files: readonly FileReading[]): readonly FileReading[] {
  const folderOfFile = ({ parsed }: FileReading): string => folderOf(parsed.file);
  const listsNodes = ({ fragments }: FileReading): boolean => fragments.some(({ nodes }) => nodes?.length);
  const lacksNodes = (folder: string): boolean => !files.some((file) => folderOfFile(file) === folder && listsNodes(file));
  const damaged = files
    .filter((file) => isInvalid(file) && isInvalidCluster(file.parsed))
    .map(folderOfFile)
    .filter(lacksNodes);
  return damaged.length === 0 ? files : files.filter(({ parsed }) => !damaged.some((folder) => matchesPath(parsed.file, folder)));
}

/** The files that the command line or the configuration puts in the place of a plan's own. */
function replacementFor(plan: Plan, { commandLine, inventory }: Parsed): readonly string[] | undefined {
  if (commandLine?.replaces) return commandLine.files;
  return plan.inventory.length === 0 ? inventory : undefined;
}

function assumedInventory({ cluster, inventory }: NonNullable<Parsed['assumed']>): Inventory {
  const { inventories } = joinFragments(readFile(inventory).fragments);
  return { ...inventories[0]!, assumed: cluster };
}

/** Pairs each plan with the cluster inventories to check it against. `override` replaces the inventory files that the plans name. */
export function pairPlans(readings: readonly FileReading[], override: readonly string[] | undefined): Pairing {
  const findings = new Set<Finding>();
  const joined = new Map<string, readonly Inventory[]>();
  const selfContained = new Set(readings.filter(isSelfContained));
  const plans = readings.flatMap((planFile) =>
    planFile.plans.map((plan) => ({
      plan,
      home: planFile,
      given: override ?? replacementFor(plan, planFile.parsed),
    })),
  );
  let isIncomplete = false;

  /** Joins files into inventories. Plans with the same files share the result. */
  function join(files: readonly FileReading[]): readonly Inventory[] {
    const fragments = files.flatMap((file) => file.fragments);
    return joined.getOrInsertComputed(fragments.map(({ at }) => `${at.file}${at.pointer}`).join('\n'), () => {
      const result = joinFragments(fragments);
      for (const finding of result.findings) findings.add(finding);
      return result.inventories;
    });
  }

  const pairs = plans.flatMap(({ plan, home: planFile, given }) => {
    const { assumed } = planFile.parsed;
    if (assumed) return { plan, inventory: assumedInventory(assumed) };
    const added = new Set(planFile.parsed.commandLine?.files);
    const files = readings.filter(({ parsed }) => added.has(parsed.file) || isInventoryOf(parsed.file, plan, given));
    const standsAlone = given === undefined && plan.inventory.length === 0 && selfContained.has(planFile);
    const usable = standsAlone ? files.filter((file) => file === planFile || !selfContained.has(file)) : files;
    const inventories = join(withoutSubstitutes(usable));
    if (inventories.length === 0) isIncomplete = true;
    // If an inventory file is invalid, its own errors are reported instead of a missing inventory.
    if (inventories.length === 0 && !files.some(isInvalid)) findings.add(missingInventory(plan, readings, override !== undefined));
    const intended = inventories.filter(({ name }) => name === planFile.parsed.cluster);
    return (intended.length > 0 ? intended : inventories).map((inventory) => ({ plan, inventory }));
  });
  if (plans.length === 0) join(readings);

  const named = new Set(readings.flatMap(({ parsed }) => parsed.commandLine?.files ?? []));
  const unlisted = unlistedInventories(
    plans.flatMap(({ plan, given }) => (given === undefined ? plan : [])),
    readings.filter(({ parsed }) => !named.has(parsed.file)),
  );
  const factsOnly = [...selfContained].flatMap(({ parsed }) => (parsed.factsOnly ? parsed.file : []));
  const neighbors = plans.flatMap(({ plan, home: planFile }) =>
    selfContained.has(planFile) ? selfContainedNeighbors(plan, factsOnly) : [],
  );
  return { pairs, inventories: [...joined.values()].flat(), findings: [...findings, ...unlisted, ...neighbors], isIncomplete };
}

const listFiles = (files: readonly string[]): string => (files.length > 3 ? firstOf(files, 3) : files.join(', '));

/** Reports inventories beside a plan that no plan uses, because the plan names other files. */
function unlistedInventories(plans: readonly Plan[], readings: readonly FileReading[]): Finding[] {
  if (plans.length === 0) return [];
  const unused = readings.filter(
    ({ parsed, fragments }) =>
      fragments.some(({ upgradePlans }) => upgradePlans === undefined) && !plans.some((plan) => isInventoryOf(parsed.file, plan)),
  );
  return plans.flatMap((plan): Finding[] => {
    const siblings = unused.filter(({ parsed }) => isInventoryOf(parsed.file, { ...plan, inventory: [] }));
    if (siblings.length === 0) return [];
    const dumps = siblings.filter(({ fragments }) => fragments.some(({ authority }) => authority === 'dumped'));
    const files = (dumps.length > 0 ? dumps : siblings).map(({ parsed }) => parsed.file);
    const [listed, named] = [plan.inventory.join(', '), listFiles(files)];
    const text = `${plan.name} is checked only against ${listed}: ${named} in the same directory ${files.length === 1 ? 'is' : 'are'} not used`;
    const message = identified(text, 'unlisted-inventories', plan.name, listed, named);
    const place: Place = { file: plan.at.file, pointer: `${plan.at.pointer}/spec/inventory` };
    const advice = "remove this line to use every file in the plan's directory, or list the files to use";
    const isOtherCluster = dumps.every(({ fragments }) => fragments.some(({ nodes }) => nodes));
    const reason = isOtherCluster
      ? { irrelevant: 'the plan names another description of the cluster' }
      : { doubt: {}, remediation: advice };
    return [
      {
        ...unusedInput('input/ignored', place, message, advice, { severity: dumps.length > 0 ? 'warning' : 'info', ...reason }),
        plan: plan.name,
      },
    ];
  });
}

/** Reports the files beside a plan that are ignored because they, like the plan's file, hold both a plan and an inventory. */
function selfContainedNeighbors(plan: Plan, others: readonly string[]): Finding[] {
  const siblings = plan.inventory.length === 0 ? others.filter((file) => isInventoryOf(file, plan)) : [];
  if (siblings.length === 0) return [];
  const { file, pointer } = plan.at;
  const [verb, subject] = siblings.length === 1 ? ['is', 'it'] : ['are', 'each'];
  const text = `${listFiles(siblings)} next to ${file} ${verb} not used: ${subject} contains its own plan and inventory, as this file does`;
  const message = identified(text, 'self-contained-neighbors', listFiles(siblings), file, siblings.length);
  const reason = { severity: 'info', irrelevant: 'each file describes its own cluster' } as const;
  return [{ ...unusedInput('input/ignored', { file, pointer }, message, 'to use it, list it under inventory', reason), plan: plan.name }];
}

function missingInventory(plan: Plan, readings: readonly FileReading[], overridden: boolean): Finding {
  const files = readings.flatMap(({ parsed, fragments }) => (fragments.length > 0 ? parsed.file : []));
  const { name, at } = plan;
  const [named] = plan.inventory;
  const place: Place = { file: at.file, pointer: `${at.pointer}/spec${named === undefined ? '' : '/inventory'}` };
  const report = (message: Wording): Finding => problem('input/reference', place, message, 'no inventory');
  if (overridden)
    return report(
      identified(`the files that replace the inventories of ${name} contain no readable inventory`, 'unreadable-replacement', name),
    );
  if (named === undefined)
    return report(
      identified(
        `there is no inventory for ${name}: the plan names none, and its directory contains none (run premortem collect -o snapshot.json, or set inventory in premortem.yaml)`,
        'no-inventory',
        name,
      ),
    );
  const hint = didYouMean(named, files);
  return report(
    identified(`the inventory "${named}" of ${name} is missing or cannot be read${hint}`, 'missing-inventory', named, name, hint),
  );
}
