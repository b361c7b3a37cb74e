/** Detects outages of the API and of etcd. */
import { list } from '../../../model/list.js';
import type { Cause, ClassKey } from '../../../model/timeline.js';
import type { Balancer } from '../balancer/balancers.js';
import { trackDisconnectedClients } from '../balancer/disconnected-clients.js';
import { ENDPOINT_HAZARD } from '../balancer/own-endpoints.js';
import type { ImpactState } from '../engine/ledger.js';
import { BRIEF_IMPACT_THRESHOLD, TLS_HANDSHAKE_TIMEOUT } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import { type Machine, type Machines, stopCause } from '../nodes/machines.js';
import type { Observer } from './observer.js';

const noMemberCause = (balancer: Balancer, at: number): Cause => ({
  at,
  event: `${balancer.name} has no available member for new connections`,
  label: 'has no member for new connections',
  place: balancer.placeOf('members'),
});

/** A cause if some API servers are serving but are not members of the load balancer. */
function unlistedServersCause(balancer: Balancer, machines: Machines, at: number): readonly Cause[] {
  const others = machines.all.filter(({ host, serving }) => serving && host.controlPlane && !balancer.members.includes(host.name));
  if (others.length === 0) return [];
  const names = list(others.map(({ host }) => host.name));
  return [
    {
      at,
      event: `${balancer.name} does not route to ${names}, which still ${others.length === 1 ? 'serves' : 'serve'} the API`,
      label: `does not route to ${names}`,
      place: balancer.placeOf('members'),
    },
  ];
}

const leastConnectionsCause = (balancer: Balancer, at: number): Cause => ({
  at,
  event: `${balancer.name} uses least-connections balancing, so new connections go to the unresponsive member until it is marked down`,
  label: 'least-connections balancing prefers the unresponsive member',
  place: balancer.placeOf('balance'),
});

/** A refused connection fails at once, so a load balancer that retries can pass it to the next member. */
const refuses = ({ up, hangs }: Machine): boolean => up && !hangs;

/** A member whose connections were closed is the first choice of least-connections balancing. */
const hasNoConnections = ({ up, stop }: Machine): boolean => up || stop?.abrupt === false;

/** The share of new connections that least-connections balancing sends to such a member. */
const NEARLY_ALL = 0.99;

/** Whether the load balancer's retries reach a serving member before the client times out, even if it tries all dead members first. */
function retriesInTime({ traits: { redispatch, retryWindow }, inRotation }: Balancer, idle: readonly Machine[]): boolean {
  if (redispatch === undefined) return false;
  return (
    idle.filter((machine) => !refuses(machine) && inRotation(machine.host.name)).length * redispatch <
    Math.min(TLS_HANDSHAKE_TIMEOUT, retryWindow)
  );
}

/**
 * API availability through each load balancer. It is fully unavailable if no member serves or etcd has no quorum, and partly if new
 * connections still go to a dead member.
 */
export function observeApi({ population, machines, rotation, etcd, clock, ledger }: World): Observer {
  let seen:
    | { readonly machines: number; readonly rotation: number; readonly has: boolean | undefined; readonly lost: number | undefined }
    | undefined;
  const nodesByPath = new Map<string, number>();
  for (const { balancer, count } of population.classes) nodesByPath.set(balancer, (nodesByPath.get(balancer) ?? 0) + count);
  const observeOwnEndpoints = trackDisconnectedClients({ machines, rotation, clock, ledger });
  const inOutage = new Set<string>();
  /** Each load balancer has three lanes: a full outage, a partial one, and no member for new connections. */
  const lanesOf = (name: string) => ({ whole: `${name} whole`, part: `${name} part`, closed: `${name} closed` });
  const lanes = new Map(rotation.balancers().map(({ name }) => [name, lanesOf(name)]));
  return () => {
    const quorum = etcd?.quorum();
    const has = quorum?.has;
    const lost = quorum?.causes.length;
    if (seen?.machines === machines.version && seen.rotation === rotation.version && seen.has === has && seen.lost === lost) return;
    seen = { machines: machines.version, rotation: rotation.version, has, lost };
    observeOwnEndpoints();
    for (const balancer of rotation.balancers()) {
      const lane = lanes.get(balancer.name) ?? lanesOf(balancer.name);
      const idle = machines.idleOf(balancer.members);
      const reached = rotation.servingMembers(balancer).length > 0;
      // The usual case: every member that is down is also out of rotation.
      if (reached && has !== false && !idle.some(({ host }) => balancer.inRotation(host.name))) {
        inOutage.delete(balancer.name);
        for (const own of [lane.whole, lane.part, lane.closed]) ledger.state('api-unavailable', own, null);
        continue;
      }
      const down = idle.map(({ host }) => host.name);
      const shares = (hosts: readonly string[]) =>
        balancer.isEven ? hosts.length : hosts.reduce((sum, host) => sum + balancer.weightOf(host), 0);
      // Until the health check marks a member down, its share of new connections hangs or is refused.
      const tried = idle.filter(({ host }) => balancer.inRotation(host.name)).length;
      const retries = reached && balancer.traits.redispatch !== undefined && tried <= balancer.traits.maxRetries;
      const late = retries && retriesInTime(balancer, idle);
      const missed = idle.filter(
        (machine) => balancer.inRotation(machine.host.name) && !(refuses(machine) ? retries : late && !machine.hangs),
      );
      const hanging = shares(missed.map(({ host }) => host.name));
      const attracts = reached && balancer.traits.leastConnections && missed.some(hasNoConnections);
      const none = balancer.members.length > 0 && down.length === balancer.members.length;
      const silent = balancer.downCauses();
      const failedChecks = reached ? [] : balancer.members.flatMap((host) => balancer.readyzDefectOf(host) ?? []);
      // After all API servers were down, the outage lasts until the load balancer routes to one again. A serving API server is also
      // unreachable if its health check wrongly fails, or the load balancer itself is down.
      const out =
        none || (balancer.members.length > 0 && !reached && (inOutage.has(balancer.name) || silent.length > 0 || failedChecks.length > 0));
      if (out) inOutage.add(balancer.name);
      else inOutage.delete(balancer.name);
      const lost = balancer.members.length > 0 && (out || (quorum !== undefined && !quorum.has));
      const kind: ClassKey = {
        ...(rotation.balancers().length > 1 && { loadBalancer: balancer.name }),
        // The last cause then becomes the reason in the message.
        ...(silent.length > 0 && (balancer.isDirect || silent.at(-1)!.hazard === ENDPOINT_HAZARD) && { endpoint: balancer.name }),
      };
      const nodes = nodesByPath.get(balancer.name) ?? 0;
      const impact = (fraction: number, causes: readonly Cause[]): ImpactState => ({ class: kind, nodes, fraction, causes });
      const causes = () => {
        if (lost && !out) return quorum!.causes;
        if (silent.length > 0) return silent;
        const found: Cause[] = [];
        for (const host of out ? balancer.members : down) {
          found.push(...stopCause(machines, host));
          const pending = balancer.pendingDisableOf(host);
          if (pending) found.push(pending);
        }
        if (out) found.push(...failedChecks, ...unlistedServersCause(balancer, machines, clock.now));
        return found;
      };
      ledger.state('api-unavailable', lane.whole, lost ? impact(1, causes()) : null);
      ledger.state(
        'api-unavailable',
        lane.part,
        hanging > 0 && !lost
          ? attracts
            ? impact(NEARLY_ALL, [...causes(), leastConnectionsCause(balancer, clock.now)])
            : impact(hanging / shares(balancer.membersInRotation()), causes())
          : null,
      );
      // Established connections keep working, but new ones fail.
      const closed =
        (balancer.members.length > 0 || balancer.closedBy !== undefined) && !reached && shares(balancer.membersInRotation()) === 0 && !lost;
      ledger.state(
        'api-unavailable',
        lane.closed,
        closed
          ? impact(
              1,
              balancer.closedBy
                ? [balancer.closedBy]
                : [
                    ...balancer.members.flatMap((host) => balancer.disabledBy(host) ?? stopCause(machines, host)),
                    noMemberCause(balancer, clock.now),
                  ],
            )
          : null,
      );
    }
  };
}

/** Loss of quorum, and leader elections. The leader is unknown, so an election is only a possible impact. Brief ones are not reported. */
export function observeEtcd({ population, etcd, clock, ledger }: World): Observer {
  let awaited = 0;
  const harm = (exposure: boolean, causes: readonly Cause[]): ImpactState => ({ nodes: population.total, exposure, causes });
  return () => {
    const quorum = etcd?.quorum();
    const lost = quorum !== undefined && !quorum.has;
    ledger.state('etcd-no-quorum', 'etcd', lost ? harm(false, quorum.causes) : null);
    const election = etcd?.election();
    if (!election || election.until - election.from < BRIEF_IMPACT_THRESHOLD) return;
    const electing = !lost && clock.now < election.until;
    ledger.state('etcd-no-quorum', 'election', electing ? harm(true, [election.cause]) : null);
    if (!electing || awaited === election.until) return;
    awaited = election.until;
    clock.wake(election.until);
  };
}
