/** Put back, for a stopped service or a disabled member of a load balancer. It is back before the work on the next host. */
import { type NodeEffect, type Procedure, type StepPart, stepsIn } from '../../../model/procedure.js';
import { keyOfNodes, type Nodes, numberOf, withNode } from '../nodes.js';
import type { Outcome } from '../outcomes.js';
import { type Event, followPaths, type Scope } from '../paths.js';

interface Held {
  readonly step?: StepPart;
  readonly job?: Scope['job'];
  /** The latest work on the host since then. */
  readonly work?: StepPart;
  /** The procedure has turned to another host. */
  readonly isOvertaken?: true;
}

const NO_WORK: readonly NodeEffect[] = ['cordon', 'drain', 'other'];
const RETIRING: readonly NodeEffect[] = ['shutdown', 'retire'];

const isOnHostOf = (step: StepPart, held: StepPart): boolean => step.nodes?.includes(held.node!) === true;

const releases = ({ provides = [] }: StepPart, { hold, node: host }: StepPart): boolean =>
  provides.some(({ name, node = host }) => node === host && hold!.endedBy.includes(name));

const overtakes = (step: StepPart, { job }: Scope, held: Held): boolean =>
  step.nodes !== undefined && (step.disrupts === true || step.hold?.kind === held.step!.hold!.kind) && (!job || job !== held.job);

/** A member that is only disabled is a preparation, and a host that stays down is retired. */
const needsRelease = ({ step, work }: Held): boolean => (work ? !RETIRING.includes(work.effect) : step!.hold!.kind === 'service');

export function unreleasedHolds({ parts }: Procedure): Outcome[] {
  const outcomes: Outcome[] = [];

  function report(held: Held, fault: 'never-released' | 'released-late'): void {
    if (needsRelease(held)) outcomes.push({ property: 'put-back', fault, place: held.step!.at, step: held.step! });
  }

  /** Hosts that are held together and then worked on are one batch. Only a cluster can tell whether it can spare them. */
  function reportBatch(step: StepPart): void {
    if (step.disrupts) outcomes.push({ property: 'one-at-a-time', fault: 'concurrent', place: step.at, step, undecidedAt: step.at });
  }

  function afterStep(held: Held, step: StepPart, scope: Scope): Held {
    const isReleased = releases(step, held.step!);
    const isWork = isOnHostOf(step, held.step!) && !NO_WORK.includes(step.effect);
    if (held.isOvertaken && (isReleased || isWork)) {
      reportBatch(held.step!);
      if (isReleased) report(held, 'released-late');
      return {};
    }
    if (isReleased) return {};
    if (isWork) return { ...held, work: step };
    return !isOnHostOf(step, held.step!) && overtakes(step, scope, held) ? { ...held, isOvertaken: true } : held;
  }

  function after(holds: Nodes<Held>, event: Event): Nodes<Held> {
    if (event.kind === 'end') for (const held of holds.values()) report(held, 'never-released');
    if (event.kind !== 'step') return holds;
    const { part: step, scope } = event;
    const changed = [...holds].reduce((all, [key, held]) => withNode(all, key, afterStep(held, step, scope)), holds);
    return step.hold ? withNode(changed, String(numberOf(step)), { step, job: scope.job }) : changed;
  }

  if (stepsIn(parts).some(({ hold }) => hold)) followPaths<Nodes<Held>>(parts, { initial: new Map(), keyOf: keyOfNodes, after });
  return outcomes;
}
