/** The interface of this folder for runbook readers. */
import { broadestComponent, distributionOn, simulatedComponents } from '../../../kubernetes/platforms/components.js';
import { isReadOnly, isReadOnlyCall, risksOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { machineOfController } from '../../../model/power.js';
import { definedFields } from '../../../model/values.js';
import { machinesOf } from '../../../model/machines.js';
import { formatCommand, hasUnknown, quoteWord, type SimpleCommand, unknownNames } from '../../../source/shell.js';
import { editingCall } from '../edits/commands.js';
import { configurationFile } from '../edits/files.js';
import type { StepDocument } from '../../../model/step-document.js';
import { soleBalancerCommand } from './balancers/reading.js';
import { parseCommand, significantCalls } from './parse.js';
import { installOf } from './resolve/distributions.js';
import { upgradeOf } from './resolve/package-upgrades.js';
import { policySettings } from './resolve/policies.js';
import { powerStep } from './resolve/power.js';
import { manifestsOperation } from './resolve/static-pods.js';
import { selectWorkloads } from './resolve/workloads.js';
import { plainCommand, soleEffect } from './run-step.js';
import { DURATION } from '../../../model/duration.js';
import { type Footprint, joinFootprints, UNKNOWN_FOOTPRINT, type WorkRisk } from '../../../model/footprint.js';
import { judgeFootprint } from '../footprints/judge.js';
import type { StepDraft } from '../../../model/step-document.js';
import { setsUnselectedLabels } from './unselected-labels.js';

/** Stands for the nodes of a `run` step. No node can have this name. */
export const OWN_NODES = 'THE-NODE-ITSELF';

export const isReadOnlyCommand = (text: string): boolean => isReadOnly({ effects: parseCommand(text) });

/** Whether any part of a command shows a sign of being disruptive. */
export const looksDisruptive = (text: string): boolean => parseCommand(text).calls.some((call) => call.looksDisruptive);

/** What all calls of a command touch outside containers. */
export const footprintOf = (text: string): Footprint =>
  joinFootprints(parseCommand(text).calls.map(({ footprint = UNKNOWN_FOOTPRINT }) => (footprint.isInContainer ? {} : footprint)));

/** The risks of a command that is not simulated. A call that names its host runs there. */
export const risksOfCommand = (text: string, { hosts, inventory }: CommandContext): WorkRisk[] =>
  parseCommand(text).calls.flatMap((call) => {
    const { footprint, host } = call;
    return footprint ? judgeFootprint(footprint, { inventory, hosts: host === undefined ? hosts : [host] }) : risksOf([call]);
  });

/** Whether a program refuses the arguments of a command. */
export const isRefused = (text: string): boolean => parseCommand(text).calls.some((call) => call.fails);

/** Whether a command is only a name, and would do nothing as it is written. */
export function isOnlyName(text: string): boolean {
  const { calls } = parseCommand(text);
  return calls.length === 1 && calls[0]!.isOnlyName === true;
}

/** Whether a command downloads the binary of a component, which a later one may install. */
export const downloadsBinary = (text: string): boolean => parseCommand(text).calls.some((call) => call.downloads);

export interface CommandContext {
  /** Absent on the operator's machine. */
  readonly hosts?: readonly string[] | undefined;
  readonly inventory?: Inventory | undefined;
  /** The command with its input, if that matters. */
  readonly text?: string;
  /** An operator types the command instead of a script running it. */
  readonly isTyped?: boolean;
  /** A comment or a row says what this power command stops. */
  readonly isDescribed?: boolean;
}

/**
 * `systemctl` with several components, which a runbook may later start one by one.
 * One command for each unit. Undefined if a single step stands for all of them, or if one is no component.
 */
function commandsByUnit(command: SimpleCommand): SimpleCommand[] | undefined {
  const [program = '', verb = '', ...operands] = command.words;
  if (program !== 'systemctl' || !/^(?:stop|start|restart)$/.test(verb)) return undefined;
  const units = [...new Set(operands.map((unit) => unit.replace(/\.service$/, '')))];
  if (units.length < 2 || !units.every((unit) => simulatedComponents().has(unit))) return undefined;
  const broadest = broadestComponent(units);
  if (broadest !== undefined && (verb === 'restart' || distributionOn(broadest) !== undefined)) return undefined;
  return units.map((unit) => ({ ...command, words: [program, verb, unit] }));
}

/** The steps of one program call: none if it is read-only, and a `run` step if no other step is equivalent. */
export function commandSteps(command: SimpleCommand, context: CommandContext): StepDocument[] {
  const separate = context.hosts && commandsByUnit(command);
  if (separate) return separate.flatMap((one) => commandSteps(one, { ...context, text: formatCommand(one) }));
  return stepsOf(context.text ?? formatCommand(command), context);
}

/** The duration after which a command that stands for this step gives up waiting. Undefined unless the step is a simulated gate. */
export function gateTimeout(text: string, { action, gate }: StepDocument): string | undefined {
  if (action !== 'gate' && action !== 'run') return undefined;
  const { timeout = gate === 'etcd-healthy' ? '0' : '', effect } = parseCommand(text).calls[0] ?? {};
  const isGate =
    action === 'gate' ? typeof gate === 'string' || effect?.kind === 'cluster-step' : effect?.kind === 'node-api' && effect.isCheck;
  if (!isGate || !DURATION.test(timeout)) return undefined;
  return timeout === '0' ? '0s' : timeout;
}

function stepsOf(text: string, { hosts: given, inventory, isTyped, isDescribed }: CommandContext): StepDocument[] {
  const effects = parseCommand(text);
  const hosts = effects.calls.some(({ mayRunOnController }) => mayRunOnController) ? given?.map(machineOfController) : given;
  const run: StepDocument = { action: 'run', command: text, ...(hosts && { nodes: hosts }) };
  if (isDescribed) return [run];
  // The command acts on the load balancer, and not on its host.
  const isUnlisted = (host: string): boolean => inventory !== undefined && !hasUnknown(host) && !machinesOf(inventory).has(host);
  const isOnUnlistedAppliance = effects.calls.some(({ onAppliance }) => onAppliance) && hosts?.every(isUnlisted) === true;
  if ((soleBalancerCommand(effects) || isOnUnlistedAppliance) && hosts?.[0] !== OWN_NODES)
    return (hosts?.map((host) => `ssh ${quoteWord(host)} ${quoteWord(text)}`) ?? [text]).map((command) => ({ action: 'run', command }));
  const document = plainCommand(run, hosts !== undefined);
  if (
    effects.calls.some(
      (call) => call.unknownFlags?.length || call.unreadContent || call.caveat?.incomplete || call.unknownVersion !== undefined,
    )
  )
    return [document.action === 'reboot' ? { ...run, async: true } : run];
  const effect = soleEffect(effects);
  if (effect?.kind === 'cluster-step' && inventory && setsUnselectedLabels(effect.document, inventory)) return [];
  if (effect?.kind === 'workloads' && effect.action === 'gate' && inventory) {
    const pods = effect.replicas === undefined ? selectWorkloads(effect.query, inventory).references : [];
    return [
      pods.length > 0
        ? { action: 'gate', gate: 'pods-ready', pods, ...definedFields({ until: effect.until }) }
        : { action: 'gate', gate: { command: text } },
    ];
  }
  // With objects in the input, a patch stays a command, and is judged as an edit of its object.
  const lacksObjects = !inventory?.objects?.size;
  if (lacksObjects && effect?.kind === 'workloads' && effect.action === 'scale' && effect.query.references.length === 1)
    return [{ action: 'scale', replicas: effect.replicas!, workload: effect.query.references[0]!, async: true }];
  const set = inventory && lacksObjects && policySettings(effects, inventory);
  if (set) return [{ action: 'configure', set, duration: '1s' }];
  const power = effect?.kind === 'power' && inventory && powerStep(effect, inventory);
  // An operator who types a command sees the machine go down and come back.
  if (power) return [isTyped ? { ...power, async: false } : power];
  if (effect?.kind === 'node-api' || effect?.kind === 'workloads' || effects.calls.some((call) => call.maintenance)) return [run];
  // In a runbook, an unknown variable does not stand for the current node.
  if (effect?.kind === 'cluster-step' && isReadOnly({ effects }) && hasUnknown(JSON.stringify(effect.document)))
    return [{ action: 'gate', gate: { command: text } }];
  if (document.action !== 'run') return [isNativeStep(document) ? document : run];
  const onlyLogs = significantCalls(effects.calls).every(isReadOnlyCall);
  return onlyLogs && risksOfCommand(text, { hosts, inventory }).length === 0 ? [] : [run];
}

/** Whether a plan can say the same as the command. It cannot for `kubectl drain a b`, which cordons both nodes and drains one at a time. */
function isNativeStep(draft: StepDraft): draft is StepDocument {
  const { action, nodes } = draft;
  if (action === 'drain') return Array.isArray(nodes) && nodes.length <= 1;
  return !['add', 'remove', 'replace', 'upgrade', 'configure'].includes(String(action));
}

/** Whether the command of a `run` step is simulated as a whole. */
export function isKnownCommand(document: StepDraft, hasNodes: boolean): boolean {
  const effects = parseCommand(String(document.command));
  const onBalancer = soleBalancerCommand(effects);
  if (onBalancer) return !unknownNames(JSON.stringify(onBalancer.requests)).includes('output');
  const plain = plainCommand(document, hasNodes);
  if (plain.action !== 'run' || plain.affects !== document.affects || (plain !== document && isReadOnly({ effects }))) return true;
  if (
    ['node-api', 'workloads', 'delete-nodes', 'reset-node', 'uninstall-node', 'kill-all', 'reboot-pools', 'cluster-upgrade'].includes(
      soleEffect(effects)?.kind ?? '',
    )
  )
    return true;
  const editing = editingCall(effects);
  const file = editing && configurationFile(editing.edit.target);
  if (file && file.manifest !== 'staged' && (hasNodes || editing.targetHost !== undefined || file.name.startsWith('ConfigMap ')))
    return true;
  return (upgradeOf(effects) ?? installOf(effects) ?? manifestsOperation(effects)) !== undefined;
}
