import { installationsCheckedBy } from '../../../kubernetes/addons/recovery.js';
import { fromAddons } from '../../../kubernetes/addons/installations.js';
import { callsOf, isReadOnlyCall } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { rewriteActions, simulatedAs } from './rewrite.js';

const CLIENTS = new Set(['kubectl', 'oc', 'curl', ...fromAddons(({ clients }) => clients)]);

/** Turns commands that wait for the recovery of an add-on into gates. */
export function withRecoveryGates(plan: Plan, inventory: Inventory): Plan {
  return rewriteActions(plan, (step) => {
    const { action, command, affects, effects } = step;
    if (action !== 'run' || command === undefined || affects || effects?.flow === 'unchecked') return undefined;
    // A check that runs once only prints a state.
    if (!callsOf(step).some(({ waits }) => waits)) return undefined;
    // Only the check itself may be unrecognized, so that no other command is hidden.
    const [check, ...others] = callsOf(step).filter((call) => !isReadOnlyCall(call));
    const onlyChecks =
      !check ||
      (others.length === 0 && check.effect.kind === 'unknown' && !check.looksDisruptive && !check.manifest && CLIENTS.has(check.program));
    if (!onlyChecks || installationsCheckedBy(inventory, { command }).length === 0) return undefined;
    return [simulatedAs(step, { action: 'gate', gates: [{ command }, ...step.gates] })];
  });
}
