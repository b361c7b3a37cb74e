import type { Spare } from '../../../model/answers.js';
import type { PodSet } from '../workload/pod-set.js';
import type { World } from '../engine/world.js';

/** Tracks when each service has no spare copy. `update` is called after each step of the clock. */
export interface RedundancyWatch {
  readonly update: () => void;
  readonly close: () => Spare[];
}

interface Watched {
  readonly service: string;
  readonly kind: Spare['kind'];
  readonly copies: number;
  /** How many copies may be lost now before the service fails. */
  readonly left: () => number;
}

/** Covers etcd, the API load balancers and their members, DNS, and each affected workload with several pods. */
export function watchRedundancy(world: World): RedundancyWatch {
  const watched: Watched[] = [];
  const { etcd, machines } = world;
  const { dns } = world.workloads;
  if (etcd && !etcd.isUndeclared)
    watched.push({
      service: 'etcd',
      kind: 'etcd',
      copies: etcd.members().length,
      left() {
        const { up, needs } = etcd.quorum();
        return up - needs;
      },
    });
  for (const { name, members } of world.rotation.balancers()) {
    const units = world.rotation.spareInstances(name);
    if (units !== undefined)
      watched.push({ service: name, kind: 'balancer', copies: units + 1, left: () => world.rotation.spareInstances(name) ?? 0 });
    if (members.length === 0) continue;
    watched.push({
      service: name,
      kind: 'api',
      copies: members.length,
      left: () => members.filter((host) => machines.get(host)?.serving).length - 1,
    });
  }
  if (dns) {
    watched.push({ service: 'DNS', kind: 'dns', copies: dns.pods.length, left: unlessChanged(dns, () => countHosts(dns) - 1) });
  }
  for (const set of world.workloads.sets) {
    const { facts } = set;
    // A single pod has no redundancy to lose, and the pods of a DaemonSet do not replace each other.
    if (facts.dns || facts.kind === 'DaemonSet' || set.healthy() < 2) continue;
    watched.push({ service: facts.label, kind: 'workload', copies: facts.replicas, left: unlessChanged(set, () => countHosts(set) - 1) });
  }
  const spare = watched.map(({ left }) => left());
  const without = watched.map((): { from: number; to: number | null }[] => []);
  return {
    update() {
      const { now } = world.clock;
      for (const [index, { left }] of watched.entries()) {
        if (spare[index]! <= 0) continue;
        const last = without[index]!.at(-1);
        const open = last !== undefined && last.to === null;
        const hasNoSpare = left() <= 0;
        if (hasNoSpare && !open) {
          if (last?.to === now) last.to = null;
          else without[index]!.push({ from: now, to: null });
        } else if (!hasNoSpare && open) {
          if (last.from === now) without[index]!.pop();
          else last.to = now;
        }
      }
    },
    // Workloads are many, so those that always have a spare copy are left out.
    close: () =>
      watched.flatMap(({ service, kind, copies }, index): Spare[] =>
        kind === 'workload' && spare[index]! > 0 && without[index]!.length === 0
          ? []
          : [{ service, kind, copies, spare: Math.max(0, spare[index]!), without: without[index]! }],
      ),
  };
}

/** The number of hosts with a serving pod. Pods on group nodes are assumed to be on different nodes. */
function countHosts(set: PodSet): number {
  const hosts = new Set<string>();
  for (const pod of set.pods) if (pod.alive && !pod.terminating) hosts.add(pod.host ?? pod.name);
  return hosts.size;
}

/** Caches a count until the set changes. */
function unlessChanged(set: PodSet, count: () => number): () => number {
  let [version, known] = [set.version, count()];
  return () => {
    if (set.version !== version) [version, known] = [set.version, count()];
    return known;
  };
}
