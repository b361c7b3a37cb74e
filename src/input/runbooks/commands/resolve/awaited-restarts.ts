/** The pods of kube-proxy are not simulated, so no gate can see their rollout. A restart blocks if a wait for that rollout follows it. */
import { type ActionStep, actionsOf, type Gate, type Plan } from '../../../../model/plan.js';
import { omit } from '../../../../model/values.js';
import { isKubeProxy } from '../../plan/kube-proxy.js';
import { parseCommand } from '../parse.js';
import { soleEffect } from '../run-step.js';
import { rewriteActions } from './rewrite.js';

function isRolloutStatus(gate: Gate): boolean {
  if (typeof gate !== 'object') return false;
  const effects = parseCommand(gate.command);
  if (effects.calls.some(({ awaitedAddon }) => awaitedAddon === 'kube-proxy')) return true;
  const effect = soleEffect(effects);
  return effect?.kind === 'workloads' && effect.action === 'gate' && !effect.until && effect.query.references.some(isKubeProxy);
}

function awaitsRollout({ action, gates, pods, until, command, continueAfter }: ActionStep): boolean {
  if (continueAfter !== undefined) return false;
  const checksPods = gates.includes('pods-ready') && !until && (action !== 'gate' || (pods?.some(isKubeProxy) ?? true));
  return checksPods || gates.some(isRolloutStatus) || (command !== undefined && isRolloutStatus({ command }));
}

export function withAwaitedRestarts(plan: Plan): Plan {
  const steps = actionsOf(plan.steps);
  return rewriteActions(plan, (step) => {
    if (!step.async || step.component !== 'kube-proxy' || step.nodes) return undefined;
    const following = steps.slice(steps.indexOf(step) + 1);
    const end = following.findIndex((one) => one.action !== 'gate' && one.action !== 'wait' && !(one.command && awaitsRollout(one)));
    const waits = end < 0 ? following : following.slice(0, end);
    return [step, ...waits].some(awaitsRollout) ? [omit(step, ['async'])] : undefined;
  });
}
