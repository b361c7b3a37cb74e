import { uniqueBy } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import type { Given } from '../../../input/read/fragment.js';
import { anyOf, EFFECT, type Unsimulated } from '../../../input/read/balancers/unsimulated.js';
import { CHECK_TYPES, checkOption, checkRules } from './check.js';
import { chain, type Line, option, type Proxy, settingOf, word, wordAt } from './config.js';
import { isKnownKeyword, blockingAction } from './remarks.js';
import type { Route } from './routes.js';
import { isServerKeyword, repeatsEndpoint, type Server } from './server.js';
import { duration } from './time.js';

/** Configuration manual 2.6, "Server and default-server options"; `healthcheck` is newer. */
const SERVER_SETTINGS: Readonly<Record<string, string>> = {
  'agent-check': EFFECT.health,
  observe: EFFECT.health,
  healthcheck: EFFECT.health,
  track: EFFECT.health,
  port: EFFECT.otherTarget,
  addr: EFFECT.otherTarget,
  'on-marked-up': 'connections to backup servers are closed when a primary server returns',
};
/** Options of the configuration manual 2.6 that are simulated, or that `ofBackend` reports. */
const HANDLED_OPTIONS = anyOf('allbackups clitcpka external-check httpchk persist redispatch srvtcpka ssl-hello-chk tcp-check tcpka');
/** Its options for logs, statistics, throughput, closed sockets and HTTP mode. */
const IRRELEVANT_OPTIONS = anyOf(`abortonclose accept-invalid-http-* checkcache contstats disable-h2-upgrade dontlog-normal dontlognull
  forwardfor h1-case-adjust-* http-buffer-request http-ignore-probes http-keep-alive http-no-delay http-pretend-keepalive
  http-restrict-req-hdr-names http-server-close http-use-proxy-header httpclose httplog httpslog idle-close-on-response log-health-checks
  log-separate-errors logasap nolinger originalto prefer-last-server socket-stats splice-* tcp-smart-* tcplog`);
const INTERVALS = ['inter', 'fastinter', 'downinter'];
const TIMEOUTS = /^(?:client|server|tunnel|connect|check)$/;
const OTHER_TIMEOUTS = /^(?:queue|tarpit|http-\S+|client-(?:fin|hs)|server-fin)$/;

const QUEUES = 'the nodes need more connections than it allows';

/** The `maxconn` limits of the process, the frontend, its sockets and the servers (configuration manual 2.6, "maxconn"). */
function connectionLimits({ front, processLimit }: Route, servers: readonly Server[]): Unsimulated[] {
  const sockets = front?.lines.filter(({ words }) => words[0] === 'bind' && words.includes('maxconn')) ?? [];
  const lines = [processLimit, front && settingOf(front, 'maxconn'), ...sockets];
  const limits = lines.map((line) => line && word(line, line.words.indexOf('maxconn') + 1)).filter(isLimit);
  return [
    ...limits.map(({ value, place }) => ({ setting: 'maxconn', effect: QUEUES, place, capacity: Number(value) })),
    ...ofServers(servers),
  ];
}

/** Zero means no limit. */
const isLimit = (given: Given<string> | undefined): given is Given<string> => Number(given?.value) > 0;

/** The capacity that remains while the largest server is down. */
function ofServers(servers: readonly Server[]): Unsimulated[] {
  const active = servers.filter(({ setting }) => !setting('disabled') && !setting('backup'));
  const limits = active.map(({ setting }) => setting('maxconn')).filter(isLimit);
  const needed = Math.max(1, active.length - 1);
  if (limits.length < needed) return [];
  const remaining = limits.toSorted((a, b) => Number(a.value) - Number(b.value)).slice(0, needed);
  const capacity = remaining.reduce((sum, { value }) => sum + Number(value), 0);
  return [{ setting: 'maxconn', effect: `${QUEUES} while one server is down`, place: remaining[0]!.place, capacity }];
}

/** The settings of one route that could change the result and are not simulated. */
export function unsimulatedOf(route: Route, servers: readonly Server[], checked: Server | undefined): Unsimulated[] {
  const { front, back } = route;
  const sections = new Set([front, back].flatMap((proxy) => (proxy ? chain(proxy) : [])));
  return [
    ...[...sections].flatMap(ofSection),
    ...connectionLimits(route, servers),
    ...(back ? ofBackend(back, servers) : []),
    ...servers.filter((server) => !server.setting('disabled')).flatMap((server) => ofServer(server, checked)),
  ];
}

/** A frontend can have thousands of rules and backends: one line per setting keeps the work linear. */
const ofSection = memoize((proxy: Proxy): Unsimulated[] => {
  const found = proxy.lines.flatMap((line) => ofLine(line) ?? []);
  return uniqueBy(found, (one) => one.setting);
});

function ofLine(line: Line): Unsimulated | undefined {
  const [keyword, second = '', third] = line.words;
  const found = (setting: string, effect: string, index = 0) => ({ setting, effect, place: wordAt(line, index) });
  if (keyword === undefined) return found('a template line', EFFECT.unreadable);
  if (/^\.(?:if|elif|else)$/.test(keyword)) return found(keyword, 'the lines of all branches are read');
  if (keyword === 'option' && ![HANDLED_OPTIONS, IRRELEVANT_OPTIONS, CHECK_TYPES].some((known) => known.test(second)))
    return found(`option ${second}`, EFFECT.unknown, 1);
  if (keyword === 'use-server') return found(keyword, EFFECT.routes);
  if (keyword === 'rate-limit') return found(keyword, 'it delays clients that reconnect together');
  if (keyword === 'use_backend' && second.includes('%[')) return found(keyword, EFFECT.routes);
  if (keyword === 'timeout' && !OTHER_TIMEOUTS.test(second)) {
    if (!TIMEOUTS.test(second)) return found(`timeout ${second}`, EFFECT.unknown, 1);
    return duration(third ?? '') === undefined ? found(`timeout ${second}`, EFFECT.unreadable, 2) : undefined;
  }
  // HTTP rules do not apply in mode tcp, and mode http has its own warning.
  const action = keyword === 'http-request' ? undefined : blockingAction(line);
  if (action !== undefined) return found(`${keyword} ${action}`, EFFECT.refuses);
  return isKnownKeyword(keyword) || keyword === 'monitor' ? undefined : found(keyword, EFFECT.unknown);
}

function ofBackend(back: Proxy, servers: readonly Server[]): Unsimulated[] {
  const found: Unsimulated[] = [];
  const addOption = (name: string, effect: string): void => {
    const given = option(back, name);
    if (given?.value) found.push({ setting: `option ${name}`, effect, place: given.place });
  };
  const check = checkOption(back);
  if (check && !HANDLED_OPTIONS.test(check.words[1]!))
    found.push({ setting: `option ${check.words[1]}`, effect: EFFECT.unknown, place: wordAt(check, 1) });
  addOption('persist', EFFECT.usesDownMember);
  addOption('external-check', EFFECT.health);
  if (servers.filter((server) => server.setting('backup')).length > 1) addOption('allbackups', 'only the first backup server is used');
  const balance = settingOf(back, 'balance');
  if (balance?.words[1] === 'first')
    found.push({ setting: 'balance first', effect: 'all clients can be on one member', place: balance.place });
  const mode = settingOf(back, 'mode');
  if (mode?.words[1] === 'http') found.push({ setting: 'mode http', effect: 'it is treated as mode tcp', place: wordAt(mode, 1) });
  for (const { words, place } of checkRules(back, 'connect')) {
    const port = words.includes('port') ? words[words.indexOf('port') + 1] : undefined;
    const otherPort = port !== undefined && servers.some((server) => server.port?.value !== Number(port));
    if (otherPort || words.includes('addr')) found.push({ setting: `${words[0]} connect`, effect: EFFECT.otherTarget, place });
  }
  return found;
}

function ofServer(server: Server, checked: Server | undefined): Unsimulated[] {
  const found = server.keywords.flatMap((setting) => {
    const effect = effectOf(server, setting, checked);
    return effect === undefined ? [] : [{ setting, effect, place: server.setting(setting)!.place }];
  });
  if (server.hasPlaceholder) found.push({ setting: 'a variable in a server line', effect: EFFECT.unreadable, place: server.place });
  return found;
}

function effectOf(server: Server, name: string, checked: Server | undefined): string | undefined {
  const { value } = server.setting(name)!;
  if (!isServerKeyword(name)) return EFFECT.unknown;
  if (repeatsEndpoint(server, name)) return undefined;
  if (INTERVALS.includes(name) && duration(value) === undefined) return EFFECT.unreadable;
  if (/^(?:rise|fall)$/.test(name) && !/^[1-9]\d*$/.test(value)) return EFFECT.unreadable;
  if (name === 'on-marked-down' && value !== 'shutdown-sessions') return EFFECT.unreadable;
  // The slowest server stands for inter and fall, but not for the other intervals.
  if (/^(?:fastinter|downinter)$/.test(name) && checked?.setting(name)?.value !== value) return EFFECT.differs;
  return SERVER_SETTINGS[name];
}
