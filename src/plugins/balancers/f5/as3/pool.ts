import { below } from '../../../../model/place.js';
import { type ApiObject, numberOf, textOf } from '../../../../input/read/balancers/api-fields.js';
import type { Given } from '../../../../input/read/fragment.js';
import { isAddress } from '../../../../input/read/join/addresses.js';
import { definedFields, isRecord } from '../../../../model/values.js';
import { baseName } from '../../../../source/paths.js';
import { bareAddress } from '../bigip/names.js';
import type { Notes } from '../../../../input/read/notes.js';
import type { MemberState, Monitor, MonitorRule, Pool, PoolMember, Profile } from '../bigip/objects.js';
import { type Application, reference } from './pointer.js';
import { propertiesOf } from '../bigip/unsimulated.js';
import { monitorTimes } from '../bigip/json.js';
import { monitorStrings } from '../bigip/monitor-strings.js';
import { addressName, impliedRouteDomain, nodePath } from './node.js';

/** AS3's keywords for F5's built-in monitors. */
const BUILT_IN_MONITORS: Readonly<Record<string, string>> = {
  http: '/Common/http',
  https: '/Common/https',
  http2: '/Common/http2',
  icmp: '/Common/gateway_icmp',
  tcp: '/Common/tcp',
  'tcp-half-open': '/Common/tcp_half_open',
  udp: '/Common/udp',
};

/** Reads a Pool. Omitted properties have the schema's defaults. */
export function poolOf(pool: ApiObject, path: string, application: Application, remarks: Notes): Pool {
  const action = textOf(pool, 'serviceDownAction');
  const monitor = ruleOf(pool, application);
  const members = Array.isArray(pool.value['members']) ? (pool.value['members'] as readonly unknown[]) : [];
  const listed = members.flatMap((member, index) =>
    isRecord(member) ? membersOf({ value: member, place: below(below(pool.place, 'members'), index) }, path, application, remarks) : [],
  );
  return {
    path,
    place: pool.place,
    complete: true,
    declared: pool.place,
    lacksTenant: application.tenant === undefined,
    // If one entry needs service discovery, that adds all members, under names of its own (`map_as3.js`, Pool).
    members: members.some(needsDiscovery) ? listed.map(({ node: _, ...member }) => member) : listed,
    properties: propertiesOf('pool', pool),
    ...definedFields({ serviceDownAction: action, monitor }),
  };
}

const needsDiscovery = (entry: unknown): boolean =>
  isRecord(entry) && ![undefined, 'static', 'fqdn'].some((kind) => kind === entry['addressDiscovery']);

/** `monitors` with `minimumMonitors`, whose default is 1 (AS3's schema, Pool). */
function ruleOf(json: ApiObject, application: Application): Given<MonitorRule> | undefined {
  const list = json.value['monitors'];
  if (!Array.isArray(list) || list.length === 0) return undefined;
  const place = below(json.place, 'monitors');
  const names = list.flatMap((item: unknown, index) => {
    if (typeof item === 'string' && Object.hasOwn(BUILT_IN_MONITORS, item)) return [BUILT_IN_MONITORS[item]!];
    return reference(item, below(place, index), application)?.value ?? [];
  });
  if (names.length === 0) return undefined;
  const least =
    json.value['minimumMonitors'] === 'all' ? names.length : Math.min(numberOf(json, 'minimumMonitors')?.value ?? 1, names.length);
  return { value: { names: names.sort(), least: Math.max(1, least) }, place };
}

/** One member for each address of an entry, or none with `enable: false` (`map_as3.js`, Pool). */
function membersOf(entry: ApiObject, pool: string, application: Application, remarks: Notes): PoolMember[] {
  const { value, place } = entry;
  if (value['enable'] === false) return [];
  const port = numberOf(entry, 'servicePort');
  const monitor = ruleOf(entry, application);
  const common = { state: stateOf(entry), properties: propertiesOf('member', entry), ...definedFields({ port, monitor }) };
  const discovery = value['addressDiscovery'];
  const hostname = textOf(entry, 'hostname');
  const existing = textOf(entry, 'bigip');
  if (existing) return [{ ...common, name: baseName(existing.value), node: existing.value, place, ...onDevice(existing) }];
  const implied = impliedRouteDomain(entry, application);
  const nodeNamed = (name: string): Pick<PoolMember, 'node'> => definedFields({ node: nodePath(name, entry, application) });
  const prefix = textOf(entry, 'fqdnPrefix')?.value ?? '';
  if (hostname) return [{ ...common, name: hostname.value, ...nodeNamed(prefix + hostname.value), routeDomain: implied, place }];
  const listed = [
    ...strings(value['serverAddresses'], below(place, 'serverAddresses')),
    ...servers(value['servers'], below(place, 'servers')),
  ];
  if (listed.length === 0 && (discovery === undefined || discovery === 'static')) return [];
  if (listed.length === 0) {
    remarks.missing('discovery', pool, below(place, 'addressDiscovery'), {
      one: (name) => `members of pool ${name} are discovered by the device: they are not in this declaration`,
      many: (count, list) => `members of ${count} pools (${list}) are discovered by the device: they are not in this declaration`,
      label: 'not in this file',
      remediation: 'add the output of: tmsh list ltm pool',
    });
    return [];
  }
  return listed.map(({ address, name, at }) => {
    const bare = bareAddress(address);
    const routeDomain = bare.routeDomain ?? implied;
    return {
      ...common,
      name: name ?? bare.address,
      ...nodeNamed(name ?? addressName(bare.address, routeDomain)),
      routeDomain,
      place: at,
      ...(isAddress(bare.address) && { address: { value: bare.address, place: at } }),
    };
  });
}

const onDevice = (node: Given<string>): Pick<PoolMember, 'address' | 'routeDomain'> => {
  const { address, routeDomain } = bareAddress(baseName(node.value));
  return isAddress(address) ? { address: { value: address, place: node.place }, routeDomain } : {};
};

interface Listed {
  readonly address: string;
  readonly name?: string;
  readonly at: Given<string>['place'];
}

const strings = (value: unknown, place: Given<string>['place']): Listed[] =>
  Array.isArray(value)
    ? value.flatMap((item: unknown, index) => (typeof item === 'string' ? [{ address: item, at: below(place, index) }] : []))
    : [];

const servers = (value: unknown, place: Given<string>['place']): Listed[] =>
  Array.isArray(value)
    ? value.flatMap((item: unknown, index) =>
        isRecord(item) && typeof item['address'] === 'string'
          ? [{ address: item['address'], at: below(place, index), ...(typeof item['name'] === 'string' && { name: item['name'] }) }]
          : [],
      )
    : [];

function stateOf(entry: ApiObject): Given<MemberState> {
  const state = textOf(entry, 'adminState');
  const value: MemberState = state?.value === 'disable' ? 'disabled' : state?.value === 'offline' ? 'forced-offline' : 'enabled';
  return state ? { value, place: state.place } : { value, place: entry.place, basis: 'default' };
}

export function monitorOf(json: ApiObject, path: string): Monitor {
  return {
    properties: propertiesOf('monitor', json),
    path,
    place: json.place,
    complete: true,
    type: textOf(json, 'monitorType')?.value ?? 'unknown',
    ...monitorTimes(json),
    ...monitorStrings(json, 'receive', 'receiveDown'),
  };
}

/** Reads a TCP_Profile or L4_Profile. An idle timeout of -1 means never, and a keepalive interval of 0 means off. */
export function profileOf(json: ApiObject, path: string, type: 'tcp' | 'fastl4'): Profile {
  const minus = (given: Given<string> | undefined): Given<string> | undefined =>
    given && (given.value === '-1' ? { value: 'indefinite', place: given.place } : given);
  const [idleTimeout, keepAliveInterval] = [minus(textOf(json, 'idleTimeout')), textOf(json, 'keepAliveInterval')];
  const reset = json.value['resetOnTimeout'];
  const retransmissions = numberOf(json, 'maxRetrans');
  return {
    properties: propertiesOf('profile', json),
    path,
    place: json.place,
    complete: true,
    type,
    ...definedFields({ idleTimeout, keepAliveInterval }),
    ...(typeof reset === 'boolean' && { resetOnTimeout: { value: reset, place: below(json.place, 'resetOnTimeout') } }),
    ...(retransmissions && { maxRetransmissions: retransmissions }),
  };
}
