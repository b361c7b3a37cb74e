import { describeDuration, milliseconds } from '../../../model/duration.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Machine } from '../nodes/machines.js';
import { APISERVER_START_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';

/**
 * A graceful stop: `/readyz` fails at once, the server keeps serving for `--shutdown-delay-duration`, and then closes its connections with
 * a FIN (kubernetes#74416, #88911). Only load balancers that check `/readyz` notice during the delay.
 */
export function stopApiserver(world: World, host: string, step: ActionStep, id: string, within: number): void {
  const delay = Math.min(shutdownDelay(world, step), within);
  world.rotation.memberStopped(host, true);
  const end = (): void => {
    world.machines.serve(host, hostCause(world, step, host, `kube-apiserver on ${host} stops`, `stops kube-apiserver on ${host}`));
    world.rotation.memberStopped(host, true);
    world.connections.lose(host, { at: world.clock.now, abrupt: false, step: id, place: placeOf(step, 'action'), gone: false });
  };
  if (delay === 0) end();
  else world.clock.schedule(world.clock.now + delay, EVENT_RANK.world, end);
}

/** Load balancers route to it again once their health checks pass. */
export function startApiserver(world: World, host: string): void {
  world.machines.serve(host, undefined);
  world.rotation.memberServing(host);
  world.connections.retry();
}

/**
 * When the last established API server stops, decides whether those on recently restarted nodes are serving yet. Servers that a gate has
 * checked, or that are past the longest start time, are not in doubt.
 */
export function resolvePendingApiserverStarts(world: World, stopping: string, step: ActionStep): void {
  const { clock, machines, choices } = world;
  if (world.readySince.size === 0) return;
  for (const [host, since] of world.readySince)
    if (since + APISERVER_START_TIME.most <= clock.now || !machines.get(host)?.serving) world.readySince.delete(host);
  const isEstablished = ({ host, serving }: Machine) =>
    host.controlPlane && serving && host.name !== stopping && !world.readySince.has(host.name);
  if (machines.all.some(isEstablished)) return;
  for (const [host, since] of world.readySince) {
    const left = since + APISERVER_START_TIME.most - clock.now;
    const late = choices.pick({
      key: `start ${host} ${step.id}`,
      kind: 'timing',
      options: ['it is serving by then', `only ${describeDuration(left)} later`],
      likely: clock.now - since >= APISERVER_START_TIME.likely ? 0 : 1,
      what: `whether kube-apiserver on the restarted node ${host} is serving when ${step.id} begins`,
      clauses: [
        `kube-apiserver on the restarted node ${host} is serving when ${step.id} begins`,
        `kube-apiserver on the restarted node ${host} serves only ${describeDuration(left)} after ${step.id} begins`,
      ],
      place: placeOf(step, 'action'),
    });
    world.readySince.delete(host);
    if (late === 0) continue;
    const cause = hostCause(
      world,
      step,
      host,
      `kube-apiserver on ${host} has not started when ${step.id} begins, ${describeDuration(clock.now - since)} after its node is Ready`,
      "begins before the previous node's API server is serving again",
    );
    machines.serve(host, cause);
    world.rotation.memberStopped(host, true);
    clock.schedule(clock.now + left, EVENT_RANK.world, () => {
      if (machines.get(host)?.halted === cause) startApiserver(world, host);
    });
  }
}

/** An API server whose local etcd member is down stops responding, but keeps its connections open. */
export function hangApiserver(world: World, host: string, step: ActionStep, why: string): void {
  const event = `etcd on ${host} ${why}, so kube-apiserver on that node stops responding`;
  const label = `etcd ${why}: the local kube-apiserver stops responding`;
  world.machines.serve(host, { ...hostCause(world, step, host, event, label), code: 'api-server-hangs' }, { hangs: true });
  world.rotation.memberHung(host);
}

/** A cause for what a step does to a host now. */
export const hostCause = (world: World, step: ActionStep, host: string, event: string, label: string): Cause => ({
  at: world.clock.now,
  event,
  nodes: [host],
  label,
  place: placeOf(step, 'action'),
});

/** `--shutdown-delay-duration` in milliseconds. If the flags are unknown, the default of 0 is reported as an assumption. */
export function shutdownDelay(world: World, step: ActionStep): number {
  const apiserver = world.inventory().controlPlane?.apiserver;
  const given = apiserver?.flags?.['shutdown-delay-duration'];
  if (given !== undefined) return milliseconds(given) ?? 0;
  if (apiserver?.flags === undefined)
    world.assume({
      fact: 'shutdown-delay-duration of kube-apiserver',
      isNoun: true,
      assumed: '0s, its default',
      why: 'its flags are not in the input',
      place: placeOf(step, 'action'),
      byDefault: true,
    });
  return 0;
}
