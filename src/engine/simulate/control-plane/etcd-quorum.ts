import { majorityOf } from '../../../kubernetes/addons/members.js';
import { describeDuration, type Range } from '../../../model/duration.js';
import type { Place } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Clock } from '../engine/clock.js';
import type { Etcd } from './etcd.js';

export interface MemberState {
  readonly host: string;
  /** Why it last stopped voting. */
  cause: Cause | undefined;
  /** When it rejoins, in plan time. Undefined while its host is down, and null if it has never left. */
  rejoin: Range | null | undefined;
  /** How often it has stopped. Each stop has its own unknown rejoin time. */
  stops: number;
  hostReadyAt: number;
  isDetached?: true;
  /** Its machine was replaced, and it is still open whether the old member was removed. */
  replaced?: Cause;
  /** The old member of a replaced machine is still listed. */
  isDead?: true;
}

export interface Membership {
  readonly members: Map<string, MemberState>;
  /** Increases with every change of a member. */
  version: number;
}

type Quorum = Pick<Etcd, 'quorum' | 'out' | 'isNeeded' | 'confirmRejoined' | 'rejoinTimes' | 'allRejoinedAt'>;

const isCertainlyIn = ({ replaced, rejoin }: MemberState, now: number): boolean =>
  replaced === undefined && (rejoin === null || (rejoin !== undefined && rejoin.most <= now));

const isCertainlyOut = ({ rejoin }: MemberState, now: number): boolean => rejoin === undefined || (rejoin !== null && rejoin.least > now);

/** Counts the voting members. It consults an unknown only if the answer depends on it. */
export function createQuorum(
  membership: Membership,
  isUndeclared: boolean,
  place: Place,
  clock: Clock,
  choices: ScenarioChoices,
): Quorum & { readonly isIn: (member: MemberState) => boolean } {
  const { members } = membership;
  const all = () => [...members.values()];
  const isIn = (member: MemberState) => isCertainlyIn(member, clock.now);
  /** Valid until a member changes or may have rejoined. */
  let cached: { readonly version: number; readonly until: number; readonly quorum: ReturnType<Etcd['quorum']> } | undefined;

  /** Whether a member votes now. Fixes its rejoin time if that is still open. */
  function votes(member: MemberState): boolean {
    if (isIn(member)) return true;
    if (isCertainlyOut(member, clock.now)) return false;
    membership.version++;
    const { replaced } = member;
    delete member.replaced;
    if (replaced && staysListed(choices, replaced)) {
      Object.assign(member, { isDead: true, rejoin: undefined, cause: replaced });
      return false;
    }
    if (isIn(member)) return true;
    const time = chooseRejoinTime(member, clock.now, choices, place);
    member.rejoin = { least: time, likely: time, most: time };
    return time <= clock.now;
  }

  const rejoinTimes = () =>
    all().flatMap(({ rejoin }) => (rejoin ? [rejoin.least, rejoin.likely, rejoin.most].filter((time) => time > clock.now) : []));

  return {
    isIn,
    rejoinTimes,
    quorum() {
      if (cached?.version === membership.version && clock.now < cached.until) return cached.quorum;
      const needs = majorityOf(members.size);
      let up = all().filter(isIn).length;
      const isCertain = up >= needs;
      if (!isCertain && all().filter((member) => !isCertainlyOut(member, clock.now)).length >= needs) up = all().filter(votes).length;
      const causes = isCertain ? [] : all().flatMap((member) => (isIn(member) || !member.cause ? [] : [member.cause]));
      const has = up >= needs || (isUndeclared && isExternal(choices, place));
      const quorum = { has, up, needs, causes: has && isUndeclared ? [] : causes };
      const changes = all().flatMap(({ rejoin }) => (rejoin ? [rejoin.least, rejoin.most].filter((time) => time > clock.now) : []));
      cached = { version: membership.version, until: Math.min(...changes), quorum };
      return quorum;
    },
    out: () => all().flatMap((member) => (votes(member) ? [] : [member.host])),
    isNeeded(host) {
      const others = all().filter((member) => member.host !== host);
      // As with `--strict-reconfig-check`, etcd's default (`server/etcdserver/server.go`, mayRemoveMember).
      const needs = majorityOf(others.length);
      if (isUndeclared || !members.has(host) || others.filter(isIn).length >= needs) return false;
      return votes(members.get(host)!) && others.filter(votes).length < needs;
    },
    confirmRejoined(host) {
      const member = members.get(host);
      if (!member || isIn(member) || isCertainlyOut(member, clock.now)) return;
      membership.version++;
      member.rejoin = { least: clock.now, likely: clock.now, most: clock.now };
    },
    allRejoinedAt() {
      let last = clock.now;
      for (const member of members.values()) {
        if (votes(member)) continue;
        if (!member.rejoin) return undefined;
        last = Math.max(last, member.rejoin.most);
      }
      return last;
    },
  };
}

/** Only two times matter: just in time, or as late as possible. */
function chooseRejoinTime({ host, stops, hostReadyAt, rejoin }: MemberState, now: number, choices: ScenarioChoices, place: Place): number {
  const { least, likely, most } = rejoin!;
  const late = choices.pick({
    key: `etcd ${host} ${stops}`,
    kind: 'timing',
    options: ['before the next member stops', `as late as ${describeDuration(most - hostReadyAt)} after its node is Ready`],
    likely: likely <= now ? 0 : 1,
    what: `when etcd on ${host} rejoins`,
    clauses: [
      `etcd on ${host} rejoins before the next member stops`,
      `etcd on ${host} rejoins as late as ${describeDuration(most - hostReadyAt)} after its node is Ready`,
    ],
    place,
  });
  return late === 1 ? most : Math.min(Math.max(least, hostReadyAt), now);
}

/** Whether the members of replaced machines are left in the member list. One choice applies to the whole plan. */
const staysListed = (choices: ScenarioChoices, { place }: Cause): boolean =>
  choices.fact({
    key: 'dead etcd members',
    options: ['removed before the new member joins', 'not removed, and counted toward quorum'],
    what: 'what happens to the etcd members of replaced machines',
    clauses: [
      'the etcd members of replaced machines are removed before the new member joins',
      'the etcd members of replaced machines are not removed, and counted toward quorum',
    ],
    place,
    collect: 'etcdctl member list -w table, after the first machine was replaced',
  }) === 1;

const isExternal = (choices: ScenarioChoices, place: Place): boolean =>
  choices.fact({
    key: 'where etcd runs',
    options: ['on the control-plane nodes (stacked)', 'elsewhere (external)'],
    what: 'where etcd runs',
    clauses: ['etcd runs on the control-plane nodes (stacked)', 'etcd runs elsewhere (external)'],
    place,
    collect: 'kubectl -n kube-system get pods -l component=etcd -o wide',
  }) === 1;
