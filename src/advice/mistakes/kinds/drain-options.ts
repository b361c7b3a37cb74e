/** A drain whose failure is ignored, that kubectl refuses, or whose flags take protection from the pods. */
import { missingFlags } from '../../../model/drain-flags.js';
import type { Finding } from '../../../model/finding.js';
import { list } from '../../../model/list.js';
import { DRAIN_REFUSED } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { omit } from '../../../model/values.js';
import { withDrainFlags } from '../../catalogue/proposers/failed-drain.js';
import type { MistakeRule, Situation, Suspect } from '../suspect.js';

interface Correction extends Pick<Suspect, 'fault' | 'repair' | 'option'> {
  readonly correct: (drain: ActionStep) => ActionStep;
}

const withoutFlag = (flag: string) => (drain: ActionStep) => ({ ...drain, flags: omit(drain.flags ?? {}, [flag]) });

/** By the rule that reports the mistake. */
const CORRECTIONS: Readonly<Record<string, Correction>> = {
  'drain/failure-ignored': {
    fault: 'ignores a failed drain',
    repair: 'stop if the drain fails',
    correct: (drain) => ({ ...drain, onFailure: 'stop' }),
  },
  'drain/ignores-budgets': {
    fault: 'bypasses PodDisruptionBudgets',
    repair: 'remove --disable-eviction',
    correct: withoutFlag('disableEviction'),
    option: { remove: '--disable-eviction' },
  },
  'drain/grace-cut-short': {
    fault: 'cuts the termination of pods short',
    repair: 'remove --grace-period',
    correct: withoutFlag('gracePeriod'),
    option: { remove: '--grace-period', hasValue: true },
  },
};

const drainsOf = ({ plan }: Situation): ActionStep[] =>
  actionsOf(plan.steps).filter(({ action, pool, unwritten }) => action === 'drain' && !pool && !unwritten);

function corrected(step: ActionStep, finding: Finding): Suspect[] {
  const { rule, message, evidence } = finding;
  if (!Object.hasOwn(CORRECTIONS, rule)) return [];
  const { correct, ...words } = CORRECTIONS[rule]!;
  return [{ rule, message, finding, step, place: evidence[0].place, ...words, edits: [[step.id, (own) => [correct(own)]]] }];
}

/** The rule files report only the iterations of a line that meet such pods, but the repair changes all of them. */
export const unsafeDrains: MistakeRule = (situation) => {
  const drains = drainsOf(situation);
  return situation.findings.flatMap((finding) => {
    const { file, pointer } = finding.evidence[0].place;
    return drains
      .filter(({ at }) => at.file === file && `${pointer}/`.startsWith(`${at.pointer}/`))
      .flatMap((step) => corrected(step, finding));
  });
};

/** Adds the flags to all drains, because the next one would fail in the same way. Only the owner of a pod without a controller may give it up. */
export const refusedDrains: MistakeRule = (situation) => {
  const refusals = situation.impacts.filter(({ kind }) => kind === 'drain-failed');
  const flags = missingFlags(refusals).flatMap(({ field, ...flag }) =>
    field === undefined || field === 'force' ? [] : { ...flag, field },
  );
  const lacks = ({ flags: own = {} }: ActionStep): boolean =>
    flags.some(({ field, replaces }) => (replaces === undefined ? own[field] !== true : own[replaces] === true));
  const drains = drainsOf(situation).filter(lacks);
  const step = drains.find((drain) => situation.findingsAt(drain).some(({ rule }) => rule === 'outage/drain-failed'));
  if (!step) return [];
  const names = list(flags.map(({ text }) => text));
  const added = Object.fromEntries(flags.map(({ field }) => [field, true]));
  return [
    {
      rule: DRAIN_REFUSED,
      step,
      place: placeOf(step, 'flags'),
      message: `kubectl refuses this drain, because it needs ${names}`,
      fault: `needs ${names}`,
      repair: `use ${names}`,
      edits: drains.map(({ id }) => [id, (own) => [withDrainFlags(own, added)]]),
    },
  ];
};
