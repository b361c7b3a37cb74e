import { milliseconds, type Range } from '../../../../model/duration.js';
import type { Node } from '../../../../model/inventory.js';
import { type KeepAlive, TCP_RETRIES2, sysctl } from '../../../../model/tcp-timers.js';
import { CLIENT_KEEPALIVE, NODE_LEASE_DURATION, NODE_STATUS_UPDATE_PERIOD, TLS_HANDSHAKE_TIMEOUT } from '../../engine/timing.js';

/** The TCP settings of a client's socket. */
export interface ClientTcp {
  /** client-go sets the idle time and interval to 30 s (`client-go/transport/cache.go`). The probe count comes from the node's sysctl. */
  readonly keepAlive: KeepAlive;
  readonly retries2: number;
  /** The TLS handshake timeout. */
  readonly handshakeTimeout: number;
}

/** The settings of client-go sockets on a node. Kernel defaults apply if the node is unknown. */
export const tcpOf = (node: Node | undefined): ClientTcp => ({
  keepAlive: {
    idle: CLIENT_KEEPALIVE,
    interval: CLIENT_KEEPALIVE,
    probes: sysctl(node?.sysctl, 'net.ipv4.tcp_keepalive_probes') ?? 9,
  },
  retries2: sysctl(node?.sysctl, 'net.ipv4.tcp_retries2') ?? TCP_RETRIES2,
  handshakeTimeout: TLS_HANDSHAKE_TIMEOUT,
});

/** The time between kubelet writes. It renews its lease every quarter of the duration, and its status every `nodeStatusUpdateFrequency`. */
export function heartbeatIntervalOf(node: Node): number {
  const { lease, status } = heartbeats(node);
  return Math.min(lease / 4, status);
}

/**
 * The time from a connection's failure until the second consecutive heartbeat has failed. The next heartbeat is due within one interval,
 * and each times out after the shorter of the status period and the lease duration (`heartbeatClientConfig.Timeout` in kubernetes
 * `cmd/kubelet/app/server.go`; `pkg/kubelet/kubelet_node_status.go`). With defaults, real kubelets recovered after 24 to 28 s.
 */
export function secondHeartbeatFailureTime(node: Node): Range {
  const { lease, status } = heartbeats(node);
  const [failed, next] = [2 * Math.min(lease, status), heartbeatIntervalOf(node)];
  return { least: failed, likely: failed + Math.round(next / 2), most: failed + next };
}

const heartbeats = ({ kubelet }: Node) => ({
  lease: kubelet?.nodeLeaseDurationSeconds === undefined ? NODE_LEASE_DURATION : kubelet.nodeLeaseDurationSeconds * 1000,
  status: milliseconds(kubelet?.nodeStatusUpdateFrequency ?? '') ?? NODE_STATUS_UPDATE_PERIOD,
});
