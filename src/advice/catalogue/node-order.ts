/** The edits that finish the work on one node before the next begins. */
import { hasTrait } from '../../model/actions.js';
import { type ActionStep, actionsOf, type EachStep, type Step } from '../../model/plan.js';
import { mapSequences } from './fresh-checks.js';
import { mapSteps, withGates } from './recovery.js';

export type Restructure = (steps: readonly Step[]) => readonly Step[];

/** Runs the branches of a parallel step one after another. */
export const inOrder =
  ({ id }: Step): Restructure =>
  (steps) =>
    mapSteps(steps, (step) => (step.id === id && step.kind === 'parallel' ? { ...step, kind: 'sequence' } : step));

export const withBatchOfOne =
  ({ id }: Step): Restructure =>
  (steps) =>
    mapSteps(steps, (step) => (step.id === id && step.kind === 'each' ? { ...step, batch: 1 } : step));

const targetKey = (step: Step): string | undefined => ('nodes' in step && step.nodes ? JSON.stringify(step.nodes) : undefined);

/** A loop must have nothing of its own that dissolving it would lose. */
const isDissolvable = (step: Step): step is ActionStep | EachStep =>
  step.kind === 'action' ? step.action !== 'add' : step.kind === 'each' && !step.wait && step.steps.every(({ kind }) => kind === 'action');

/** The actions of a step or of a loop, for the node of another loop. */
export function workOf(step: ActionStep | EachStep): ActionStep[] {
  if (step.kind === 'each')
    return actionsOf(step.steps).map((inner, index, all) => (index === all.length - 1 ? withGates(inner, step.gates) : inner));
  const { nodes: _nodes, batch: _batch, maxUnavailable: _maxUnavailable, ...work } = step;
  return [work];
}

const isWait = (step: Step): boolean => step.kind === 'action' && hasTrait(step.action, 'onlyWaits');

const isNeutral = (step: Step): boolean =>
  step.kind === 'action' && !step.nodes && !hasTrait(step.action, 'evictsPods') && !hasTrait(step.action, 'restartsProcess');

/** The steps around `anchor` that have its nodes, with the steps without nodes between them, and the waits after them. */
function workAround(sequence: readonly Step[], anchor: Step): (ActionStep | EachStep)[] {
  const index = sequence.indexOf(anchor);
  const isOwn = (step: Step): boolean => targetKey(step) === targetKey(anchor);
  const isForeign = (step: Step): boolean => !isDissolvable(step) || !(isOwn(step) || isNeutral(step));
  const from = sequence.findLastIndex((step, position) => position < index && isForeign(step)) + 1;
  const to = sequence.findIndex((step, position) => position > index && isForeign(step));
  const near = sequence.slice(from, to < 0 ? undefined : to);
  const lastOwn = near.findLastIndex(isOwn);
  const end = near.findIndex((step, position) => position > lastOwn && !isWait(step));
  return near.slice(near.findIndex(isOwn), end < 0 ? undefined : end).filter(isDissolvable);
}

/** The work around a step becomes one loop. A step that is alone only needs a smaller batch. */
export const inLoop =
  ({ id }: Step): Restructure =>
  (steps) =>
    mapSequences(steps, (sequence) => {
      const anchor = sequence.find((step) => step.id === id);
      if (!anchor || !isDissolvable(anchor) || !anchor.nodes) return sequence;
      const work = workAround(sequence, anchor);
      const { at } = work[0]!;
      const start = sequence.indexOf(work[0]!);
      if (work.length === 1 && anchor.kind === 'action' && !anchor.maxUnavailable) return sequence.with(start, { ...anchor, batch: 1 });
      const loop: Step = {
        kind: 'each',
        id: `node-by-node-${id}`,
        at,
        gates: [],
        nodes: anchor.nodes,
        batch: 1,
        steps: work.flatMap(workOf),
      };
      return sequence.toSpliced(start, work.length, loop);
    });
