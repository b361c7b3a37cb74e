/** A drain is refused because of the pods on its node or the version of kubectl, or it gives up at a refused eviction. */
import { describeDuration } from '../../../model/duration.js';
import { list } from '../../../model/list.js';
import { DRAIN_REFUSED } from '../../../model/mistake-rules.js';
import { placeOf, samePlace } from '../../../model/place.js';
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

/** Our own choice for how long a repaired task is repeated, in milliseconds. */
const RETRY_TIME = 15 * 60_000;

/** k8s_drain fails where kubectl would wait for the budget. Only the simulation shows whether retries would help. */
export const unretriedEvictions: EvidenceRule = (situation) =>
  drainsOf(situation).flatMap((step) => {
    const place = placeOf(step, 'action');
    const failure = situation.impacts.find(
      ({ kind, cause }) =>
        kind === 'drain-failed' && cause.some((one) => one.code === 'eviction-not-retried' && samePlace(one.place, place)),
    );
    if (!failure || !step.module || step.module.retriesFor >= RETRY_TIME) return [];
    const { retriesFor } = step.module;
    const fault = retriesFor === 0 ? 'does not retry a refused eviction' : `is retried for only ${describeDuration(retriesFor)}`;
    return {
      rule: DRAIN_REFUSED,
      step,
      place,
      message: `k8s_drain ${fault}, and the PodDisruptionBudget of ${failure.target} refuses one`,
      fault,
      repair: 'repeat the task until it succeeds, with "register: drained", "until: drained is succeeded", "retries: 90" and "delay: 10"',
      reach: 'some',
      edits: [[step.id, (own) => [{ ...own, module: { ...own.module, retriesFor: RETRY_TIME } }]]],
    };
  });
