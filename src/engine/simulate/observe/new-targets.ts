/** Detects a Service whose pods are all so new that its load balancer may have no healthy target. */
import type { MissingGate } from '../../../kubernetes/addons/addon.js';
import { missingGatesOf } from '../../../kubernetes/readiness-gates.js';
import { sumOf } from '../../../model/collections.js';
import { type Cause, OUTSIDE } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import type { RunningService } from '../service/services.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Observer } from './observer.js';

function observeTargets(
  { clock, ledger }: World,
  { facts: { key }, sets }: RunningService,
  gates: readonly (MissingGate | undefined)[],
): Observer {
  const { namespaceLabel, place } = gates.find(Boolean)!;
  const readyAddresses = ({ pods }: PodSet): string[] =>
    pods.flatMap(({ alive, terminating, address }) => (alive && !terminating ? address : []));
  /** When the target of each Ready pod is healthy at the latest. */
  let healthyAt = new Map(sets.flatMap(readyAddresses).map((address) => [address, 0]));
  let [seen, firstHealthy] = [-1, 0];

  function register(delay = 0): number {
    clock.wake(clock.now + delay);
    return clock.now + delay;
  }

  const reason = (): Cause => ({
    at: clock.now,
    event: `without a readiness gate, new pods are Ready before the load balancer uses them (the namespace label ${namespaceLabel} adds one)`,
    label: 'has the pods as its targets',
    place,
  });

  return () => {
    const version = sumOf(sets, (set) => set.version);
    if (version !== seen) {
      seen = version;
      const ready = new Map(
        sets.flatMap((set, index) =>
          readyAddresses(set).map((address) => [address, healthyAt.get(address) ?? register(gates[index]?.delay)] as const),
        ),
      );
      // A Service without any Ready pod is reported as such.
      firstHealthy = ready.size === 0 ? 0 : Math.min(...ready.values());
      // A pod that stays an endpoint through a network cut stays registered.
      const listed = new Set(sets.flatMap((set) => set.listed()));
      healthyAt = new Map([...[...healthyAt].filter(([address]) => listed.has(address)), ...ready]);
    }
    const causes = clock.now < firstHealthy ? [...sets.flatMap((set) => set.losses()), reason()] : undefined;
    const impact = causes && { class: { needs: 'readiness-gate' }, target: key + OUTSIDE, exposure: true, causes };
    ledger.state('service-unreachable', `${key} new targets`, impact ?? null);
  };
}

export function observeNewTargets(world: World): Observer[] {
  const missing = missingGatesOf(world.before);
  return (missing.size === 0 ? [] : world.services).flatMap((running) => {
    const gates = running.sets.map(({ facts }) => missing.get(facts.key)?.find(({ service }) => service === running.facts.key));
    return gates.some(Boolean) ? observeTargets(world, running, gates) : [];
  });
}
