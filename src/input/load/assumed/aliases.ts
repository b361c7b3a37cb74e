/** A machine that is stopped between the drain and the uncordon of one name is that node. So is the next one, if none is stopped there. */
import { hasTrait } from '../../../model/actions.js';
import { callsOf } from '../../../model/effects.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import type { Trial } from './trial.js';
import type { Variables } from './variables.js';

/** By their addresses, their names or the ids that their hypervisor has for them. */
function stoppedMachines(step: ActionStep, later: readonly ActionStep[]): readonly string[] {
  // On a machine that is not known, an installer reads as a join.
  const isInstalledAgain = step.action === 'add' && later.some(({ action }) => action === 'uncordon');
  if (isInstalledAgain || hasTrait(step.action, 'stopsHost') || hasTrait(step.action, 'restartsProcess')) return step.nodes?.names ?? [];
  return callsOf(step).flatMap(({ effect }) => (effect.kind === 'power' ? effect.machines : []));
}

/** The node of each such machine that is none of the hosts, as `--var` would give it. */
export function aliasesIn({ steps, uses }: Trial): Variables {
  const known = new Set(uses.flatMap(({ name, isKnown }) => (isKnown ? name : [])));
  const drained = new Set<string>();
  const aliases = new Map<string, string>();
  let awaitingWork: readonly string[] = [];
  const actions = actionsOf(steps);
  for (const [index, step] of actions.entries()) {
    const names = step.nodes?.names ?? [];
    if (step.action === 'drain') {
      for (const name of names) drained.add(name);
      awaitingWork = names;
    }
    if (hasTrait(step.action, 'clearsCordon')) for (const name of names) drained.delete(name);
    const [node, ...furtherNodes] = drained.size > 0 ? drained : awaitingWork;
    const [machine, ...others] = node !== undefined && furtherNodes.length === 0 ? stoppedMachines(step, actions.slice(index)) : [];
    if (machine !== undefined) awaitingWork = [];
    const isUnknown = machine !== undefined && others.length === 0 && !known.has(machine) && !aliases.has(machine);
    if (isUnknown && known.has(node!)) aliases.set(machine, node!);
  }
  return aliases;
}
