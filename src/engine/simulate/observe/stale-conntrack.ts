import { countOf, type Inventory, type Node, type Service } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { EndpointChange } from '../service/conntrack.js';
import { type StaleEntries, staleEntriesOf, type TrafficPattern } from '../service/stale-entries.js';
import { ipvsPortReuseReason } from '../service/reused-ports.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Observer } from './observer.js';
import type { World } from '../engine/world.js';
import { possibleImpact } from '../engine/exposures.js';

interface Watched extends TrafficPattern {
  readonly kind: 'dns-resolution' | 'service-routing-stale';
  readonly key: string;
  readonly target: string | undefined;
  readonly sets: readonly PodSet[];
}

/** Nodes that proxy Services in the same way. */
interface ProxyClass {
  readonly example: Node;
  readonly count: number;
}

const SYSCTLS = ['net.netfilter.nf_conntrack_udp_timeout_stream', 'net.netfilter.nf_conntrack_udp_timeout', 'net.ipv4.vs.conn_reuse_mode'];

/** Groups nodes by kernel and by kube-proxy's version, mode and timeouts. */
const proxyClassesOf = memoize((nodes: readonly Node[]): readonly ProxyClass[] => {
  const classes = new Map<string, { readonly example: Node; count: number }>();
  for (const node of nodes) {
    const { kubeProxy, sysctl } = node;
    const key = [
      node.kubeProxyMode,
      node.kubeProxyVersion,
      node.kernelVersion,
      kubeProxy?.udpTimeout,
      kubeProxy?.udpStreamTimeout,
      kubeProxy?.flags?.['ipvs-udp-timeout'],
      ...(sysctl ? SYSCTLS.map((name) => sysctl[name]) : []),
    ].join('\0');
    const known = classes.get(key);
    if (known) known.count += countOf(node);
    else classes.set(key, { example: node, count: countOf(node) });
  }
  return [...classes.values()];
});

/**
 * Some kube-proxy versions and modes keep conntrack entries for removed endpoints. Clients that reuse a source port then stay on the dead
 * endpoint while they keep sending. The inventory does not show whether there are any, so the impact is only possible.
 */
export function observeStaleConntrack({ workloads: { dns }, services, inventory, clock, expose }: World): Observer {
  const watched: Watched[] = [
    // NodeLocal DNSCache bypasses conntrack and queries over TCP.
    ...(dns && inventory().dns?.nodeLocalCache !== true
      ? [
          {
            kind: 'dns-resolution' as const,
            key: 'dns',
            target: undefined,
            ...CLUSTER_IP,
            every: inventory().dns?.clientInterval,
            sets: [dns],
          },
        ]
      : []),
    ...services
      .filter(
        ({ facts }) => facts.udp || proxyClassesOf(inventory().nodes).some(({ example }) => ipvsPortReuseReason(example) !== undefined),
      )
      .map(({ facts: { service, udp }, sets }) => watch(service, udp, sets)),
  ];
  const pairs = watched.flatMap((service) => service.sets.map((set) => ({ service, set })));
  const known = new Map<PodSet, readonly string[]>(watched.flatMap(({ sets }) => sets.map((set) => [set, set.listed()] as const)));
  const several = new Set(proxyClassesOf(inventory().nodes).map(({ example }) => example.kubeProxyVersion)).size > 1;
  const ports = watchPorts(inventory);

  /** Exposures that kube-proxy's reconciler ends once the Service has an endpoint again. */
  const untilServed: { readonly service: Watched; readonly end: (why: Cause) => void }[] = [];
  function served(service: Watched): void {
    for (const [index, waiting] of [...untilServed.entries()].reverse()) {
      if (waiting.service !== service) continue;
      untilServed.splice(index, 1);
      waiting.end({
        at: clock.now,
        event: `kube-proxy clears them when ${service.target ?? 'DNS'} has an endpoint again`,
        place: service.sets[0]!.facts.place,
      });
    }
  }

  function exposeStaleEntries(service: Watched, change: EndpointChange, why: readonly Cause[]): void {
    const groups = new Map<string, { readonly left: StaleEntries; readonly version: string | undefined; nodes: number }>();
    for (const { example, count } of proxyClassesOf(inventory().nodes)) {
      const left = staleEntriesOf(example, service, change);
      if (!left) continue;
      const group = groups.get(left.id);
      groups.set(left.id, { left: group?.left ?? left, version: example.kubeProxyVersion, nodes: (group?.nodes ?? 0) + count });
    }
    for (const [id, { left, version, nodes }] of groups) {
      const { event, label, place } = left;
      const end = expose(
        possibleImpact({
          kind: service.kind,
          key: `pinned ${service.key} ${id}`,
          class: several ? { kubeProxyVersion: version ?? 'unknown' } : {},
          nodes,
          from: clock.now,
          fraction: 0,
          pinned: true,
          ...(service.target !== undefined && { target: service.target }),
          causes: [...why, { at: clock.now, code: 'stale-conntrack', event, label, place }],
        }),
      );
      if (left.expiresAfter !== undefined)
        clock.schedule(clock.now + left.expiresAfter, EVENT_RANK.network, () =>
          end({ at: clock.now, event: left.expiryEvent, label: 'are silent for longer', place }),
        );
      if (left.untilServed) untilServed.push({ service, end });
    }
  }

  function update(service: Watched, set: PodSet): void {
    const before = known.get(set)!;
    const now = set.listed();
    if (before === now) return;
    known.set(set, now);
    // A pod that is unlisted but still running keeps answering its clients.
    const listed = new Set(now);
    const gone = before.filter((address) => !listed.has(address) && !set.isHealthyAt(address));
    const others = service.sets.reduce((sum, one) => sum + (one === set ? 0 : one.listed().length), 0);
    if (gone.length > 0) exposeStaleEntries(service, now.length + others === 0 ? 'last gone' : 'gone', set.endpointHealth(gone).causes);
    if (now.length === 0) return;
    if (before.length + others === 0) exposeStaleEntries(service, 'first', set.losses());
    if (untilServed.length > 0) served(service);
  }

  return () => {
    for (let at = 0; at < pairs.length; at++) update(pairs[at]!.service, pairs[at]!.set);
    for (const { service, before } of ports()) {
      const watching = watch(service, true, []);
      exposeStaleEntries(watching, 'port', [
        {
          at: clock.now,
          event: `the target port of ${watching.key} changes to ${service.targetPort} from ${before}`,
          label: 'the target port changes here',
          place: placeOf(service, 'targetPort'),
        },
      ]);
    }
  };
}

const CLUSTER_IP = { type: 'ClusterIP', externalIPs: false, udp: true } as const;

function watch(service: Service, udp: boolean, sets: readonly PodSet[]): Watched & { readonly target: string } {
  const key = qualifiedName(service);
  return {
    kind: 'service-routing-stale',
    key,
    target: key,
    type: service.type ?? 'ClusterIP',
    externalIPs: (service.externalIPs ?? []).length > 0,
    udp,
    every: service.clientInterval,
    sets,
  };
}

/** Returns a poll for the UDP Services whose target port has changed. */
function watchPorts(inventory: () => Inventory): () => readonly { readonly service: Service; readonly before: string | number }[] {
  let { services } = inventory();
  return () => {
    const now = inventory().services;
    if (now === services) return [];
    const before = new Map(services.map((service) => [qualifiedName(service), service.targetPort]));
    services = now;
    return now.flatMap((service) => {
      const former = before.get(qualifiedName(service));
      return service.protocol !== 'UDP' || former === undefined || former === service.targetPort ? [] : [{ service, before: former }];
    });
  };
}
