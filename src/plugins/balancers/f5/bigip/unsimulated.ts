import { uniqueBy } from '../../../../model/collections.js';
import { below } from '../../../../model/place.js';
import type { ApiObject } from '../../../../input/read/balancers/api-fields.js';
import { anyOf, EFFECT, type Unsimulated, unsimulatedField, type WithUnsimulated } from '../../../../input/read/balancers/unsimulated.js';
import { chain, type Lookup } from './lookup.js';
import type { Pool, Virtual } from './objects.js';
import { builtInMonitor } from './defaults.js';
import { memberRule } from './monitor.js';

const LIMITS = { connectionlimit: EFFECT.refuses, ratelimit: EFFECT.refuses };
const MIRRORS = 'connections can survive a failover';

/** Property names of tmsh, iControl REST and AS3, in lower case and without hyphens. */
const PROPERTIES = {
  virtual: {
    ...LIMITS,
    maxconnections: EFFECT.refuses,
    mirror: MIRRORS,
    mirroring: MIRRORS,
    servicedownimmediateaction: EFFECT.refuses,
  },
  pool: { minupmemberschecking: EFFECT.minimum },
  member: { ...LIMITS, prioritygroup: 'members with a lower priority can be on standby' },
  monitor: {
    upinterval: EFFECT.health,
    // Its response to an error is simulated, but no source says what it does without a response.
    reverse: EFFECT.health,
    adaptive: EFFECT.health,
    recvdisable: EFFECT.health,
    receivedown: EFFECT.health,
    manualresume: EFFECT.staysDown,
    destination: EFFECT.otherTarget,
    targetaddress: EFFECT.otherTarget,
    targetport: EFFECT.otherTarget,
  },
  profile: { looseinitialization: 'packets of unknown connections are forwarded instead of reset' },
} as const;

const SIMULATED_MONITORS = anyOf('http https http2 tcp tcp-half-open tcp-echo icmp gateway-icmp');

/** Values that switch a property off. */
const OFF = /^(?:|0|-1|none|disabled|false|no|\*[:.]\*)$/;

/** Timers at the values that iControl REST lists for the built-in tcp profile, and the defaults of AS3's L4_Profile. */
const DEFAULTS = new Set(['minimumrto=1000', 'synmaxretrans=3', 'synrtobase=3000', 'clienttimeout=30', 'tcphandshaketimeout=5']);

/** A property that could change the result; `value` decides whether it does. */
export interface Property extends Unsimulated {
  readonly name: string;
  readonly value: string;
}

const METADATA = `appservice class creationtime description fullpath generation kind label lastmodifiedtime metadata name partition remark
  selflink subpath *reference`;

/**
 * Properties that are simulated or irrelevant to maintenance (metadata, address translation, QoS, TLS, throughput), in lower case and
 * without hyphens. Any other property is reported unless it is off.
 */
const RECOGNIZED = {
  virtual: anyOf(`${METADATA} addressstatus adminstate allowvlans autolasthop clienttls cmpenabled destination disabled enable enabled
    fallbackpersistence* gtmscore ipprotocol irules lasthop layer4 mask persist persistencemethods policies policyendpoint pool profiles
    profilehttp profilel4 profiletcp profileudp ratelimitmode ratelimit*mask redirect80 rejectvlans rules securitylogprofiles serversslusesni servertls
    shareaddresses snat source sourceaddresstranslation sourceport syncookiestatus translate* virtualaddresses virtualport virtualtype vlans* vsindex`),
  pool: anyOf(`${METADATA} allownat* allowsnat* ignorepersistedweight iptosto* linkqosto* loadbalancingmode members minactivemembers
    minimummembersactive minimummonitors minupmembers minupmembersaction monitor monitors queue* reselecttries servicedownaction slowramptime`),
  member:
    anyOf(`${METADATA} address addressdiscovery addressfamily adminstate autopopulate bigip down dynamicratio enable ephemeral fqdn hostname
    inheritprofile logging minimummonitors monitor monitors ratio routedomain serveraddresses servers serviceport session sharenodes state userdown
    downinterval fqdnprefix queryinterval`),
  monitor:
    anyOf(`${METADATA} adaptive* cert cipherlist ciphers clientcertificate clienttls compatibility debug defaultsfrom dscp interval ipdscp
    key monitortype passphrase password receive recv send sslprofile timeout timeuntilup username`),
  profile: anyOf(`${METADATA} defaultsfrom idletimeout keepaliveinterval maxretrans resetontimeout abc ackonpush auto* *buffer* closewait*
    cmetrics* congestion* delayedacks delaywindowcontrol dsack earlyretransmit ecn enhancedlossrecovery fastopen* finwait* *syncookie* initcwnd
    initrwnd ipdfmode iptos* ipttl* limitedtransmit linkqos* maxsegmentsize mptcp* mssoverride nagle pktloss* proxymss proxyoptions pushflag
    pva* ratepace* receivewindowsize rexmtthresh selective* slowstart taillossprobe timestamps timewait* zerowindowtimeout looseclose
    tcpclosetimeout tcptimestampmode tcpwscalemode retransmitthreshold ttlmode ttlipv*`),
} as const;

/** The unsimulated properties of an object in any F5 format. Those that are off are kept, because they override a parent's. */
export function propertiesOf(kind: keyof typeof PROPERTIES, json: ApiObject): Property[] {
  const effects: Readonly<Record<string, string>> = PROPERTIES[kind];
  return Object.entries(json.value).flatMap(([setting, value]) => {
    const name = setting.replaceAll('-', '').toLowerCase();
    const isListed = Object.hasOwn(effects, name);
    if (!isListed && RECOGNIZED[kind].test(name)) return [];
    // A block or list counts as off when it has no entries.
    const text = typeof value === 'object' ? String(Object.keys(value ?? {}).length) : String(value);
    return [{ name, setting, value: text, effect: isListed ? effects[name]! : EFFECT.unknown, place: below(json.place, setting) }];
  });
}

/** The settings of a virtual server, its pool and the objects they use that could change the result and are not simulated. */
export function unsimulatedOf(virtual: Virtual | undefined, pool: Pool | undefined, lookup: Lookup): WithUnsimulated<object> {
  return unsimulatedField([...(virtual ? ofVirtual(virtual, lookup) : []), ...(pool ? ofPool(pool, lookup) : [])]);
}

/** The properties that are on, given an object followed by its parents. */
function active(objects: readonly { readonly properties?: readonly Property[] }[]): Property[] {
  const parentsFirst = objects.toReversed().flatMap(({ properties }) => properties ?? []);
  return uniqueBy(parentsFirst, (one) => one.name).filter(({ name, value }) => !OFF.test(value) && !DEFAULTS.has(`${name}=${value}`));
}

function ofVirtual(virtual: Virtual, lookup: Lookup): Unsimulated[] {
  const profiles = (virtual.profiles ?? []).flatMap(({ value }) => lookup.profile(value.name, virtual.path) ?? []);
  return [
    ...active([virtual]),
    ...profiles.flatMap((profile) => active(chain(profile, lookup.profile).links)),
    ...virtual.attached.map(({ value, place }) => ({
      setting: value,
      effect: 'an iRule or policy can redirect or close connections',
      place,
    })),
    ...(virtual.disabled ? [{ setting: 'disabled', effect: 'the virtual server accepts no connections', place: virtual.disabled }] : []),
  ];
}

function ofPool(pool: Pool, lookup: Lookup): Unsimulated[] {
  const members = lookup.members(pool) ?? [];
  const applied = members.length > 0 ? members.map((member) => memberRule(member, pool, lookup)) : [pool.monitor];
  const rules = applied.flatMap((rule) => (rule && rule.value !== 'none' ? [{ ...rule.value, place: rule.place }] : []));
  const names = new Set(rules.flatMap((rule) => rule.names));
  const monitors = [...names].flatMap((name) => lookup.monitor(name, pool.path) ?? []);
  const checksOwnPort = ({ effect, value }: Property) =>
    effect === EFFECT.otherTarget && members.every(({ port }) => String(port?.value) === value.replace(/^\*[:.]/, ''));
  const isPriority = ({ name }: Property) => name === 'prioritygroup';
  const priorities = new Set(members.map((member) => active([member]).find(isPriority)?.value));
  // No source says how a monitor that disables a member combines with others.
  const isSimulated = ({ name }: Property): boolean =>
    /^(?:recvdisable|receivedown)$/.test(name) && rules.every((rule) => rule.names.length === 1);
  const otherTypes = uniqueBy(rules, (rule) => rule.place).flatMap(({ names: used, place }) =>
    used
      .flatMap((name) => lookup.monitor(name, pool.path)?.type ?? builtInMonitor(name) ?? [])
      .filter((type) => !SIMULATED_MONITORS.test(type))
      .map((type) => ({ setting: `a monitor of type ${type}`, effect: EFFECT.health, place })),
  );
  return [
    ...active([pool]),
    ...members.flatMap((member) => active([member])).filter((one) => !isPriority(one) || priorities.size > 1),
    ...monitors
      .flatMap((monitor) => active(chain(monitor, lookup.monitor).links))
      .filter((one) => !checksOwnPort(one) && !isSimulated(one)),
    ...otherTypes,
  ];
}
