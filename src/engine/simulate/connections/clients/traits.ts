import { isHealthCheckDisabled, pingTimeout, readIdleTimeout } from '../../../../kubernetes/client-go-environment.js';
import { clientFacts } from '../../../../kubernetes/client-go.js';
import type { Range } from '../../../../model/duration.js';
import type { Node } from '../../../../model/inventory.js';
import { type Place, placeOf } from '../../../../model/place.js';
import type { ClientTcp } from './tcp.js';

/** A component with long-lived API connections. `client/` names one of the inventory's other clients. */
export type Component = 'kubelet' | 'kube-proxy' | `client/${string}`;

/** How an API client detects a dead connection, given its version and settings. */
export interface ClientTraits {
  readonly component: Component;
  /** The name used in messages. */
  readonly name: string;
  /** Undefined if unknown. */
  readonly version: string | undefined;
  /** Where the version is declared, or would be. */
  readonly place: Place;
  /** Whether it has the HTTP/2 health check. Undefined if its version is unknown. */
  readonly healthCheck: boolean | undefined;
  /** Its version has the health check, but an environment variable disables it. */
  readonly checkOff: boolean;
  /** The assumed value of `healthCheck` if that is undefined. */
  readonly checkAssumed: boolean;
  /** The time from the last frame received until the health check closes the connection. */
  readonly healthCheckTime: Range;
  /** The PING can block behind a blocked write, which stalls the health check (golang/go#48810). */
  readonly checkMayHang: boolean;
  /** The part of `healthCheckTime` spent waiting for the reply to the PING. */
  readonly pingTimeout: number;
  /** The time until the kubelet closes all its API connections after failed heartbeats, if it does. */
  readonly closeAll: Range | undefined;
  /** Whether it sends heartbeats. A client that only watches sends nothing. */
  readonly writes: boolean;
  /** Milliseconds between heartbeats. Unused unless `writes` is set. */
  readonly writesEvery: number;
  readonly tcp: ClientTcp;
  /** Whether a broken connection can stay in the pool until the process restarts (kubernetes#87615). */
  readonly poolDefect: 'affected' | 'residual' | 'fixed' | 'unknown';
  /** Its path to the API, if that is not its node's balancer. */
  readonly path: string | undefined;
  /** The worst case was assumed for a missing fact, so its impacts are at most `possible`. */
  readonly guessed: boolean;
}

/** Whether and how soon a client detects a connection that died without FIN or RST. `least` is a lower bound for its version. */
export function healthCheckOf(
  version: string | undefined,
  environment: Readonly<Record<string, string>> | undefined,
  least?: string,
): Pick<ClientTraits, 'healthCheck' | 'healthCheckTime' | 'pingTimeout' | 'checkMayHang' | 'checkOff'> {
  const idle = readIdleTimeout(environment);
  const ping = pingTimeout(environment);
  const { healthCheck, checkMayHang = false } = clientFacts(version, environment, least);
  return {
    checkMayHang,
    checkOff: isHealthCheckDisabled(environment) && clientFacts(version, undefined, least).healthCheck === true,
    healthCheck,
    // The last frame arrived between just before the failure and a full read-idle time earlier, in which case the PING is already due.
    healthCheckTime: { least: ping, likely: idle + ping, most: idle + ping },
    pingTimeout: ping,
  };
}

export function componentVersionOf(
  node: Node,
  field: 'kubeletVersion' | 'kubeProxyVersion',
): { readonly version: string | undefined; readonly place: Place } {
  if (node[field] !== undefined && node[field] !== '') return { version: node[field], place: placeOf(node, field) };
  return { version: undefined, place: placeOf(node) };
}
