/** Actions that start some time after their command has returned. */
import { awaitsStop } from '../../model/deadline.js';
import { milliseconds } from '../../model/duration.js';
import { mapLeaves } from './failures.js';
import { gatesOf, leavesOf } from './groups.js';
import type { RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';

const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };
const INSTANT: ReadonlySet<unknown> = new Set(['gate', 'cordon', 'uncordon', 'label', 'taint']);

/** The length of a wait; zero for any other step. */
export function secondsOf({ document: { action, duration } }: RunbookStep): number {
  const [, amount = 0, unit = 's'] = (action === 'wait' && /^([\d.]+)([smh])$/.exec(String(duration))) || [];
  return Number(amount) * UNIT_SECONDS[unit]!;
}

/** The actions of a command that runs unattended. The waits before an action become its delay. */
export function detached(steps: readonly RunbookStep[], initialDelay = 0): RunbookStep[] {
  let delay = initialDelay;
  return steps.flatMap((step): RunbookStep | [] => {
    delay += secondsOf(step);
    if (step.document.action === 'wait' || step.document.action === 'gate') return [];
    if (step.steps) return { ...step, steps: detached(step.steps, delay) };
    const { gate: _gate, wait: _wait, ...document } = step.document;
    return { ...step, document: { ...document, async: true }, delay: delay + (step.delay ?? 0) };
  });
}

const delayOf = (step: RunbookStep): number => leavesOf([step]).reduce((least, { delay = 0 }) => Math.min(least, delay), Infinity);

const isInstant = ({ action, duration }: StepDocument): boolean => INSTANT.has(action) || duration === '1s';

const passesAtOnce = (step: RunbookStep): boolean =>
  leavesOf([step]).every(({ document }) => isInstant(document) && !gatesOf(document).some(awaitsStop));

const waitFor = (step: RunbookStep, seconds: number): RunbookStep[] =>
  seconds > 0 ? [{ ...step, document: { ...step.document, duration: `${seconds}s` } }] : [];

/** The steps of a delayed command, when only `remaining` seconds of its delay are left. */
const withRemainingDelay = (step: RunbookStep, remaining: number): RunbookStep[] =>
  mapLeaves([step], (leaf) => {
    const { delay: _delay, ...document } = leaf.document;
    const delay = leaf.delay! - delayOf(step) + remaining;
    return { ...leaf, delay, document: delay > 0 ? { ...document, delay: `${delay}s` } : document };
  });

/** A wait for the stop that gives up before the action starts, and lets the plan go on, is only a pause. */
function asPauseIfFutile(step: RunbookStep, remaining: number): RunbookStep {
  const { action, continueAfter = '0', deadlines } = step.document;
  const limit = (milliseconds(continueAfter) ?? 0) / 1000;
  const isFutile = action === 'gate' && gatesOf(step.document).some(awaitsStop) && !deadlines && limit > 0 && limit < remaining;
  return isFutile ? { at: step.at, document: { action: 'wait', duration: `${limit}s` } } : step;
}

/**
 * Moves each delayed action behind the waits that pass before it starts, and drops the gates in between, which prove nothing.
 * It stays ahead of a wait for the host to stop, and of any step whose duration is not known here, and then keeps the rest of its delay.
 */
export function applyDelays(steps: readonly RunbookStep[]): RunbookStep[] {
  const result: RunbookStep[] = [];
  const pending: RunbookStep[] = [];
  let remaining = 0;
  const start = (left: number): RunbookStep[] => pending.splice(0).flatMap((step) => withRemainingDelay(step, left));
  for (const written of steps) {
    const step = pending.length > 0 ? asPauseIfFutile(written, remaining) : written;
    const [seconds, delay] = [secondsOf(step), delayOf(step)];
    if (delay > 0) {
      if (delay !== remaining) result.push(...start(remaining));
      pending.push(step);
      remaining = delay;
    } else if (pending.length > 0 && seconds >= remaining)
      result.push(...waitFor(step, remaining), ...start(0), ...waitFor(step, seconds - remaining));
    else {
      if (seconds === 0 && !passesAtOnce(step)) result.push(...start(remaining));
      if (pending.length === 0 || step.document.action !== 'gate') result.push(step);
      remaining -= seconds;
    }
  }
  return [...result, ...start(remaining)];
}
