import { isKernelBelow } from '../../../kubernetes/kernel-version.js';
import { describeDuration, milliseconds } from '../../../model/duration.js';
import type { Node } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { sysctl } from '../../../model/tcp-timers.js';
import { IPVS_UDP_TIMEOUT, UDP_STREAM_TIMEOUT, UDP_STREAM_TIMEOUT_LINUX_4, UDP_TIMEOUT } from '../engine/timing.js';
import { type EndpointChange, staleConntrackDefect, type ServiceAccess } from './conntrack.js';
import { ipvsPortReuseReason } from './reused-ports.js';

export interface TrafficPattern extends ServiceAccess {
  readonly udp: boolean;
  /** How often a client that keeps its source port sends. */
  readonly every: string | undefined;
}

/** Conntrack entries or IPVS real servers that a node keeps although kube-proxy received an endpoint change. */
export interface StaleEntries {
  readonly id: string;
  readonly event: string;
  readonly label: string;
  readonly place: Place;
  /** Milliseconds, if clients are known to be idle for longer than the timeout. */
  readonly expiresAfter: number | undefined;
  readonly expiryEvent: string;
  /** kube-proxy clears them as soon as the Service has an endpoint again (kubernetes#139628). */
  readonly untilServed: boolean;
}

/** They affect clients that reuse a source port. Undefined if no defect is known. */
export function staleEntriesOf(node: Node, traffic: TrafficPattern, change: EndpointChange): StaleEntries | undefined {
  return traffic.udp ? staleUdpEntries(node, traffic, change) : staleRealServer(node, change);
}

/** The idle timeouts of UDP flows, milliseconds: in conntrack with and without a reply, and in IPVS. */
interface UdpTimeouts {
  readonly stream: number;
  readonly unreplied: number;
  readonly ipvs: number;
}

/** From 1.29, kube-proxy can override the sysctls (kubernetes#120808). IPVS has its own timeout (`--ipvs-udp-timeout`). */
export function udpTimeouts(node: Node): UdpTimeouts {
  const { kubeProxy } = node;
  const timer = (configured: string | undefined, name: string, fallback: number): number => {
    const seconds = sysctl(node.sysctl, `net.netfilter.${name}`);
    return milliseconds(configured ?? '') ?? (seconds === undefined ? fallback : seconds * 1000);
  };
  const old = isKernelBelow(node.kernelVersion, 5, 0);
  return {
    stream: timer(kubeProxy?.udpStreamTimeout, 'nf_conntrack_udp_timeout_stream', old ? UDP_STREAM_TIMEOUT_LINUX_4 : UDP_STREAM_TIMEOUT),
    unreplied: timer(kubeProxy?.udpTimeout, 'nf_conntrack_udp_timeout', UDP_TIMEOUT),
    ipvs: milliseconds(kubeProxy?.flags?.['ipvs-udp-timeout'] ?? '') || IPVS_UDP_TIMEOUT,
  };
}

function staleUdpEntries(node: Node, traffic: TrafficPattern, change: EndpointChange): StaleEntries | undefined {
  const fix = staleConntrackDefect(node, traffic, change);
  if (!fix) return undefined;
  const { stream, unreplied, ipvs } = udpTimeouts(node);
  const timeout = fix === FIXES.ipvsUdpGraceful ? ipvs : stream;
  const every = milliseconds(traffic.every ?? '') ?? undefined;
  const persistence =
    fix === FIXES.ipvsUdpGraceful
      ? `a flow that sends at least every ${describeDuration(timeout)} never expires`
      : `a flow that sends at least every ${describeDuration(timeout)} (every ${describeDuration(unreplied)} if it never had a reply) never expires`;
  return {
    id: `${fix.id} ${node.kubeProxyVersion} ${timeout}`,
    event: `kube-proxy ${node.kubeProxyVersion} receives the update but keeps the stale ${fix === FIXES.ipvsUdpGraceful ? 'real server' : 'conntrack entries'}: ${fix.what}; ${persistence}`,
    label: fix === FIXES.ipvsUdpGraceful ? 'keeps the stale IPVS real server' : 'keeps stale conntrack entries',
    place: placeOf(node, node.kubeProxyVersion === undefined ? undefined : 'kubeProxyVersion'),
    expiresAfter: every !== undefined && every > timeout ? timeout : undefined,
    expiryEvent: `their clients send only every ${traffic.every}, and entries that are idle for ${describeDuration(timeout)} expire`,
    untilServed: fix === FIXES.conntrackNoEndpoints,
  };
}

function staleRealServer(node: Node, change: EndpointChange): StaleEntries | undefined {
  const reuse = change === 'gone' || change === 'last gone' ? ipvsPortReuseReason(node) : undefined;
  return (
    reuse && {
      id: `ports ${node.kubeProxyVersion} ${node.kernelVersion}`,
      event: `kube-proxy in ipvs mode keeps the real server at weight 0 while it has connections, and ${reuse.why}: a client that quickly reuses a source port is sent to the terminated pod (kubernetes#81775)`,
      label: 'sends reused source ports to terminated pods',
      place: reuse.place,
      expiresAfter: undefined,
      expiryEvent: '',
      untilServed: false,
    }
  );
}
