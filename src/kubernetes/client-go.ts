import type { Node } from '../model/inventory.js';
import { compareMinors, compareVersions, parseVersion, defectStatus, type Version } from './versions.js';
import { FIXES } from './versions/defects.js';
import type { Fix } from './versions/defects.js';
import { type Environment, isHealthCheckDisabled, isHttp2Disabled } from './client-go-environment.js';

export const DEFECT_STATES = ['affected', 'residual', 'fixed'] as const;

/** How a client-go client handles dead connections. A field is undefined if it depends on an unknown version. */
export interface ClientFacts {
  /** The HTTP/2 health check detects a connection that died without FIN or RST. */
  readonly healthCheck: boolean | undefined;
  /** kubernetes#87615: whether a broken connection can stay in the pool until the process is restarted. */
  readonly poolDefect: (typeof DEFECT_STATES)[number] | undefined;
  /** golang/go#48810: the health check itself can hang. */
  readonly checkMayHang: boolean | undefined;
}

/**
 * Versions: kubernetes#95981, #96778, #100376, #106961. If the version is unknown, the result is what holds for every version from
 * `oldestPossible` on.
 */
export function clientFacts(version: string | undefined, environment: Environment, oldestPossible?: string): ClientFacts {
  const has = (fix: Fix): boolean | undefined => hasFix(fix, version, oldestPossible);
  const healthCheck = !isHealthCheckDisabled(environment) && has(FIXES.http2HealthCheck);
  const pingFixed = has(FIXES.pingWriteBlocks);
  return {
    healthCheck,
    // The defect is in the HTTP/2 connection pool.
    poolDefect: isHttp2Disabled(environment) ? 'fixed' : poolDefectOf(has(FIXES.deadConnectionPool), has(FIXES.handshakeErrorCached)),
    checkMayHang: healthCheck && (pingFixed === undefined ? undefined : !pingFixed),
  };
}

/** Whether a client of unknown version has kubernetes#87615, because no patch of `newestMinor` or of an older minor has the fix. */
export const mustHavePoolDefect = (newestMinor: Version): boolean =>
  defectStatus(FIXES.deadConnectionPool, `${newestMinor.major}.${newestMinor.minor}.${LAST_PATCH}`) === 'affected';

/** Later than any patch release. */
const LAST_PATCH = 999;

function hasFix(fix: Fix, version: string | undefined, oldestPossible: string | undefined): boolean | undefined {
  if (version === undefined && oldestPossible !== undefined) {
    return compareMinors(parseVersion(oldestPossible)!, parseVersion(fix.from)!) >= 0 ? true : undefined;
  }
  const state = defectStatus(fix, version);
  return state === 'unknown' ? undefined : state === 'fixed';
}

function poolDefectOf(poolFixed: boolean | undefined, handshakeFixed: boolean | undefined): ClientFacts['poolDefect'] {
  if (poolFixed === undefined) return undefined;
  if (!poolFixed) return 'affected';
  return handshakeFixed === false ? 'residual' : 'fixed';
}

/**
 * Whether a kubelet closes all its API connections when heartbeats fail, as it does from 1.10 on (kubernetes#63492); undefined if its
 * version is unknown. Two ranges do so only with client certificate rotation: 1.14.0 to 1.14.2 (#71174, #78016) and 1.23.0 to 1.23.6
 * (#104844). 1.23.7 (#109381) and 1.24 (#108107) rely on the HTTP/2 health check instead. From 1.23 on, it always does so if HTTP/2 is
 * disabled. That #109381 shipped in 1.23.7 is inferred from its merge date: its release note is empty.
 */
export function closesConnectionsOnHeartbeatFailure(version: string | undefined, kubelet: Node['kubelet']): boolean | undefined {
  const parsed = version === undefined ? undefined : parseVersion(version);
  if (!parsed) return undefined;
  const rotates = kubelet?.rotateCertificates === true;
  const since = (start: string) => compareVersions(parsed, parseVersion(start)!) >= 0;
  if (!since('1.10.0')) return false;
  if (since('1.23.0')) return isHttp2Disabled(kubelet?.environment) || (rotates && !since('1.23.7'));
  return rotates || !since('1.14.0') || since('1.14.3');
}
