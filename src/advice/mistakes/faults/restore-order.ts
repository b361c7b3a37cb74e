/**
 * The order of a restore of etcd: each member stops, gives up its data, and is restored
 * (https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster).
 */
import { hostStepOf } from '../../../input/runbooks/commands/idioms.js';
import { mayCover } from '../../../input/runbooks/footprints/datastore.js';
import { isDocker } from '../../../kubernetes/platforms/components.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import { type Call, callsOf, restoresEtcd, runsUnknownProgram } from '../../../model/effects.js';
import { changedPaths, type HostPart } from '../../../model/footprint.js';
import { etcdDataFolder } from '../../../model/inventory.js';
import { WRONG_ORDER } from '../../../model/mistake-rules.js';
import type { Hint } from '../../../model/outline.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { registered } from '../../../model/registry.js';
import { hasUnknown } from '../../../source/shell.js';
import { errorOf } from '../suspect.js';
import { removesMember } from './leave-etcd.js';
import { memoize } from '../../../model/memoize.js';
import type { Fact, Need, OrderFault } from '../../../model/procedure.js';
import type { Relations } from '../unrolled/procedure.js';
import type { Describe, Found } from './found.js';
import type { Visit } from '../unrolled/visits.js';
import type { Turn } from '../unrolled/turns.js';
import { hintedAfter } from '../unrolled/unread-lines.js';

const UNNAMED = '';

function hostsOf({ step, nodes }: Turn): readonly string[] {
  return nodes.length > 0 ? nodes : [callsOf(step).find(({ host }) => host !== undefined)?.host ?? UNNAMED];
}

/** The placeholders of a document for people do not show whether they stand for the same host. */
const isOpen = (name: string, { plan }: Visit): boolean =>
  name === UNNAMED || hasUnknown(name) || (plan.isProse === true && namesInventedObject(name));

const mayRunOn = (turn: Turn, host: string, visit: Visit): boolean =>
  isOpen(host, visit) || hostsOf(turn).some((own) => own === host || isOpen(own, visit));

/** The container of the member is stopped, or its manifest is replaced. The kubelet does the rest, if it runs. */
const endsContainer = ({ action, component, operation, async }: ActionStep): boolean =>
  action === 'restart' && component === 'etcd' && operation === undefined && async === true;

const startsMember = ({ step }: Turn): boolean =>
  step.action === 'restart' && step.component === 'etcd' && step.operation !== 'stop' && !endsContainer(step);

function isKubeletStopped(visit: Visit): boolean {
  const { turns, work } = visit;
  const isOfKubelet = (turn: Turn): boolean => turn.step.component === 'kubelet' && mayRunOn(turn, hostsOf(work)[0]!, visit);
  return turns.slice(0, work.index).findLast(isOfKubelet)?.step.operation === 'stop';
}

const leavesCluster = (step: ActionStep): boolean => step.action === 'remove' || removesMember(step);

function isStopCall(call: Call): boolean {
  const { component = 'etcd', operation } = call.effect.kind === 'manifests' ? call.effect : hostStepOf(call);
  return component === 'etcd' && operation === 'stop';
}

/** The containers of static Pods outlive the kubelet and containerd. While the kubelet runs, it starts a stopped one again. */
function stopsMember(step: ActionStep, visit: Visit): boolean {
  const { action, operation, component = '', stopsContainers, affects } = step;
  if (endsContainer(step)) return callsOf(step).every(({ edit }) => !edit) && isKubeletStopped(visit);
  if (action === 'restart') return operation === 'stop' && (component === 'etcd' || isDocker(component) || stopsContainers === true);
  const isDeclared = affects?.components?.includes('etcd') && !callsOf(step).some(({ effect }) => effect.kind === 'stop-containers');
  return isDeclared || leavesCluster(step) || callsOf(step).some(isStopCall);
}

const STOPPING: readonly HostPart[] = ['containers', 'processes', 'services', 'stopped services'];

function mayStopMember({ footprint = {}, staticPods = [] }: Call): boolean {
  const { changes = [] } = footprint;
  const stopping = changes.filter(({ part }) => STOPPING.includes(part));
  const isOfOthers = stopping.every(({ part }) => part.endsWith('services')) && !staticPods.includes('etcd');
  return !isOfOthers || changedPaths(footprint).some((path) => path.includes('/manifests'));
}

const deletedBy = (step: ActionStep): string[] => callsOf(step).flatMap(({ footprint }) => footprint?.deletes ?? []);

const discardsData = (step: ActionStep, { inventory }: Visit): boolean =>
  deletedBy(step).some((path) => mayCover(path, `${etcdDataFolder(inventory)}/member/wal`));

/** A new disk may be mounted there. */
function mayDiscardData({ footprint: { deletes = [], changes = [] } = {} }: Call): boolean {
  return deletes.some((path) => hasUnknown(path) || !path.startsWith('/')) || changes.some(({ part }) => part === 'storage');
}

/** A host on which the plan goes on to set up a control plane has no member yet. */
function isNewHost(visit: Visit, host: string): boolean {
  const { program } = registered('defaultPlatform').setupTool!;
  const setsUp = ({ step }: Turn): boolean =>
    step.action === 'add' || callsOf(step).some((call) => call.program === program && call.subcommand === 'init');
  return visit.turns.slice(visit.work.index).some((turn) => setsUp(turn) && mayRunOn(turn, host, visit));
}

/** A step that must precede the work on each of its hosts. */
interface Precaution {
  readonly fault: OrderFault;
  readonly isTaken: (step: ActionStep, visit: Visit) => boolean;
  readonly mayBeTaken: (call: Call) => boolean;
  readonly hint: Hint;
}

/** Text stands among the commands of a document, so an unknown command counts there only if its words are suspicious. */
function mayHide(step: ActionStep, { mayBeTaken }: Precaution, { plan }: Visit): boolean {
  const isSuspicious = ({ looksDisruptive, staticPods = [] }: Call): boolean => looksDisruptive || staticPods.includes('etcd');
  if (runsUnknownProgram(step)) return !plan.isProse || callsOf(step).some(isSuspicious);
  return step.action === 'run' && callsOf(step).some(mayBeTaken);
}

/** Undefined if the precaution is there in words. `unread` is a line that may be it. */
function lackOf(precaution: Precaution, visit: Visit, { outcome }: Found): { readonly unread: Place | undefined } | undefined {
  const { turns, work } = visit;
  const host = outcome.node ?? UNNAMED;
  const start = turns.slice(0, work.index).findLast(startsMember);
  const between = turns.slice(start ? start.index + 1 : 0, work.index);
  if (hintedAfter(visit, [start, ...between], 'words', precaution.hint)) return undefined;
  const unknown = between.findLast((turn) => mayRunOn(turn, host, visit) && mayHide(turn.step, precaution, visit));
  return { unread: unknown ? placeOf(unknown.step, 'command') : hintedAfter(visit, [start, ...between], 'unread', precaution.hint) };
}

const STOP: Precaution = { fault: 'member-still-runs', isTaken: stopsMember, mayBeTaken: mayStopMember, hint: 'stop' };

export const describeRunningMember: Describe = (visit, found) => {
  const lack = discardsData(visit.work.step, visit) ? lackOf(STOP, visit, found) : undefined;
  if (!lack) return undefined;
  const reason = isKubeletStopped(visit) ? ': stopping the kubelet does not stop static Pods' : '';
  const fault = 'removes the data of an etcd member that still runs';
  return {
    rule: WRONG_ORDER,
    place: placeOf(visit.work.step, 'command'),
    message: `this ${fault}${reason}`,
    fault,
    repair: 'stop the API servers and etcd first',
    answer: 'stops etcd',
    ...(!lack.unread && { alternative: 'To stop a static Pod, move its manifest away while the kubelet runs' }),
    unread: lack.unread,
    isSimulated: false,
    ...errorOf('any', 'the member goes on with its old data, and may crash'),
  };
};

const EMPTYING: Precaution = {
  fault: 'data-still-there',
  isTaken: (step, visit) =>
    discardsData(step, visit) || step.action === 'remove' || callsOf(step).some(({ effect }) => effect.kind === 'reset-node'),
  mayBeTaken: mayDiscardData,
  hint: 'delete',
};

export const describeOldData: Describe = (visit, found, all) => {
  const lack = lackOf(EMPTYING, visit, found);
  if (!lack) return undefined;
  const fault = 'restores etcd into a data directory that is not empty';
  const isRunning = !lack.unread && all.some((one) => one.outcome.fault === STOP.fault && lackOf(STOP, visit, one));
  return {
    rule: WRONG_ORDER,
    place: placeOf(visit.work.step, 'command'),
    message: `this ${fault}`,
    fault,
    repair: `${isRunning ? 'stop the API servers and etcd, and ' : ''}move the old data away first`,
    unread: lack.unread,
    isSimulated: false,
    ...errorOf('any', 'the command fails, and etcd keeps its old data'),
  };
};

/** `snapshot restore` refuses a data directory that has content (etcd-io/etcd `etcdutl/snapshot/v3_snapshot.go`, Restore). */
const restoresInPlace = ({ inventory, work }: Visit): boolean =>
  callsOf(work.step).some(
    ({ memberChange }) => memberChange?.kind === 'restore' && memberChange.dataFolder?.replace(/\/$/, '') === etcdDataFolder(inventory),
  );

const hasRestore = memoize((turns: readonly Turn[]): boolean => turns.some(({ step }) => restoresEtcd(step)));

function neededBy(visit: Visit): Precaution[] {
  if (restoresInPlace(visit)) return [STOP, EMPTYING];
  return discardsData(visit.work.step, visit) ? [STOP] : [];
}

/** A precaution lasts until the member of its host starts again. Each is named by the fault that it prevents. */
export const restoreRelations: Relations = (visit) => {
  const { turns, work } = visit;
  if (!hasRestore(turns)) return {};
  const nodeOf = (host: string): string | undefined => (isOpen(host, visit) ? undefined : host);
  const factsOf = ({ fault }: Precaution): Fact[] => hostsOf(work).map((host) => ({ name: fault, node: nodeOf(host) }));
  if (startsMember(work)) return { revokes: [STOP, EMPTYING].flatMap(factsOf) };
  const needsOf = ({ fault }: Precaution): Need[] =>
    hostsOf(work)
      .filter((host) => !isNewHost(visit, host))
      .map((host) => ({ facts: [fault], node: nodeOf(host), ifMissing: fault, ifLate: fault }));
  const taken = [STOP, EMPTYING].filter(({ isTaken }) => isTaken(work.step, visit));
  return { provides: taken.flatMap(factsOf), needs: neededBy(visit).flatMap(needsOf) };
};
