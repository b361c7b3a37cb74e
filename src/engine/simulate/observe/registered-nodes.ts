/** Requests that the load balancer of a cloud sends to a node that has stopped before it was deregistered. */
import { CLOUD_DELAY, isExclusion } from '../../../kubernetes/cloud-balancers.js';
import { EXCLUDE_LABEL } from '../../../kubernetes/external-load-balancers.js';
import { type RegisteredNodes, registeredNodesOf } from '../../../kubernetes/registered-nodes.js';
import { formatDuration } from '../../../model/duration.js';
import { firstOf } from '../../../model/list.js';
import { qualifiedName } from '../../../model/resource.js';
import { type Cause, OUTSIDE } from '../../../model/timeline.js';
import type { ImpactState } from '../engine/ledger.js';
import type { World } from '../engine/world.js';
import { type HostStop, type Machine, stopCause } from '../nodes/machines.js';
import type { Observer } from './observer.js';

/**
 * The input does not show the health check. The default of the AWS Load Balancer Controller for a Service is assumed: three failures, 10
 * seconds apart, with a timeout of 10 seconds (`pkg/service/model_builder.go`).
 */
const DETECTION_TIME = 40_000;
const MAX_NAMED = 3;

/** Whether a node was still a target when it stopped. The rules of kube-proxy outlast the stop of a process. */
function wasRegistered({ labels }: World, host: string, stop: HostStop): boolean {
  if (stop.process !== undefined || stop.isDeregistered) return false;
  if (!isExclusion(labels.valueOn(host, EXCLUDE_LABEL))) return true;
  const exclusion = labels.lastChangeOn(host, EXCLUDE_LABEL);
  return exclusion !== undefined && stop.at - exclusion.at < CLOUD_DELAY;
}

function impactOn({ machines, clock }: World, { service, nodes, place }: RegisteredNodes, stopped: readonly string[]): ImpactState | null {
  const dead = stopped.filter((host) => nodes.has(host));
  if (dead.length === 0) return null;
  const target = qualifiedName(service);
  const reason: Cause = {
    at: clock.now,
    code: 'node-still-registered',
    event: `the load balancer of ${target} keeps sending traffic to ${firstOf(dead, MAX_NAMED)} until its health check fails, which is assumed to take ${formatDuration(DETECTION_TIME)}`,
    label: 'has the nodes as its targets, also after a drain',
    nodes: dead,
    place,
  };
  // Whether the load balancer tries another target is unknown.
  return {
    target: target + OUTSIDE,
    fraction: dead.length / nodes.size,
    exposure: true,
    causes: [...dead.flatMap((host) => stopCause(machines, host)), reason],
  };
}

export function observeRegisteredNodes(world: World): Observer | undefined {
  const { before, machines, clock, ledger } = world;
  const groups = registeredNodesOf(before);
  if (groups.length === 0) return undefined;
  const seenStops = new Set<HostStop>();
  /** The stopped nodes that still get requests. */
  let undetected: readonly Machine[] = [];
  let seenVersion = machines.version;

  function newlyStopped(): Machine[] {
    if (seenVersion === machines.version) return [];
    seenVersion = machines.version;
    const stopped = machines.down().filter(({ stop }) => stop !== undefined && !seenStops.has(stop));
    for (const { stop } of stopped) seenStops.add(stop!);
    return stopped.filter(({ host, stop }) => wasRegistered(world, host.name, stop!));
  }

  return () => {
    const added = newlyStopped();
    const remaining = undetected.filter(({ up, stop }) => !up && clock.now < stop!.at + DETECTION_TIME);
    if (added.length === 0 && remaining.length === undetected.length) return;
    if (added.length > 0) clock.wake(clock.now + DETECTION_TIME);
    undetected = [...new Set([...remaining, ...added])];
    const stopped = undetected.map(({ host }) => host.name);
    for (const [index, group] of groups.entries())
      ledger.state('service-unreachable', `${qualifiedName(group.service)} target group ${index}`, impactOn(world, group, stopped));
  };
}
