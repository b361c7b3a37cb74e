/** The steps that change the members of the control plane. What a recovery harms depends on which of them have run. */
import type { Call } from '../../../model/effects.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { parseCommand } from '../commands/parse.js';
import { leavesOf, namedNodes } from '../groups.js';
import type { RunbookStep } from '../runbook.js';

const callsIn = ({ document: { action, command } }: RunbookStep): readonly Call[] =>
  action === 'run' ? parseCommand(String(command)).calls : [];

/** Whether a step may take a host out of its cluster, or a member out of etcd. */
const departs = (step: RunbookStep): boolean =>
  step.document.action === 'remove' ||
  (step.document.action === 'etcd-member' && step.document.operation === 'remove') ||
  callsIn(step).some(
    ({ effect, subcommand }) => /^(?:(?:reset|uninstall)-node|delete-nodes)$/.test(effect.kind) || subcommand === 'member remove',
  );

/** An installer adds only a host that is not in the cluster. */
function addsServer(step: RunbookStep, isNewHost: (name: string) => boolean): boolean {
  const { action, role, operation } = step.document;
  if (action !== 'run') return action === 'add' ? role !== 'worker' : action === 'etcd-member' && operation === 'add';
  return callsIn(step).some(({ effect, memberChange }) => {
    if (effect.kind === 'install') return effect.role === 'control-plane' && namedNodes(step.document).some(isNewHost);
    return (
      memberChange?.kind === 'add' || (effect.kind === 'host-step' && effect.document.action === 'add' && effect.document.role !== 'worker')
    );
  });
}

/** The steps before the last join of a control-plane node or an etcd member. Undefined if they have no such join. */
export function beforeLastJoin(steps: readonly RunbookStep[], inventory: Inventory | undefined): RunbookStep[] | undefined {
  const departed = new Set<string>();
  const isNewHost = (name: string): boolean => departed.has(name) || !inventory || findNode(inventory, name) === undefined;
  let last: number | undefined;
  for (const [index, step] of steps.entries())
    for (const leaf of leavesOf([step])) {
      if (departs(leaf)) for (const name of namedNodes(leaf.document)) departed.add(name);
      if (addsServer(leaf, isNewHost)) last = index;
    }
  return last === undefined ? undefined : steps.slice(0, last);
}

/** A server usually leaves in two steps, of which either may remove its member: the deletion of its Node, and its reset. */
const STEPS_OF_DEPARTURE = 2;

/** How far a departure has got since the last join of a server. */
export function departureProgress(steps: readonly RunbookStep[]): number {
  const leaves = leavesOf(steps);
  const sinceJoin = leaves.slice(leaves.findLastIndex((step) => addsServer(step, () => true)) + 1);
  return Math.min(sinceJoin.filter(departs).length, STEPS_OF_DEPARTURE);
}
