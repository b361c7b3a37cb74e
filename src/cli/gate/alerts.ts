/** `--alerts`: the requests to Prometheus or Alertmanager. */
import { type Alert, alertDifferences, alertmanagerAlerts, gapIn, prometheusAlerts, seriesOf } from '../../maintenance/gate/alerts.js';
import type { Difference } from '../../maintenance/gate/recovery/difference.js';
import { CommandError } from '../../model/command-error.js';

export interface AlertServer {
  /** Its URL without credentials and query, for messages. */
  readonly name: string;
  readonly url: URL;
  readonly authorization: string | undefined;
}

/** The project's own choice. */
const TIMEOUT = 30_000;

/** `token` is a bearer token. Throws a CommandError for anything but an HTTP URL. */
export function alertServerOf(text: string, token: string | undefined): AlertServer {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== 'http:' && url?.protocol !== 'https:')
    throw new CommandError('--alerts takes the URL of Prometheus or Alertmanager', 'for example: --alerts http://localhost:9090');
  const login =
    url.username &&
    Buffer.from(new URLSearchParams(`a=${`${url.username}:${url.password}`.replaceAll(/[+&]/g, encodeURIComponent)}`).get('a')!);
  [url.username, url.password, url.pathname] = ['', '', url.pathname.replace(/\/*$/, '/')];
  const authorization = login ? `Basic ${login.toString('base64')}` : token && `Bearer ${token.trim()}`;
  if (authorization && /[^ -~]/.test(authorization)) throw new CommandError('PREMORTEM_ALERTS_TOKEN is not a valid bearer token');
  return { name: (url.origin + url.pathname).slice(0, -1), url, authorization: authorization || undefined };
}

/** Undefined if the server does not have the path. Throws an Error that says why the request failed. */
async function get({ url, authorization }: AlertServer, path: string, parameters: Readonly<Record<string, string>> = {}): Promise<unknown> {
  const target = new URL(path + url.search, url);
  for (const [name, value] of Object.entries(parameters)) target.searchParams.set(name, value);
  // A redirect could send the request to a host that the user did not name.
  const options = { headers: authorization ? { authorization } : {}, redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT) } as const;
  const response = await fetch(target, options);
  const text = await response.text();
  // Alertmanager answers 410 for the paths of its first API version.
  if (response.status === 404 || response.status === 410) return undefined;
  if (!response.ok) throw new Error(`it answered with HTTP status ${response.status}`);
  try {
    return JSON.parse(text);
  } catch {
    throw new Error('its answer is not JSON');
  }
}

/** `gap` says why current alerts may be missing. A gap in the earlier answer hides nothing: it only makes more alerts count as new. */
async function alertsOf(server: AlertServer, since: number | undefined): Promise<{ alerts: Alert[]; gap: string | undefined }> {
  const query = (time?: number) =>
    get(server, 'api/v1/query', { query: 'ALERTS', ...(time !== undefined && { time: String(time / 1000) }) });
  const answer = await query();
  const current = seriesOf(answer);
  const earlier = current && since !== undefined ? seriesOf(await query(since)) : [];
  const alerts = current ? earlier && prometheusAlerts(current, earlier) : alertmanagerAlerts(await get(server, 'api/v2/alerts'), since);
  if (!alerts) throw new Error('it answers like neither Prometheus nor Alertmanager');
  return { alerts, gap: gapIn(answer) };
}

/** A server that cannot be read, or only in part, blocks. Without `since`, every firing alert does. */
export async function checkAlerts(server: AlertServer, since: number | undefined): Promise<Difference[]> {
  const unread = (message: string): Difference => ({ check: 'read', object: server.name, aspect: '', message, outcome: 'blocks' });
  try {
    const { alerts, gap } = await alertsOf(server, since);
    return [...(gap === undefined ? [] : [unread(`the answer of ${server.name} may lack alerts: ${gap}`)]), ...alertDifferences(alerts)];
  } catch (error) {
    const { message, cause } = error as Error & { cause?: NodeJS.ErrnoException };
    return [unread(`cannot read the alerts of ${server.name}: ${cause?.message || cause?.code || message}`)];
  }
}
