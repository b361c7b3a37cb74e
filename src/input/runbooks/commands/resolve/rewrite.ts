/** Helpers for replacing `run` steps once the inventory is known. */
import type { CommandEffects } from '../../../../model/effects.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import type { ActionStep, Caveat, NodeTarget, Plan, Step } from '../../../../model/plan.js';
import { targetMatchesNode } from '../../../../model/targets.js';
import { matchesGlob } from '../../../../source/glob.js';
import { hasUnknown } from '../../../../source/shell.js';
import { nodesOf, resolveHost } from '../../hosts.js';
import { isNodeVariable } from '../parse.js';
import { definedFields } from '../../../../model/values.js';

const NO_EFFECTS: CommandEffects = { calls: [], flow: 'complex' };

/** The effects of a step's command, unless `affects` overrides them or it runs on an unknown host. */
export function inferredEffects({ affects, effects = NO_EFFECTS }: ActionStep): CommandEffects {
  const hasUnknownHost = effects.calls.some(({ host = '' }) => hasUnknown(host) && !isNodeVariable(host));
  return affects === undefined && !hasUnknownHost ? effects : NO_EFFECTS;
}

/** A step without its command, and with fields whose source position is that command. */
export function simulatedAs({ command: _command, effects: _effects, ...step }: ActionStep, fields: Partial<ActionStep>): ActionStep {
  const positions = Object.fromEntries(Object.keys(fields).map((field) => [field, 'command']));
  return { ...step, ...fields, at: { ...step.at, fields: { ...step.at.fields, ...positions } } };
}

export const withCaveat = (step: ActionStep, caveat: Caveat): ActionStep => ({ ...step, caveats: [...(step.caveats ?? []), caveat] });

/** The names of the hosts that a target selects, with groups expanded. A name that is not in the inventory stays as it is. */
export function hostsOf(target: NodeTarget | undefined, inventory: Inventory): string[] {
  if (!target) return [];
  const named = target.names.flatMap((written) => {
    const mayBeGroup = written.includes('*') || findNode(inventory, written)?.count !== undefined;
    const members = mayBeGroup ? nodesOf(inventory).filter(({ name, node }) => node.name === written || matchesGlob(name, written)) : [];
    return members.length > 0 ? members.map(({ name }) => name) : (resolveHost(inventory, written) ?? written);
  });
  const isSelector = target.role !== undefined || target.labels !== undefined;
  const selected = isSelector ? nodesOf(inventory).filter(({ node }) => targetMatchesNode(target, node)) : [];
  return [...new Set([...named, ...selected.map(({ name }) => name)])];
}

/**
 * Replaces each action step for which `replace` returns steps. `batch` is the target of the enclosing `each`.
 * An unchanged plan keeps its identity.
 */
export function rewriteActions(
  plan: Plan,
  replace: (step: ActionStep, batch: NodeTarget | undefined) => readonly Step[] | undefined,
): Plan {
  let changed = false;
  function rewrite(step: Step, batch: NodeTarget | undefined, inParallel: boolean): readonly Step[] {
    if (step.kind !== 'action') {
      const inner = step.kind === 'each' ? step.nodes : batch;
      return [{ ...step, steps: step.steps.flatMap((child) => rewrite(child, inner, step.kind === 'parallel')) }];
    }
    const steps = replace(step, batch);
    if (!steps) return [step];
    changed = true;
    return inParallel && steps.length > 1
      ? [{ kind: 'sequence', id: `${step.id}/steps`, at: step.at, gates: [], unwritten: true, steps }]
      : steps;
  }
  const steps = plan.steps.flatMap((step) => rewrite(step, undefined, false));
  return changed ? { ...plan, steps } : plan;
}

/** A step, followed by the wait that the commands of its gates stand for. */
export function withGateStep({ wait, ...step }: ActionStep, awaited: Pick<ActionStep, 'gates' | 'pods' | 'until'>): ActionStep[] {
  const at = { ...step.at, fields: { gate: 'command', ...step.at.fields } };
  const gate: ActionStep = { kind: 'action', action: 'gate', id: `${step.id}/gate`, at, unwritten: true, ...awaited };
  const ofCommands = step.deadlines?.filter(({ gates }) => gates.some((one) => typeof one === 'object') || step.action === 'gate');
  const deadlines = ofCommands?.length === 1 ? [{ ...ofCommands[0]!, gates: [] }] : undefined;
  return [step, { ...gate, ...definedFields({ wait, continueAfter: step.continueAfter, deadlines }) }];
}
