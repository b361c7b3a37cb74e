/** Turns a monitor rule into the fields of a balancer or a member. */
import type { MonitorDocument } from '../../../../generated/documents.js';
import { limitingMonitor } from '../../../../kubernetes/balancers/monitors.js';
import type { LoadBalancer } from '../../../../model/inventory.js';
import type { Place } from '../../../../model/place.js';
import { identified } from '../../../../model/wording.js';
import { draft, type Draft, known, take } from '../../../../input/read/draft.js';
import type { Notes } from '../../../../input/read/notes.js';
import type { Lookup } from './lookup.js';
import { type ResolvedMonitor, resolveMonitor, type Rule } from './monitor.js';
import type { Pool } from './objects.js';

type MonitorFields = Pick<LoadBalancer, 'monitor' | 'otherMonitors' | 'minimumMonitors'>;

/** Of several monitors, `monitor` is the one that limits what is detected, because findings and fixes point at that field. */
export function monitorFields(to: Draft, rule: Rule | undefined, pool: Pool, lookup: Lookup, notes: Notes): MonitorFields {
  if (!rule) return {};
  const { value, place, basis } = rule;
  to.fields['monitor'] = basis === 'default' ? { ...place, key: true } : place;
  if (basis !== undefined) to.basis['monitor'] = basis;
  if (value === 'none') return { monitor: 'none' };
  const { names, least } = value;
  const resolved = names.map((name) => resolveMonitor(name, pool.path, place, lookup, notes));
  const all = resolved.map((one) => documentOf(draft(place), one));
  const fields = { monitor: all[0]!, otherMonitors: all.slice(1), minimumMonitors: least };
  const index = all.indexOf(limitingMonitor({ name: pool.path, vendor: 'f5-bigip', at: place, ...fields })!);
  noteAssumedTimes(resolved[index]!, notes);
  const monitor = documentOf(to, resolved[index]!);
  if (all.length === 1) return { monitor };
  notes.believe(`several monitors ${least} ${all.length}`, pool.path, place, {
    one: (name) => `members of pool ${name} are down when fewer than ${least} of their ${all.length} monitors pass`,
    many: (count, list) => `members of ${count} pools (${list}) are down when fewer than ${least} of their ${all.length} monitors pass`,
  });
  to.fields['otherMonitors'] = to.fields['minimumMonitors'] = place;
  return { monitor, otherMonitors: all.toSpliced(index, 1), minimumMonitors: least };
}

const seconds = (amount: number): string => `${amount}s`;
const ifSet = <T>(value: T): T | undefined => value || undefined;

const documentOf = (to: Draft, value: ResolvedMonitor): MonitorDocument =>
  known<MonitorDocument>({
    type: take(to, 'monitor/type', value.type),
    interval: take(to, 'monitor/interval', value.interval, seconds),
    timeout: take(to, 'monitor/timeout', value.timeout, seconds),
    timeUntilUp: take(to, 'monitor/timeUntilUp', value.timeUntilUp, seconds),
    send: take(to, 'monitor/send', value.send, ifSet),
    recv: take(to, 'monitor/recv', value.recv, ifSet),
    recvDisable: take(to, 'monitor/recvDisable', value.recvDisable, ifSet),
    reverse: take(to, 'monitor/reverse', value.reverse, ifSet),
  });

function noteAssumedTimes(value: ResolvedMonitor, notes: Notes): void {
  for (const [field, fact, what] of [
    ['monitor/interval', value.interval, 'an interval'],
    ['monitor/timeout', value.timeout, 'a timeout'],
  ] as const)
    if (fact?.basis === 'default')
      notes.assume({
        kind: 'monitor',
        name: value.name,
        part: `${what} of ${seconds(fact.value)}`,
        field,
        at: fact.place,
        place: value.place,
      });
}

export function noteOwnMonitor(member: string, pool: Pool, place: Place, notes: Notes): void {
  const limit = "but the rules about health checks judge only the pool's monitor";
  notes.ignore('member monitor', [pool.path, member], place, {
    one: (path, name) =>
      identified(`member ${name} of pool ${path} has its own monitor; it is simulated, ${limit}`, 'member-monitor', name, path),
    many: (count) => identified(`${count} pool members have their own monitors; they are simulated, ${limit}`, 'member-monitors', count),
    label: 'not judged by rules',
  });
}
