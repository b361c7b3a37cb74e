import { NO_EFFECT, EVENT_RANK } from '../engine/clock.js';
import { type Machine, type HostStop, stopCause } from '../nodes/machines.js';
import { type EvictionRisk, evictionRiskOf } from '../workload/tolerations.js';
import type { Observer } from './observer.js';
import { zoneOf } from '../nodes/zones.js';
import type { World } from '../engine/world.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';

export const NO_RISK: EvictionRisk = { after: null, known: true };

/**
 * Evictions from hosts that stay down for the grace period plus the shortest toleration of their pods. Drained, replaced and removed hosts
 * are exempt. If not all pods of a node are known, the eviction is only possible.
 */
export function observeHosts({ before, machines, pods, nodeState, clock, lifecycle, ledger }: World): Observer {
  const { grace, toleration } = lifecycle;
  /** For each host: its current stop, when it was tainted, and the shortest toleration of its pods. */
  const seen = new Map<Machine, { readonly stop: HostStop; tainted?: number; after?: number }>();
  const reported = new Set<string>();
  const recheckAfter = (delay: number, machine: Machine, stop: HostStop) =>
    clock.schedule(clock.now + delay, EVENT_RANK.control, () => (machine.up || machine.stop !== stop ? NO_EFFECT : undefined));

  function isEvicted(machine: Machine, stop: HostStop, after: number): boolean {
    let known = seen.get(machine);
    if (known?.stop !== stop) {
      known = { stop };
      seen.set(machine, known);
      recheckAfter(grace, machine, stop);
    }
    // While the controller cannot write, nothing changes.
    if (lifecycle.from() === undefined) return reported.has(machine.host.name);
    if (
      known.tainted === undefined &&
      clock.now - lifecycle.observedSince(stop.at) >= grace &&
      lifecycle.state(zoneOf(machine.host.node)) === 'evicting'
    )
      known.tainted = clock.now;
    if (known.tainted === undefined) return false;
    const from = lifecycle.observedSince(known.tainted);
    if (known.after !== after) {
      known.after = after;
      if (from + after > clock.now) recheckAfter(from + after - clock.now, machine, stop);
    }
    if (clock.now - from < after) return false;
    // A new leader restarts the timers. That unknown is only consulted here, where it decides the eviction.
    const due = lifecycle.since(stop.at) + grace + after;
    if (due > clock.now) recheckAfter(due - clock.now, machine, stop);
    return clock.now >= due;
  }

  /** The hosts that are down or have an open impact, cached by `machines.version`. */
  let concerned: Machine[] = [];
  let concernedOf = -1;

  return () => {
    if (concernedOf !== machines.version) {
      const recovered = [...reported].map((name) => machines.get(name)!).filter(({ up }) => up);
      concerned = [...recovered, ...machines.down().filter(({ host }) => !host.appliance)];
      concernedOf = machines.version;
    }
    for (const machine of concerned) {
      const { name } = machine.host;
      if (machine.up && !reported.has(name)) continue;
      const spared = machine.up || nodeState.isDrained(name) || machine.stop?.gone === true;
      const { after, known } = spared
        ? NO_RISK
        : evictionRiskOf(pods.setsAtStop(name), areEvictablePodsKnown(before, machine.host.node), toleration);
      const evicted = after !== null && machine.stop !== undefined && isEvicted(machine, machine.stop, after);
      if (evicted) reported.add(name);
      else reported.delete(name);
      ledger.state(
        'pod-eviction',
        name,
        evicted ? { class: { node: name }, nodes: 1, exposure: !known, causes: stopCause(machines, name) } : null,
      );
    }
  };
}
