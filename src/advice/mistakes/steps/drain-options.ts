/** The ways in which a drain is too weak: kubectl refuses it, or it takes protection from the pods. */
import { milliseconds } from '../../../model/duration.js';
import { DRAIN_FLAGS } from '../../../model/drain-flags.js';
import { DRAIN_REFUSED, DRAIN_TIMEOUT, GRACE_CUT_SHORT, IGNORES_BUDGETS } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { omit } from '../../../model/values.js';
import { errorOf, warningOf } from '../suspect.js';
import { type Fault, type PlanRule, stepRule } from '../unrolled/visits.js';

type Flags = NonNullable<ActionStep['flags']>;

interface Weakness extends Omit<Fault, 'place' | 'message' | 'edits'> {
  readonly isIn: (flags: Flags) => boolean;
  /** The field of the step that has it. */
  readonly field: string;
  readonly message?: string;
  readonly corrected: (flags: Flags) => Flags;
}

/** In seconds (https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination). */
export const DEFAULT_GRACE_PERIOD = 30;

const isBetween = (value: number | undefined, least: number, most: number): boolean =>
  value !== undefined && value >= least && value <= most;

const WEAKNESSES: readonly Weakness[] = [
  {
    rule: DRAIN_REFUSED,
    isIn: ({ ignoreDaemonsets, podSelector }) => ignoreDaemonsets !== true && podSelector === undefined,
    field: 'flags',
    message: `kubectl refuses this drain, because it needs ${DRAIN_FLAGS.daemonSets.text}`,
    fault: `needs ${DRAIN_FLAGS.daemonSets.text}`,
    repair: `use ${DRAIN_FLAGS.daemonSets.text}`,
    corrected: (flags) => ({ ...flags, ignoreDaemonsets: true }),
    ...errorOf('typical', 'the drain fails, and leaves its node cordoned'),
  },
  {
    rule: DRAIN_TIMEOUT,
    isIn: ({ timeout }) => isBetween(milliseconds(String(timeout)), 1, DEFAULT_GRACE_PERIOD * 1000),
    field: 'flags/timeout',
    fault: 'gives up within the default termination grace period of a pod',
    repair: 'raise the timeout above the longest grace period',
    corrected: (flags) => ({ ...flags, timeout: '15m' }),
    ...warningOf('typical', 'the drain can fail, and leave its node cordoned'),
  },
  {
    rule: IGNORES_BUDGETS,
    isIn: ({ disableEviction }) => disableEviction === true,
    field: 'flags/disableEviction',
    fault: 'bypasses PodDisruptionBudgets',
    repair: 'remove --disable-eviction',
    option: { remove: '--disable-eviction' },
    corrected: (flags) => omit(flags, ['disableEviction']),
    ...warningOf('typical', 'all replicas of an application can be down together'),
  },
  {
    rule: GRACE_CUT_SHORT,
    isIn: ({ gracePeriod }) => typeof gracePeriod === 'number' && gracePeriod >= 0,
    field: 'flags/gracePeriod',
    fault: 'cuts the termination of pods short',
    repair: 'remove --grace-period',
    option: { remove: '--grace-period', hasValue: true },
    corrected: (flags) => omit(flags, ['gracePeriod']),
    ...warningOf('typical', 'pods can be killed while they write data or finish requests'),
  },
];

function faultOf({ isIn, field, corrected, ...fault }: Weakness, step: ActionStep): Fault | undefined {
  if (!step.flags || !isIn(step.flags)) return undefined;
  const isLongEnough = fault.rule === GRACE_CUT_SHORT && Number(step.flags['gracePeriod']) >= DEFAULT_GRACE_PERIOD;
  return {
    message: `this drain ${fault.fault}`,
    ...fault,
    ...(isLongEnough && { reach: 'some' }),
    place: placeOf(step, field),
    edits: [[step.id, (own) => [{ ...own, flags: corrected(own.flags ?? {}) }]]],
  };
}

export const faultsOfDrain = (step: ActionStep): Fault[] => WEAKNESSES.flatMap((weakness) => faultOf(weakness, step) ?? []);

/** A drain can have all of them. */
export const DRAIN_OPTIONS: readonly PlanRule[] = WEAKNESSES.map((weakness) =>
  stepRule(({ work: { step } }) => (step.action === 'drain' && !step.unwritten ? faultOf(weakness, step) : undefined)),
);
