/**
 * Records where a run would stop, because a deadline expires or a call is refused. Whether that counts depends on the other runs, so the
 * simulation goes on, and also finds the harms that follow once the line is repaired.
 */
import { hasTrait } from '../../../model/actions.js';
import { type Deadline, deadlineOfAction, deadlineOfGate, type EarlyEnd } from '../../../model/deadline.js';
import { type Place, placeKey, placeOf } from '../../../model/place.js';
import type { ActionStep, Gate, Step } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { isRebootPending } from '../control-plane/old-processes.js';
import type { World } from '../engine/world.js';
import { outOfServiceAtEnd, type TakenOut } from '../observe/out-of-service.js';
import { afterDelay, awaitedAction, awaitedBy } from './awaited.js';
import { API_CALL, unconfirmedServer } from './api-calls.js';
import type { Batch } from './batches.js';

/** A stop in one run. */
export interface Stop extends Pick<EarlyEnd, 'cause' | 'place' | 'at' | 'expired'> {
  readonly step: ActionStep;
  readonly nodes: readonly string[];
  /** It rests on an estimate. */
  readonly isPossible?: true;
  /** How many executions have begun. */
  readonly begun: number;
  readonly outOfService: readonly TakenOut[];
}

interface Blocker {
  readonly step: Step;
  readonly gate: string;
  readonly since: number;
  readonly place: Place;
  readonly failed?: true;
}

interface EndedWait {
  readonly step: ActionStep;
  readonly gate: Gate;
  readonly batch: Batch;
  readonly deadline: Deadline;
  /** When the wait for that deadline began. */
  readonly since: number;
  /** How long it has also waited for an action to start. */
  readonly delay: number;
  /** The plan goes on although the gate does not hold. */
  readonly isUnmet: boolean;
}

export interface Stops {
  /** The first stop of each line. */
  readonly all: () => Stop[];
  readonly add: (stop: Omit<Stop, 'begun' | 'outOfService'>) => void;
  /** Call it when the plan begins to wait for hosts to stop. Returns how long their delayed actions still take to start. */
  readonly awaitDelayedActions: (batch: Batch) => number;
  /** Call it when the plan reaches a gate that has a deadline. */
  readonly beforeGate: (wait: Omit<EndedWait, 'isUnmet'>) => void;
  /** Call it when the plan gets past a gate that has a deadline. */
  readonly afterGate: (wait: EndedWait) => void;
  /** Call it when an action has begun, with the duration of one of its batches. */
  readonly afterBegin: (execution: TimelineStep, duration: number) => void;
  /** Call it with what keeps a run from its end. */
  readonly afterRun: (blocker: Blocker) => void;
}

const takesHostDown = ({ action }: ActionStep): boolean => hasTrait(action, 'bootsHost') || hasTrait(action, 'restartsProcess');

/** `executions` is the list to which the plan adds each action as it begins. */
export function createStops(world: World, executions: readonly TimelineStep[]): Stops {
  const stops = new Map<string, Stop>();

  const add: Stops['add'] = (stop) => {
    const key = `${stop.cause} ${placeKey(stop.place)}`;
    if (!stops.has(key)) stops.set(key, { ...stop, begun: executions.length, outOfService: outOfServiceAtEnd(world) });
  };

  /** The clock leaves out the delays. These times include those that the plan has waited for. */
  const delayedStarts = new Map<TimelineStep, number>();
  let awaitedDelays = 0;

  const awaitDelayedActions: Stops['awaitDelayedActions'] = (batch) => {
    const now = world.clock.now + awaitedDelays;
    const starts = [...delayedStarts].filter(([execution]) => batch.count === 0 || sharesNode(execution, batch));
    const delay = Math.max(0, ...starts.map(([, start]) => start - now));
    for (const [execution] of starts) delayedStarts.delete(execution);
    awaitedDelays += delay;
    return delay;
  };

  const placeOfDeadline = (step: ActionStep, { index }: Deadline): Place => placeOf(step, `deadlines/${index}`);

  const beforeGate: Stops['beforeGate'] = ({ step, gate, batch, deadline, since }) => {
    const unconfirmed = gate === 'apiserver-ready' && deadline.after === 0 ? unconfirmedServer(world, batch.hosts) : undefined;
    if (!unconfirmed) return;
    const expired = { deadline, awaited: unconfirmed.awaited };
    add({ cause: 'deadline', step, nodes: batch.names, place: placeOfDeadline(step, deadline), at: since, expired });
  };

  const afterGate: Stops['afterGate'] = ({ step, gate, batch, deadline, since, delay, isUnmet }) => {
    const { now } = world.clock;
    const at = since + Math.max(0, deadline.after - delay);
    const isLate = now + delay > since + deadline.after || isUnmet;
    if (!isLate && gate !== 'host-up') return;
    const running = executions.findLast((one) => one.to > at && takesHostDown(one.step) && (isLate || sharesNode(one, batch)));
    // Without a stated downtime, only the whole reboot bounds the time until the host answers.
    const mayAnswerLater = running !== undefined && running.step.downtime === undefined && !isRebootPending(world, running.id);
    if (!isLate && !mayAnswerLater) return;
    const awaited = afterDelay(
      awaitedBy(world, { step, gate, limit: deadline.after, lasted: now - since, running }),
      delay,
      deadline.after,
    );
    add({ cause: 'deadline', step, nodes: batch.names, place: placeOfDeadline(step, deadline), at, expired: { deadline, awaited } });
  };

  const afterBegin: Stops['afterBegin'] = (execution, duration) => {
    const { step, from, nodes } = execution;
    if (step.delay) delayedStarts.set(execution, from + awaitedDelays + step.delay);
    const deadline = deadlineOfAction(step);
    if (!deadline || step.async || step.action === 'run') return;
    const isReboot = step.action === 'reboot';
    if (deadline.after >= ((isReboot ? step.downtime?.likely : undefined) ?? duration)) return;
    const expired = { deadline, awaited: awaitedAction(world, { ...execution, to: from + duration }, isReboot) };
    add({ cause: 'deadline', step, nodes, place: placeOfDeadline(step, deadline), at: from + deadline.after, expired });
  };

  /** Without a failure or a deadline, the run does not stop but waits. */
  const afterRun: Stops['afterRun'] = ({ step, gate, since, place, failed }) => {
    if (step.kind !== 'action') return;
    const nodes = executions.at(-1)?.nodes ?? [];
    if (failed) return add({ cause: gate === API_CALL ? 'call' : 'failure', step, nodes, place, at: since });
    const unmet = step.gates.find((one) => (typeof one === 'string' ? one : one.command) === gate);
    const deadline = unmet && deadlineOfGate(step, unmet);
    if (deadline) add({ cause: 'gate', step, nodes, place: placeOfDeadline(step, deadline), at: since + deadline.after });
  };

  return { all: () => [...stops.values()], add, awaitDelayedActions, beforeGate, afterGate, afterBegin, afterRun };
}

const sharesNode = ({ nodes }: TimelineStep, { names }: Batch): boolean => nodes.some((node) => names.includes(node));
