/** The state of one node: serving, drained, changed, healthy, and serving again. */
import type { Place } from '../../model/place.js';
import { type CheckPart, mayUndo, type StepPart } from '../../model/procedure.js';
import { isKnownWork } from './work.js';

export interface NodeState {
  /** The drain, or else the cordon, that keeps it out of service. */
  readonly cordon?: StepPart | undefined;
  readonly drain?: 'done' | 'failed' | undefined;
  /** The latest work since it was taken. */
  readonly work?: StepPart | undefined;
  /** It is down or stopped, and no step has started it. */
  readonly isOff?: true | undefined;
  /** It has left the cluster after its drain. */
  readonly isRetired?: true | undefined;
  /** A step or a check has failed since it was taken, or last seen healthy. */
  readonly hasFailed?: true | undefined;
  /** A step since the drain or the work that may have done anything. */
  readonly unread?: StepPart | undefined;
  /** The last such step that may have undone its cordon. */
  readonly unreadUndo?: StepPart | undefined;
  /** A check of unknown meaning since then. */
  readonly unreadCheck?: CheckPart | undefined;
  /** The uncordon that has ended its drain, and whether no work had come between them. */
  readonly uncordon?: StepPart | undefined;
  readonly wasIdle?: true | undefined;
  /** The first step that has stopped its pods without a drain. */
  readonly undrainedStop?: StepPart | undefined;
  /** The uncordon that has followed the work at once. */
  readonly hastyUncordon?: StepPart | undefined;
  /** The work before its drain, as long as no other has followed. */
  readonly undrainedWork?: StepPart | undefined;
  /** The query that tells whether it is cordoned. */
  readonly cordonQuery?: CheckPart | undefined;
  /** A kubelet or a release that is installed, and not loaded. */
  readonly installed?: StepPart | undefined;
  /** The work from which no check has seen it return. */
  readonly unchecked?: StepPart | undefined;
  /** The pauses since that work, as a share of the time for which the Node keeps its old status. */
  readonly paused?: number | undefined;
  /** A check since that work which passes at once, one that has failed, and one that has watched another node. */
  readonly weakCheck?: CheckPart | undefined;
  readonly failedCheck?: CheckPart | undefined;
  readonly strayCheck?: CheckPart | undefined;
  /** What lets its work run beside that of other nodes. */
  readonly job?: Place | undefined;
}

/** A Node stays Ready for 40 s after its kubelet has stopped, and for 50 s since Kubernetes 1.32 (kubernetes#126287). Less is too short for both. */
const STALE_SECONDS = 40;

/** Whether the Node may still have the status from before its unchecked work. */
export const isStale = ({ paused = 1 }: NodeState): boolean => paused < 1;

const CHECKED = {
  unchecked: undefined,
  paused: undefined,
  weakCheck: undefined,
  failedCheck: undefined,
  strayCheck: undefined,
  hastyUncordon: undefined,
} as const;

export const withoutOpenCheck = (node: NodeState): NodeState => ({ ...node, ...CHECKED });

const loadsKubelet = ({ effect }: StepPart, { installed }: NodeState): boolean =>
  installed?.effect === 'install-kubelet' && (effect === 'restart-kubelet' || effect === 'start-service');

export const stopsHost = ({ effect }: StepPart): boolean => effect === 'reboot' || effect === 'shutdown';

/** Whether a step can stop the pods of its node. A restart of the kubelet leaves them running, unless it loads another version. */
export const stopsPods = (step: StepPart, node: NodeState): boolean =>
  stopsHost(step) || step.effect === 'unknown' || loadsKubelet(step, node);

/** Whether work can succeed although its node does not come back. */
function needsCheck(step: StepPart, node: NodeState): boolean {
  if (step.effect === 'unknown') return step.node !== undefined || step.looksDisruptive === true;
  if (step.effect === 'restart-service') return step.isAwaited === false;
  if (step.effect === 'restart-runtime') return node.drain !== undefined;
  return step.effect === 'reboot' || step.effect === 'boot' || loadsKubelet(step, node);
}

/** A procedure that reboots its own host ends there. */
const leavesOff = ({ effect, node }: StepPart): boolean =>
  effect === 'shutdown' || effect === 'stop-service' || (effect === 'reboot' && node === undefined);

function undrainedStopAfter(node: NodeState, step: StepPart): StepPart | undefined {
  const { drain, undrainedStop: earlier } = node;
  const isStop = !drain && step.effect !== 'unknown' && (stopsPods(step, node) || step.effect === 'stop-service');
  return isStop && (!earlier || (stopsHost(step) && !stopsHost(earlier))) ? step : earlier;
}

function afterWork(node: NodeState, step: StepPart, hasFailed: boolean): NodeState {
  const loads = step.effect !== 'stop-service' && step.effect !== 'change';
  const worked: NodeState = {
    ...node,
    work: step,
    wasIdle: undefined,
    undrainedWork: undefined,
    undrainedStop: step.nodes && undrainedStopAfter(node, step),
    isOff: leavesOff(step) || (step.effect === 'change' ? node.isOff : undefined),
    installed: loads ? undefined : node.installed,
    unread: undefined,
    unreadUndo: undefined,
    unreadCheck: undefined,
  };
  if (hasFailed || worked.isOff || step.needsNoCheck || !needsCheck(step, node)) return worked;
  const wasAway = step.isAwaited === true || step.effect === 'boot';
  return { ...worked, ...CHECKED, unchecked: step, paused: Number(wasAway) };
}

/** It is drained, and nothing has been done to it. At a prompt, a person may have done anything. */
export const isIdle = ({ drain, work, unread, unreadCheck }: NodeState): boolean =>
  drain === 'done' && !work && !unread && unreadCheck?.observes !== 'person';

function afterUncordon(before: NodeState, step: StepPart): NodeState {
  const { drain, unchecked, paused, weakCheck, failedCheck, strayCheck, unread, unreadCheck, undrainedWork, installed, job } = before;
  const wasIdle = (isIdle(before) && !undrainedWork) || undefined;
  const unloaded = drain === 'done' && !before.hasFailed && installed?.effect === 'install-kubelet' ? installed : undefined;
  const endsDrain = wasIdle ?? unloaded ?? (step.nodes !== undefined && drain !== undefined);
  const open = unchecked && { unchecked, paused, weakCheck, failedCheck, strayCheck, unread, unreadCheck };
  const isHasty = unchecked && drain && isStale(before) && !(weakCheck ?? failedCheck ?? unread ?? unreadCheck);
  return { ...open, uncordon: endsDrain ? step : undefined, wasIdle, hastyUncordon: isHasty ? step : undefined, installed: unloaded, job };
}

const afterUnread = (node: NodeState, step: StepPart): NodeState => ({
  ...node,
  unread: step,
  unreadUndo: node.cordon && mayUndo(step) ? step : node.unreadUndo,
});

/** `isWork`: the step is known work, or the author shows that it is the work. */
export function afterStep(before: NodeState, step: StepPart, hasFailed: boolean, isWork: boolean): NodeState {
  const node: NodeState = hasFailed && before.cordon ? { ...before, hasFailed } : before;
  switch (step.effect) {
    case 'cordon':
      return hasFailed ? node : { ...node, cordon: step.nodes && !node.drain ? step : (node.cordon ?? step) };
    case 'drain': {
      const drain = hasFailed && node.drain !== 'done' ? 'failed' : 'done';
      const cleared = { unread: undefined, unreadUndo: undefined, unreadCheck: undefined, uncordon: undefined, undrainedStop: undefined };
      // A step that is not followed may have moved pods ahead of the drain.
      const work = node.work?.effect === 'unread' ? undefined : node.work;
      const earlier = node.drain ? {} : { undrainedWork: node.undrainedStop ?? work, work: undefined };
      // The uncordon is owed to the drain that the work has followed.
      const cordon = step.nodes && node.drain === 'done' && work ? (node.cordon ?? step) : step;
      return { ...node, ...cleared, ...earlier, cordon, drain, hasFailed: hasFailed || undefined };
    }
    case 'evict':
      return { ...node, drain: 'done', uncordon: undefined };
    case 'uncordon':
      return afterUncordon(node, step);
    case 'retire':
      // The pods that a failed drain has left still run on the host.
      if (node.drain === 'failed') return node;
      return { job: node.job, isRetired: node.drain === 'done' || node.isRetired };
    case 'install-kubelet':
    case 'install-release':
      return { ...node, installed: hasFailed ? undefined : step, work: isWork ? step : node.work };
    case 'start-service':
      return node.isOff ? afterWork(node, step, hasFailed) : node;
    case 'boot':
      return afterWork(node, step, hasFailed);
    case 'unread':
      return { ...afterUnread(node, step), work: isWork ? step : node.work };
    case 'unknown':
      return isWork ? afterWork(node, step, hasFailed) : afterUnread(node, step);
    case 'change':
    case 'other':
    case 'reboot':
    case 'restart-kubelet':
    case 'restart-runtime':
    case 'restart-service':
    case 'shutdown':
    case 'stop-service':
      return isWork || isKnownWork(step) ? afterWork(node, step, hasFailed) : node;
  }
}

function afterPassing(node: NodeState, check: CheckPart): NodeState {
  switch (check.observes) {
    case 'renewed':
    case 'person':
      return withoutOpenCheck(node);
    case 'ready':
      return isStale(node) ? { ...node, weakCheck: node.weakCheck ?? check } : withoutOpenCheck(node);
    case 'nothing':
      return { ...node, weakCheck: node.weakCheck ?? check };
    case 'any-member':
    case 'cordon':
    case 'down':
    case 'host':
    case 'member':
    case 'old-value':
    case 'outcome':
    case 'unknown':
      // A step that returns when its host is back has already seen that host answer.
      return check.observes === 'host' && node.unchecked!.isAwaited ? node : { ...node, unreadCheck: check };
  }
}

const SHOWS_HEALTH: readonly CheckPart['observes'][] = ['ready', 'renewed'];

export function afterCheck(before: NodeState, check: CheckPart, hasFailed: boolean): NodeState {
  const { observes } = check;
  if (observes === 'outcome') return before.hasFailed || before.failedCheck ? { ...before, unreadCheck: check } : before;
  if (observes === 'person' && before.uncordon && !before.installed) return { ...before, uncordon: undefined };
  if (observes === 'cordon' && !before.cordon && !before.unchecked) return { ...before, cordonQuery: check };
  const isHealthy = !hasFailed && before.drain === 'done' && SHOWS_HEALTH.includes(observes);
  const node: NodeState = before.cordon ? { ...before, hasFailed: hasFailed || (isHealthy ? undefined : before.hasFailed) } : before;
  if (!node.unchecked) return node.cordon && !SHOWS_HEALTH.includes(observes) ? { ...node, unreadCheck: check } : node;
  // A wait for the node to go down has taken its time even if it fails.
  if (observes === 'down') return { ...node, paused: 1 };
  if (!hasFailed) return afterPassing(node, check);
  return { ...node, failedCheck: check };
}

/** A pause of unknown length is taken to be long enough, because its author has chosen it for this. */
export const afterPause = (node: NodeState, seconds = Infinity, staleSeconds = STALE_SECONDS): NodeState =>
  node.unchecked ? { ...node, paused: Math.min(node.paused! + seconds / staleSeconds, 1) } : node;

const WATCHES_NODE: readonly CheckPart['observes'][] = ['ready', 'renewed', 'down', 'host'];

/** After a resolved check of other nodes. */
export const afterOtherCheck = (node: NodeState, check: CheckPart): NodeState =>
  node.unchecked && WATCHES_NODE.includes(check.observes) ? { ...node, strayCheck: node.strayCheck ?? check } : node;
