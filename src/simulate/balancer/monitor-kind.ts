import type { Monitor } from '../../kubernetes/balancers/health-checks.js';
import type { LoadBalancer } from '../../model/inventory.js';

/** The monitor type in lower case, without its F5 partition. */
const kindOf = ({ type = '' }: Monitor): string => type.slice(type.lastIndexOf('/') + 1).toLowerCase();
const ECHO: ReadonlySet<string> = new Set(['icmp', 'gateway-icmp', 'gateway_icmp', 'gateway icmp', 'ping', 'ping_check']);
/** Monitor types that inspect the response. */
const READS_RESPONSE: ReadonlySet<string> = new Set(['ssl_get', 'http_get', 'misc', 'misc_check', 'external']);

/** During shutdown, an API server fails only `/readyz` (kubernetes#74416, #78458). */
export const probesReadiness = ({ monitor }: LoadBalancer): boolean =>
  monitor !== undefined && monitor !== 'none' && /\/readyz\b/.test(`${monitor.path ?? ''} ${monitor.send ?? ''}`);

/** The kernel answers pings even if the API server is down (F5 `icmp` and `gateway-icmp` monitors, keepalived PING_CHECK). */
export const probesHostOnly = ({ monitor }: LoadBalancer): boolean =>
  monitor !== undefined && monitor !== 'none' && ECHO.has(kindOf(monitor));

/**
 * Whether a check only needs the port to be open. A kube-apiserver that hangs on etcd may accept connections until its liveness probe
 * fails. F5's https monitor without a `send` string accepts any HTTP status (AS3 schema, `recv` `HTTP/1.`).
 */
export const probesPortOnly = ({ monitor }: LoadBalancer): boolean =>
  monitor !== undefined &&
  monitor !== 'none' &&
  monitor.path === undefined &&
  monitor.send === undefined &&
  !READS_RESPONSE.has(kindOf(monitor));
