/** The plan of one wave on the present state, and the commands that precede its drain. */
import { type Inventory, workloadPath } from '../../model/inventory.js';
import { shellWord } from '../../model/shell-words.js';
import type { Assessor } from '../assessor.js';
import { type GeneratedPlan, planOn, planText } from '../plans.js';
import { buildWaveSteps, type NodeWork } from '../wave-steps.js';
import { commandsBeforeDrain, rolloutStatus } from './commands.js';
import { prepareWork } from './waves.js';

export interface PreparedWave {
  readonly generated: GeneratedPlan;
  readonly commands: readonly string[];
}

/** The drain of the only control-plane node is a part of its preparation, so that the wait for the evicted pods can follow it. */
function controlPlaneDrainCommands({ workloads }: Inventory, awaited: readonly string[], node: string): string[] {
  const drain = `kubectl drain ${shellWord(node)} --ignore-daemonsets --delete-emptydir-data --timeout=15m`;
  return awaited.length === 0 ? [] : [drain, ...workloads.filter((one) => awaited.includes(workloadPath(one))).map(rolloutStatus)];
}

/** Without `runsCommands`, the plan has only what every loop does: drain, work and uncordon. */
export function prepareWave(
  assessor: Assessor,
  given: NodeWork,
  nodes: readonly string[],
  runsCommands: boolean,
  prepares: boolean,
): PreparedWave {
  const { inventory } = assessor;
  const { work } = runsCommands ? prepareWork(assessor, given, nodes, prepares) : { work: given };
  const { remedies = [], awaitedOnServer = [] } = work;
  return {
    generated: planOn(inventory, planText('waves', buildWaveSteps(inventory, work, [nodes]))),
    commands: [...commandsBeforeDrain(inventory, remedies, nodes), ...controlPlaneDrainCommands(inventory, awaitedOnServer, nodes[0]!)],
  };
}
