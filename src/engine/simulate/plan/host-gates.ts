/** Gates that follow a host through a reboot that the plan does not wait for. */
import { NodeSet } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import type { Step } from '../../../model/plan.js';
import { identified, type Worded } from '../../../model/wording.js';
import { forgetTriggeredStop, isRebootPending } from '../control-plane/old-processes.js';
import { estimateRebootDowntime } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import type { DownBatch } from '../nodes/down-nodes.js';
import type { Batch } from './batches.js';

type HostGate = 'node-not-ready' | 'host-down' | 'host-up' | 'node-rebooted';

interface Stopped {
  readonly name: string;
  /** The execution that has stopped it. */
  readonly id: string;
  readonly since: number;
  /** When the kernel answers again; undefined if no step starts the host. */
  readonly answersFrom: () => number | undefined;
}

/** Why the gate does not hold now; undefined if it does. */
export function unmetHostGateReason(world: World, gate: HostGate, step: Step, batch: Batch, hosts: readonly string[]): Worded | undefined {
  if (gate !== 'host-up') assumeStopped(world, gate, step, batch);
  const stopped = stoppedHosts(world, batch, hosts);
  if (gate === 'host-down') {
    for (const { id } of stopped) forgetTriggeredStop(world, id);
    return undefined;
  }
  for (const { name, id, since, answersFrom } of stopped) {
    if (gate === 'host-up' && isRebootPending(world, id)) continue;
    // The kubelet reports the new boot ID with the Node's status.
    if (gate === 'node-rebooted') return identified(`${name} has not reported a new boot ID`, 'boot-id-unchanged', name);
    const holdsFrom = gate === 'host-up' ? answersFrom() : since + world.grace;
    if (holdsFrom === undefined) return identified(`${name} is down, and no step starts it while the plan waits`, 'host-stays-down', name);
    if (holdsFrom <= world.clock.now) continue;
    world.clock.wake(holdsFrom);
    return identified(
      gate === 'host-up' ? `${name} does not respond` : `the API still reports ${name} as Ready`,
      'host-state-unchanged',
      name,
    );
  }
  return undefined;
}

/** Whether a gate on this batch checks any of the stopped nodes. A gate without nodes checks all. */
export function checksAnyOf(batch: Batch, { parts }: DownBatch): boolean {
  const others = new NodeSet(batch.parts);
  others.remove(parts);
  return batch.count === 0 || !others.hasAll(batch.parts);
}

function stoppedHosts(world: World, batch: Batch, hosts: readonly string[]): Stopped[] {
  const named = hosts.flatMap((name) => {
    const machine = world.machines.get(name);
    return machine?.stop && !machine.up ? [{ name, id: machine.stop.step, since: machine.stop.at, answersFrom: machine.answersFrom }] : [];
  });
  const grouped = world.downNodes.all
    .filter((down) => checksAnyOf(batch, down))
    .map(({ step, at, downtime, isCut }) => ({
      name: `a node that ${step} stops`,
      id: step,
      since: at,
      answersFrom: () => (downtime === undefined ? undefined : at + (isCut ? downtime : estimateRebootDowntime(downtime).likely)),
    }));
  return [...named, ...grouped];
}

/** An unrecognized command may have stopped the host. Blocking here would leave the rest of the plan unchecked. */
function assumeStopped(world: World, gate: HostGate, step: Step, { hosts }: Batch): void {
  const running = hosts.find((host) => world.machines.get(host)?.stop === undefined);
  if (running === undefined) return;
  world.assume({
    fact: `whether the gate ${gate} of ${step.id} holds`,
    assumed: 'it holds immediately',
    why: `no simulated step stops ${running} before it`,
    place: placeOf(step, 'gate'),
  });
}
