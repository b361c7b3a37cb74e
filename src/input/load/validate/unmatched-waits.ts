/** Waits for pods whose label selector matches nothing in a snapshot. `kubectl wait` then fails at once with "no matching resources found". */
import { isSystemNamespace } from '../../../kubernetes/platforms/detect.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { type Call, callsOf, isReadOnlyCall, type WorkloadQuery } from '../../../model/effects.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { unusedInput } from '../../read/explain/problem.js';
import { parseCommand } from '../../runbooks/commands/parse.js';
import { traitsOf } from '../../runbooks/commands/programs.js';

const podQueriesIn = (calls: readonly Call[]): WorkloadQuery[] =>
  calls.flatMap(({ effect }) =>
    effect.kind === 'workloads' && effect.action === 'gate' && effect.query.kinds.includes('Pod') ? effect.query : [],
  );

/** Unknown labels count as a match. So does a query that may reach a system namespace, because static Pods are not workloads. */
function mayMatch({ namespace = '*', selector }: WorkloadQuery, { workloads }: Inventory): boolean {
  if (selector === undefined || namespace === '*' || isSystemNamespace(namespace)) return true;
  const candidates = workloads.filter((workload) => namespace === (workload.namespace ?? 'default'));
  return candidates.some(
    ({ labels, pods = [] }) =>
      matchesSelectorString(labels, selector) || pods.some((pod) => matchesSelectorString(pod.labels ?? labels, selector)),
  );
}

function mayCreatePods(step: ActionStep): boolean {
  if (step.edit || step.action === 'apply' || step.action === 'upgrade' || step.maintenance) return true;
  const isLocal = (call: Call): boolean => step.nodes === undefined && call.host === undefined;
  const mayReachApi = (call: Call): boolean =>
    traitsOf(call.program).callsApi === true || (call.effect.kind === 'unknown' && isLocal(call));
  return callsOf(step).some((call) => !isReadOnlyCall(call) && call.effect.kind !== 'workloads' && mayReachApi(call));
}

function unmatchedWait(step: ActionStep, field: string, { namespace, selector }: WorkloadQuery): Finding {
  const text = `this wait has no effect, because the selector ${selector} matches no pod in the namespace ${namespace}`;
  const message = identified(text, 'wait/unmatched-selector', namespace, selector);
  return unusedInput('input/plan', placeOf(step, field), message, 'matches no pod', {
    doubt: {},
    remediation: 'correct the selector or the namespace, or collect a new snapshot',
  });
}

/** Only a snapshot lists every pod, and only until a step may create others. */
export function unmatchedWaits(plan: Plan, inventory: Inventory): Finding[] {
  if (!inventory.listedKinds?.has('Deployment') || !inventory.workloads.some(({ pods }) => pods?.length)) return [];
  const steps = actionsOf(plan.steps);
  const firstCreation = steps.findIndex(mayCreatePods);
  return (firstCreation < 0 ? steps : steps.slice(0, firstCreation)).flatMap((step) => {
    const ofGates = step.gates.flatMap((gate) => (typeof gate === 'object' ? parseCommand(gate.command).calls : []));
    const unmatched = (calls: readonly Call[], field: string): Finding[] =>
      podQueriesIn(calls).flatMap((query) => (mayMatch(query, inventory) ? [] : unmatchedWait(step, field, query)));
    return [...unmatched(callsOf(step), 'command'), ...unmatched(ofGates, 'gate')];
  });
}
