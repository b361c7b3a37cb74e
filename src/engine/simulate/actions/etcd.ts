import { describeDuration } from '../../../model/duration.js';
import { etcdHost } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { defectStatus } from '../../../kubernetes/versions.js';
import { FIXES } from '../../../kubernetes/versions/defects.js';
import { identified, type Worded } from '../../../model/wording.js';
import { hangApiserver, hostCause, startApiserver } from '../control-plane/apiserver.js';
import type { Etcd } from '../control-plane/etcd.js';
import { noteEtcdReturn } from '../control-plane/etcd-return.js';
import type { Batch } from '../plan/batches.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';

/** The hosts of the member that a step identifies by name, address or host, or else the step's nodes. */
export function targetedEtcdHosts(world: World, step: ActionStep, batch: Batch): readonly string[] {
  if (step.member === undefined) return batch.names;
  const { etcd } = world.inventory();
  const known = etcd?.members?.find(({ name, address, host }) => [name, address, host].includes(step.member!));
  return [known?.node ?? (known && etcdHost(etcd!, known)) ?? step.member];
}

const stepCause = (world: World, step: ActionStep, host: string, event: string, label: string): Cause => ({
  ...hostCause(world, step, host, event, label),
  place: placeOf(step, 'operation' in step && step.operation !== undefined ? 'operation' : 'action'),
});

/** Wakes the observers at the times when returning members may have rejoined. */
export function scheduleRejoinCheck(world: World): void {
  for (const time of world.etcd?.rejoinTimes() ?? []) world.clock.wake(time);
}

/**
 * An added member counts toward quorum at once, but only votes once the step has ended and it has caught up. A learner counts only from
 * then on (etcd's learner design). A replaced member is removed first, as etcd requires.
 */
export const etcdMember: ActionHandler = {
  begin(world, step, batch, execution) {
    const { etcd } = world;
    if (!etcd) return undefined;
    if (refusal(world, etcd, step, batch) === undefined) return changeMembers(world, etcd, step, batch);
    // The command fails, and the plan waits until it succeeds.
    const ends = world.clock.now + execution.duration;
    let done = false;
    return {
      look() {
        if (done || world.clock.now < ends || refusal(world, etcd, step, batch) !== undefined) return;
        done = true;
        changeMembers(world, etcd, step, batch)?.();
      },
      waitsFor: () => (done ? undefined : refusal(world, etcd, step, batch)),
      failedAt: () => undefined,
      place: placeOf(step, 'operation'),
    };
  },
};

/**
 * Why etcd rejects the membership change now, if it does. The change is a log entry, so it needs a quorum (etcd's design of runtime
 * reconfiguration).
 */
function refusal(world: World, etcd: Etcd, step: ActionStep, batch: Batch): Worded | undefined {
  if (etcd.isUndeclared || etcd.isDivided()) return undefined;
  if (!etcd.quorum().has) return identified('etcd has no quorum, so members cannot be added or removed', 'etcd-without-quorum');
  if (step.operation === 'move-leader') return undefined;
  const hosts = targetedEtcdHosts(world, step, batch);
  const needed = step.operation === 'add' ? undefined : hosts.find(etcd.isNeeded);
  if (needed !== undefined) {
    const reason = etcd.out().length > 0 ? ` while ${areDown(etcd.out())}: it would lose quorum` : ': it is the last voting member';
    return identified(`etcd refuses to remove member ${needed}${reason}`, 'removal-loses-quorum', [needed, ...etcd.out()].join(' '));
  }
  const away = etcd.out().filter((host) => step.operation === 'add' || !hosts.includes(host));
  if (step.operation === 'remove' || away.length === 0 || addRefused(world) !== 'affected') return undefined;
  const { version } = world.inventory().etcd!;
  return identified(`etcd ${version} rejects new members while ${areDown(away)}`, 'etcd-rejects-member', away.join(' '));
}

const areDown = (hosts: readonly string[]): string => `${list(hosts)} ${hosts.length === 1 ? 'is' : 'are'} down`;

const addRefused = (world: World) => defectStatus(FIXES.etcdAddRefused, world.inventory().etcd?.version);

/** Reports the assumption that etcd of unknown version accepts a new member while another is down. */
export function assumeMemberAddAccepted(world: World, step: ActionStep, hosts: readonly string[]): void {
  if (!world.etcd || world.etcd.isUndeclared || addRefused(world) !== 'unknown' || world.etcd.allRejoinedAt() !== undefined) return;
  world.assume({
    fact: `whether etcd accepts ${list(hosts)} while another member is down`,
    assumed: 'it does (worst case)',
    why: 'strict-reconfig-check, on by default, may refuse it',
    place: placeOf(step, step.operation === undefined ? 'action' : 'operation'),
  });
}

function changeMembers(world: World, etcd: Etcd, step: ActionStep, batch: Batch): (() => void) | undefined {
  const hosts = targetedEtcdHosts(world, step, batch);
  // Leadership is transferred without an election once the target has caught up (`etcdctl move-leader`, raft's TransferLeadership).
  if (step.operation === 'move-leader') return () => hosts.slice(0, 1).forEach((host) => etcd.transferLeadership(host));
  if (step.operation !== 'add')
    for (const host of hosts) {
      // A removed member exits, so the stacked API server that uses it hangs.
      if (etcd.stacked && etcd.members().includes(host) && world.machines.get(host)?.serving)
        hangApiserver(world, host, step, 'is removed');
      etcd.remove(host);
    }
  if (step.operation === 'remove') return undefined;
  const join = () => {
    for (const host of hosts) {
      const event = `${step.id} adds ${host} to etcd; it has not caught up yet`;
      etcd.add(host, stepCause(world, step, host, event, 'counts toward quorum before it can vote'));
    }
  };
  if (step.operation === 'add') assumeMemberAddAccepted(world, step, hosts);
  const learner = step.flags?.learner === true;
  if (!learner) join();
  return () => {
    if (learner) join();
    for (const host of hosts) {
      if (isHostMissing(world, host)) continue;
      etcd.hostReady(host);
      if (etcd.stacked && world.machines.get(host)?.up) startApiserver(world, host);
    }
    scheduleRejoinCheck(world);
  };
}

/** Whether an added member cannot vote yet, because its machine or its process is down, or a later step adds it. */
const isHostMissing = ({ machines, nodeState, population, stoppedProcesses }: World, host: string): boolean =>
  stoppedProcesses.some(({ component, hosts }) => component === 'etcd' && hosts.has(host)) ||
  machines.get(host)?.up === false ||
  (!machines.get(host) &&
    !nodeState.addedNodes.has(host) &&
    actionsOf(population.steps).some(({ action, nodes }) => action === 'add' && nodes?.names.includes(host)));

/** Data is not simulated, so the writes that a restore loses are reported as an assumption. */
function assumeSnapshotAge(world: World, step: ActionStep): void {
  const last = world.backups.at(-1);
  world.assume({
    fact: last ? `what ${step.id} loses` : `the age of the snapshot that ${step.id} restores`,
    isNoun: !last,
    assumed: last
      ? `all writes in the ${describeDuration(world.clock.now - last.at)} since ${last.id}`
      : 'unknown: all later writes are lost, and the plan takes no snapshot',
    why: 'a snapshot contains only data written before it was taken',
    place: placeOf(step, 'action'),
  });
}

/** A snapshot contains the data as of its start. */
export const backup: ActionHandler = {
  begin(world, step) {
    const at = world.clock.now;
    return () => void world.backups.push({ id: step.id, at });
  },
};

/**
 * All members stop for a restore and form a new cluster when the step ends (etcd recovery guide). If only some are restored, they get a new
 * cluster ID and are lost to the remaining cluster.
 */
export const restore: ActionHandler = {
  begin(world, step, batch) {
    const { etcd } = world;
    if (!etcd) return undefined;
    const targeted = targetedEtcdHosts(world, step, batch).filter((host) => etcd.members().includes(host));
    assumeSnapshotAge(world, step);
    const isPartial = targeted.length > 0 && targeted.length < etcd.members().length;
    const hosts = isPartial ? targeted : etcd.members();
    const isStacked = (host: string) => etcd.stacked && world.machines.get(host);
    for (const host of hosts) {
      if (isStacked(host) && world.machines.get(host)?.serving) hangApiserver(world, host, step, 'is being restored');
      const separates = `${step.id} restores etcd only on ${host}, which forms a separate cluster`;
      if (isPartial) etcd.detachMember(host, stepCause(world, step, host, separates, 'splits from the running etcd cluster'));
      else etcd.memberStopped(host, stepCause(world, step, host, `${step.id} stops etcd on ${host} to restore it`, 'etcd is stopped'));
    }
    return () => {
      for (const host of hosts) {
        if (isHostMissing(world, host)) continue;
        noteEtcdReturn(world, host);
        if (!isPartial) etcd.hostReady(host);
        if (isStacked(host) && world.machines.get(host)?.up) startApiserver(world, host);
      }
      if (isPartial) etcd.rejoinMembers((host) => !isHostMissing(world, host));
      scheduleRejoinCheck(world);
    };
  },
};
