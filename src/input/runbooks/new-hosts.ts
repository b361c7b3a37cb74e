/** The hosts that a runbook makes nodes, or may make nodes. That the cluster lacks them is no typing error. */
import { findNode, type Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { parseCommand } from './commands/parse.js';
import { namedNodes } from './groups.js';
import { placeAt } from './problems.js';
import type { Invocation, RunbookProblem, RunbookStep } from './runbook.js';

function joins({ document: { action, command } }: RunbookStep): boolean {
  if (action !== 'run') return action === 'add';
  return parseCommand(String(command)).calls.some(({ effect }) => effect.kind === 'host-step' && effect.document.action === 'add');
}

/** Leaves out the problems which only say that a joining host is no node. */
export function withoutJoinedHosts(problems: readonly RunbookProblem[], leaves: readonly RunbookStep[]): readonly RunbookProblem[] {
  if (!problems.some(({ unknownHost }) => unknownHost)) return problems;
  const joined = new Set(leaves.filter(joins).flatMap(({ document }) => namedNodes(document)));
  return problems.filter(({ unknownHost }) => unknownHost === undefined || !joined.has(unknownHost));
}

export const commandsOnOtherHosts = (invocations: readonly Invocation[], inventory: Inventory): NonNullable<Plan['otherHosts']> =>
  invocations.flatMap(({ at, hosts }) => hosts.flatMap((host) => (findNode(inventory, host) ? [] : { host, at: placeAt(at) })));
