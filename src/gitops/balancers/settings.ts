/** Accounts for the settings that an edit adds to a path, removes from it or reorders. */
import type { Block, LoadProblem, Setting } from '../../input/read/balancers/blocks.js';
import { HTTPS } from '../../kubernetes/entrances.js';
import { countBy } from '../../model/collections.js';
import { samePlace } from '../../model/place.js';
import { memberPorts } from './members.js';
import type { Fault, Path, PathEdit } from './paths.js';

const keyOf = ({ name, value }: Setting): string => `${name}\n${value}`;

export const whyIrrelevant = ({ account }: Setting): string | undefined =>
  typeof account === 'object' && 'irrelevant' in account ? account.irrelevant : undefined;

const isUnknown = (setting: Setting): boolean => setting.account !== 'used' && whyIrrelevant(setting) === undefined;
const settingsOf = (blocks: readonly Block[]): Setting[] => blocks.flatMap(({ settings }) => settings);

/** The settings of which the other side has fewer. */
function surplus(own: readonly Setting[], other: readonly Setting[]): Setting[] {
  const left = countBy(other, keyOf);
  return own.filter((setting) => {
    const count = left.get(keyOf(setting)) ?? 0;
    left.set(keyOf(setting), count - 1);
    return count <= 0;
  });
}

/** The added settings, and then the removed ones. */
export function changedSettings(before: readonly Block[], after: readonly Block[]): Setting[] {
  return [...surplus(settingsOf(after), settingsOf(before)), ...surplus(settingsOf(before), settingsOf(after))];
}

/** The first unknown setting of each block that has another position. The order of rules decides which one applies. */
function movedSettings({ old, now }: PathEdit): Setting[] {
  return now.blocks.flatMap(({ title, place, settings }) => {
    const earlier = old.blocks
      .find((block) => block.title === title && samePlace(block.place, place))
      ?.settings.filter(isUnknown)
      .map(keyOf);
    if (!earlier) return [];
    return settings.filter(isUnknown).find((setting, index) => earlier[index] !== keyOf(setting)) ?? [];
  });
}

const doubtAbout = ({ name, place }: Setting): Fault => ({ field: name, fails: 'unknown', text: name.slice(0, 80), place });

function faultOfAdded(setting: Setting, { old, isApi }: PathEdit): Fault {
  const { name, account, place } = setting;
  if (typeof account !== 'object' || !('breaks' in account)) return doubtAbout(setting);
  // The base works, so a reason that applies to it too does not hold for this cluster.
  if (settingsOf(old.blocks).some((earlier) => earlier.account === account)) return doubtAbout(setting);
  const applies = { any: true, api: isApi, tls: isApi || [old.balancer.port, ...memberPorts(old)].includes(HTTPS) };
  return applies[account.breaks] ? { field: name, fails: 'all', text: account.reason, place } : doubtAbout(setting);
}

export function settingFaults(edit: PathEdit): Fault[] {
  const before = settingsOf(edit.old.blocks).filter(isUnknown);
  const after = settingsOf(edit.now.blocks).filter(isUnknown);
  const faults = [...surplus(after, before).map((setting) => faultOfAdded(setting, edit)), ...surplus(before, after).map(doubtAbout)];
  return faults.length > 0 ? faults : movedSettings(edit).map(doubtAbout);
}

/** The base is taken to load, so only new problems count. */
export function newLoadProblems({ old, now }: PathEdit): LoadProblem[] {
  const problemsOf = ({ devices }: Path): LoadProblem[] => devices.flatMap(({ problems }) => problems);
  const identify = ({ reason, value = '' }: LoadProblem): string => `${reason}\n${value}`;
  const known = new Set(problemsOf(old).map(identify));
  return problemsOf(now).filter((problem) => !known.has(identify(problem)));
}
