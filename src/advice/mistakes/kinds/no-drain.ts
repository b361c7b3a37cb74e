/** A node stops with its pods: it has no drain, or a cordon, a dry run or a drain of another node in its place. */
import { stopsPods, upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { hasTrait } from '../../../model/actions.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { NO_DRAIN } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { DRAIN_FLAGS, insertedStep } from '../../catalogue/mitigation.js';
import { awaitingReboot, inLoopOfItsOwn } from '../../catalogue/recovery.js';
import type { MistakeRule, Situation, StepEdit, Suspect } from '../suspect.js';
import { isOnOtherNodes, sharesNode, type Turn } from '../turns.js';
import { omittedAfter, unreadStep } from '../unread-lines.js';

/** The rules of the findings that show pods on a node that stops, apart from the outages. */
const PODS_ON_NODE = /^(?:workload\/|outage\/pod-eviction$|upgrade\/kubelet-in-place$|node\/pods-killed-at-shutdown$)/;

function hitsPods({ findingsAt, impacts }: Situation, step: ActionStep): boolean {
  const isAtStep = (pointer: string): boolean => `${pointer}/`.startsWith(`${step.at.pointer}/`);
  const stopsPod = impacts.some(({ cause }) => cause.some(({ pod, place }) => pod !== undefined && isAtStep(place.pointer)));
  return stopsPod || findingsAt(step).some(({ rule }) => PODS_ON_NODE.test(rule));
}

const stopsKubelet = ({ action, operation, component }: ActionStep): boolean =>
  action === 'restart' && operation === 'stop' && component === 'kubelet';

/** A command that stops kube-apiserver may stop the kubelet for that. */
const mayStopKubelet = (step: ActionStep): boolean =>
  stopsKubelet(step) || (step.affects?.components ?? []).some((name) => name === 'kubelet' || name === 'kube-apiserver');

const needsDrain = (turn: Turn): boolean => !turn.step.pool && (stopsPods(turn) || stopsKubelet(turn.step) || upgradesKubelet(turn.step));

const targetOf = ({ nodes, affects }: ActionStep): Pick<ActionStep, 'nodes'> => {
  const target = nodes ?? (affects?.nodes?.length ? { names: affects.nodes } : undefined);
  return target ? { nodes: target } : {};
};

/** The work that follows a stop on its nodes. */
function workAfter(turns: readonly Turn[], index: number): Turn[] {
  const later = turns.slice(index + 1);
  const end = later.findIndex((turn) => isOnOtherNodes(turn, turns[index]!) && !hasTrait(turn.step.action, 'onlyWaits'));
  return later.slice(0, end < 0 ? undefined : end);
}

/** Drains before the stop, and uncordons after the node's work if the node returns and the plan does not. */
function drainingEdits({ turns }: Situation, index: number, flags: ActionStep['flags'] = DRAIN_FLAGS): StepEdit[] {
  const stop = turns[index]!;
  const drain = (step: ActionStep): Step =>
    insertedStep(step, { id: `drain-before-${step.id}`, action: 'drain', ...targetOf(step), flags, onFailure: 'stop' });
  const uncordon = (step: ActionStep): Step =>
    insertedStep(step, { id: `uncordon-after-${step.id}`, action: 'uncordon', ...targetOf(step) });
  const work = [stop, ...workAfter(turns, index).filter((turn) => sharesNode(turn, stop))];
  const last = work.findLast(({ step }) => needsDrain({ ...stop, step }) || step.action === 'start' || step.operation === 'start')!.step;
  // No pod terminates once the kubelet has stopped.
  const previous = turns[index - 1];
  const first = previous && sharesNode(previous, stop) && mayStopKubelet(previous.step) ? previous.step : stop.step;
  const staysAway = hasTrait(last.action, 'discardsHost') || last.action === 'shutdown';
  const needsUncordon = !staysAway && !work.some(({ step }) => step.action === 'uncordon');
  const drained = (step: ActionStep): Step[] => [drain(step), step];
  const reopened = (step: ActionStep): Step[] => [awaitingReboot(step), uncordon(step)];
  if (!needsUncordon) return [[first.id, (step) => inLoopOfItsOwn(step, drained)]];
  if (last === first) return [[first.id, (step) => inLoopOfItsOwn(step, (own) => [drain(own), ...reopened(own)])]];
  return [
    [first.id, drained],
    [last.id, reopened],
  ];
}

/** A program that drains a node runs elsewhere, and must be told which node. */
const mayDrain = ({ nodes, step: { command = '' } }: Turn, stop: Turn): boolean =>
  nodes.length === 0 && stop.nodes.some((node) => command.includes(node));

function faultOf({ step }: Turn): string {
  if (upgradesKubelet(step)) return 'upgrades the kubelet of a node that is not drained';
  return `${step.action === 'disconnect' ? 'disconnects' : 'stops'} a node that is not drained`;
}

/** `visit` has the last stop of other nodes, and the turns since then. */
function suspectAt(situation: Situation, index: number, visit: readonly (Turn | undefined)[], idleDrain: Turn | undefined): Suspect {
  const stop = situation.turns[index]!;
  const common = { rule: NO_DRAIN, step: stop.step, edits: drainingEdits(situation, index) };
  const dryRun = omittedAfter(situation, visit, 'dry-run');
  if (dryRun) {
    const message = 'this drain is a dry run, so the node stops with its pods';
    return {
      ...common,
      place: dryRun,
      message,
      fault: 'is only a dry run of the drain',
      repair: 'remove --dry-run',
      option: { remove: '--dry-run' },
      isEvident: stopsPods(stop) && !visit.some((turn) => turn?.step.action === 'drain'),
    };
  }
  if (idleDrain) {
    const { id, flags } = idleDrain.step;
    const fault = `drains ${firstOf(idleDrain.nodes, 2)} and not ${firstOf(stop.nodes, 2)}`;
    const edits: StepEdit[] = [[id, () => []], ...drainingEdits(situation, index, flags)];
    const place = placeOf(idleDrain.step, 'action');
    return {
      ...common,
      edits,
      place,
      message: `this command ${fault}, which then stops with its pods`,
      fault,
      repair: 'drain the node that stops',
    };
  }
  const unread = unreadStep(situation, visit, (turn) => mayDrain(turn, stop));
  const cordon = visit.findLast((turn) => turn?.step.action === 'cordon' && sharesNode(turn, stop));
  if (cordon) {
    const message = 'a cordon moves no pods, so the node stops with them';
    const edits: StepEdit[] = cordon.nodes.length === stop.nodes.length ? [[cordon.step.id, () => []], ...common.edits] : common.edits;
    const place = placeOf(cordon.step, 'action');
    return { ...common, edits, place, unread, message, fault: 'cordons the node and does not drain it', repair: 'drain the node instead' };
  }
  const fault = faultOf(stop);
  return { ...common, place: placeOf(stop.step, 'action'), unread, message: `this step ${fault}`, fault, repair: 'drain each node first' };
}

export const noDrain: MistakeRule = (situation) => {
  const { turns, inventory } = situation;
  const suspects: Suspect[] = [];
  /** A node needs no second drain for the rest of its work. An uncordon before its stop is another mistake. */
  const emptied = new Set<string>();
  let visit: (Turn | undefined)[] = [undefined];
  for (const [index, turn] of turns.entries()) {
    const { step, nodes } = turn;
    if (step.action === 'drain' || step.action === 'evict') for (const node of nodes) emptied.add(node);
    if (!needsDrain(turn)) {
      visit.push(turn);
      continue;
    }
    const isFull = nodes.some((node) => !emptied.has(node) && findNode(inventory, node));
    if (isFull && (hitsPods(situation, step) || omittedAfter(situation, visit, 'dry-run'))) {
      const isIdle = (other: Turn | undefined): boolean =>
        other?.step.action === 'drain' && !workAfter(turns, index - 1).some((one) => sharesNode(one, other));
      suspects.push(suspectAt(situation, index, visit, visit.slice(1).findLast(isIdle)));
      for (const node of nodes) emptied.add(node);
    }
    visit = [turn];
  }
  return suspects;
};
