import { dirname } from 'node:path';
import { isRelaxed } from '../../engine/policy/thresholds.js';
import { boundsOf } from '../../model/concern.js';
import { UNREADABLE_RULES } from '../../model/finding.js';
import { append, countBy } from '../../model/collections.js';
import type { ProjectOptions } from '../../model/options.js';
import type { Suppression } from '../../model/suppression.js';
import type { Side } from '../../report/compare/difference.js';
import { plural, firstOf } from '../../model/list.js';
import { isNative } from '../../input/read/native/kind.js';
import { mayUseAsInventory } from '../../input/load/inventory-files.js';
import { hasClusterData, isPlan } from '../../input/load/documents.js';
import { suppressionsOf } from '../../input/read/suppressions.js';
import { relativeToCwd } from '../discovery/files.js';
import type { Settings } from '../../engine/policy/settings.js';
import { removedDrills } from '../discovery/drills.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import type { Analysis } from '../analyze.js';

/** An analyzed side of a comparison. `settingsOf` also works for files that do not exist there. */
export type AnalyzedSide = Analysis & Side & { readonly settingsOf: (file: string) => Settings };

/**
 * Unreadable files, and files with a broken reference such as a plan without an inventory, with the message of the latter. An empty folder
 * is not attributed to a file.
 */
export function unreadableFiles({ report }: Analysis): ReadonlyMap<string, string | undefined> {
  const unread = new Map<string, string | undefined>();
  for (const { rule, severity, message, evidence, isRaised } of report.findings) {
    const { file, pointer } = evidence[0].place;
    const isUnread = UNREADABLE_RULES.includes(rule) || (rule === 'input/reference' && WITHOUT_INVENTORY.test(pointer));
    if (severity !== 'error' || isRaised || !isUnread || file === '.') continue;
    const names = rule === 'input/reference' || (rule === 'input/file' && pointer !== '');
    unread.set(file, names && (unread.get(file) !== undefined || !unread.has(file)) ? message : undefined);
  }
  return unread;
}

/** Explains why a side does not simulate a plan and cluster. A built-in drill can only lack facts. */
export function missingInputLookup({ parsed, inventories }: Analysis): Side['lacks'] {
  const files = new Set(parsed.filter(hasClusterData).map(({ file }) => file));
  const names = new Set(parsed.flatMap(({ documents }) => documents.filter(isPlan).map(nameOf)));
  return ({ written, inventory }) => {
    if (!isUserFile(written.at.file)) return 'facts';
    if (!names.has(written.name)) return 'plan';
    const isThere = inventories.some(({ name }) => name === inventory.name) || inventory.files.some((file) => files.has(file));
    return isThere ? 'pair' : 'facts';
  };
}

const nameOf = (document: unknown): unknown => (document as { metadata?: { name?: unknown } | null }).metadata?.name;

/** The location of the error about a plan without an inventory. */
const WITHOUT_INVENTORY = /^\/\d+\/spec(?:\/inventory)?$/;

/** Whether a suppression of the other side exists on this side too, anywhere in its file. An additional copy does not count. */
export function suppressionMatcher(mine: Analysis, other: () => Analysis): (suppression: Suppression) => boolean {
  const counts = countSuppressions(mine);
  const accepted = new Set(mine.baselines.flatMap(({ findings }) => findings.map(({ fingerprint }) => fingerprint)));
  let theirs: ReadonlyMap<string, number> | undefined;
  return (one) => {
    if (one.by !== 'baseline') {
      theirs ??= countSuppressions(other());
      const key = one.disabled ? switchOff(one.rules[0]!) : wordsOf(one);
      return counts.has(key) && (theirs.get(key) ?? 0) <= counts.get(key)!;
    }
    const file = other().baselines.find(({ file: name }) => name === one.place.file);
    const entry = file?.findings[Number(/^\/0\/findings\/(\d+)\//.exec(one.place.pointer)?.[1])];
    return entry !== undefined && accepted.has(entry.fingerprint);
  };
}

/** Counts each suppression of a side. A configuration entry counts once. */
function countSuppressions({ parsed, configuration }: Analysis): ReadonlyMap<string, number> {
  const settings = configuration.all();
  const all = [
    ...parsed.flatMap((one) => suppressionsOf(one).suppressions).map(wordsOf),
    ...new Set(settings.flatMap(({ ignores }) => ignores).map(wordsOf)),
    ...new Set(settings.flatMap(({ disable }) => disable.map(({ value }) => switchOff(value)))),
  ];
  return countBy(all, (key) => key);
}

const switchOff = (rule: string): string => JSON.stringify(['disable', rule]);

const wordsOf = ({ by, rules, reason, until, owner, ticket, paths, place, ...fields }: Suppression): string =>
  JSON.stringify([by, rules, reason, until, owner, ticket, paths, boundsOf(fields), by === 'comment' && place.file]);

/** Sentences about the settings that a change weakens. */
export const weakenedSettings = (old: AnalyzedSide, now: AnalyzedSide, { failOn }: ProjectOptions): string[] => [
  ...(failOn === undefined ? loweredLimits(old, now) : []),
  ...droppedDrills(old, now),
  ...droppedInventories(old, now),
];

/** Reports the drills that a change removes from the configuration. They are still run. */
function droppedDrills(old: AnalyzedSide, now: AnalyzedSide): string[] {
  const all = now.parsed
    .filter(hasClusterData)
    .flatMap(({ file }) => removedDrills(old.settingsOf(file).drills, now.settingsOf(file).drills));
  const names = [...new Set(all.map(({ value }) => value))];
  return names.length === 0
    ? []
    : [`This change removes ${plural(names.length, 'drill')} (${firstOf(names, 3)}): still run here, as in the previous configuration.`];
}

/** Reports the inventories that a change excludes from the configuration. Plans that name none are still checked against them. */
function droppedInventories(old: AnalyzedSide, now: AnalyzedSide): string[] {
  const files = new Set<string>();
  for (const one of now.parsed) {
    if (one.inventory === undefined || !one.documents.some((document) => isNative(document, 'ChangePlan'))) continue;
    const [was, is] = [old, now].map((side) => side.settingsOf(one.file).inventory?.map(({ value }) => value));
    const isJudgedBy = (inventory: readonly string[] | undefined, file: string) =>
      mayUseAsInventory({ ...one, inventory: inventory ?? [relativeToCwd(dirname(one.file)).replace(/^\.$/, '')] }, file);
    for (const { written, inventory } of now.simulated)
      if (was && written.at.file === one.file && written.inventory.length === 0)
        for (const file of inventory.files) if (isJudgedBy(was, file) && !isJudgedBy(is, file)) files.add(file);
  }
  if (files.size === 0) return [];
  const [names, them] = [firstOf([...files].sort(), 3), files.size === 1 ? 'it' : 'them'];
  return [`The configuration excludes ${names} after this change: plans are still checked against ${them} here.`];
}

/** Reports the files whose failOn threshold a change relaxes. */
function loweredLimits(old: AnalyzedSide, now: AnalyzedSide): string[] {
  const lowered = new Map<string, string[]>();
  for (const { file } of now.parsed) {
    const [was, is] = [old.settingsOf(file).failOn, now.settingsOf(file).failOn];
    if (!isRelaxed(was, is)) continue;
    append(lowered, `failOn goes from ${was} to ${is}`, file);
  }
  return [...lowered].map(
    ([words, [first, ...more]]) =>
      `This change relaxes the threshold: ${words} for ${first}${more.length > 0 ? ` and ${plural(more.length, 'file')} more` : ''}; the stricter one applies here.`,
  );
}
