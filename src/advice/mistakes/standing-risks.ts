/** A standing risk is a harm that a careful drain of the same nodes has too, for the same target and at the same size. */
import { stopsPods } from '../../engine/judge/facts/drain-protection.js';
import { namesOfPart } from '../../model/node-set.js';
import { findNode } from '../../model/inventory.js';
import type { ActionStep, Pair, Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { DRAIN_FLAGS, insertedStep } from '../catalogue/mitigation.js';
import type { Linted } from '../mitigations/rechecked.js';
import { type Effect, exceedsThatOf } from './harms.js';

/** In milliseconds. A pod that cannot start again must not keep the careful drain from the other nodes. The project's own limit. */
const POD_TIMEOUT = 600_000;

/** Whether the owner of a workload has the harm. For DNS, that is an outage which the start of a new pod can explain. */
export const hasOwner = ({ harm, finding }: Effect): boolean =>
  harm
    ? harm.target.includes('/') || (harm.kind === 'dns-resolution' && (harm.lasts ?? Infinity) <= POD_TIMEOUT)
    : finding.meaning === 'harm' && finding.targets !== undefined && !finding.rule.startsWith('drain/');

/** Drains each node that the plan drains or stops, one at a time. Undefined if there is none. */
export function carefulDrain({ plan, inventory }: Pair, { steps }: Timeline): Plan | undefined {
  const disruptions = steps.filter((execution) => execution.action === 'drain' || stopsPods(execution));
  const all = disruptions.flatMap(({ parts }) => parts.flatMap(namesOfPart));
  const names = [...new Set(all)].filter((name) => findNode(inventory, name));
  if (names.length === 0) return undefined;
  const step = (id: string, fields: Omit<ActionStep, 'kind' | 'at' | 'gates' | 'id'> & Partial<Pick<ActionStep, 'gates'>>): ActionStep =>
    insertedStep(disruptions[0]!.step, { id: `careful-${id}`, ...fields });
  const drain = step('drain', { action: 'drain', flags: DRAIN_FLAGS, onFailure: 'stop' });
  const staysDrained = names.length === 1 && !steps.some(({ action }) => action === 'uncordon');
  const recovery = [
    step('uncordon', { action: 'uncordon' }),
    step('gate', { action: 'gate', gates: ['pods-ready'], continueAfter: POD_TIMEOUT }),
  ];
  const loop = { kind: 'each', id: 'careful', at: drain.at, gates: [], nodes: { names }, batch: 1 } as const;
  const { kind, name, at } = plan;
  return { kind, name, at, inventory: [], steps: [{ ...loop, steps: staysDrained ? [drain] : [drain, ...recovery] }] };
}

/** `careful` is the lint of `carefulDrain`. */
export const isStanding = (effect: Effect, careful: Linted | undefined): boolean =>
  careful !== undefined && hasOwner(effect) && !exceedsThatOf(effect, careful);
