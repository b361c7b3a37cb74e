import type { Place } from '../../../../model/place.js';
import type { Given } from '../../../../input/read/fragment.js';
import type { Property } from './unsimulated.js';

/** A BIG-IP object from any dump format. */
export interface F5Object {
  /** `/Common/k8s`. */
  readonly path: string;
  readonly place: Place;
  /** Whether absent properties have F5's defaults. In an excerpt, they are unknown instead. */
  readonly complete: boolean;
  /** Its properties that are not simulated. */
  readonly properties?: readonly Property[];
}

export interface Virtual extends F5Object {
  readonly address?: Given<string>;
  readonly port?: Given<number>;
  readonly routeDomain?: string;
  /** As written: a path, or a name relative to the virtual server's own folder. */
  readonly pool?: Given<string>;
  /** Absent: the dump does not list them. */
  readonly profiles?: readonly Given<ProfileUse>[];
  /** Set where it forwards packets by itself: `ip-forward`, `l2-forward`, `performance-l4`. */
  readonly forwards?: Given<string>;
  readonly protocol?: string;
  readonly disabled?: Place;
  /** iRules and policies on it. */
  readonly attached: readonly Given<string>[];
  readonly persistence?: Given<string>;
}

export interface ProfileUse {
  readonly name: string;
  readonly side: 'both' | 'client' | 'server';
  /** The profile's type, if the reference reveals it. */
  readonly type?: 'tcp' | 'fastl4';
}

/** A sorted list of monitors, of which `least` must pass. For `a and b`, that is all of them. */
export interface MonitorRule {
  readonly names: readonly string[];
  readonly least: number;
}

export interface Pool extends F5Object {
  /** Its place in an AS3 declaration. */
  readonly declared?: Place;
  /** A per-application declaration does not name its tenant, so `path` is not the path on the device. */
  readonly lacksTenant?: boolean;
  readonly serviceDownAction?: Given<string>;
  readonly monitor?: Given<MonitorRule | 'none'>;
  /** Absent: the dump does not list them. */
  readonly members?: readonly PoolMember[];
}

export interface PoolMember {
  readonly name: string;
  readonly place: Place;
  /** Its properties that are not simulated. */
  readonly properties?: readonly Property[];
  /** Path of its node. */
  readonly node?: string;
  readonly address?: Given<string>;
  readonly routeDomain?: string | undefined;
  /** The host name that the device resolves. */
  readonly fqdn?: string | undefined;
  /** The device created it for one address of that host name. */
  readonly ephemeral?: boolean;
  readonly port?: Given<number>;
  readonly state?: Given<MemberState>;
  /** Its own monitor instead of the pool's. */
  readonly monitor?: Given<MonitorRule | 'none'>;
  /** A monitor had marked it down when the dump was taken. */
  readonly down?: Place;
}
export type MemberState = 'enabled' | 'disabled' | 'forced-offline';

export interface Partition extends F5Object {
  readonly defaultRouteDomain?: string | undefined;
  readonly description?: Given<string> | undefined;
}

export interface F5Node extends F5Object {
  readonly routeDomain?: string;
  readonly address?: Given<string>;
  readonly state?: Given<MemberState>;
  readonly monitor?: Given<MonitorRule | 'none'>;
}

export interface Monitor extends F5Object {
  readonly type: string;
  readonly defaultsFrom?: Given<string>;
  readonly interval?: Given<number>;
  readonly timeout?: Given<number>;
  readonly timeUntilUp?: Given<number>;
  /** An empty string is set to `none`, which overrides the parent's. */
  readonly send?: Given<string>;
  readonly recv?: Given<string>;
  readonly recvDisable?: Given<string>;
  readonly reverse?: Given<boolean>;
  readonly manualResume?: Place;
}

/** A tcp or fastL4 profile. Seconds as they are written: a number, or a word such as `indefinite`. */
export interface Profile extends F5Object {
  readonly type: 'tcp' | 'fastl4';
  readonly defaultsFrom?: Given<string>;
  readonly idleTimeout?: Given<string>;
  readonly keepAliveInterval?: Given<string>;
  readonly resetOnTimeout?: Given<boolean>;
  readonly maxRetransmissions?: Given<number>;
}

/** The members in a REST response to `.../members`. `pool` is set if the response names it. */
export interface MemberList {
  readonly pool?: string;
  readonly members: readonly PoolMember[];
  readonly place: Place;
}

/** The BIG-IP objects in one document. */
export interface F5Objects {
  readonly place: Place;
  /** The document's name in messages, such as `this configuration`. */
  readonly what: string;
  /** Whether unlisted built-in profiles are known to be unmodified. False for an excerpt. */
  readonly whole: boolean;
  readonly virtuals: readonly Virtual[];
  readonly pools: readonly Pool[];
  readonly members: readonly MemberList[];
  readonly nodes: readonly F5Node[];
  readonly monitors: readonly Monitor[];
  readonly profiles: readonly Profile[];
  readonly partitions?: readonly Partition[];
  /** The rule of `ltm default-node-monitor`. */
  readonly nodeMonitor?: Given<MonitorRule | 'none'>;
}
