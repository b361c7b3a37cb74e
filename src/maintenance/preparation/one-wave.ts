/** The commands that `waves --next` prints for a loop that drains, maintains and uncordons the nodes by itself. */
import { type Inventory, workloadPath } from '../../model/inventory.js';
import { shellWord } from '../../model/shell-words.js';
import type { Precautions } from '../../model/work.js';
import { commandsBeforeDrain, rolloutStatus } from '../../kubernetes/procedure/waves/preparation.js';

/** Such a loop runs all commands before its drain, so those that wait for evicted pods must drain the node first. */
export function commandsBeforeWave(
  inventory: Inventory,
  { remedies = [], awaitedOnServer = [] }: Precautions,
  nodes: readonly string[],
): string[] {
  const drain = `kubectl drain ${shellWord(nodes[0]!)} --ignore-daemonsets --delete-emptydir-data --timeout=15m`;
  const waits = inventory.workloads.filter((one) => awaitedOnServer.includes(workloadPath(one))).map(rolloutStatus);
  return [...commandsBeforeDrain(inventory, remedies, nodes), ...(waits.length > 0 ? [drain, ...waits] : [])];
}
