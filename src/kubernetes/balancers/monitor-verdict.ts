/** What one monitor concludes about a member with a fault. */
import type { Monitor } from './health-checks.js';
import { healthResponse, type HealthResponse, refusalOf, requestOf, responseTo } from './health-responses.js';

/** The last three are states of an API server that still accepts connections. `readyz-panic` is kubernetes#93599. */
export type Fault = 'host-down' | 'port-closed' | 'etcd-down' | 'shutting-down' | 'readyz-panic';

/**
 * `fails` marks the member down after the monitor's usual time, and `fails-at-once` at the next probe. `disables` stops new connections at
 * the next probe, and leaves the established ones alone.
 */
export type Verdict = 'passes' | 'fails' | 'fails-at-once' | 'disables' | 'unknown';

export type ResponseJudge = (monitor: Monitor, response: HealthResponse) => Verdict;

export const byStatus: ResponseJudge = (_monitor, { status }) => (status < 400 ? 'passes' : 'fails');

/** The monitor type in lower case, without its F5 partition. */
const kindOf = ({ type = '' }: Monitor): string => type.slice(type.lastIndexOf('/') + 1).toLowerCase();
/** The host answers these even if the server is down: F5's address-check monitors, and keepalived's PING_CHECK. */
export const checksHostOnly = (monitor: Monitor): boolean =>
  /^(?:(?:gateway[-_ ])?icmp|tcp[-_]echo|ping(?:_check)?)$/.test(kindOf(monitor));
export const speaksHttp = (monitor: Monitor): boolean => /^http[s2]?$/.test(kindOf(monitor));
/** Monitor types that inspect the response. */
const READS_RESPONSE: ReadonlySet<string> = new Set(['ssl_get', 'http_get', 'misc', 'misc_check', 'external']);

/** The health checks that fail. Only `/readyz` has `shutdown` (kubernetes#74416, #78458). */
const FAILING = { 'etcd-down': ['etcd', 'etcd-readiness'], 'shutting-down': ['shutdown'] } as const;

/** The verdict on which the judges agree. The members are in service, so a judge that would reject a healthy one is mistaken. */
function agreed(judges: readonly ResponseJudge[], monitor: Monitor, healthy: HealthResponse, faulty: HealthResponse): Verdict {
  const refusal = refusalOf(monitor);
  const verdicts = judges.flatMap((judge): Verdict[] => {
    if (refusal && judge(monitor, refusal) === 'passes') return ['passes'];
    return judge(monitor, healthy) === 'passes' ? [judge(monitor, faulty)] : [];
  });
  return new Set(verdicts).size === 1 ? verdicts[0]! : 'unknown';
}

export function verdictOf(judges: readonly ResponseJudge[], monitor: Monitor, fault: Fault): Verdict {
  if (fault === 'host-down') return 'fails';
  if (checksHostOnly(monitor)) return 'passes';
  if (fault === 'port-closed') return 'fails';
  const request = requestOf(monitor);
  const healthy = request && healthResponse(request, []);
  if (!healthy) return fault === 'etcd-down' && READS_RESPONSE.has(kindOf(monitor)) ? 'fails' : 'passes';
  if (fault === 'readyz-panic' && !request.target.includes('/readyz')) return 'passes';
  const faulty = fault === 'readyz-panic' ? responseTo(request, 500) : healthResponse(request, FAILING[fault])!;
  if (faulty.status === healthy.status) return 'passes';
  const verdict = agreed(judges, monitor, healthy, faulty);
  // An inventory that gives only a path does not say that the monitor lacks a receive string.
  return verdict === 'passes' && monitor.send === undefined && monitor.recv === undefined ? 'unknown' : verdict;
}

/** Whether an HTTP monitor passes a response with status 500. */
export function acceptsErrors(judges: readonly ResponseJudge[], monitor: Monitor): boolean {
  if (!speaksHttp(monitor)) return false;
  const request = requestOf(monitor);
  const healthy = (request && healthResponse(request, [])) ?? responseTo(request, 200);
  const errors = Object.values(FAILING)
    .flatMap((checks) => (request && healthResponse(request, checks)) ?? [])
    .filter(({ status }) => status !== healthy.status);
  return (errors.length > 0 ? errors : [responseTo(request, 500)]).some((error) => agreed(judges, monitor, healthy, error) === 'passes');
}
