import { firstOf, list } from '../../model/list.js';
import type { SeenClients, SeenEndpoint, State } from '../../model/state.js';
import type { Timeline } from '../../model/timeline.js';
import type { Sources } from '../reporter.js';
import { titled } from '../text/frame.js';
import type { Line } from '../text/paint.js';
import { amount } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { clockTimes, type Times } from './impact-text.js';
import type { Row } from './rows.js';
import { lazy } from '../../model/memoize.js';

/** When the screen is full, rows go in this order: causes, what is healthy, what is not. */
const [CAUSE, HEALTHY, UNHEALTHY] = [0, 1, 3];

/** How many hosts or pods a summary names before it counts the rest. */
export const NAMED_HOSTS = 6;

/** The heading of a state: its time, and the steps that are running. */
export function stateTitle({ at, steps, ended }: State, { window }: Timeline, columns: number): Line[] {
  const wall = window?.start === undefined ? '' : `(${clockTimes(window, at).at(at)}) `;
  const doing = steps.length > 0 ? `during ${firstOf(steps, NAMED_HOSTS)}` : ended ? 'after the last step' : 'between two steps';
  return titled(`AT ${formatOffset(at)}`, `${wall}${doing}, in the likely scenario`, columns);
}

/** The cluster at one moment of the likely scenario: hosts, load balancers, etcd, DNS pods and dead connections with their causes. */
export function stateRows(state: State, times: Times, sources: Sources, most: number): Row[] {
  const { hosts, etcd, dns } = state;
  // A balancer without members represents the endpoint of a managed control plane.
  const balancers = state.balancers.filter(({ members }) => members.length > 0);
  const backends = new Set([...balancers, ...balancers.flatMap(({ members }) => members)].map(({ name }) => name));
  const clients = state.clients.filter(({ backend }) => backends.has(backend));
  const dead = clients.filter(({ deafSince }) => deafSince !== undefined);
  const live = [
    ...Map.groupBy(
      clients.filter((one) => !dead.includes(one)),
      ({ component }) => component,
    ).values(),
  ];
  const row = (head: string, texts: readonly string[], isHealthy: boolean): Row => ({
    head,
    texts,
    priority: isHealthy ? HEALTHY : UNHEALTHY,
  });
  const isServing = balancers.every(({ members }) => members.every(({ up, inRotation }) => up && inRotation));
  return [
    row('hosts', [describeHosts(state, times, most)], hosts.length === 0),
    row('API', balancers.map(describeBalancer), isServing),
    ...(etcd ? [row('etcd', [`${etcd.up} of ${etcd.size} members are healthy, ${etcd.needs} are needed`], etcd.up === etcd.size)] : []),
    ...(dns ? [row('DNS', [describeEndpoints(dns.listed, most)], dns.listed.length > 0 && dns.listed.every(({ alive }) => alive))] : []),
    row(
      'stale',
      alike(dead).map((same) => describeDead(same, times, most)),
      false,
    ),
    { head: 'why', texts: describeCauses(dead, times, sources), style: 'dim', priority: CAUSE },
    { head: 'connected', texts: live.length > 0 ? [live.map(describeClients).join('; ')] : [], priority: CAUSE - 1 },
  ];
}

function describeBalancer({ name, members }: State['balancers'][number]): string {
  const groups = Map.groupBy(members, ({ inRotation, up }) =>
    inRotation ? (up ? 'in rotation' : 'unresponsive but still in rotation') : up ? 'responsive but out of rotation' : 'marked down',
  );
  return `${name}: ${[...groups].map(([how, same]) => `${list(same.map((member) => member.name))} ${how}`).join('; ')}`;
}

const naturalOrder = lazy(() => new Intl.Collator('en', { numeric: true }));

function describeHosts({ hosts }: State, { at }: Times, most: number): string {
  if (hosts.length === 0) return 'all are up';
  const groups = Map.groupBy(
    hosts.toSorted((a, b) => naturalOrder().compare(a.name, b.name)),
    ({ up, since }) => `${up ? 'up, but its API server is down' : 'down'}${since === undefined ? '' : ` since ${at(since)}`}`,
  );
  const clauses = [...groups].map(
    ([how, same]) =>
      `${firstOf(
        same.map(({ name }) => name),
        most,
      )} ${same.length === 1 ? 'is' : 'are'} ${how}`,
  );
  const rest = [...groups.values()].slice(most).flat().length;
  return [...clauses.slice(0, most), ...(rest > 0 ? [`and ${rest} more`] : [])].join('; ');
}

/** Names the pods behind DNS endpoints, those that do not respond first. */
function describeEndpoints(seen: readonly SeenEndpoint[], most: number): string {
  if (seen.length === 0) return 'no endpoints';
  const names = seen
    .toSorted((a, b) => Number(a.alive) - Number(b.alive))
    .map(({ address, pod = address, host, alive }) => `${pod}${host === undefined ? '' : ` on ${host}`}${alive ? '' : ' (dead)'}`);
  return firstOf(names, most);
}

/** Clients are grouped if their connections failed in the same way and they know the same endpoints. */
function alike(clients: readonly SeenClients[]): SeenClients[][] {
  const groups = Map.groupBy(clients, ({ component, endpoints, why }) =>
    JSON.stringify([component, endpoints, why.map(({ place }) => place)]),
  );
  return [...groups.values()];
}

const NAMES = { kubelet: ['kubelet', 'kubelets'], 'kube-proxy': ['kube-proxy', 'kube-proxies'] } as const;

/** Clients of one component, by API server. */
const describeClients = (clients: readonly SeenClients[]): string =>
  list(
    clients.map(({ component, nodes, exact, backend }, index) => {
      const noun = index === 0 ? ` ${NAMES[component][Math.round(nodes) === 1 ? 0 : 1]}` : '';
      return `${amount(nodes, exact)}${noun} via ${backend}`;
    }),
  );

/** Clients on dead connections. A summary names only those of their DNS endpoints that are dead too. */
function describeDead(clients: readonly SeenClients[], { at }: Times, most: number): string {
  const [{ endpoints = [] }] = clients as [SeenClients];
  const since = list([...new Set(clients.map(({ deafSince }) => at(deafSince!)))]);
  const named = most === Infinity ? endpoints : endpoints.filter(({ alive }) => !alive);
  return `${describeClients(clients)}: no updates since ${since}${named.length > 0 ? `; still sending DNS queries to ${describeEndpoints(named, most)}` : ''}`;
}

function describeCauses(dead: readonly SeenClients[], times: Times, sources: Sources): string[] {
  const causes = dead.flatMap(({ why }) => why).sort((a, b) => a.at - b.at);
  const texts = new Map<string, string>();
  for (const { at, event, place } of causes) {
    const { file, line, column } = sources.locate(place);
    const text = `${event} (${file}:${line}:${column})`;
    if (!texts.has(text)) texts.set(text, `${times.at(at)} ${text}`);
  }
  return [...texts.values()];
}
