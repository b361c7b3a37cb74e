import type { Place } from '../../../../model/place.js';
import { identified } from '../../../../model/wording.js';
import type { Given } from '../../../../input/read/fragment.js';
import { builtInProfile, TIMERS } from './defaults.js';
import { chain, type Lookup, inheritedFields } from './lookup.js';
import type { Notes } from '../../../../input/read/notes.js';
import type { Profile, Virtual } from './objects.js';

/** The timers of a profile, including inherited ones. */
export type Timers = Pick<Profile, 'type' | 'place' | 'idleTimeout' | 'keepAliveInterval' | 'resetOnTimeout' | 'maxRetransmissions'>;

/** Whether a virtual server terminates TCP or forwards packets, and its timers on each side. */
export interface Transport {
  readonly mode?: Given<'proxy' | 'pass-through'>;
  readonly client?: Timers;
  readonly server?: Timers;
}

/** Derives the transport from a virtual server's profiles. Empty if they are unknown. */
export function transportOf(virtual: Virtual, lookup: Lookup, notes: Notes): Transport {
  const forwards: Transport = virtual.forwards ? { mode: { value: 'pass-through', place: virtual.forwards.place } } : {};
  if (virtual.protocol !== undefined && !['tcp', 'any', '6'].includes(virtual.protocol)) return forwards;
  let client: Timers | undefined;
  let server: Timers | undefined;
  for (const use of virtual.profiles ?? []) {
    const timers = timersOf(use.value.name, use.value.type, virtual.path, use.place, lookup, notes);
    if (!timers) continue;
    if (use.value.side !== 'server') client = timers;
    if (use.value.side !== 'client') server = timers;
  }
  const any = client ?? server;
  if (!any) {
    if (!virtual.forwards) noteUnknownTransport(virtual, lookup, notes);
    return forwards;
  }
  const mode: Given<'proxy' | 'pass-through'> = { value: any.type === 'fastl4' ? 'pass-through' : 'proxy', place: any.place };
  return { mode: forwards.mode ?? mode, ...(client && { client }), ...(server && { server }) };
}

function noteUnknownTransport(virtual: Virtual, lookup: Lookup, notes: Notes): void {
  const place = virtual.profiles?.[0]?.place ?? virtual.place;
  const what = virtual.profiles?.length ? 'none of its profiles is known to be tcp or fastL4' : 'its profiles are not listed';
  notes.missing(
    'transport',
    virtual.path,
    place,
    {
      one: (name) =>
        identified(
          `cannot determine whether virtual server ${name} terminates TCP: ${what} in ${lookup.own.what}`,
          'unknown-transport',
          name,
          what,
          lookup.own.what,
        ),
      many: (count, list) =>
        identified(
          `cannot determine whether ${count} virtual servers terminate TCP (${list}): their tcp or fastL4 profile is not in ${lookup.own.what}`,
          'unknown-transports',
          count,
          list,
          lookup.own.what,
        ),
      label: 'profile unknown',
      remediation:
        'add the output of: tmsh list ltm profile tcp; tmsh list ltm profile fastl4; over REST: /mgmt/tm/ltm/virtual?expandSubcollections=true',
    },
    'info',
  );
}

function timersOf(
  reference: string,
  declaredType: 'tcp' | 'fastl4' | undefined,
  from: string,
  place: Place,
  lookup: Lookup,
  notes: Notes,
): Timers | undefined {
  const first = lookup.profile(reference, from);
  if (!first) {
    const own = builtInProfile(reference);
    const type = own?.type ?? declaredType;
    if (type === undefined) return undefined;
    if (own?.known && lookup.own.whole) return { type, place, ...defaults(type, place) };
    noteUnlistedProfile(reference, own !== undefined, place, lookup, notes);
    return { type, place };
  }
  const { links, end } = chain(first, lookup.profile);
  const last = links[links.length - 1]!;
  const root = builtInProfile(end ?? last.path);
  const complete = links.every((link) => link.complete);
  // A root profile outside the dump has its defaults only if the dump would show a modification. One in the dump has its type's defaults.
  const known = complete && (end === undefined ? root?.known !== false : root?.known === true && lookup.own.whole);
  if (complete && !known && end !== undefined)
    noteUnlistedProfile(end, root !== undefined, first.defaultsFrom?.place ?? first.place, lookup, notes);
  const stated = inheritedFields(links, ['idleTimeout', 'keepAliveInterval', 'resetOnTimeout', 'maxRetransmissions']);
  return { type: first.type, ...(known ? defaults(first.type, first.place) : {}), ...stated, place: first.place };
}

function noteUnlistedProfile(reference: string, isBuiltIn: boolean, place: Place, lookup: Lookup, notes: Notes): void {
  const noun = isBuiltIn ? "F5's own profile" : 'profile';
  notes.missing(
    `profile ${isBuiltIn}`,
    reference,
    place,
    {
      one: (name) =>
        identified(
          `${noun} ${name} is not in ${lookup.own.what}: its timeouts are unknown`,
          'missing-profile',
          noun,
          name,
          lookup.own.what,
        ),
      many: (count, list) =>
        identified(
          `${count} profiles are not in ${lookup.own.what} (${list}): their timeouts are unknown`,
          'missing-profiles',
          count,
          lookup.own.what,
          list,
        ),
      label: 'not in this file',
      remediation: `add the output of: tmsh list ltm profile tcp all-properties; tmsh list ltm profile fastl4 all-properties`,
    },
    isBuiltIn ? 'info' : 'warning',
  );
}

function defaults(type: 'tcp' | 'fastl4', place: Place): Partial<Timers> {
  const timers = TIMERS[type];
  return {
    idleTimeout: { value: timers.idleTimeout, place, basis: 'default' },
    keepAliveInterval: { value: timers.keepAliveInterval, place, basis: 'default' },
    resetOnTimeout: { value: timers.resetOnTimeout, place, basis: 'default' },
    ...('maxRetransmissions' in timers && { maxRetransmissions: { value: timers.maxRetransmissions, place, basis: 'default' as const } }),
  };
}
