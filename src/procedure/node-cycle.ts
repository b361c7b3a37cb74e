/** The commands that a loop runs on any of its nodes, from a plan that maintains one node at a time. */
import type { Inventory } from '../model/inventory.js';
import type { Plan } from '../model/plan.js';
import type { Site } from '../model/site.js';
import type { Command } from '../kubernetes/platforms/command.js';
import { type Stage, stagesOf } from './stages.js';
import { tasksOf } from './tasks.js';

/** A command for all nodes of a loop, or else for `only` some control-plane nodes, or for all `except` those. */
export interface LoopTask {
  readonly command: Command;
  readonly only?: readonly string[];
  readonly except?: readonly string[];
}

export interface NodeCycle {
  readonly site: Site;
  readonly drain: Command;
  readonly work: readonly LoopTask[];
  /** Absent if the work has no reboot. */
  readonly reboot?: { readonly record: Command; readonly start: Command };
  readonly waits: readonly LoopTask[];
}

/** What an upgrade does before its first wave. */
export interface Opening {
  readonly backup: readonly Command[];
  /** The control-plane nodes that get `upgrade`, in order. Without any, a provider upgrades the control plane once. */
  readonly servers: readonly string[];
  readonly upgrade: readonly LoopTask[];
}

const commandsOf = ({ tasks }: Stage): Command[] =>
  tasks.flatMap(({ command }) => (command.isPrecaution || command.isPlaceholder || command.releases === 'cordon' ? [] : command));

/** Whether a loop over any nodes can run the task, and has nothing to restore after it but a cordon. */
const isPlain = ({ command, nodes }: Stage['tasks'][number]): boolean =>
  nodes === undefined && !command.appliance && (command.holds ?? 'cordon') === 'cordon';

/** Undefined if a task is not plain, or if the workers differ: a condition would then have to list them. */
function mergeStages(stages: readonly Stage[], { servers }: Site): LoopTask[] | undefined {
  const stageByNode = new Map(stages.flatMap((stage) => stage.batches.flat().map((node) => [node, stage] as const)));
  const all = [...stageByNode.keys()];
  const [ownServers, workers] = [all.filter((node) => servers.includes(node)), all.filter((node) => !servers.includes(node))];
  if (!stages.every(({ tasks }) => tasks.every(isPlain)) || new Set(workers.map((node) => stageByNode.get(node))).size > 1)
    return undefined;
  const samples = [...workers.slice(0, 1), ...ownServers];
  // A title may name its step, which differs between workers and control-plane nodes.
  const known = stages.flatMap(commandsOf);
  const retitled = (command: Command): Command => ({
    ...command,
    title: known.find(({ text, bootId }) => text !== '' && text === command.text && bootId === command.bootId)?.title ?? command.title,
  });
  return tasksOf(samples, (node) => commandsOf(stageByNode.get(node)!).map(retitled)).map(({ command, nodes }) => {
    if (nodes.length === samples.length) return { command };
    return nodes.includes(workers[0]!) ? { command, except: ownServers.filter((node) => !nodes.includes(node)) } : { command, only: nodes };
  });
}

/** Either the cycle, or why there is none. After a reboot, the boot ID must show that a node is done, so only waits may follow. */
export function nodeCycleOf(plan: Plan, inventory: Inventory): NodeCycle | { readonly obstacle: string } {
  const { site, stages } = stagesOf(plan, inventory);
  const [drain, ...rest] =
    mergeStages(
      stages.filter(({ batches }) => batches.length > 0),
      site,
    ) ?? [];
  const record = rest.findIndex(({ command }) => command.bootId === 'record');
  const endOfWork = record < 0 ? rest.findLastIndex(({ command }) => command.timeout === undefined) + 1 : record;
  const reboot = record < 0 ? [] : rest.slice(record, record + 2);
  const waits = rest.slice(endOfWork + reboot.length);
  if (!drain?.command.drains || reboot.some(({ only, except }) => only ?? except)) return { obstacle: 'the nodes need different commands' };
  if (waits.some(({ command }) => command.timeout === undefined)) return { obstacle: 'a command follows the reboot' };
  const [first, second] = reboot.map(({ command }) => command);
  return { site, drain: drain.command, work: rest.slice(0, endOfWork), ...(first && { reboot: { record: first, start: second! } }), waits };
}

/** `plan` has the steps `backup` and one upgrade of the control plane, or one of them. Undefined if a loop cannot run the upgrade. */
export function openingOf(plan: Plan, inventory: Inventory): Opening | undefined {
  const { site, stages } = stagesOf(plan, inventory);
  const backup = stages.filter(({ title }) => title === 'backup');
  const others = stages.filter((stage) => !backup.includes(stage));
  const servers = others.flatMap(({ batches }) => batches.flat());
  const upgrade =
    servers.length === 0
      ? others.flatMap(commandsOf).map((command) => ({ command }))
      : mergeStages(
          others.filter(({ batches }) => batches.length > 0),
          site,
        );
  return upgrade && { backup: backup.flatMap(commandsOf), servers, upgrade };
}
