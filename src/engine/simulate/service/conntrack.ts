import type { Node, Service } from '../../../model/inventory.js';
import { defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import type { Fix } from '../../../kubernetes/versions/defects.js';

/** How clients reach a Service, which determines its conntrack entries. */
export interface ServiceAccess {
  readonly type: NonNullable<Service['type']>;
  readonly externalIPs: boolean;
}

/** An endpoint is removed, the last one is removed, the first one is added, or the target port changes. */
export type EndpointChange = 'gone' | 'last gone' | 'first' | 'port';

/**
 * The kube-proxy defect, if any, that leaves stale UDP conntrack entries after an endpoint change. nftables mode (1.29) cleans up as
 * iptables does. IPVS needs no cleanup for a removed endpoint: it deletes a UDP real server at once, and `expire_nodest_conn` drops the
 * flow at its next packet (kubernetes `pkg/proxy/ipvs/graceful_termination.go`, deleteRsFunc; since #77802).
 */
export function staleConntrackDefect(node: Node, { type, externalIPs }: ServiceAccess, change: EndpointChange): Fix | undefined {
  if (node.kubeProxyMode === 'none') return undefined;
  const ipvs = node.kubeProxyMode === 'ipvs';
  const port = type === 'NodePort' || type === 'LoadBalancer';
  const gone: readonly Fix[] = [
    ...(ipvs ? [FIXES.ipvsUdpGraceful] : [FIXES.conntrackDeletedPods, FIXES.conntrackReadiness]),
    ...(port ? [FIXES.conntrackNodePortChange] : []),
  ];
  const rows: Readonly<Record<EndpointChange, readonly Fix[]>> = {
    gone,
    'last gone': [...gone, ...(ipvs ? [] : [FIXES.conntrackNoEndpoints])],
    // Entries that were made while there was no endpoint.
    first: [
      ...(port ? [FIXES.conntrackNodePort] : []),
      ...(type === 'LoadBalancer' ? [ipvs ? FIXES.conntrackLoadBalancerIpvs : FIXES.conntrackLoadBalancer] : []),
      ...(externalIPs ? [FIXES.conntrackExternalIP] : []),
    ],
    port: ipvs ? [] : [FIXES.conntrackTargetPort],
  };
  return rows[change].find((fix) => defectStatus(fix, node.kubeProxyVersion) === 'affected');
}
