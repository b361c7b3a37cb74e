import { isKernelBelow } from '../../../kubernetes/kernel-version.js';
import type { Node } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { sysctl } from '../../../model/tcp-timers.js';

/**
 * Why new TCP connections may reach a removed endpoint in ipvs mode, if they can. kube-proxy keeps the real server at weight 0 while it has
 * connections, and with `conn_reuse_mode` 0 a reused source port goes there (kubernetes#81775, #99162). kube-proxy sets 0 from Linux 4.1
 * on; since 1.22 it leaves 5.9 and later alone (#71114, #102122).
 */
export function ipvsPortReuseReason(node: Node): { readonly why: string; readonly place: Place } | undefined {
  if (node.kubeProxyMode !== 'ipvs') return undefined;
  const given = sysctl(node.sysctl, 'net.ipv4.vs.conn_reuse_mode');
  if (given !== undefined)
    return given === 0
      ? { why: 'net.ipv4.vs.conn_reuse_mode is 0', place: placeOf(node, 'sysctl/net.ipv4.vs.conn_reuse_mode') }
      : undefined;
  if (defectStatus(FIXES.ipvsPortReuse, node.kubeProxyVersion) === 'affected')
    return { why: `kube-proxy ${node.kubeProxyVersion} sets conn_reuse_mode to 0`, place: placeOf(node, 'kubeProxyVersion') };
  if (isKernelBelow(node.kernelVersion, 5, 9) && !isKernelBelow(node.kernelVersion, 4, 1))
    return { why: `kube-proxy sets conn_reuse_mode to 0 on Linux ${node.kernelVersion}`, place: placeOf(node, 'kernelVersion') };
  return undefined;
}
