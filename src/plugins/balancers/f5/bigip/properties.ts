import { definedFields } from '../../../../model/values.js';
import type { ApiObject } from '../../../../input/read/balancers/api-fields.js';
import type { Given } from '../../../../input/read/fragment.js';
import type { Place } from '../../../../model/place.js';
import { baseName } from '../../../../source/paths.js';
import { known } from '../../../../input/read/draft.js';
import { endpoint, isServerAddress } from './names.js';
import type { F5Node, F5Objects, MemberState, Monitor, Pool, PoolMember, Profile, ProfileUse, Virtual } from './objects.js';
import { blockOf, entries, has, monitor as monitorAt, number, text } from './stanza.js';
import { propertiesOf } from './unsimulated.js';
import { monitorStrings } from './monitor-strings.js';

/** Reads `ltm default-node-monitor`. */
export const ruleOf = (block: ApiObject): F5Objects['nodeMonitor'] => monitorAt(block, 'rule');

export const SIDES: Readonly<Record<string, ProfileUse['side']>> = { clientside: 'client', serverside: 'server' };

/** Reads an `ltm virtual`. `address` is the unresolved folder and host of its destination. */
export function virtualOf(block: ApiObject): Omit<Virtual, 'path' | 'place' | 'complete'> {
  const destination = text(block, 'destination');
  const end = destination && endpoint(destination.value);
  const pool = text(block, 'pool');
  const forwards = ['ip-forward', 'l2-forward'].find((flag) => has(block, flag));
  const disabled = has(block, 'disabled');
  const protocol = text(block, 'ip-protocol')?.value;
  const persistence = entries(block, 'persist')[0];
  return {
    properties: propertiesOf('virtual', block),
    attached: [...entries(block, 'rules'), ...entries(block, 'policies')].map((entry) => ({ value: entry.name, place: entry.block.place })),
    ...(has(block, 'profiles') && {
      profiles: entries(block, 'profiles').map((entry) => ({
        value: { name: entry.name, side: SIDES[text(entry.block, 'context')?.value ?? ''] ?? 'both' },
        place: { ...entry.block.place, key: true as const },
      })),
    }),
    ...(end && destination && { address: { value: `${end.folder}/${end.host}`, place: destination.place } }),
    ...(end?.port !== undefined && destination && { port: { value: end.port, place: destination.place } }),
    ...(end?.routeDomain !== undefined && { routeDomain: end.routeDomain }),
    ...(pool && pool.value !== 'none' && { pool }),
    ...(forwards && { forwards: { value: forwards, place: has(block, forwards)! } }),
    ...definedFields({ disabled, protocol }),
    ...(persistence && { persistence: { value: persistence.name, place: { ...persistence.block.place, key: true as const } } }),
  };
}

/** Reads an `ltm pool`. */
export function poolOf(block: ApiObject, path: string): Omit<Pool, 'path' | 'place' | 'complete'> {
  const action = text(block, 'service-down-action');
  const monitor = monitorAt(block, 'monitor');
  return {
    properties: propertiesOf('pool', block),
    members: entries(block, 'members').map((entry) => memberOf(entry.name, entry.block, path)),
    ...definedFields({ serviceDownAction: action, monitor }),
  };
}

function memberOf(name: string, block: ApiObject, pool: string): PoolMember {
  const { place } = block;
  const end = endpoint(name);
  const head: Place = { ...place, key: true };
  const written = text(block, 'address');
  const { host, routeDomain } = written ? endpoint(written.value) : end;
  const state = stateOf(block);
  const monitor = monitorAt(block, 'monitor');
  const down = text(block, 'state');
  const folder = end.folder === '' ? /^\/[^/]+/.exec(pool)?.[0] : end.folder;
  return {
    properties: propertiesOf('member', block),
    name: end.host,
    routeDomain: routeDomain ?? end.routeDomain,
    fqdn: text(blockOf(block.value['fqdn'], place), 'name')?.value,
    ephemeral: text(block, 'ephemeral')?.value === 'true',
    place,
    node: `${folder}/${name.slice(name.lastIndexOf('/') + 1, name.length - end.portText.length - (end.portText === '' ? 0 : 1))}`,
    state: state ?? { value: 'enabled', place: head, basis: 'default' },
    ...(isServerAddress(host) && { address: { value: host, place: written?.place ?? head } }),
    ...(end.port !== undefined && { port: { value: end.port, place: head } }),
    ...(monitor && { monitor }),
    ...(down?.value === 'down' && { down: down.place }),
  };
}

/** "Force offline" writes `state user-down` and `session user-disabled`. "Disable" writes only the latter. */
function stateOf(block: ApiObject): Given<MemberState> | undefined {
  const state = text(block, 'state');
  const session = text(block, 'session');
  const flag = has(block, 'user-down') ?? has(block, 'down');
  if (state?.value === 'user-down') return { value: 'forced-offline', place: state.place };
  if (flag) return { value: 'forced-offline', place: flag };
  if (session?.value === 'user-disabled') return { value: 'disabled', place: session.place };
  if (session) return { value: 'enabled', place: session.place };
  return undefined;
}

/** Reads an `ltm node`. */
export function nodeOf(block: ApiObject, path: string): Omit<F5Node, 'path' | 'place' | 'complete'> {
  const written = text(block, 'address');
  const { host, routeDomain } = endpoint(written?.value ?? baseName(path));
  const address = isServerAddress(host) ? { value: host, place: written?.place ?? { ...block.place, key: true as const } } : undefined;
  return known({ address, routeDomain, state: stateOf(block), monitor: monitorAt(block, 'monitor') });
}

/** Reads an `ltm monitor TYPE`. */
export function monitorOf(block: ApiObject, type: string): Omit<Monitor, 'path' | 'place' | 'complete'> {
  const manual = text(block, 'manual-resume');
  return known({
    properties: propertiesOf('monitor', block),
    type,
    defaultsFrom: text(block, 'defaults-from'),
    interval: number(block, 'interval'),
    timeout: number(block, 'timeout'),
    timeUntilUp: number(block, 'time-until-up'),
    ...monitorStrings(block, 'recv', 'recv-disable'),
    ...(manual?.value === 'enabled' && { manualResume: manual.place }),
  });
}

/** Reads an `ltm profile tcp` or `ltm profile fastl4`. */
export function profileOf(block: ApiObject, type: 'tcp' | 'fastl4'): Omit<Profile, 'path' | 'place' | 'complete'> {
  const reset = text(block, 'reset-on-timeout');
  return known({
    properties: propertiesOf('profile', block),
    type,
    defaultsFrom: text(block, 'defaults-from'),
    idleTimeout: text(block, 'idle-timeout'),
    keepAliveInterval: text(block, 'keep-alive-interval'),
    resetOnTimeout: reset && { value: reset.value === 'enabled', place: reset.place },
    maxRetransmissions: number(block, 'max-retrans'),
  });
}
