import { describeDuration, milliseconds } from '../../../../model/duration.js';
import type { LoadBalancerDocument } from '../../../../generated/documents.js';
import type { LoadBalancer } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import { type Draft, known, take } from '../../../../input/read/draft.js';
import type { Notes } from '../../../../input/read/notes.js';
import type { Timers, Transport } from './profile.js';

type Tcp = NonNullable<LoadBalancerDocument['tcp']>;

/**
 * Combines the timers of both sides. The shorter idle timeout applies, the client side decides whether a reset is sent, and the server side
 * sends keepalives and retransmissions to the member.
 */
export function tcpOf(to: Draft, { client, server }: Transport): Tcp | undefined {
  const sides = [client ?? server, server ?? client].filter((side): side is Timers => side !== undefined);
  if (sides.length === 0) return undefined;
  const clientSide = sides[0]!;
  const serverSide = sides[1] ?? clientSide;
  to.fields['tcp'] = clientSide.place;
  const idle = sides.every((side) => side.idleTimeout)
    ? [...sides].sort((a, b) => length(idleTime(a)) - length(idleTime(b)))[0]
    : undefined;
  const tcp = known<Tcp>({
    idleTimeout: take(to, 'tcp/idleTimeout', idle?.idleTimeout, () => idle && idleTime(idle)),
    keepAliveInterval: take(to, 'tcp/keepAliveInterval', serverSide.keepAliveInterval, keepAlive),
    clientKeepAliveInterval: take(to, 'tcp/clientKeepAliveInterval', clientSide.keepAliveInterval, keepAlive),
    resetOnTimeout: take(to, 'tcp/resetOnTimeout', clientSide.resetOnTimeout),
    maxRetransmissions: take(to, 'tcp/maxRetransmissions', serverSide.maxRetransmissions),
  });
  return Object.keys(tcp).length > 0 ? tcp : undefined;
}

const FOREVER = new Set(['indefinite', 'infinite', '4294967295', '-1']);

/** `0` means never for a tcp profile, but immediately for fastL4 (Ansible's bigip_profile_tcp, AS3's L4_Profile). */
function idleTime(timers: Timers): string | undefined {
  const text = timers.idleTimeout!.value;
  if (FOREVER.has(text) || (text === '0' && timers.type === 'tcp')) return 'indefinite';
  if (text === 'immediate') return '0s';
  return /^\d+$/.test(text) ? `${text}s` : undefined;
}

const length = (time: string | undefined): number =>
  time === undefined ? -1 : time === 'indefinite' ? Number.POSITIVE_INFINITY : Number.parseInt(time, 10);

function keepAlive(text: string): string | undefined {
  if (text === 'disabled' || text === '0' || FOREVER.has(text)) return 'disabled';
  return /^\d+$/.test(text) ? `${text}s` : undefined;
}

/** Formats a setting for a message: `300s` becomes `5m`. */
function inWords(setting: string | undefined): string {
  const ms = milliseconds(setting ?? '');
  return ms === undefined ? (setting ?? 'none') : describeDuration(ms);
}

export function noteAssumedTimers(balancer: LoadBalancer, { client, server }: Transport, notes: Notes): void {
  const { at, tcp } = balancer;
  if (!tcp) return;
  for (const [field, part] of [
    ['tcp/idleTimeout', `an idle timeout of ${inWords(tcp.idleTimeout)}`],
    [
      'tcp/keepAliveInterval',
      tcp.keepAliveInterval === 'disabled' ? 'no keepalives' : `keepalives every ${inWords(tcp.keepAliveInterval)}`,
    ],
  ] as const)
    if (at.basis?.[field])
      notes.assume({ kind: 'timers', name: balancer.name, part, field, at: placeOf(balancer, field), place: (server ?? client)!.place });
}
