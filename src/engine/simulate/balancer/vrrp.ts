/** The VRRP election for a virtual IP with no proxy behind it. The address works while its holder's API server serves. */
import { vrrpVendor } from '../../../kubernetes/balancers/vendors.js';
import { milliseconds } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { TrackedCheck, VirtualIp, VrrpInstance } from '../../../model/virtual-ip.js';
import type { Peer } from '../connections/teardown/dead-connection.js';
import { EVENT_RANK } from '../engine/clock.js';
import { STANDBY_TAKEOVER } from '../engine/timing.js';
import { type HostStop, stopCause } from '../nodes/machines.js';
import type { HaInstances } from './balancers.js';
import { closedPortPeer } from './ha-instances.js';
import type { RotationContext } from './rotation.js';
import { initialHolder, stopsOnlyProxy } from './virtual-ip.js';
import { failureDelay, misplacedCause, priorityOf } from './vrrp-priority.js';

interface Router {
  readonly instance: VrrpInstance;
  readonly host: string;
  /** `booting`: keepalived runs, and the node is not Ready yet. */
  state: 'running' | 'booting' | 'stopped';
  /** Since when its API server is down. */
  downSince: number | undefined;
  stop: HostStop | undefined;
}

interface VrrpEvents {
  readonly changed: () => void;
  /** The address has left a host, so its connections are lost. */
  readonly moved: (stop: HostStop, peer: Peer) => void;
}

export function createVrrp(
  { address, instances }: VirtualIp,
  apiPort: number,
  { machines, clock, choices }: Pick<RotationContext, 'machines' | 'clock' | 'choices'>,
  { changed, moved }: VrrpEvents,
): HaInstances {
  const serves = (host: string): boolean => machines.get(host)?.serving === true;
  const routers = instances.map((instance): Router => {
    const host = instance.node!;
    return { instance, host, state: 'running', downSince: serves(host) ? undefined : Number.NEGATIVE_INFINITY, stop: undefined };
  });

  /** A script whose port is unknown is assumed to check the API server. */
  const failing = ({ instance, state, downSince }: Router): readonly TrackedCheck[] =>
    downSince === undefined ? [] : instance.checks.filter(({ port = apiPort }) => state === 'booting' || port === apiPort);
  /** After keepalived starts, the first result of a script counts at once (keepalived `vrrp/vrrp_scheduler.c`, `vrrp_init_script`). */
  const failed = (router: Router): readonly TrackedCheck[] =>
    failing(router).filter((check) => router.state === 'booting' || clock.now >= router.downSince! + failureDelay(check));
  const priority = (router: Router): number | undefined =>
    router.state === 'stopped' ? undefined : priorityOf(router.instance, failed(router));
  const candidates = (): Router[] => routers.filter((one) => priority(one) !== undefined).sort((a, b) => priority(b)! - priority(a)!);

  const first = candidates();
  const names = first.map(({ host }) => host);
  let holder = first[first[0]?.instance.preempts === false ? initialHolder({ name: address, at: instances[0]!.at }, names, choices) : 0];
  let readyAt = 0;
  let previous = holder;

  function move(next: Router | undefined, stop: HostStop): void {
    const before = holder;
    [previous, holder] = [before ?? previous, next];
    // A master that stops in order announces priority 0, so its successor does not wait for missing advertisements (RFC 5798, 6.4.3).
    readyAt = clock.now + (before && next && stop.abrupt ? (milliseconds(next.instance.takeover ?? '') ?? STANDBY_TAKEOVER.likely) : 0);
    const from = readyAt;
    if (from > clock.now) clock.schedule(from, EVENT_RANK.network, changed);
    changed();
    const answers = (time: number): boolean => time >= from;
    if (before) moved(stop, { ...closedPortPeer(address), answersAt: answers, certainlyAnswersAt: answers, answersFrom: () => from });
  }

  const orderly = ({ stop, instance }: Router): HostStop => ({
    at: clock.now,
    abrupt: false,
    gone: false,
    step: stop?.step ?? address,
    place: stop?.place ?? placeOf(instance, 'priority'),
  });

  function elect(): void {
    for (const router of routers) {
      if (serves(router.host)) router.downSince = undefined;
      else if (router.downSince === undefined) {
        router.downSince = clock.now;
        for (const check of failing(router)) clock.schedule(clock.now + failureDelay(check), EVENT_RANK.network, elect);
      }
    }
    const able = candidates();
    const current = able.find((one) => one === holder);
    const next = current ? (able.find((one) => one.instance.preempts && priority(one)! > priority(current)!) ?? current) : able[0];
    if (next === holder) changed();
    else if (holder?.state === 'stopped') move(next, holder.stop!);
    else move(next, current && serves(current.host) ? { ...orderly(next!), returns: next!.host } : orderly(holder ?? next!));
  }

  /** keepalived is assumed to start when the host's kernel responds. That time is chosen only if the host can then win. */
  function awaitBoot(router: Router, stop: HostStop): void {
    const { instance, host } = router;
    const atBoot = priorityOf(instance, instance.checks);
    if (!instance.preempts || !instances.some((other) => other !== instance && priorityOf(other, [])! < (atBoot ?? 0))) return;
    const at = machines.get(host)?.answersFrom();
    if (at === undefined) return;
    clock.schedule(at, EVENT_RANK.late, () => {
      if (router.stop !== stop || router.state !== 'stopped') return;
      router.state = 'booting';
      elect();
    });
  }

  const isFailingOver = (): boolean => holder !== undefined && clock.now < readyAt;
  const isServing = (): boolean => holder !== undefined && !isFailingOver() && serves(holder.host);

  function downCauses(): readonly Cause[] {
    if (isServing()) return [];
    if (holder && !isFailingOver()) {
      const rival = candidates().find((one) => one !== holder)?.instance;
      const cause = misplacedCause(address, holder.instance, rival, failing(holder), holder.state === 'booting');
      return [...stopCause(machines, holder.host), { ...cause, at: clock.now }];
    }
    const event = holder ? `${holder.host} takes over the virtual IP ${address}` : `no host can hold the virtual IP ${address}`;
    const last = previous ?? routers[0]!;
    const stop = last.stop
      ? [{ at: last.stop.at, event: `${vrrpVendor().name} on ${last.host} stops`, nodes: [last.host], place: last.stop.place }]
      : [];
    return [...(last.state === 'stopped' ? stop : stopCause(machines, last.host)), { at: clock.now, event, place: placeOf(last.instance) }];
  }

  return {
    hosts: routers.map(({ host }) => host),
    spare: () => candidates().length - 1,
    isServing,
    isFailingOver,
    downCauses,
    holder: () => holder?.host,
    serversChanged: elect,
    releaseAddress: elect,
    stopped(host, stop) {
      const router = routers.find((one) => one.host === host);
      if (!router || stopsOnlyProxy(stop)) return undefined;
      [router.state, router.stop] = ['stopped', stop];
      elect();
      if (stop.process === undefined) awaitBoot(router, stop);
      return undefined;
    },
    returned(host) {
      const router = routers.find((one) => one.host === host);
      if (router) router.state = 'running';
      elect();
      return undefined;
    },
    failOver(to, stop) {
      const next = candidates().find((one) => one !== holder && (to ?? one.host) === one.host);
      if (next) move(next, stop.abrupt ? stop : orderly(next));
      return undefined;
    },
  };
}
