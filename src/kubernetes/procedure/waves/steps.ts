/** The steps that `waves --next` prints for `maintain.sh` and `maintain.yml`. `maintenance/waves/wave-steps.ts` has the plan that simulates them. */
import type { Command } from '../../platforms/command.js';
import { platformOf } from '../../platforms/detect.js';
import { type Inventory, isControlPlane, namesOfNode, workloadPath } from '../../../model/inventory.js';
import type { WaveStep } from '../../../model/maintenance.js';
import type { Gate } from '../../../model/plan.js';
import type { Site } from '../../../model/site.js';
import { countParts, type NodeMaintenance, remembersContainers, stopsHost, type Work, type WorkCommand } from '../../../model/work.js';
import { stopApiServer } from '../api-server.js';
import { commandsOfGate } from '../gates.js';
import { hasSsh, rebootCommand, STEADY_BOOT_ID } from '../hosts.js';
import { platformCommands } from '../platform.js';
import { oneLine } from '../shell.js';
import { actionStep, actionSteps, stepOf, wholeSite } from './action-steps.js';
import { joinAndUncordonSteps, leaveSteps } from './balancers.js';
import { recoveryChecks } from './precautions.js';
import { commandsBeforeDrain, rolloutStatus } from './preparation.js';

/** The nodes of a wave, each with the number of the parts of the work that an earlier run has completed on it. */
export type WaveNodes = ReadonlyMap<string, number>;

/** A step with a condition is the end of an `if-member`. */
export function asPrinted({ onlyIf, ...step }: WaveStep): WaveStep {
  return onlyIf ? { verb: 'if-member', node: step.node, detail: `${onlyIf.key} ${onlyIf.states.join()} ${stepLine(step)}` } : step;
}

export function stepLine(step: WaveStep): string {
  const { verb, node = '-', host = '-', detail = '-' } = asPrinted(step);
  return oneLine([verb, node, host.replaceAll(' ', '_'), detail].join(' '));
}

/** A control-plane node must also serve again. */
function waitsFor(site: Site, node: string): WaveStep[] {
  const gates: Gate[] = site.servers.includes(node) ? ['node-ready', 'apiserver-ready', 'etcd-healthy'] : ['node-ready'];
  return gates.flatMap((gate) => commandsOfGate(gate, actionStep({ action: 'gate' }), site, node)).map((one) => stepOf(site, node, one));
}

const mark = (node: string, detail: string): WaveStep => ({ verb: 'mark', node, detail });

/** Whether the work reaches the workers with ssh. */
export const usesSsh = (inventory: Inventory, { commands, reboots, upgradesTo }: Work): boolean =>
  commands.some(({ ssh }) => ssh) ||
  (hasSsh(wholeSite(inventory)) &&
    (reboots || upgradesTo !== undefined || commands.some(({ place, reboot }) => place === 'node' || reboot === 'possible')));

/** A command of the user, the upgrade or the reboot. */
interface WorkPart extends Pick<WorkCommand, 'reboot' | 'onlyReboots'> {
  readonly steps: (node: string) => WaveStep[];
  /** The part needs no running host. */
  readonly isLocal?: boolean;
}

function partsOf(inventory: Inventory, site: Site, { commands, upgradesTo: to, reboots }: Work): WorkPart[] {
  const parts = commands.map(({ text, place, reboot, onlyReboots }, index): WorkPart => {
    const isLocal = place === 'local';
    const step = (node: string): WaveStep =>
      isLocal || hasSsh(site)
        ? { verb: 'work', node, host: isLocal ? undefined : node, detail: `${index + 1} ${reboot}` }
        : {
            verb: 'ask',
            node,
            detail: `Run command ${index + 1} of the work on ${node}, as root`,
            declares: { action: 'run', command: text },
          };
    return { reboot, onlyReboots, isLocal, steps: (node) => [step(node)] };
  });
  const component = platformOf(inventory)?.bundlesKubelet ? 'kubernetes' : 'kubelet';
  if (to !== undefined)
    parts.push({ reboot: 'never', onlyReboots: false, steps: (node) => actionSteps(site, node, { action: 'upgrade', component, to }) });
  const reboot = rebootCommand(actionStep({ action: 'reboot' }), site);
  if (reboots) parts.push({ reboot: 'certain', onlyReboots: true, steps: (node) => [{ ...stepOf(site, node, reboot), verb: 'reboot' }] });
  return parts;
}

/** The operator does such work on one node after the other. */
export function hasManualWork(inventory: Inventory, work: Work): boolean {
  if (work.commands.length === 0 && work.upgradesTo === undefined) return false;
  const [node] = namesOfNode(inventory.nodes.findLast((one) => !isControlPlane(one)) ?? inventory.nodes[0]!);
  return partsOf(inventory, wholeSite(inventory), work).some(({ steps }) => steps(node!).some(({ verb }) => verb === 'ask'));
}

/** The steps of the work, between the drains and the waits before the uncordon. */
function workSteps(inventory: Inventory, site: Site, work: NodeMaintenance, wave: WaveNodes, isTogether: boolean): WaveStep[] {
  const parts = partsOf(inventory, site, work);
  const probe = (node: string): Omit<WaveStep, 'verb'> => hostProbe(inventory, work, node);
  const stop = (node: string): Command[] =>
    work.stopsApiServer && site.servers.includes(node) ? stopApiServer(platformCommands(site)) : [];
  const undo = (node: string): WaveStep[] => stop(node).flatMap((command) => (command.undo ? stepOf(site, node, command.undo) : []));
  const checksBoot = usesSsh(inventory, work);
  const beforeStop = (node: string, index: number): WaveStep[] => [
    ...(checksBoot ? [{ verb: 'check-boot', node, host: node, detail: `${index + 1}` } as const] : []),
    { verb: 'check-cordoned', node },
    { verb: 'drain', node },
    identify(inventory, work, node),
    mark(node, `rebooting step=${index}`),
    ...undo(node).map(({ detail }): WaveStep => ({ verb: 'on-abort', node, detail })),
    ...stop(node).map((command) => stepOf(site, node, command)),
  ];
  const afterStop = (node: string, index: number, isCertain: boolean): WaveStep[] => [
    { verb: 'await-reboot', ...(isCertain ? { node } : probe(node)) },
    ...(isCertain ? [] : undo(node).map((step): WaveStep => ({ ...step, verb: 'retry' }))),
    ...(undo(node).length > 0 ? [{ verb: 'restored', node } as const] : []),
    mark(node, `started step=${index + 1}`),
    // sshd may start later than the kubelet.
    ...(index + 1 < parts.length && probe(node).host ? [{ ...probe(node), verb: 'retry', detail: 'true' } as const] : []),
  ];
  /** Whether the hosts are off while a part runs: an earlier part has shut them down, and only local commands have followed. */
  const isOff = (index: number): boolean => parts[index]?.isLocal === true && (parts[index - 1]?.reboot === 'shutdown' || isOff(index - 1));

  return parts.flatMap((part, index) => {
    const nodes = [...wave.keys()].filter((node) => wave.get(node)! <= index);
    const prepare = (node: string): WaveStep[] => (stopsHost(part) && !isOff(index) ? beforeStop(node, index) : []);
    const start = (node: string): WaveStep[] => [...prepare(node), ...part.steps(node)];
    function end(node: string): WaveStep[] {
      if (isOff(index + 1)) return [];
      if (stopsHost(part) || isOff(index)) return afterStop(node, index, part.reboot !== 'possible');
      // Any command may turn out to reboot its host.
      return part.steps(node)[0]!.verb === 'work' && probe(node).host ? [{ verb: 'check-host', ...probe(node) }] : [];
    }
    if (part.onlyReboots) return [...nodes.flatMap(start), ...nodes.flatMap(end)];
    // The playbook starts the commands that follow each other at once.
    if (isTogether) return [prepare, part.steps, end].flatMap((stepsOf) => nodes.flatMap(stepsOf));
    return nodes.flatMap((node) => [...start(node), ...end(node)]);
  });
}

const hostProbe = (inventory: Inventory, work: Work, node: string): Omit<WaveStep, 'verb'> =>
  usesSsh(inventory, work) ? { node, host: node, detail: STEADY_BOOT_ID } : { node };

/** A job of `maintain.sh` holds this lock while it runs, even if its maintenance was abandoned. */
const JOB_LOCK = '/run/premortem-work/lock';

/** Precedes each drain and each reboot. A host on which a job still runs does not answer. */
function identify(inventory: Inventory, work: Work, node: string): WaveStep {
  if (!usesSsh(inventory, work)) return { verb: 'identify', node };
  return { verb: 'identify', node, host: node, detail: `{ [ ! -e ${JOB_LOCK} ] || flock -ns ${JOB_LOCK} true; } && ${STEADY_BOOT_ID}` };
}

/** Between `together` and `gather`, the steps of one node neither wait for those of another, nor fail with them. A question needs the terminal. */
function together(steps: WaveStep[]): WaveStep[] {
  if (steps.length === 0 || steps.some(({ verb }) => verb === 'ask')) return steps;
  return [{ verb: 'together' }, ...steps, { verb: 'gather' }];
}

/** The steps for nodes that are back from their work, or from a reboot within it. Only the former are uncordoned. */
export function returnSteps(inventory: Inventory, work: NodeMaintenance, wave: WaveNodes): WaveStep[] {
  const site = wholeSite(inventory);
  const finished = [...wave.keys()].filter((node) => wave.get(node)! >= countParts(work));
  const untilBack = (node: string): WaveStep[] => [
    ...waitsFor(site, node),
    ...(remembersContainers(work) ? [{ verb: 'await-pod-statuses', node } as const] : []),
  ];
  const waits = [...wave].flatMap(([node, step]) => (finished.includes(node) ? untilBack(node) : mark(node, `started step=${step}`)));
  return [
    ...together(waits),
    ...joinAndUncordonSteps(inventory, site, work, finished),
    ...(finished.length > 0 ? recoveryChecks(inventory, work).map((detail): WaveStep => ({ verb: 'retry', detail })) : []),
    ...finished.map((node) => mark(node, 'done')),
  ];
}

/** The steps that prepare, drain, maintain and uncordon the nodes of one wave. */
export function waveSteps(inventory: Inventory, work: NodeMaintenance, wave: WaveNodes): WaveStep[] {
  const site = wholeSite(inventory);
  const nodes = [...wave.keys()];
  const { remedies = [], awaitedOnServer = [] } = work;
  const awaited = site.servers.includes(nodes[0]!) ? inventory.workloads.filter((one) => awaitedOnServer.includes(workloadPath(one))) : [];
  const isTogether = !hasManualWork(inventory, work);
  const own = workSteps(inventory, site, work, wave, isTogether);
  const run = (detail: string): WaveStep => ({ verb: 'run', detail });
  return [
    ...nodes.map((node) => identify(inventory, work, node)),
    ...nodes.map((node) => mark(node, `started step=${wave.get(node)}`)),
    ...commandsBeforeDrain(inventory, remedies, nodes).map(run),
    ...nodes.map((node): WaveStep => ({ verb: 'cordon', node })),
    ...leaveSteps(inventory, site, work, nodes),
    ...nodes.map((node): WaveStep => ({ verb: 'drain', node })),
    ...awaited.map(rolloutStatus).map(run),
    ...(isTogether ? together(own) : own),
    ...returnSteps(inventory, work, new Map(nodes.map((node) => [node, countParts(work)]))),
  ];
}

export const backupSteps = (inventory: Inventory): WaveStep[] => actionSteps(wholeSite(inventory), undefined, { action: 'backup' });

/** The steps that upgrade the control plane on one node, or without a node through the provider. `isFirst`: no node has had them yet. */
export function controlPlaneSteps(inventory: Inventory, work: Work, node: string | undefined, isFirst: boolean): WaveStep[] {
  const site = { ...wholeSite(inventory), ...(isFirst && node !== undefined && { firstUpgraded: node }) };
  const upgrade = actionSteps(site, node, { action: 'upgrade', component: 'control-plane', to: work.upgradesTo! });
  if (node === undefined) return upgrade;
  return [
    identify(inventory, work, node),
    ...(isFirst ? backupSteps(inventory) : []),
    ...upgrade,
    ...waitsFor(site, node),
    mark(node, 'upgraded'),
  ];
}

/** The steps between the two that open and close a wave. `takes` is its duration in milliseconds, which the deadline is compared with. */
export const framed = (title: string, takes: number, steps: readonly WaveStep[]): WaveStep[] => [
  { verb: 'wave', detail: `${Math.ceil(takes / 1000)} ${title}` },
  ...steps,
  { verb: 'end' },
];
