import { identified } from '../../../model/wording.js';
import type { FloatingAddress, Given } from '../../../input/read/fragment.js';
import { draft, known, origin, take } from '../../../input/read/draft.js';
import { isAddress } from '../../../input/read/join/addresses.js';
import type { Notes } from '../../../input/read/notes.js';
import { amount, type Entry, entry, word } from './config.js';
import { unsimulatedField } from '../../../input/read/balancers/unsimulated.js';
import { watchedBy } from './scripts.js';
import { unsimulatedOfInstance } from './unsimulated.js';
import { API_PATH } from '../../../model/doubt.js';

/** VRRP defaults (keepalived.conf(5), 2.2, "VRRP instance(s)"; RFC 5798, 5.2.4 for the priority). */
const ADVERT = 1;
const ADVERTS = 3;
const PRIORITY = 100;

/** Keywords that affect failover and are not simulated. */
const UNSIMULATED = /^(?:track_(?:interface|process|file|bfd|src_ip)|preempt_delay|use_vmac|no_accept)$/;

/** `router_id` values from the sample configuration. They are often kept, and do not identify a host. */
const SAMPLE = /^(?:LVS_DEVEL\w*|LVS_MAIN|keepalived)$/i;

/** One floating address for each `vrrp_instance`. `host` is the name used in conditional lines. */
export function floatingOf(entries: readonly Entry[], host: string | undefined, notes: Notes): FloatingAddress[] {
  const router = entry('router_id', ...entries.filter(({ words }) => words[0] === 'global_defs').map(({ body }) => body));
  const id = router && word(router, 1);
  return entries
    .filter(({ words }) => words[0] === 'vrrp_instance')
    .flatMap((instance): FloatingAddress[] => {
      const { body, place } = instance;
      const name = instance.words[1] ?? 'VRRP';
      const listed = body.filter(({ words }) => /^virtual_ipaddress(?:_excluded)?$/.test(words[0] ?? '')).flatMap((block) => block.body);
      const addresses = listed.flatMap((line) => {
        const given = word(line, 0);
        return given && isAddress(given.value.replace(/\/\d+$/, '')) ? [given] : [];
      });
      if (addresses.length < listed.length || listed.length === 0)
        notes.ignore('address', name, place, {
          one: (one) => identified(`the virtual IP of ${one} is an unresolved placeholder: it is unknown`, 'placeholder-address', one),
          many: (count, list) =>
            identified(
              `the virtual IPs of ${count} VRRP instances are unresolved placeholders (${list}): they are unknown`,
              'placeholder-addresses',
              count,
              list,
            ),
          label: 'unknown',
          doubt: API_PATH,
          remediation: 'copy the file from the host that runs keepalived',
        });
      if (addresses.length === 0) return [];
      for (const line of body)
        if (UNSIMULATED.test(line.words[0] ?? ''))
          notes.ignore('vrrp', line.words[0]!, line.place, {
            one: (one) => identified(`${one} is not simulated: it may trigger or prevent a failover`, 'risky-keyword', one),
            many: (count, list) =>
              identified(
                `${count} keywords are not simulated (${list}): they may trigger or prevent a failover`,
                'risky-keywords',
                count,
                list,
              ),
            label: 'not simulated',
          });
      const to = draft(place);
      const source = entry('unicast_src_ip', body) ?? entry('mcast_src_ip', body);
      const peers = entry('unicast_peer', body)?.body ?? [];
      const state = entry('state', body);
      const priority = amount('priority', body);
      const advert = amount('advert_int', body);
      const every = advert?.value ?? ADVERT;
      const adverts = amount('down_timer_adverts', body)?.value ?? ADVERTS;
      // Master_Down_Interval: three advertisements, plus a skew that favors the higher priority (RFC 5798, 6.1).
      const skew = ((256 - (priority?.value ?? PRIORITY)) / 256) * every;
      const down: Given<string> = {
        value: `${Math.round((adverts * every + skew) * 10) / 10}s`,
        place: advert?.place ?? { ...place, key: true },
      };
      return [
        {
          name,
          addresses: addresses.map(({ value, place: at }) => ({ value: value.replace(/\/\d+$/, ''), place: at })),
          peers: peers.flatMap((line) => word(line, 0)?.value ?? []),
          first: state?.words[1] === undefined ? undefined : state.words[1] === 'MASTER',
          // `nopreempt` has no effect on a host whose initial state is MASTER.
          returns: entry('nopreempt', body) === undefined || state?.words[1] === 'MASTER',
          ...known<Pick<FloatingAddress, 'host' | 'source' | 'priority' | 'takeover'>>({
            host: host ?? (id && !SAMPLE.test(id.value) ? id.value : undefined),
            source: source && take(to, 'source', word(source, 1)),
            priority: take(to, 'priority', priority),
            takeover: take(to, 'takeover', down),
          }),
          watched: watchedBy(instance, entries),
          ...unsimulatedField(unsimulatedOfInstance(instance, entries)),
          at: origin(to),
        },
      ];
    });
}
