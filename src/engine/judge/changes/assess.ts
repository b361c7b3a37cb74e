/** What the published changes of one upgrade mean for a cluster. */
import type { PublishedChange } from '../../../kubernetes/changes/components.js';
import { type ComponentUpgrade, changesOf } from '../../../kubernetes/changes/upgrade.js';
import { compareMinors, isSince, parseVersion } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import type { UnusableFact } from '../relation.js';
import { describeTarget, type Hazard } from './hazard.js';
import type { UpgradedCluster } from './subjects/subject.js';
import { type Uses, usesOf } from './uses.js';

export interface Assessment {
  readonly hazards: readonly Hazard[];
  /** The hazards whose remedy a command has applied. */
  readonly resolved: readonly Hazard[];
  /** What was not checked. It leaves the verdict as it is. */
  readonly unchecked: readonly UnusableFact[];
  /** Why the table cannot call the target clean. */
  readonly doubt: string | undefined;
}

const howToCheck = (inventory: Inventory | undefined): string =>
  `${inventory?.isCollected ? 'Compare' : 'Run `premortem collect`, or compare'} the cluster with the upgrade notes.`;

/** A setting reads as name=value in a flag, in JSON and in YAML. */
const normalized = (command: string): string => command.replace(/\\?["']?\s*[:=]\s*\\?["']?/g, '=');

/** Without an object, only the phrases count that name none. */
function isResolved({ resolvedBy = [] }: PublishedChange, commands: readonly string[], object?: string): boolean {
  const name = object?.split('/').at(-1);
  const has = (command: string, word: string): boolean =>
    word === '$NAME' ? name !== undefined && command.split(/[^\w.-]+/).includes(name) : command.includes(word);
  return resolvedBy.some((phrase) => commands.some((command) => phrase.split(' ').every((word) => has(command, word))));
}

function usesIn(change: PublishedChange, cluster: UpgradedCluster | undefined): Uses {
  if (change.when === undefined) return { objects: [], lacking: [] };
  return cluster ? usesOf(change, cluster) : { objects: [], lacking: ['the objects of the cluster'] };
}

/** Whether a change is reported although no object is known to use it. */
function isAssumed({ when, unseen, assumedInBundles }: PublishedChange, { objects, lacking }: Uses, { way }: ComponentUpgrade): boolean {
  if (when === undefined && unseen === undefined) return true;
  const isUnknown = when === undefined || (objects.length === 0 && lacking.length > 0);
  return isUnknown && assumedInBundles === true && way === 'distribution';
}

interface Outcome {
  readonly hazard?: Hazard | undefined;
  readonly resolved?: Hazard | undefined;
  /** Set if the change may apply, and no input can show more. */
  readonly unseen?: PublishedChange | undefined;
  readonly lacking?: readonly string[];
}

function outcomeOf(change: PublishedChange, uses: Uses, upgrade: ComponentUpgrade, commands: readonly string[]): Outcome {
  const severity = upgrade.to === undefined ? 'warning' : (change.severity ?? 'warning');
  const hazardOf = (objects: Uses['objects']): Hazard | undefined => (objects.length > 0 ? { ...change, severity, objects } : undefined);
  if (isResolved(change, commands)) return { resolved: hazardOf(uses.objects) };
  if (isAssumed(change, uses, upgrade)) return { hazard: { ...change, severity, objects: [] } };
  const open = uses.objects.filter(({ name }) => !isResolved(change, commands, name));
  if (change.unseen && (open.length > 0 || change.when === undefined)) return { unseen: change };
  const remedied = uses.objects.filter(({ name }) => isResolved(change, commands, name));
  return { hazard: hazardOf(open), resolved: hazardOf(remedied), lacking: uses.lacking };
}

/** A `gap` in the notes that were read is only noted, and a `doubt` makes the result unknown. */
function coverageOf({ from, to, way, nodes, newPool, component }: ComponentUpgrade): { readonly gap?: string; readonly doubt?: string } {
  const { title, readFrom, readUpTo } = component;
  if (to === undefined) {
    const reason = `the input does not show which version of ${title} is installed`;
    // A package manager's command has a finding of its own.
    return way === 'direct' && !nodes && readUpTo ? { doubt: reason } : { gap: reason };
  }
  if (readUpTo && !newPool && !isSince(from, to) && !isSince(readUpTo, to)) {
    const reason = `the notes of ${title} were read only up to ${readUpTo}`;
    if (compareMinors(parseVersion(to)!, parseVersion(readUpTo)!) > 0) return { doubt: reason };
    const namesPatch = readUpTo.split('.').length > 2;
    if (namesPatch) return { gap: reason };
  }
  const startsEarlier = way === 'direct' && from && readFrom && !isSince(from, readFrom);
  return startsEarlier ? { gap: `the notes of ${title} were read only after ${readFrom}` } : {};
}

/** `commands` are the changes that are made before the upgrade or with it. */
export function assess(upgrade: ComponentUpgrade, inventory: Inventory | undefined, commands: readonly string[]): Assessment {
  const { component, title } = upgrade.component;
  const cluster = inventory && { inventory, nodes: upgrade.nodes };
  const texts = commands.map(normalized);
  const outcomes = changesOf(upgrade).map((change) => outcomeOf(change, usesIn(change, cluster), upgrade, texts));
  const lacking = [...new Set(outcomes.flatMap((outcome) => outcome.lacking ?? []))];
  const { gap, doubt } = coverageOf(upgrade);
  const note = (key: string, reason: string, remedy: string): UnusableFact => ({
    text: `${describeTarget(upgrade)} is not fully checked: ${reason}`,
    identity: `changes/${component} ${key}`,
    remedy,
  });
  const unchecked = [
    ...(lacking.length > 0 ? [note('facts', `the input does not show ${list(lacking, 'or')}`, howToCheck(inventory))] : []),
    ...outcomes
      .flatMap((outcome) => outcome.unseen ?? [])
      .map(({ id, since, effect, unseen, remedy }) => note(id, `no input shows ${unseen}, and from ${since} on, ${effect}`, remedy)),
    ...(gap ? [note('notes', gap, `Read the upgrade notes of ${title}.`)] : []),
  ];
  return {
    hazards: outcomes.flatMap(({ hazard }) => hazard ?? []),
    resolved: outcomes.flatMap(({ resolved }) => resolved ?? []),
    unchecked,
    doubt,
  };
}
