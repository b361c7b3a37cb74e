import type { ScenarioChoices } from '../engine/choices.js';
import type { Population } from '../nodes/population.js';
import type { Clock } from '../engine/clock.js';
import type { Connections } from '../connections/connections.js';
import type { ImpactInterval } from '../engine/ledger.js';
import { type Machines, stopCause } from '../nodes/machines.js';
import type { Balancer } from './balancers.js';
import { RECONNECT_DELAY } from '../engine/timing.js';
import { closesAtMarkDown } from './settings.js';

/**
 * Marks down a member that is shutting down gracefully, so that only its `/readyz` fails. A balancer that closes connections at mark-down
 * then aborts requests that the API server would have answered (cluster-api-provider-aws#5475).
 */
export function markDownServingMember(
  balancer: Balancer,
  host: string,
  machines: Machines,
  connections: Connections,
  choices: ScenarioChoices,
  population: Population,
  clock: Clock,
  expose: (interval: ImpactInterval) => void,
): void {
  if (!closesAtMarkDown(choices, balancer)) return;
  const cause = {
    at: clock.now,
    event: `${balancer.name} marks ${host} down and closes its connections while the API server is still serving them`,
    label: 'closes working connections',
    place: balancer.placeOf(balancer.traits.closes.field),
  };
  const connected = connections.shares('kubelet').get(host) ?? 0;
  connections.cut(balancer.name, host, cause);
  if (connected === 0) return;
  expose({
    kind: 'api-unavailable',
    key: `${balancer.name} cuts ${host}`,
    class: {},
    nodes: connected,
    exact: false,
    from: clock.now,
    to: clock.now + RECONNECT_DELAY,
    fraction: connected / population.total,
    pinned: false,
    exposure: false,
    causes: [...stopCause(machines, host), cause],
  });
}
