/** An unknown tool that upgrades a cluster has to take each node out of service. The command itself stays unrecognized. */
import { isCordoned } from '../../../../kubernetes/scheduler/filters/node-unschedulable.js';
import { type Inventory, isControlPlane } from '../../../../model/inventory.js';
import { type ActionStep, actionsOf, type Plan } from '../../../../model/plan.js';
import { derivedStep, platformDrain } from '../../plan/pool-steps.js';
import { baseName } from '../../../../source/paths.js';
import { isPassive } from '../disruptive.js';
import { programReaders } from '../programs.js';
import { suggestsClusterUpgrade } from '../upgrade-words.js';
import { inferredEffects, rewriteActions } from './rewrite.js';

const ONE_AT_A_TIME =
  'runs an unrecognized command that seems to upgrade the cluster and is not simulated; a drain and restart of one node at a time, without surge nodes, stands in for the command (see also premortem drainable)';

function isUnknownUpgrade(step: ActionStep): boolean {
  if (step.action !== 'run' || step.nodes) return false;
  return inferredEffects(step).calls.some(({ program, effect, host }) => {
    if (effect.kind !== 'unknown' || host !== undefined || programReaders().has(program) || isPassive(program)) return false;
    return (step.command ?? '').split(/[;&|<>]|(?<!\\)\n/).some((part) => {
      const words = part.match(/[^\s'"\\]+/g) ?? [];
      const start = words.findIndex((word) => baseName(word) === program);
      return start >= 0 && suggestsClusterUpgrade(words.slice(start));
    });
  });
}

/** Adds that rollout after the first such command. A plan that drains nodes itself is simulated as written. */
export function withUnknownUpgrades(plan: Plan, inventory: Inventory): Plan {
  const actions = actionsOf(plan.steps);
  const upgrade = actions.find(isUnknownUpgrade);
  if (!upgrade || actions.some(({ action }) => action === 'drain')) return plan;
  const inService = inventory.nodes.filter((node) => node.ready !== false && !isCordoned(node));
  // Tools differ too much in how they restart a control plane, so its nodes count only where there are no workers.
  const workers = inService.filter((node) => !isControlPlane(node));
  const names = (workers.length > 0 ? workers : inService).map(({ name }) => name);
  return rewriteActions(plan, (step, batch) => {
    if (step !== upgrade || batch || names.length === 0) return undefined;
    const fields = Object.fromEntries(['action', 'nodes', 'batch', 'mode'].map((field) => [field, 'command']));
    const own = { ...step, id: `${step.id}/one-at-a-time`, at: { ...step.at, fields: { ...step.at.fields, ...fields } } };
    const steps = [
      platformDrain(own),
      derivedStep(own, 'reboot', { gates: ['node-ready'] }),
      derivedStep(own, 'uncordon', { gates: ['pods-ready'] }),
    ];
    return [
      { ...step, unknownPart: ONE_AT_A_TIME },
      { kind: 'each', id: own.id, at: own.at, gates: [], unwritten: true, nodes: { names }, batch: 1, steps },
    ];
  });
}
