import { hasTrait } from '../../../model/actions.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { simpleCommands } from '../../../source/shell.js';
import { unusedInput } from '../../read/explain/problem.js';
import {
  afterCommand,
  afterConnecting,
  type ConnectionHistory,
  type ConnectionResult,
  describeOtherCluster,
} from '../../runbooks/commands/connections.js';

const ADVICE = 'use one context for all steps, or move those for another cluster to a plan of their own';

/** Reports the steps of a ChangePlan whose commands may reach another cluster. The reader of a runbook does that itself. */
export function otherClusterProblems(plan: Plan, { name: cluster }: Inventory): Finding[] {
  const { typed } = plan;
  if (!typed) return [];
  const findings: Finding[] = [];
  let history: ConnectionHistory = {};
  for (const step of actionsOf(plan.steps)) {
    const command = typed.get(step.id) ?? typed.get(step.id.replace(/\/[^/]*$/, ''));
    const follow = (result: ConnectionResult): void => {
      history = result.history;
      if (result.other === undefined) return;
      const message = identified(`${step.id}: ${describeOtherCluster(result.other)}`, 'step/other-cluster', step.id);
      const finding = unusedInput('input/plan', command?.place ?? placeOf(step, 'action'), message, ADVICE, {
        doubt: { isAlwaysAsked: true },
        remediation: ADVICE,
      });
      findings.push({ ...finding, plan: plan.name, cluster });
    };
    if (!command && hasTrait(step.action, 'callsApi')) follow(afterConnecting(history, {}, cluster));
    for (const one of simpleCommands(command?.text ?? ''))
      follow(afterCommand(history, one, { defaults: {}, cluster, isOnNode: false, isAwaited: false }));
  }
  return findings;
}
