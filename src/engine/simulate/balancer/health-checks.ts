import type { Fault } from '../../../kubernetes/balancers/monitor-verdict.js';
import { readyzPanics } from '../../../kubernetes/versions/defects.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { Balancer } from './balancers.js';
import type { ScenarioChoices } from '../engine/choices.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Rotation, RotationContext } from './rotation.js';
import { durationQuestion } from '../engine/questions.js';

/** Marks members down and up as their API servers stop and start. */
export function healthChecks(
  inventory: Inventory,
  context: RotationContext,
): Pick<Rotation, 'memberStopped' | 'memberHung' | 'memberServing' | 'memberUpgraded'> {
  const { state, clock, choices, machines, listener, named, balancers, changed } = context;
  const { markedDown, instances, versions } = state;
  const running = inventory.controlPlane?.apiserver?.version ?? inventory.kubernetesVersion;
  /** Counts the status changes of each member, so that a later one cancels a pending mark-down or mark-up. */
  const changes = new Map<string, number>();
  /** When each member that is shutting down is marked down. */
  const deadlines = new Map<string, number>();
  /** The members that a monitor has disabled. They are out of rotation, but keep their connections until they are marked down. */
  const draining = new Set<string>();
  const balancersOf = (host: string) => balancers().filter((balancer) => balancer.members.includes(host));
  const notifyInstances = (): void => {
    for (const unit of instances.values()) unit.serversChanged?.();
  };

  /** Starts failing a member's health checks, and schedules its mark-down. */
  function fail(balancer: Balancer, host: string, fault: Fault, graceful: boolean): void {
    const reaction = balancer.checksOf(host).reactionTo(fault);
    if (!reaction) return;
    const { verdict, time: detection } = reaction;
    const key = `${balancer.name} ${host}`;
    // Checks that have failed since the shutdown began do not start over when the port closes.
    if (fault === 'port-closed' && (deadlines.get(key) ?? Infinity) <= clock.now + detection.most) return;
    const change = (changes.get(key) ?? 0) + 1;
    changes.set(key, change);
    // The slowest detection is assumed and the fastest explored. If a mark-down closes nothing, its timing only affects hanging connects.
    const delay =
      balancer.membersDeregister && graceful
        ? 0
        : balancer.traits.closes.value === false
          ? detection.most
          : choices.range(
              `detection ${balancer.name} ${host} ${change}`,
              { ...detection, likely: detection.most },
              durationQuestion(`${balancer.name}'s health check`, 'takes', ` to mark ${host} down`),
              balancer.placeOf(balancer.traits.detectionField),
            );
    if (fault === 'shutting-down' && verdict === 'fails') deadlines.set(key, clock.now + delay);
    else deadlines.delete(key);
    clock.schedule(clock.now + delay, EVENT_RANK.network, () => {
      if (changes.get(key) !== change || (markedDown.get(balancer.name)!.has(host) && !draining.delete(key))) return;
      markedDown.get(balancer.name)!.add(host);
      changed();
      if (verdict === 'disables') draining.add(key);
      else listener.markedDown(named(balancer.name) ?? balancer, host);
      if (!balancer.traits.spreads) instances.get(balancer.name)?.releaseAddress(host, state.serves);
      // A backup now takes connections, so waiting clients can retry.
      if (balancer.hasBackups) listener.markedUp(named(balancer.name) ?? balancer, host);
    });
  }

  return {
    memberStopped(host, graceful) {
      notifyInstances();
      const fault = !machines.get(host)?.up ? 'host-down' : state.serves(host) ? 'shutting-down' : 'port-closed';
      for (const balancer of balancersOf(host)) fail(balancer, host, fault, graceful);
    },
    memberHung(host) {
      notifyInstances();
      for (const balancer of balancersOf(host)) {
        if (balancer.traits.passive) continue;
        const { reactionTo } = balancer.checksOf(host);
        if (reactionTo('etcd-down')) fail(balancer, host, 'etcd-down', false);
        else if (reactionTo('port-closed') && !passesPortCheck(balancer, host, choices)) fail(balancer, host, 'port-closed', false);
      }
    },
    memberServing(host) {
      notifyInstances();
      for (const balancer of balancersOf(host)) {
        const { reactionTo, markUp } = balancer.checksOf(host);
        if (reactionTo('readyz-panic') && !versions.has(host) && readyzFailsAtStart(inventory, running, choices))
          versions.set(host, { version: running, cause: readyzFailure(inventory, running, host, clock.now) });
        // Its health checks keep failing.
        if (balancer.readyzDefectOf(host)) continue;
        const key = `${balancer.name} ${host}`;
        const change = (changes.get(key) ?? 0) + 1;
        changes.set(key, change);
        deadlines.delete(key);
        const back = markedDown.get(balancer.name)!.has(host);
        clock.schedule(clock.now + (back ? markUp : 0), EVENT_RANK.network, () => {
          if (changes.get(key) !== change) return;
          draining.delete(key);
          markedDown.get(balancer.name)!.delete(host);
          changed();
          listener.markedUp(named(balancer.name) ?? balancer, host);
        });
      }
    },
    memberUpgraded(host, next, cause) {
      versions.set(host, { version: next, cause });
      // A member that is already serving starts to fail its checks now.
      for (const balancer of balancersOf(host))
        if (balancer.readyzDefectOf(host) && machines.get(host)?.serving) fail(balancer, host, 'readyz-panic', true);
    },
  };
}

/** Whether the `/readyz` defect of the initial version appears after a restart, although the member was healthy before. */
function readyzFailsAtStart(inventory: Inventory, version: string | undefined, choices: ScenarioChoices): boolean {
  if (!readyzPanics(version)) return false;
  const field = inventory.controlPlane?.apiserver?.version === undefined ? 'kubernetesVersion' : 'controlPlane/apiserver/version';
  const index = choices.fact({
    key: 'readyz',
    options: ['it succeeds', 'it fails'],
    what: `what /readyz of kube-apiserver ${version} returns after a restart`,
    clauses: [
      `/readyz of kube-apiserver ${version} succeeds after a restart`,
      `/readyz of kube-apiserver ${version} fails after a restart`,
    ],
    place: placeOf(inventory, `spec/${field}`),
    collect: 'kubectl get --raw /readyz?verbose',
  });
  return index === 1;
}

const readyzFailure = (inventory: Inventory, version: string | undefined, host: string, at: number): Cause => ({
  at,
  event: `kube-apiserver ${version} restarts on ${host}, and /readyz fails although it serves requests`,
  label: '/readyz may fail although it serves requests',
  place: placeOf(inventory, 'spec/kubernetesVersion'),
});

/** A kube-apiserver that hangs on etcd may accept connections until its liveness probe fails. */
const passesPortCheck = (balancer: Balancer, host: string, choices: ScenarioChoices): boolean =>
  choices.fact({
    key: `port ${balancer.name}`,
    options: ['still accepts connections', 'does not'],
    what: `whether an unresponsive kube-apiserver (${host}) passes the port check of ${balancer.name}`,
    clauses: ['passes', 'does not pass'].map(
      (verb) => `an unresponsive kube-apiserver (${host}) ${verb} the port check of ${balancer.name}`,
    ),
    place: balancer.placeOf('monitor'),
  }) === 0;
