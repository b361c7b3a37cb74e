import type { MonitorDocument } from '../../../generated/documents.js';
import { milliseconds } from '../../../model/duration.js';
import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { type Draft, known, take } from '../../../input/read/draft.js';
import type { Given } from '../../../input/read/fragment.js';
import type { Notes } from '../../../input/read/notes.js';
import { chain, deciding, isWhole, type Line, type Proxy, settingsOf, titled, word, wordAt } from './config.js';
import { CHECK } from './vendor.js';
import { repeatsEndpoint, type Server } from './server.js';
import { asDuration, duration } from './time.js';

/** The options that select a check type. The last one in a section wins. */
export const CHECK_TYPES = /^(?:httpchk|tcp-check|ssl-hello-chk|external-check|(?:mysql|ldap|pgsql|redis|spop)-check|smtpchk)$/;

/** The approximate milliseconds to mark an unresponsive server down. Infinite without a check. */
function detectionTime(server: Server): number {
  if (!server.setting('check')) return Number.POSITIVE_INFINITY;
  const inter = milliseconds(duration(server.setting('inter')?.value ?? '') ?? CHECK.inter)!;
  return inter * Number(server.setting('fall')?.value ?? CHECK.fall);
}

/** The model has one check per balancer, so the server with the slowest check represents all of them. */
export function slowest(servers: readonly Server[]): Server | undefined {
  let [found, most] = [servers[0], -1];
  for (const server of servers) {
    const time = detectionTime(server);
    if (time > most) [found, most] = [server, time];
  }
  return found;
}

/** Settings that make a server's health depend on something other than its own port. */
const INDIRECT_CHECKS: Readonly<Record<string, string>> = {
  'agent-check': 'an agent may disable or enable a server',
  observe: 'connection errors may mark a server down sooner',
  healthcheck: 'the check is defined in a separate section',
  track: 'the check of another server decides',
  port: 'the check uses a different port than clients do',
  addr: 'the check uses a different address than clients do',
};

/** A server's health check. `none` if it has none, and undefined if it may be set in another file. */
export function monitorOf(to: Draft, proxy: Proxy, server: Server, notes: Notes): MonitorDocument | 'none' | undefined {
  const line: Place = { ...server.place, key: true };
  const whole = isWhole(proxy) && !server.hasPlaceholder;
  for (const [name, why] of Object.entries(INDIRECT_CHECKS)) {
    const given = server.setting(name);
    if (given && !repeatsEndpoint(server, name))
      notes.ignore(name, [name, proxy.name], given.place, {
        one: (setting, backend) =>
          identified(`${setting} of the servers of ${backend} is not simulated: ${why}`, 'indirect-check', setting, backend, why),
        many: (count) =>
          identified(`${name} of the servers of ${count} backends is not simulated: ${why}`, 'indirect-checks', name, count, why),
        label: 'not simulated',
      });
  }
  const check = server.setting('check');
  if (!check) {
    if (!whole || server.setting('track')) return undefined;
    to.fields['monitor'] = line;
    to.basis['monitor'] = 'default';
    return 'none';
  }
  to.fields['monitor'] = check.place;
  const assumed = <T extends string | number>(field: string, given: Given<T> | undefined, value: T, part: string): Given<T> | undefined => {
    if (given || !whole) return given;
    notes.assume({ kind: 'proxy', name: titled(proxy), part, field, at: line, place: proxy.place });
    return { value, place: line, basis: 'default' };
  };
  const time = (name: string): Given<string> | undefined => asDuration(server.setting(name), notes);
  const count = (name: string): Given<number> | undefined => {
    const given = server.setting(name);
    return given && /^[1-9]\d{0,8}$/.test(given.value) ? { value: Number(given.value), place: given.place } : undefined;
  };
  const asked = server.setting('healthcheck') ? {} : requestOf(proxy, server);
  return known<MonitorDocument>({
    type: server.setting('healthcheck') ? undefined : take(to, 'monitor/type', asked.type ?? { value: 'tcp', place: check.place }),
    interval: take(to, 'monitor/interval', assumed('monitor/interval', time('inter'), CHECK.inter, `inter ${CHECK.inter}`)),
    fall: take(to, 'monitor/fall', assumed('monitor/fall', count('fall'), CHECK.fall, `fall ${CHECK.fall}`)),
    rise: take(to, 'monitor/rise', assumed('monitor/rise', count('rise'), CHECK.rise, `rise ${CHECK.rise}`)),
    fastinter: take(to, 'monitor/fastinter', time('fastinter')),
    downinter: take(to, 'monitor/downinter', time('downinter')),
    path: take(to, 'monitor/path', asked.path),
    recv: take(to, 'monitor/recv', asked.recv),
  });
}

interface CheckRequest {
  readonly type?: Given<string>;
  readonly path?: Given<string>;
  readonly recv?: Given<string>;
}

/** The line that selects the type of the check. */
export const checkOption = (proxy: Proxy): Line | undefined =>
  deciding(proxy, ([first, second]) => first === 'option' && CHECK_TYPES.test(second ?? ''));

const RULE_KEYWORDS: Readonly<Record<string, string>> = { httpchk: 'http-check', 'tcp-check': 'tcp-check' };

/**
 * The rules in force, or those with one action. A section with its own option or rules inherits none, and rules for another type of check
 * are ignored (`proxy_parse_httpchk_opt` and `proxy_parse_tcpcheck` in src/tcpcheck.c).
 */
export function checkRules(proxy: Proxy, action?: string): readonly Line[] {
  const option = checkOption(proxy);
  const type = option?.words[1] ?? '';
  const keywords = option || isWhole(proxy) ? [RULE_KEYWORDS[type]] : Object.values(RULE_KEYWORDS);
  const isRule = ({ words: [keyword = ''] }: Line): boolean => keywords.includes(keyword);
  const nearest = chain(proxy)
    .map(settingsOf)
    .find((lines) => lines.some((line) => line === option || isRule(line)));
  return nearest?.filter((line) => isRule(line) && (action === undefined || line.words[1] === action)) ?? [];
}

/** An explicit `connect` rule uses the options of the server only with `default` (manual 2.6, "http-check connect"). */
export function checksOverTls(proxy: Proxy, { setting }: Server): boolean {
  const connects = checkRules(proxy, 'connect');
  if (connects.some(({ words }) => words.includes('ssl'))) return true;
  const [first] = checkRules(proxy);
  if (first?.words[1] === 'connect' && !first.words.includes('default')) return false;
  return Boolean(setting('check-ssl') ?? (setting('ssl') && !setting('no-check-ssl') && !setting('port') && !setting('addr')));
}

/** The request of a check. A bare TLS handshake (`check-ssl`, `ssl-hello-chk`) counts as `tcp`, because it only tests the port. */
function requestOf(proxy: Proxy, server: Server): CheckRequest {
  const line = checkOption(proxy);
  if (!line) return {};
  const kind = line.words[1]!;
  const at = wordAt(line, 1);
  if (kind === 'httpchk') return overHttp(proxy, server, line);
  if (kind === 'ssl-hello-chk') return { type: { value: 'tcp', place: at } };
  if (kind !== 'tcp-check') return { type: { value: kind === 'external-check' ? 'external' : kind, place: at } };
  // The sent data is not copied, because it may contain a password.
  return { type: { value: 'tcp', place: at }, ...expected(checkRules(proxy, 'expect').slice(0, 1)) };
}

/** `option httpchk [METHOD] [URI] [VERSION]`, refined by `http-check send` and `expect`. The default is `OPTIONS /` (manual 2.6). */
function overHttp(proxy: Proxy, server: Server, line: Line): CheckRequest {
  const sent = checkRules(proxy, 'send')[0];
  const uri = sent?.words.findIndex((one, index) => index > 1 && (one === 'uri' || one === 'uri-lf')) ?? -1;
  const path = sent && uri > 0 ? word(sent, uri + 1) : (word(line, 3) ?? word(line, 2));
  const value = path?.value;
  return {
    type: { value: checksOverTls(proxy, server) ? 'https' : 'http', place: wordAt(line, 1) },
    // A placeholder makes the path unknown, not `/`.
    ...(value !== undefined && value.startsWith('/')
      ? { path: { value, place: path!.place } }
      : !line.words.includes(undefined) && !sent?.words.includes(undefined) && { path: { value: '/', place: wordAt(line, 1) } }),
    ...expected(firstExpectations(proxy)),
  };
}

/** The `http-check expect` rules that apply to the first request. */
function firstExpectations(proxy: Proxy): readonly Line[] {
  const rules = checkRules(proxy);
  const second = rules.filter(({ words }) => words[1] === 'send')[1];
  const later = new Set(second ? rules.slice(rules.indexOf(second)) : []);
  return checkRules(proxy, 'expect').filter((line) => !later.has(line));
}

/** The options of an `expect` rule that do not change what it matches. Each takes one value (manual 2.6). */
const EXPECT_OPTIONS = /^(?:min-recv|comment|(?:ok|error|tout)-status|on-(?:success|error)|status-code)$/;

/** The expected response, such as `status 200`, with one rule on each line. A placeholder stays, so that the default does not apply. */
function expected(lines: readonly Line[]): Pick<CheckRequest, 'recv'> {
  const rules = lines.map(({ words }) => {
    let start = 2;
    while (EXPECT_OPTIONS.test(words[start] ?? '')) start += 2;
    const rule = words.slice(start).includes(undefined) ? ['(a variable)'] : words.slice(start);
    const end = rule.findIndex((one, index) => index > 1 && index < rule.length - 1 && EXPECT_OPTIONS.test(one!));
    return (end < 0 ? rule : rule.slice(0, end)).join(' ');
  });
  const value = rules.join('\n');
  return value === '' ? {} : { recv: { value, place: lines[0]!.place } };
}
