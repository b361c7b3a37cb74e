import type { LoadBalancerDocument } from '../../../generated/documents.js';
import type { LoadBalancer, Member } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { draft, type Draft, known, origin, take } from '../../../input/read/draft.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Notes } from '../../../input/read/notes.js';
import { monitorOf, slowest } from './check.js';
import { deciding, isWhole, type Line, option, type Proxy, settingOf, titled, word } from './config.js';
import { CHECK, ON_MARKED_DOWN } from './vendor.js';
import type { Route } from './routes.js';
import { endpoint, type Server, serversOf } from './server.js';
import { asDuration } from './time.js';
import { unsimulatedField } from '../../../input/read/balancers/unsimulated.js';
import { unsimulatedOf } from './unsimulated.js';

/** Converts a route to a balancer. Assumptions and gaps are added to `notes`. */
export function balancerOf(route: Route, notes: Notes): LoadBalancer {
  const { name, front, back } = route;
  const to = draft((front ?? back)!.place);
  const bind = front && bindOf(front, notes);
  const end = bind && endpoint(bind.value);
  const servers = back ? serversOf(back) : undefined;
  return {
    name,
    vendor: 'haproxy',
    mode: 'proxy',
    ...known<Partial<LoadBalancer>>({
      address: end?.host === undefined ? undefined : take(to, 'address', { value: end.host, place: bind!.place }),
      port: end?.port === undefined ? undefined : take(to, 'port', { value: end.port, place: bind!.place }),
      timeouts: timeoutsOf(to, front, back, servers ?? [], notes),
      clitcpka: front && take(to, 'clitcpka', option(front, 'clitcpka', 'tcpka')),
      pool: back && take(to, 'pool', { value: back.name, place: back.place }),
      ...(back && servers && ofServers(to, back, servers, notes)),
    }),
    ...unsimulatedField(unsimulatedOf(route, servers ?? [], slowest(inUse(servers ?? [])))),
    at: origin(to),
  };
}

/** The address that clients connect to: the first non-loopback one, if there is any. */
function bindOf(front: Proxy, notes: Notes): Given<string> | undefined {
  const all = bindsOf(front);
  const [first, ...more] = all.filter(({ value }) => !/^(?:ipv[46]@)?(?:127\.|\[?::1\]?:|localhost:)/.test(value));
  const ports = new Set([first, ...more].map((one) => one && endpoint(one.value).port));
  const port = String(first && endpoint(first.value).port);
  if (first && ports.size > 1)
    notes.ignore('more binds', front.name, more[0]!.place, {
      one: (name) => identified(`${name} listens on several ports: only port ${port} is simulated`, 'multi-port-frontend', name, port),
      many: (count, list) =>
        identified(
          `${count} frontends listen on several ports (${list}): only the first port of each is simulated`,
          'multi-port-frontends',
          count,
          list,
        ),
      label: 'not simulated',
    });
  return first ?? all[0];
}

export const bindsOf = memoize((front: Proxy): readonly Given<string>[] => [
  ...front.lines.flatMap((line) => (line.words[0] === 'bind' ? listening(line, 1) : [])),
  // Versions before 1.8 accept `listen NAME ADDRESS:PORT`.
  ...(front.own.words[2]?.includes(':') ? listening(front.own, 2) : []),
]);

const listening = (line: Line, index: number): Given<string>[] => {
  const given = word(line, index);
  return given ? given.value.split(',').map((value) => ({ value, place: given.place })) : [];
};

/**
 * The timeouts that are set. 0 disables one. Undefined if the timeouts for established connections are unreadable or may be set in another
 * file.
 */
function timeoutsOf(
  to: Draft,
  front: Proxy | undefined,
  back: Proxy | undefined,
  servers: readonly Server[],
  notes: Notes,
): LoadBalancerDocument['timeouts'] {
  const unread = new Set<string>();
  const time = (proxy: Proxy | undefined, field: string, old?: string) => {
    const line =
      proxy && deciding(proxy, ([first, second]) => (first === 'timeout' && second === field) || (old !== undefined && first === old));
    const given = line && word(line, line.words[0] === 'timeout' ? 2 : 1);
    if (given && /^0+\D*$/.test(given.value)) return undefined;
    const known = take(to, `timeouts/${field}`, asDuration(given, notes));
    if (line && known === undefined) unread.add(field);
    return known;
  };
  const user = servers.find((server) => server.setting('tcp-ut'))?.setting('tcp-ut');
  const all = known<NonNullable<LoadBalancerDocument['timeouts']>>({
    client: time(front, 'client', 'clitimeout'),
    server: time(back, 'server', 'srvtimeout'),
    tunnel: time(back, 'tunnel'),
    connect: time(back, 'connect', 'contimeout'),
    check: time(back, 'check'),
    user: take(to, 'timeouts/user', asDuration(user, notes)),
  });
  if (!back || unread.has('tunnel') || (unread.has('server') && all.tunnel === undefined)) return undefined;
  if (!isWhole(back) && all.server === undefined && all.tunnel === undefined) return undefined;
  to.fields['timeouts'] = { ...back.place, key: true };
  return all;
}

/** The servers that take connections in normal operation; all of them if there is none. */
function inUse(servers: readonly Server[]): readonly Server[] {
  const used = servers.filter((server) => !server.setting('backup') && !server.setting('disabled'));
  return used.length > 0 ? used : servers;
}

function ofServers(to: Draft, back: Proxy, servers: readonly Server[], notes: Notes): Partial<LoadBalancer> {
  to.fields['members'] = { ...back.place, key: true };
  const counting = inUse(servers);
  const checked = slowest(counting);
  const looked = counting.find((server) => server.setting('check'));
  if (checked && looked && !checked.setting('check') && !checked.setting('track'))
    notes.believe('unchecked', [checked.name ?? '', back.name], checked.place, {
      one: (server, backend) => `server ${server} of ${backend} has no check, unlike the others: the simulation marks no server down`,
      many: (count) => `${count} backends mix servers with and without a check: the simulation marks none of their servers down`,
    });
  const valueOf = (keyword: string): Given<string> | undefined => {
    const line = settingOf(back, keyword);
    return line && word(line, 1);
  };
  const number = (text: string): number | undefined => (/^\d{1,9}$/.test(text) ? Number(text) : undefined);
  const monitor = checked && monitorOf(to, back, checked, notes);
  return known<Partial<LoadBalancer>>({
    members: servers.map((server) => memberOf(server, monitor)),
    monitor,
    onMarkedDown: take(to, 'onMarkedDown', whenDown(back, counting, notes)),
    srvtcpka: take(to, 'srvtcpka', option(back, 'srvtcpka', 'tcpka')),
    srvtcpkaIdle: take(to, 'srvtcpkaIdle', asDuration(valueOf('srvtcpka-idle'), notes)),
    srvtcpkaIntvl: take(to, 'srvtcpkaIntvl', asDuration(valueOf('srvtcpka-intvl'), notes)),
    srvtcpkaCnt: take(to, 'srvtcpkaCnt', valueOf('srvtcpka-cnt'), number),
    retries: take(to, 'retries', valueOf('retries'), number),
    redispatch: take(to, 'redispatch', option(back, 'redispatch')),
    balance: take(to, 'balance', valueOf('balance')),
    persistence: take(to, 'persistence', persistenceOf(back)),
  });
}

/** A stick table or a cookie takes precedence over the balancing algorithm (configuration manual 2.6, "balance"). */
function persistenceOf(back: Proxy): Given<string> | undefined {
  const table = deciding(back, ([first, second]) => first === 'stick' && (second === 'on' || second === 'match'));
  if (table) return { value: 'stick-table', place: table.place };
  const cookie = settingOf(back, 'cookie');
  if (cookie && settingOf(back, 'mode')?.words[1] === 'http') return { value: 'cookie', place: cookie.place };
  const balance = settingOf(back, 'balance');
  return balance?.words[1] === 'source' ? { value: 'source', place: balance.place } : undefined;
}

/** The mark-down action. If servers differ, the risky one wins: keeping connections. */
function whenDown(back: Proxy, servers: readonly Server[], notes: Notes): Given<'none' | 'shutdown-sessions'> | undefined {
  const ends = (server: Server) => server.setting('on-marked-down')?.value === 'shutdown-sessions';
  const silent = servers.find((server) => !ends(server));
  const given = servers.find(ends)?.setting('on-marked-down');
  if (!silent) return given && { value: 'shutdown-sessions', place: given.place };
  const place: Place = { ...silent.place, key: true };
  const own = silent.setting('on-marked-down');
  if (own) return { value: ON_MARKED_DOWN, place: own.place };
  if (!isWhole(back) || silent.hasPlaceholder) return undefined;
  if (given)
    notes.believe('differ', [silent.name ?? '', back.name], place, {
      one: (server, backend) =>
        `server ${server} of ${backend} keeps its connections when it is marked down, unlike the others: all are assumed to keep them`,
      many: (count) => `servers of ${count} backends differ in on-marked-down: all are assumed to keep their connections`,
    });
  const part = `on-marked-down ${ON_MARKED_DOWN}`;
  notes.assume({ kind: 'proxy', name: titled(back), part, field: 'onMarkedDown', at: place, place: back.place });
  return { value: ON_MARKED_DOWN, place, basis: 'default' };
}

/** The check of a server that needs another number of successes than the slowest one. */
function ownMonitor({ setting, place }: Server, shared: LoadBalancer['monitor']): Given<Member['monitor']> | undefined {
  const given = setting('rise');
  const rise = Number(given?.value ?? CHECK.rise);
  if (typeof shared !== 'object' || !setting('check') || !Number.isInteger(rise) || rise < 1) return undefined;
  return rise === (shared.rise ?? CHECK.rise) ? undefined : { value: { ...shared, rise }, place: given?.place ?? place };
}

function memberOf(server: Server, shared: LoadBalancer['monitor']): Member {
  const to = draft(server.place);
  const disabled = server.setting('disabled');
  const backup = server.setting('backup');
  const weight = server.setting('weight');
  const fields = known<Omit<Member, 'at'>>({
    name: take(to, 'name', server.named),
    address: take(to, 'address', server.host),
    port: take(to, 'port', server.port),
    state: disabled ? take(to, 'state', { value: 'disabled' as const, place: disabled.place }) : 'enabled',
    monitor: take(to, 'monitor', ownMonitor(server, shared)),
    backup: backup && take(to, 'backup', { value: true, place: backup.place }),
    weight: weight && /^\d{1,3}$/.test(weight.value) ? take(to, 'weight', { value: Number(weight.value), place: weight.place }) : undefined,
  });
  return { ...fields, at: origin(to) };
}
