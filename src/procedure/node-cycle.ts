/** The commands between the drain and the uncordon of any node, if they are the same for all nodes. */
import type { Inventory } from '../model/inventory.js';
import type { Plan } from '../model/plan.js';
import type { Site } from '../model/site.js';
import type { Command } from './command.js';
import { type Stage, stagesOf } from './stages.js';

export interface NodeCycle {
  readonly site: Site;
  readonly drain: Command;
  readonly work: readonly Command[];
  /** Records the boot ID, and reboots. Empty if the work has no reboot. */
  readonly reboot: readonly Command[];
  readonly waits: readonly Command[];
  /** The further waits for a control-plane node. */
  readonly serverWaits: readonly Command[];
}

const commandsOf = ({ tasks }: Stage): Command[] =>
  tasks.flatMap(({ command }) => (command.isPrecaution || command.releases === 'cordon' ? [] : command));

/** Whether a loop over any nodes can run the task, and has nothing to restore after it but a cordon. */
const isPlain = ({ command, nodes }: Stage['tasks'][number]): boolean =>
  nodes === undefined && !command.manual && !command.appliance && (command.holds ?? 'cordon') === 'cordon';

/**
 * `plan` maintains the workers in one loop, and the control plane in another. Undefined if the nodes need different commands, or if
 * anything but waits follows a reboot: the boot ID then does not show that a node is done.
 */
export function nodeCycleOf(plan: Plan, inventory: Inventory): NodeCycle | undefined {
  const { site, stages: all } = stagesOf(plan, inventory);
  const stages = all.filter(({ batches }) => batches.length > 0);
  if (stages.length !== plan.steps.length || !stages.every(({ tasks }) => tasks.every(isPlain))) return undefined;
  const [first = [], last = first] = stages.map(commandsOf);
  if (first.some(({ text, host }, index) => text !== last[index]?.text || host !== last[index].host)) return undefined;
  const [drain, ...rest] = first;
  const record = rest.findIndex(({ bootId }) => bootId === 'record');
  const endOfWork = record < 0 ? rest.findLastIndex(({ timeout }) => timeout === undefined) + 1 : record;
  const reboot = record < 0 ? [] : rest.slice(record, record + 2);
  const [waits, serverWaits] = [rest.slice(endOfWork + reboot.length), last.slice(first.length)];
  if (!drain?.drains || [...waits, ...serverWaits].some(({ timeout }) => timeout === undefined)) return undefined;
  return { site, drain, work: rest.slice(0, endOfWork), reboot, waits, serverWaits };
}
