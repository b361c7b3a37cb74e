/** kubectl refuses a drain because of the pods on its node, or because of its version. */
import { missingFlags } from '../../../model/drain-flags.js';
import { list } from '../../../model/list.js';
import { DRAIN_REFUSED } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { withDrainFlags } from '../../catalogue/proposers/failed-drain.js';
import { errorOf } from '../suspect.js';
import type { EvidenceRule, Situation } from './situation.js';

const drainsOf = ({ plan }: Situation): ActionStep[] =>
  actionsOf(plan.steps).filter(({ action, pool, unwritten }) => action === 'drain' && !pool && !unwritten);

/** Adds the flags to all drains, because the next one would fail in the same way. Only the owner of a pod without a controller may give it up. */
export const refusedDrains: EvidenceRule = (situation) => {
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
      ...errorOf('typical', 'the drain fails, and leaves its node cordoned'),
      edits: drains.map(({ id }) => [id, (own) => [withDrainFlags(own, added)]]),
    },
  ];
};
