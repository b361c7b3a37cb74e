import type { Inventory } from '../../../model/inventory.js';
import { milliseconds, NO_TIME, range } from '../../../model/duration.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Population } from '../nodes/population.js';
import type { Clock } from '../engine/clock.js';
import { etcdMembers, possibleEtcdMembers } from './etcd-members.js';
import { ETCD_ELECTION_TIMEOUT, ETCD_REJOIN_TIME } from '../engine/timing.js';
import { type MemberState, createQuorum } from './etcd-quorum.js';
import type { Etcd } from './etcd.js';

/** Undefined if the hosts of the members are unknown. `down`: the members that are down when the plan begins, with the cause. */
export function createEtcd(
  inventory: Inventory,
  population: Population,
  clock: Clock,
  choices: ScenarioChoices,
  down: ReadonlyMap<string, Cause>,
): Etcd | undefined {
  const declared = inventory.etcd;
  const hosts = declared ? etcdMembers(inventory, population) : possibleEtcdMembers(population);
  if (hosts.length === 0) return undefined;
  const members = new Map<string, MemberState>(
    hosts.map((host) => [host, { host, cause: down.get(host), rejoin: down.has(host) ? undefined : null, stops: 0, hostReadyAt: 0 }]),
  );
  const membership = { members, version: 0 };
  const rejoinDelay = declared ? (range(declared.rejoin) ?? ETCD_REJOIN_TIME) : NO_TIME;
  const place: Place = declared
    ? placeOf(declared, declared.rejoin === undefined ? undefined : 'rejoin')
    : { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/etcd` };
  const electionTimeout = milliseconds(declared?.electionTimeout ?? '') ?? ETCD_ELECTION_TIMEOUT;
  const { isIn, ...quorum } = createQuorum(membership, declared === undefined, place, clock, choices);
  let knownLeader: string | undefined;
  let areReplacedMembersRemoved = false;
  let election: ReturnType<Etcd['election']>;

  function memberStopped(host: string, cause: Cause): void {
    const member = members.get(host);
    if (!member) return;
    // Only a voting member can have been the leader. A new one is elected after one to two timeouts (etcd tuning guide).
    if (isIn(member) && (knownLeader ?? host) === host) election = { from: clock.now, until: clock.now + 2 * electionTimeout, cause };
    if (knownLeader === host) knownLeader = undefined;
    membership.version++;
    member.rejoin = undefined;
    member.cause = cause;
    member.stops++;
  }

  function hostReady(host: string): void {
    const member = members.get(host);
    if (!member || member.rejoin === null || member.isDetached || member.isDead) return;
    membership.version++;
    member.hostReadyAt = clock.now;
    member.rejoin = { least: clock.now + rejoinDelay.least, likely: clock.now + rejoinDelay.likely, most: clock.now + rejoinDelay.most };
  }

  return {
    ...quorum,
    isUndeclared: declared === undefined,
    stacked: declared?.topology === 'stacked',
    blocked: new Set(),
    hangingApiservers: new Set(),
    members: () => [...members.keys()],
    memberStopped,
    hostReady,
    detachMember(host, cause) {
      memberStopped(host, cause);
      if (members.has(host)) members.get(host)!.isDetached = true;
    },
    isDivided: () => [...members.values()].some(({ isDetached }) => isDetached),
    rejoinMembers(runs) {
      if ([...members.values()].some(({ isDetached }) => !isDetached)) return;
      for (const member of members.values()) {
        delete member.isDetached;
        if (runs(member.host)) hostReady(member.host);
      }
    },
    transferLeadership(host) {
      if (members.has(host) && isIn(members.get(host)!)) knownLeader = host;
    },
    add(host, cause, learned = false) {
      membership.version++;
      if (!members.has(host)) members.set(host, { host, cause, rejoin: learned ? null : undefined, stops: 1, hostReadyAt: clock.now });
    },
    remove(host) {
      membership.version++;
      if (knownLeader === host) knownLeader = undefined;
      members.delete(host);
    },
    markReplaced(host, cause) {
      if (members.has(host) && !areReplacedMembersRemoved) members.get(host)!.replaced = cause;
    },
    removeReplacedMembers() {
      areReplacedMembersRemoved = true;
      membership.version++;
      for (const member of members.values()) delete member.replaced;
    },
    dead: () => [...members.values()].flatMap(({ host, isDead }) => (isDead ? [host] : [])),
    election: () => declared && election,
  };
}
