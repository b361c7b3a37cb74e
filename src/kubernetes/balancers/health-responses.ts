/**
 * What kube-apiserver answers to a health check. The responses were recorded from v1.34.3, and follow `handleRootHealthz` in
 * k8s.io/apiserver/pkg/server/healthz. The post-start hooks and the headers whose values vary are left out.
 */
import type { Monitor } from './health-checks.js';

export interface HealthResponse {
  readonly status: number;
  /** The status line and the headers, with the empty line that ends them. */
  readonly head: string;
  readonly body: string;
}

export interface HealthRequest {
  readonly method: string;
  readonly target: string;
  readonly protocol: string;
}

/** The HTTP request of a monitor, from its path or its send string. A configuration may escape the question mark. */
export function requestOf({ path, send = '' }: Monitor): HealthRequest | undefined {
  const [, method = 'GET', sent, protocol = 'HTTP/1.1'] = /^\s*([A-Z]+) +((?:\\\?|[^\s\\])+)(?: +(HTTP\/1\.[01]))?/.exec(send) ?? [];
  const target = path ?? sent?.replace('\\?', '?');
  return target === undefined ? undefined : { method, target, protocol };
}

const REASONS = { 200: 'OK', 400: 'Bad Request', 403: 'Forbidden', 500: 'Internal Server Error' } as const;
const HEADERS = 'Cache-Control: no-cache, private\r\nContent-Type: text/plain; charset=utf-8\r\nX-Content-Type-Options: nosniff\r\n';

export const responseTo = (request: HealthRequest | undefined, status: keyof typeof REASONS, body = ''): HealthResponse => ({
  status,
  head: `${request?.protocol ?? 'HTTP/1.1'} ${status} ${REASONS[status]}\r\n${HEADERS}\r\n`,
  body: request?.method === 'HEAD' ? '' : body,
});

/** The response to a send string that is refused in any state: it lacks the protocol or the Host header, or is an anonymous HEAD. */
export function refusalOf(monitor: Monitor): HealthResponse | undefined {
  const [{ send }, request] = [monitor, requestOf(monitor)];
  if (send === undefined || !request) return undefined;
  const isValid = send.includes(' HTTP/1.0') || (send.includes(' HTTP/1.1') && /host:/i.test(send));
  if (!isValid) return responseTo(request, 400, '400 Bad Request');
  return request.method === 'GET' || /authorization:/i.test(send) ? undefined : responseTo(request, 403);
}

const LIVENESS_CHECKS = ['ping', 'log', 'etcd', 'autoregister-completion'];
const READINESS_CHECKS = ['ping', 'log', 'etcd', 'etcd-readiness', 'informer-sync', 'autoregister-completion', 'shutdown'];

/** The response while the checks in `failing` fail. A failure lists every check, also those that pass. Undefined for other endpoints. */
export function healthResponse(request: HealthRequest, failing: readonly string[]): HealthResponse | undefined {
  const [, endpoint, single, query = ''] =
    /^(?:https?:\/\/[^/]+)?\/(readyz|livez|healthz)(?:\/([^?]+))?(?:\?(.*))?$/.exec(request.target) ?? [];
  if (endpoint === undefined) return undefined;
  if (single !== undefined)
    return failing.includes(single) ? responseTo(request, 500, 'internal server error: ') : responseTo(request, 200, 'ok');
  const parameters = query.split('&');
  const lines = (endpoint === 'readyz' ? READINESS_CHECKS : LIVENESS_CHECKS).map((check) => {
    if (parameters.includes(`exclude=${check}`)) return `[+]${check} excluded: ok\n`;
    return failing.includes(check) ? `[-]${check} failed: reason withheld\n` : `[+]${check} ok\n`;
  });
  const report = `${lines.join('')}${endpoint} check`;
  if (report.includes('[-]')) return responseTo(request, 500, `${report} failed\n`);
  return responseTo(request, 200, parameters.some((one) => /^verbose(?:=|$)/.test(one)) ? `${report} passed\n` : 'ok');
}
