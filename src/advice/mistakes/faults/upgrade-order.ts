/** In order: the API servers are upgraded before the kubelets (https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order). */
import { upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { distributionOn } from '../../../kubernetes/platforms/components.js';
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import { firstOf } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { WRONG_ORDER } from '../../../model/mistake-rules.js';
import { placeOf, samePlace } from '../../../model/place.js';
import { actionsOf } from '../../../model/plan.js';
import { mapSequences } from '../../catalogue/fresh-checks.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import type { Restructure } from '../../catalogue/node-order.js';
import { errorOf, placeOfHosts } from '../suspect.js';
import type { Need } from '../../../model/procedure.js';
import type { Relations } from '../unrolled/procedure.js';
import { type Describe, factsOn } from './found.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import { hasServer, isOnOtherNodes, isServer, type UnrolledPlan, sharesNode, stretchFrom, type Turn } from '../unrolled/turns.js';
import { unreadStep } from '../unrolled/unread-lines.js';

const SERVER_COMPONENTS: readonly unknown[] = ['control-plane', 'kube-apiserver', 'kubernetes'];

function upgradesServer(procedure: UnrolledPlan, turn: Turn): boolean {
  const { action, component } = turn.step;
  if (action !== 'upgrade') return false;
  const isOfWholeNode = component === undefined || distributionOn(component) !== undefined;
  return SERVER_COMPONENTS.includes(component) || (isOfWholeNode && hasServer(procedure, turn));
}

/** Moves the work on control-plane nodes, up to their last upgrade, ahead of the work on the first upgraded worker. */
function serversFirst(procedure: UnrolledPlan, early: Turn, late: Turn): Restructure {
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

export const NEWER = errorOf('typical', 'a kubelet is newer than an API server, which Kubernetes does not support');

export const isOfServers = ({ inventory, work }: Visit): boolean => work.nodes.every((node) => isServer(inventory, node));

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

/** Whether the line of the work takes that server too, ahead of its upgrade. No other order of the hosts then repairs it. */
function includesServer(late: Turn, { turnsOn, work }: Visit): boolean {
  const isInSameLoop = work.groups.length > 0 && work.groups[0] === late.groups[0];
  return !isInSameLoop && turnsOn(late.nodes[0] ?? '').some(({ step, index }) => index < late.index && samePlace(step.at, work.step.at));
}

function tooLate(late: Turn, visit: Visit): Fault {
  const { work } = visit;
  const isInOneTurn = isOfServers(visit) && work.groups[0] === late.groups[0];
  if (isInOneTurn || includesServer(late, visit)) {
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

/** The repair moves the last of the late upgrades. */
export const describeEarlyKubelet: Describe = (visit, found, all) => {
  const late = all.filter(({ outcome }) => outcome.fault === found.outcome.fault).at(-1)!.other!;
  return { ...tooLate(late, visit), ...(isOnlyOfInventedServer(late, visit) && { reach: 'some' }) };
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

/** If the plan upgrades no API server, only a snapshot shows whether they have the version already. */
export const describeOmittedServers: Describe = (visit, _, all) => {
  const omitted = all.flatMap(({ outcome: { fault, node } }) => (fault === 'server-omitted' ? node! : []));
  const { turns, work } = visit;
  const last = serverUpgrades(visit).at(-1);
  const fault = last ? `leaves ${firstOf(omitted, 3)} out of the control plane's upgrade` : 'upgrades kubelets before the control plane';
  return {
    rule: WRONG_ORDER,
    place: placeOfHosts(visit, last ?? work),
    message: last ? `this ${fault}` : 'this upgrades kubelets, although no step has upgraded the API servers',
    fault,
    repair: `upgrade all control-plane nodes to ${work.step.to} first`,
    unread: unreadStep(visit, [undefined, ...turns.slice(0, work.index)], (turn) => turn.nodes.length === 0 || hasServer(visit, turn)),
    restructure: withServerUpgrade(work),
    ...(last && !omitted.some(namesInventedObject) ? NEWER : { reach: 'some' }),
  };
};

const ANY_VERSION = 'API server';
const UNKNOWN_VERSION = 'API server of an unknown version';
const upgradeTo = (version: string | undefined): string => (version === undefined ? UNKNOWN_VERSION : `API server ${minorOf(version)}`);

/** The kubelet of a control-plane node need only follow that node's own API server. */
function neededServers(visit: Visit): Need[] {
  const { inventory, work } = visit;
  const { to } = work.step;
  const facts = to === undefined ? [ANY_VERSION] : [upgradeTo(to), UNKNOWN_VERSION];
  const mustPrecede = (node: string): boolean => !isOfServers(visit) || work.nodes.includes(node);
  const needOn = (node: string): Need => ({
    facts,
    node,
    ...(mustPrecede(node) && { ifLate: 'kubelet-before-server' }),
    ...(to !== undefined && { ifMissing: 'server-omitted' }),
  });
  const servers = serversOf(inventory);
  // An upgrade that names no version follows the one that does, on whichever node that runs.
  const first: Need = { facts: to === undefined || servers.length === 0 ? facts : [upgradeTo(to)], ifLate: 'kubelet-before-server' };
  return [...servers.map(needOn), first];
}

export const upgradeRelations: Relations = (visit, nodes) => {
  const { work } = visit;
  if (upgradesServer(visit, work)) return { provides: [ANY_VERSION, upgradeTo(work.step.to)].flatMap((name) => factsOn(name, nodes)) };
  return upgradesNode(visit) ? { needs: neededServers(visit) } : {};
};
