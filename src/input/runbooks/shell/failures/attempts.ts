/** Runs the commands that can fail, and lets one of them fail in a replay. */
import { milliseconds } from '../../../../model/duration.js';
import { canTimeOut, runsSetupTool, mapLeaves, timeoutSeconds, withSite, withTimeout, writesToApi } from '../../failures.js';
import { leavesOf } from '../../groups.js';
import { type Consequence, FAILURE, type FailureSite, type RunbookStep } from '../../runbook.js';
import type { State } from '../state.js';
import { addSteps } from '../steps.js';
import { signatureOf } from './comparison.js';
import { exitsOnError, isSupervised } from './errexit.js';
import { evidentConsequence } from './evident.js';
import { callPath } from './history.js';

/** The time that a failed action takes in a replay, so that retries soon reach their deadline. */
const FAILED_ACTION_SECONDS = 600;

/** The same for all executions of the current command through the same calls. `evident` is asked only at the first. */
export function siteOf(state: State, kind: string, evident: () => Consequence | undefined): FailureSite {
  const parts = [kind, exitsOnError(state), state.errorTrap?.at.start, state.at.file, state.at.start, ...callPath(state)];
  const { sites, fault } = state.session;
  return sites.getOrInsertComputed(parts.join(), () => ({ consequence: fault || state.isTentative ? undefined : evident() }));
}

/** Whether the latest event is the one that fails in this replay, or another attempt at it. */
export function isFaulty({ session: { fault }, history, failure }: State): boolean {
  if (failure && history && fault?.spreadsTo?.(history)) return true;
  if (!fault || !history || history.site !== fault.event.site) return false;
  if (!failure) return history.position === fault.event.position;
  return !failure.isOver && history.iteration === fault.event.iteration && signatureOf(history) === signatureOf(fault.event);
}

/** Notes that the latest event has failed after some seconds. */
export function noteFailure(state: State, seconds: number): void {
  const { attempts = 0, since = state.seconds, hasUnknownLength = false } = state.failure ?? {};
  state.seconds += seconds;
  state.failure = { attempts: attempts + 1, lastAttempt: state.history!, since, seconds: state.seconds - since, hasUnknownLength };
}

/** Zero stands for an unknown limit, and as the value of `--timeout` for none. */
function withDrainTimeout(step: RunbookStep, seconds: number): RunbookStep {
  const { document } = step;
  const own = milliseconds(String(document.flags?.['timeout'] ?? '')) || Infinity;
  if (seconds === 0 || own <= seconds * 1000) return step;
  return { ...step, document: { ...document, flags: { ...document.flags, timeout: `${seconds}s` } } };
}

/** Gives a gate or a drain the limit of the `timeout` around it, if that comes first. */
export function withinTimeLimit({ timeLimit }: State, step: RunbookStep): RunbookStep {
  if (!timeLimit) return step;
  if (step.document.action === 'drain') return withDrainTimeout(step, Math.ceil(timeLimit.seconds));
  const isLonger = canTimeOut(step) ? timeoutSeconds(step) > timeLimit.seconds : typeof step.document.gate === 'string';
  return isLonger && !writesToApi(step.document) ? withTimeout(step, `${Math.ceil(timeLimit.seconds)}s`) : step;
}

/** Adds the steps of the current command. False if it fails. */
export function attemptSteps(state: State, given: readonly RunbookStep[]): boolean {
  const steps = mapLeaves(given, (step) => withinTimeLimit(state, step));
  const leaves = leavesOf(steps);
  // In a playbook, the play decides whether the kubelet follows a failure of the setup tool.
  const hasOwnKubelet = leaves.some(({ document }) => document.component === 'kubelet');
  const isOpenSetup = (step: RunbookStep): boolean => !(step[FAILURE]?.isSettled && hasOwnKubelet) && runsSetupTool(step.document);
  const canFail = (step: RunbookStep): boolean =>
    canTimeOut(step) || (!isSupervised(state) && (writesToApi(step.document) || isOpenSetup(step)));
  const first = leaves.find(canFail);
  if (!first) {
    addSteps(state, steps);
    return true;
  }
  // A playbook has handled the failure of its own drain, so it matters what exactly follows the playbook.
  const isHandled = leaves.some(({ document }) => document.action === 'drain' && document.onFailure !== undefined);
  const site = siteOf(state, String(first.document.action), () => (isHandled ? undefined : evidentConsequence(state)));
  const linked = mapLeaves(steps, (step) => (canFail(step) ? withSite(step, site) : step));
  addSteps(state, linked, site);
  if (!isFaulty(state)) return true;
  noteFailure(state, canTimeOut(first) ? timeoutSeconds(first) : FAILED_ACTION_SECONDS);
  return false;
}
