/** kubectl refuses a drain because of the pods on its node, or because of its version. */
import { list } from '../../../model/list.js';
import { DRAIN_REFUSED } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { requiredFlags, withDrainFlags } from '../../catalogue/drains.js';
import { errorOf } from '../suspect.js';
import type { EvidenceRule, Situation } from './situation.js';

const drainsOf = ({ plan }: Situation): ActionStep[] =>
  actionsOf(plan.steps).filter(({ action, pool, unwritten }) => action === 'drain' && !pool && !unwritten);

export const refusedDrains: EvidenceRule = (situation) => {
  const { flags, added, lacksOne } = requiredFlags(situation.impacts.filter(({ kind }) => kind === 'drain-failed'));
  const drains = drainsOf(situation).filter(lacksOne);
  const step = drains.find((drain) => situation.findingsAt(drain).some(({ rule }) => rule === 'outage/drain-failed'));
  if (!step) return [];
  const names = list(flags.map(({ text }) => text));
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
