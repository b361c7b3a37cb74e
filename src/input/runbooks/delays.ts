/** Actions that start some time after their command has returned. */
import { gatesOf, leavesOf } from './groups.js';
import type { RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';

const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600 };
const AWAITS_STOP: ReadonlySet<unknown> = new Set(['host-down', 'node-not-ready', 'node-rebooted']);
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
  leavesOf([step]).every(({ document }) => isInstant(document) && !gatesOf(document).some((gate) => AWAITS_STOP.has(gate)));

const waitFor = (step: RunbookStep, seconds: number): RunbookStep[] =>
  seconds > 0 ? [{ ...step, document: { ...step.document, duration: `${seconds}s` } }] : [];

/**
 * Moves each delayed action behind the waits that pass before it starts, and drops the gates in between, which prove nothing.
 * It stays ahead of a wait for the host to stop, and of any step whose duration is not known here.
 */
export function applyDelays(steps: readonly RunbookStep[]): RunbookStep[] {
  const result: RunbookStep[] = [];
  const pending: RunbookStep[] = [];
  let remaining = 0;
  for (const step of steps) {
    const [seconds, delay] = [secondsOf(step), delayOf(step)];
    if (delay > 0) {
      if (delay !== remaining) result.push(...pending.splice(0));
      pending.push(step);
      remaining = delay;
    } else if (pending.length > 0 && seconds >= remaining)
      result.push(...waitFor(step, remaining), ...pending.splice(0), ...waitFor(step, seconds - remaining));
    else {
      if (seconds === 0 && !passesAtOnce(step)) result.push(...pending.splice(0));
      if (pending.length === 0 || step.document.action !== 'gate') result.push(step);
      remaining -= seconds;
    }
  }
  return [...result, ...pending];
}
