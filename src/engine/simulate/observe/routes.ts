import { placeOf } from '../../../model/place.js';
import type { Observer } from './observer.js';
import type { World } from '../engine/world.js';

/**
 * Without a BGP route reflector, nodes lose their routes to pods on other nodes. Calico selects peers by node labels, so a peering ends
 * when its selector matches nothing (https://docs.tigera.io/calico/latest/networking/configuring/bgp). BIRD withdraws the routes of a
 * removed peer at once. How long packets still get through is unverified.
 */
export function observeRoutes({ inventory, population, labels, clock, ledger }: World): Observer | undefined {
  const selectorOf = () => inventory().networking?.routeReflectors?.nodeSelector;
  const first = selectorOf();
  if (first === undefined || (labels.countMatching(first) ?? 0) === 0) return undefined;
  let seen: readonly [number, ReturnType<typeof selectorOf>] = [-1, undefined];
  return () => {
    const selector = selectorOf();
    if (!selector) return;
    if (seen[0] === labels.version && seen[1] === selector) return;
    seen = [labels.version, selector];
    const { networking } = inventory();
    const change = labels.lastChange(Object.keys(selector));
    ledger.state(
      'pod-network',
      'reflectors',
      labels.countMatching(selector) === 0
        ? {
            nodes: population.total,
            causes: [
              ...(change ? [change] : []),
              {
                at: clock.now,
                event: 'no route reflector remains, so nodes lose their routes to pods on other nodes',
                label: 'no longer selects any node',
                place: placeOf(networking!, 'routeReflectors/nodeSelector'),
              },
            ],
          }
        : null,
      change,
    );
  };
}
