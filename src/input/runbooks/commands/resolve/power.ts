import { replacingPoolLabels } from '../../../../kubernetes/platforms/rollouts.js';
import type { Effect } from '../../../../model/effects.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import type { Plan } from '../../../../model/plan.js';
import { resolveMachine } from '../../hosts.js';
import { isNodeVariable } from '../parse.js';
import { soleEffect } from '../run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';
import { isExternalServer } from '../../../../kubernetes/dependencies/servers.js';
import type { ActionDocument } from '../../../../model/step-document.js';
import { namedNodes } from '../../groups.js';

type Power = Omit<Extract<Effect, { kind: 'power' }>, 'kind'>;

const isInPool = (inventory: Inventory, name: string): boolean =>
  replacingPoolLabels().some((label) => findNode(inventory, name)?.labels?.[label] !== undefined);

/** The step of a power command; undefined unless every machine has the name, the address or the instance ID of a node, or is a known server. */
export function powerStep({ machines, document, pooled, erases }: Power, inventory: Inventory): ActionDocument | undefined {
  const nodes = machines.flatMap((machine) => resolveMachine(inventory, machine) ?? (isExternalServer(inventory, machine) ? machine : []));
  if (nodes.length < machines.length) return undefined;
  const isReplaced = pooled && nodes.every((name) => isInPool(inventory, name));
  if (erases && !isReplaced) return undefined;
  return isReplaced ? { ...document, action: 'replace', async: true, nodes } : { ...document, nodes };
}

/** Replaces power commands by their steps. As with `reboot`, whether the plan waits for the machine is up to the written step. */
export const withPowerCommands = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    const effect = soleEffect(inferredEffects(step));
    if (effect?.kind !== 'power') return undefined;
    const isCurrentNode = effect.machines.length === 1 && isNodeVariable(effect.machines[0]!) && (step.nodes ?? batch) !== undefined;
    const document = isCurrentNode && !effect.pooled ? effect.document : powerStep(effect, inventory);
    if (!document) return undefined;
    const { action, mode } = document;
    const names = document.nodes && namedNodes(document);
    const simulated = simulatedAs(step, { action, ...(mode && step.mode === undefined && { mode }), ...(names && { nodes: { names } }) });
    const saysHowItWaits = step.gates.length > 0 || [step.async, step.duration, step.downtime, step.wait].some((one) => one !== undefined);
    return [action === 'reboot' && !saysHowItWaits ? { ...simulated, unawaited: true } : simulated];
  });
