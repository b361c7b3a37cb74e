/** Resolves the waits for a workload that the plan creates, or for the number of replicas that an edit sets. */
import { withEdit } from '../../../model/cluster-edit.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Gate, Plan, ActionStep } from '../../../model/plan.js';
import { omit, definedFields } from '../../../model/values.js';
import { parseCommand } from '../commands/parse.js';
import { rewriteActions, simulatedAs } from '../commands/resolve/rewrite.js';
import { referenceOf, selectWorkloads } from '../commands/resolve/workloads.js';
import { soleEffect } from '../commands/run-step.js';

/** The workloads whose pods a command waits for. Empty for any other command. */
function awaitedBy(gate: Gate, inventory: Inventory): readonly string[] {
  const effect = typeof gate === 'object' ? soleEffect(parseCommand(gate.command)) : undefined;
  if (effect?.kind !== 'workloads' || effect.action !== 'gate') return [];
  const { references } = selectWorkloads(effect.query, inventory);
  const awaited = inventory.workloads.filter((workload) => references.includes(referenceOf(workload)));
  return awaited.every(({ replicas }) => replicas === (effect.replicas ?? replicas)) ? references : [];
}

export function withGatesOnEdits(plan: Plan, initial: Inventory): Plan {
  let inventory = initial;
  return rewriteActions(plan, (step) => {
    if (step.edit) inventory = withEdit(inventory, step.edit);
    if (inventory === initial) return undefined;
    const ofCommand = step.action === 'run' && step.command !== undefined ? awaitedBy({ command: step.command }, inventory) : [];
    const at = { ...step.at, fields: { gate: 'command', ...step.at.fields } };
    if (ofCommand.length > 0)
      return [simulatedAs({ ...omit(step, ['nodes']), at }, { action: 'gate', pods: ofCommand, gates: ['pods-ready', ...step.gates] })];
    const pods = step.gates.flatMap((gate) => awaitedBy(gate, inventory));
    if (pods.length === 0) return undefined;
    const { wait, ...own } = step;
    const gate: ActionStep = { kind: 'action', action: 'gate', id: `${step.id}/gate`, at, gates: ['pods-ready'], pods, unwritten: true };
    return [own, { ...gate, ...definedFields({ wait, continueAfter: step.continueAfter }) }];
  });
}
