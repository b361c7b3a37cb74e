import type { MonitorDocument } from '../../../generated/documents.js';
import type { LoadBalancer, Member } from '../../../model/inventory.js';
import { draft, type Draft, known, origin, take } from '../../../input/read/draft.js';
import { formatDuration } from '../../../model/duration.js';
import { identified } from '../../../model/wording.js';
import type { Notes } from '../../../input/read/notes.js';
import { amount, type Entry, entry, word } from './config.js';
import { unsimulatedField } from '../../../input/read/balancers/unsimulated.js';
import { unsimulatedOfServer } from './unsimulated.js';

/** Check defaults from keepalived.conf(5), 2.2, "Virtual server(s)". Times are in seconds. */
const CHECK = { delay_loop: 60, connect_timeout: 5, retry: 1, pause: 1, pauseOfHttp: 3 } as const;
const CHECKERS = /^(?:HTTP_GET|SSL_GET|TCP_CHECK|SMTP_CHECK|DNS_CHECK|MISC_CHECK|BFD_CHECK|UDP_CHECK|PING_CHECK|FILE_CHECK)$/;

const checkersOf = ({ body }: Entry): Entry[] => body.filter(({ words }) => CHECKERS.test(words[0] ?? ''));

/** The inventory's names for checkers that other products have too. */
const TYPES: Readonly<Record<string, string>> = { TCP_CHECK: 'tcp', HTTP_GET: 'http', SSL_GET: 'https' };

/** One pass-through (LVS) balancer for each TCP `virtual_server`. */
export function balancersOf(entries: readonly Entry[], notes: Notes): LoadBalancer[] {
  const mirrored = entries.some(({ words, body }) => words[0] === 'global_defs' && entry('lvs_sync_daemon', body) !== undefined);
  return entries.flatMap((server): LoadBalancer[] => {
    if (server.words[0] !== 'virtual_server' || /^(?:UDP|SCTP)$/i.test(entry('protocol', server.body)?.words[1] ?? '')) return [];
    const to = draft(server.place);
    const group =
      server.words[1] === 'group'
        ? entries.find(({ words }) => words[0] === 'virtual_server_group' && words[1] === server.words[2])
        : undefined;
    const [address, port] = group?.body[0] ? [word(group.body[0], 0), word(group.body[0], 1)] : [word(server, 1), word(server, 2)];
    const marked = server.words[1] === 'fwmark' || address?.value === 'fwmark';
    const real = server.body.filter(({ words }) => words[0] === 'real_server');
    const sorry = entry('sorry_server', server.body);
    to.fields['members'] = { ...server.place, key: true };
    for (const line of [...server.body, ...real.flatMap(({ body }) => body)])
      if (/^(?:quorum|inhibit_on_failure|persistence_granularity|ha_suspend|lthreshold|uthreshold|ops)$/.test(line.words[0] ?? ''))
        notes.ignore('lvs', line.words[0]!, line.place, {
          one: (one) => identified(`${one} is not simulated`, 'unsimulated-keyword', one),
          many: (count, list) => identified(`${count} keywords are not simulated: ${list}`, 'unsimulated-keywords', count, list),
          label: 'not simulated',
        });
    const fields = known<Partial<LoadBalancer>>({
      address: marked ? undefined : take(to, 'address', address),
      port:
        marked || !/^\d{1,5}$/.test(port?.value ?? '') ? undefined : take(to, 'port', { value: Number(port!.value), place: port!.place }),
      members: [...real.map((one) => memberOf(one)), ...(sorry ? [{ ...memberOf(sorry), backup: true }] : [])],
      monitor: monitorOf(to, server, real, notes),
      mirroring: mirrored ? true : undefined,
      persistence: entry('persistence_timeout', server.body) ? 'source' : undefined,
    });
    const name = server.words
      .slice(1)
      .filter((one) => one !== undefined && one !== 'group')
      .join(':');
    const unsimulated = unsimulatedField(unsimulatedOfServer(server, real, checkersOf));
    return [{ ...fields, ...unsimulated, name, vendor: 'keepalived', mode: 'pass-through', at: origin(to) }];
  });
}

function memberOf(server: Entry): Member {
  const to = draft(server.place);
  const port = word(server, 2);
  const fields = known<Omit<Member, 'at'>>({
    address: take(to, 'address', word(server, 1)),
    port: /^\d{1,5}$/.test(port?.value ?? '') ? take(to, 'port', { value: Number(port!.value), place: port!.place }) : undefined,
    state: 'enabled',
    weight: take(to, 'weight', amount('weight', server.body)),
  });
  return { ...fields, at: origin(to) };
}

/**
 * The first checker of the first real server represents all of them. The result is `none` if any server lacks one, since that server is
 * never removed. keepalived checks every `delay_loop` and retries a failure after a pause, so the timeout covers all retries.
 */
function monitorOf(to: Draft, server: Entry, real: readonly Entry[], notes: Notes): MonitorDocument | 'none' | undefined {
  const checked = real.flatMap((one) =>
    checkersOf(one)
      .slice(0, 1)
      .map((checker) => ({ one, checker })),
  );
  if (real.length === 0) return undefined;
  if (checked.length < real.length) {
    const without = real.find((one) => !checked.some((other) => other.one === one))!;
    to.fields['monitor'] = { ...without.place, key: true };
    to.basis['monitor'] = 'default';
    return 'none';
  }
  const { one, checker } = checked[0]!;
  const kind = checker.words[0]!;
  const blocks = [checker.body, one.body, server.body];
  const http = kind === 'HTTP_GET' || kind === 'SSL_GET';
  const loop = amount('delay_loop', ...blocks);
  const limit = amount(kind === 'MISC_CHECK' ? 'misc_timeout' : 'connect_timeout', ...blocks)?.value ?? CHECK.connect_timeout;
  const again = (amount('retry', ...blocks) ?? amount('nb_get_retry', ...blocks))?.value ?? (kind === 'MISC_CHECK' ? 0 : CHECK.retry);
  const pause = amount('delay_before_retry', ...blocks)?.value ?? (http ? CHECK.pauseOfHttp : CHECK.pause);
  const place = { ...checker.place, key: true as const };
  to.fields['monitor'] = place;
  if (!loop) {
    const name = `virtual_server ${server.words[1] ?? ''}`;
    notes.assume({
      kind: 'proxy',
      name,
      part: `delay_loop ${CHECK.delay_loop}`,
      field: 'monitor/interval',
      at: place,
      place: server.place,
    });
  }
  const url = entry('url', checker.body);
  const path = url && entry('path', url.body);
  return known<MonitorDocument>({
    type: take(to, 'monitor/type', { value: TYPES[kind] ?? kind.toLowerCase(), place }),
    interval: take(to, 'monitor/interval', loop ?? { value: CHECK.delay_loop, place, basis: 'default' }, (seconds) =>
      formatDuration(Math.round(seconds * 1000)),
    ),
    timeout: take(to, 'monitor/timeout', { value: formatDuration(Math.round((limit * (again + 1) + pause * again) * 1000)), place }),
    fall: 1,
    path: path && take(to, 'monitor/path', word(path, 1)),
  });
}
