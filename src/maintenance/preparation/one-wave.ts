/** Builds the plan that maintains one wave of nodes in the cluster's current state, and the commands that precede its drain. */
import { type Inventory, workloadPath } from '../../model/inventory.js';
import { shellWord } from '../../model/shell-words.js';
import type { ClusterWithPolicy } from '../assessor.js';
import { type GeneratedPlan, loadPlan, planText } from '../plans.js';
import { buildWaveSteps, type NodeMaintenance } from '../wave-steps.js';
import { commandsBeforeDrain, rolloutStatus } from './commands.js';
import { addDrainPrecautions } from './waves.js';

export interface PreparedWave {
  readonly generated: GeneratedPlan;
  readonly commands: readonly string[];
}

/** The commands that drain the only control-plane node and wait for its evicted workloads. Empty if no workload is awaited. */
function controlPlaneDrainCommands({ workloads }: Inventory, awaited: readonly string[], node: string): string[] {
  const drain = `kubectl drain ${shellWord(node)} --ignore-daemonsets --delete-emptydir-data --timeout=15m`;
  return awaited.length === 0 ? [] : [drain, ...workloads.filter((one) => awaited.includes(workloadPath(one))).map(rolloutStatus)];
}

/** Builds the plan and the pre-drain commands for one wave of nodes. Without `runsCommands`, the plan only drains, works and uncordons. */
export function prepareWave(
  assessor: ClusterWithPolicy,
  given: NodeMaintenance,
  nodes: readonly string[],
  runsCommands: boolean,
  prepares: boolean,
): PreparedWave {
  const { inventory } = assessor;
  const { work } = runsCommands ? addDrainPrecautions(assessor, given, nodes, prepares) : { work: given };
  const { remedies = [], awaitedOnServer = [] } = work;
  return {
    generated: loadPlan(inventory, planText('waves', buildWaveSteps(inventory, work, [nodes]))),
    commands: [...commandsBeforeDrain(inventory, remedies, nodes), ...controlPlaneDrainCommands(inventory, awaitedOnServer, nodes[0]!)],
  };
}
