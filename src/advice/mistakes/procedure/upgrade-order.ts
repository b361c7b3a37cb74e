/** The second table: the order of an upgrade (https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order). */
import { upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import { callsOf } from '../../../model/effects.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { WORK_FAILURE_IGNORED, WRONG_ORDER } from '../../../model/mistake-rules.js';
import { placeOf, samePlace } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { registered } from '../../../model/registry.js';
import { mapSequences } from '../../catalogue/fresh-checks.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import type { Restructure } from '../../catalogue/node-order.js';
import { errorOf, placeOfHosts, warningOf } from '../suspect.js';
import type { Fault, Stage, Visit } from './stage.js';
import { hasServer, isOnOtherNodes, isServer, type Procedure, sharesNode, stretchBefore, stretchFrom, type Turn } from './turns.js';
import { unreadStep } from './unread-lines.js';

const SERVER_COMPONENTS: readonly unknown[] = ['control-plane', 'kube-apiserver', 'kubernetes'];

function upgradesServer(procedure: Procedure, turn: Turn): boolean {
  const { action, component } = turn.step;
  if (action !== 'upgrade') return false;
  const isOfWholeNode = component === undefined || distributionOn(component) !== undefined;
  return SERVER_COMPONENTS.includes(component) || (isOfWholeNode && hasServer(procedure, turn));
}

/** Moves the work on control-plane nodes, up to their last upgrade, ahead of the work on the first upgraded worker. */
function serversFirst(procedure: Procedure, early: Turn, late: Turn): Restructure {
  const { inventory, turns } = procedure;
  const topOf = ({ groups, step }: Turn): string => (groups[0] ?? step).id;
  if (topOf(early) === topOf(late)) {
    const sorted = (names: readonly string[]): string[] =>
      names.toSorted((a, b) => Number(isServer(inventory, b)) - Number(isServer(inventory, a)));
    return (steps) =>
      steps.map((step) =>
        step.id === topOf(early) && 'nodes' in step && step.nodes
          ? { ...step, nodes: { names: sorted(nodeNames(inventory, step.nodes)) } }
          : step,
      );
  }
  const before = turns.slice(0, early.index);
  const start = before.findLastIndex((turn) => isOnOtherNodes(turn, early)) + 1;
  const first = turns.findIndex((turn, index) => index >= start && sharesNode(turn, early));
  const end = late.index + stretchFrom(procedure, late, (turn) => turn.nodes.length > 0 && !hasServer(procedure, turn)).stretch.length;
  const moved = new Set<string>();
  let isOfServer = false;
  for (const turn of turns.slice(first, end)) {
    // A backup stays ahead of the upgrade that it protects.
    if (turn.nodes.length > 0 || upgradesServer(procedure, turn))
      isOfServer = hasServer(procedure, turn) || upgradesServer(procedure, turn);
    const isMoved = hasServer(procedure, early) ? upgradesServer(procedure, turn) : isOfServer;
    if (isMoved || turn.step.action === 'backup') moved.add(topOf(turn));
  }
  return (steps) => {
    const index = Math.max(
      0,
      steps.findIndex(({ id }) => id === topOf(turns[first]!)),
    );
    const later = steps.slice(index);
    return [...steps.slice(0, index), ...later.filter(({ id }) => moved.has(id)), ...later.filter(({ id }) => !moved.has(id))];
  };
}

/** On a control-plane node, the kubelet follows that node's own API server. */
const afterOwnServer =
  (early: Turn, late: Turn): Restructure =>
  (steps) =>
    mapSequences(steps, (sequence) => {
      const own = sequence.find(({ id }) => id === early.step.id);
      const server = sequence.findLast((other) => actionsOf([other]).some(({ id }) => id === late.step.id));
      return own && server ? sequence.flatMap((other) => (other === own ? [] : other === server ? [server, own] : other)) : sequence;
    });

const NEWER = errorOf('typical', 'a kubelet is newer than an API server, which Kubernetes does not support');

const isOfServers = ({ inventory, work }: Visit): boolean => work.nodes.every((node) => isServer(inventory, node));

const upgradeTurns = memoize((turns: readonly Turn[]) =>
  turns.filter(({ step }) => step.action === 'upgrade' && step.component !== 'kubelet'),
);

const minorOf = (version: string): string => version.replace(/^v?(\d+\.\d+).*/, '$1');

/** Those to the version of the work. A plan may go through several versions. */
function serverUpgrades(visit: Visit): Turn[] {
  const { to } = visit.work.step;
  const all = upgradeTurns(visit.turns).filter((turn) => upgradesServer(visit, turn));
  return all.filter(({ step }) => to === undefined || step.to === undefined || minorOf(step.to) === minorOf(to));
}

/** The last upgrade that must precede the work: that of the node's own API server, or else of the last one. */
function lastServerUpgrade(visit: Visit): Turn[] {
  const all = serverUpgrades(visit);
  const own = all.filter((turn) => turn.nodes.length === 0 || sharesNode(turn, visit.work));
  const isInOwnTurn = own.every(({ index, groups }) => index < visit.work.index || groups[0] === visit.work.groups[0]);
  const relevant = isOfServers(visit) && isInOwnTurn ? own : all;
  const isFirstOnItsNodes = (turn: Turn): boolean => relevant.find((other) => other === turn || sharesNode(other, turn)) === turn;
  return relevant.filter(isFirstOnItsNodes).slice(-1);
}

/** Whether the line of the work takes that server too, ahead of its upgrade. No other order of the hosts then repairs it. */
function includesServer(late: Turn, { turnsOn, work }: Visit): boolean {
  const isInSameLoop = work.groups.length > 0 && work.groups[0] === late.groups[0];
  return !isInSameLoop && turnsOn(late.nodes[0] ?? '').some(({ step, index }) => index < late.index && samePlace(step.at, work.step.at));
}

function tooLate(late: Turn, visit: Visit): Fault {
  const { work } = visit;
  const isInOneTurn = isOfServers(visit) && work.groups[0] === late.groups[0];
  if (isInOneTurn || (!isOfServers(visit) && includesServer(late, visit))) {
    const fault = "upgrades the kubelet before its node's API server";
    const words = { message: `this step ${fault}`, fault, repair: 'upgrade the API server first' };
    const restructure = isInOneTurn ? afterOwnServer(work, late) : serversFirst(visit, work, late);
    return { rule: WRONG_ORDER, place: placeOf(work.step, 'action'), ...words, restructure, ...NEWER };
  }
  const fault = `upgrades ${isOfServers(visit) ? 'kubelets' : 'workers'} before the control plane`;
  const words = { message: `this ${fault}`, fault, repair: 'upgrade the control-plane nodes first' };
  return { rule: WRONG_ORDER, place: placeOfHosts(visit, work), ...words, restructure: serversFirst(visit, work, late), ...NEWER };
}

const upgradesNode = (visit: Visit): boolean =>
  (upgradesKubelet(visit.work.step) || (visit.work.step.action === 'upgrade' && visit.work.step.component === 'kube-proxy')) &&
  !upgradesServer(visit, visit.work);

/** After the upgrade of one server, a line for all nodes is late only for further servers, which the file does not show. */
function isOnlyOfInventedServer(late: Turn, visit: Visit): boolean {
  const isOfLine = ({ step }: Turn): boolean => samePlace(step.at, late.step.at);
  const isForAllNodes = visit.turns.some((turn) => isOfLine(turn) && turn.nodes.some((node) => !isServer(visit.inventory, node)));
  const followsServer = serverUpgrades(visit).some((turn) => turn.index < visit.work.index && !isOfLine(turn));
  return late.nodes.every(namesInventedObject) && isForAllNodes && followsServer;
}

export const SERVERS_FIRST: Stage<{ readonly nodes: readonly []; readonly turn: Turn }> = {
  isNeeded: upgradesNode,
  attempts: (visit) => lastServerUpgrade(visit).map((turn) => ({ nodes: [], turn })),
  isInPlace: ({ turn }, { work }) => turn.index < work.index,
  misplaced: ({ turn }, visit) => ({ ...tooLate(turn, visit), ...(isOnlyOfInventedServer(turn, visit) && { reach: 'some' }) }),
};

function withServerUpgrade({ step, groups }: Turn): Restructure {
  const first = groups[0] ?? step;
  const upgrade = insertedStep(step, {
    id: 'upgrade-control-plane',
    action: 'upgrade',
    component: 'control-plane',
    to: step.to!,
    nodes: { names: [], role: 'control-plane' },
    batch: 1,
    gates: ['apiserver-ready', 'etcd-healthy'],
    unwritten: true,
  });
  return (steps) =>
    steps.some(({ id }) => id === upgrade.id) ? steps : steps.flatMap((other) => (other.id === first.id ? [upgrade, other] : other));
}

const serversOf = memoize((inventory: Visit['inventory']) => nodeNames(inventory, { names: [], role: 'control-plane' }));

function omittedServers(visit: Visit): string[] {
  const upgraded = serverUpgrades(visit);
  return serversOf(visit.inventory).filter((node) => !upgraded.some(({ nodes }) => nodes.length === 0 || nodes.includes(node)));
}

/** If the plan upgrades no API server, only a snapshot shows whether they have the version already. */
function serversOmitted(visit: Visit): Fault {
  const { turns, work } = visit;
  const last = serverUpgrades(visit).at(-1);
  const fault = last
    ? `leaves ${firstOf(omittedServers(visit), 3)} out of the control plane's upgrade`
    : 'upgrades kubelets before the control plane';
  return {
    rule: WRONG_ORDER,
    place: placeOfHosts(visit, last ?? work),
    message: last ? `this ${fault}` : 'this upgrades kubelets, although no step has upgraded the API servers',
    fault,
    repair: `upgrade all control-plane nodes to ${work.step.to} first`,
    unread: unreadStep(visit, [undefined, ...turns.slice(0, work.index)], (turn) => turn.nodes.length === 0 || hasServer(visit, turn)),
    restructure: withServerUpgrade(work),
    ...(last && !omittedServers(visit).some(namesInventedObject) ? NEWER : { reach: 'some' }),
  };
}

export const ALL_SERVERS: Stage<Turn> = {
  isNeeded: (visit) => upgradesNode(visit) && visit.work.step.to !== undefined && omittedServers(visit).length > 0,
  attempts: () => [],
  missing: serversOmitted,
};

const installerCalls = (step: ActionStep): { readonly applies: boolean }[] =>
  callsOf(step).flatMap(({ effect }) => (effect.kind === 'installer-upgrade' ? effect : []));

const runsInstaller = ({ step }: Turn): boolean => step.installer !== undefined || installerCalls(step).length > 0;

function onWorker({ inventory, work }: Visit): Fault | undefined {
  if (!work.nodes.some((node) => findNode(inventory, node) && !isServer(inventory, node))) return undefined;
  const { upgradeFirst, upgradeOthers } = platformOf(inventory)?.setupTool ?? registered('defaultPlatform').setupTool!;
  const fault = `runs ${upgradeFirst} on a worker`;
  return {
    rule: WRONG_ORDER,
    place: placeOf(work.step, 'command'),
    message: `this ${fault}, which lacks the files of a control-plane node`,
    fault,
    repair: `run ${upgradeOthers} on workers`,
    isSimulated: false,
    ...errorOf('any', 'the command fails, and the node is not upgraded'),
  };
}

export const APPLY_ON_SERVER: Stage<Turn> = {
  isNeeded: ({ work }) => installerCalls(work.step).some(({ applies }) => applies),
  attempts: ({ work }) => [work],
  tooWeak: (_, visit) => onWorker(visit),
};

function installerOmitted(visit: Visit): Fault {
  const { work } = visit;
  const { upgradeOthers } = platformOf(visit.inventory)!.setupTool!;
  const fault = `upgrades the kubelet of a node on which nothing runs ${upgradeOthers}`;
  return {
    rule: WRONG_ORDER,
    place: placeOf(work.step, 'to'),
    message: `this step ${fault}`,
    fault,
    repair: `run ${upgradeOthers} on the node first`,
    unread: unreadStep(visit, [undefined, ...visit.turnsOn(work.nodes[0]!).filter(({ index }) => index < work.index)]),
    isSimulated: false,
    ...(isOfServers(visit) ? NEWER : warningOf('typical', 'the new kubelet runs with the configuration of the old one')),
  };
}

const isKubeletPackage = ({ step, nodes }: Turn): boolean => step.action === 'upgrade' && step.component === 'kubelet' && nodes.length > 0;

/** The setup tool upgrades the static Pods of a node, and the configuration of its kubelet. With a snapshot, the versions are compared instead. */
export const INSTALLER_FIRST: Stage<Turn> = {
  isNeeded: ({ inventory, work }) =>
    inventory.assumed !== undefined && isKubeletPackage(work) && platformOf(inventory)?.setupTool !== undefined,
  attempts: ({ turnsOn, work }) => turnsOn(work.nodes[0]!).filter(runsInstaller),
  missing: installerOmitted,
};

/** The later start of a new kubelet on the node. Its package may have been installed, and have started it once, before the work. */
function kubeletStartAfter(visit: Visit): Turn | undefined {
  const { stretch } = stretchFrom(visit, visit.work);
  const isInstalled = stretchBefore(visit, visit.work).stretch.some(isKubeletPackage);
  const restarts = ({ step }: Turn): boolean => step.component === 'kubelet' && step.action === 'restart' && step.operation !== 'stop';
  return stretch.find(isKubeletPackage) ?? (isInstalled ? stretch.find(restarts) : undefined);
}

function ignoredFailure(visit: Visit): Fault {
  const { step } = visit.work;
  return {
    rule: WORK_FAILURE_IGNORED,
    place: placeOf(step, 'command'),
    message: `the kubelet is ${isKubeletPackage(kubeletStartAfter(visit)!) ? 'upgraded' : 'restarted'} even if this command fails`,
    fault: 'ignores a failed upgrade',
    repair: 'stop if the command fails',
    isSimulated: false,
    ...warningOf('any', 'a node that is only half upgraded gets pods again'),
  };
}

export const INSTALLER_FAILURE: Stage<Turn> = {
  isNeeded: (visit) => runsInstaller(visit.work) && kubeletStartAfter(visit) !== undefined,
  attempts: ({ work }) => [work],
  tooWeak: ({ step }, visit) => (step.onFailure === 'continue' ? ignoredFailure(visit) : undefined),
};
