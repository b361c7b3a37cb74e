/** Gates that ask a load balancer. Each function returns why its gate does not hold. */
import { vendorOf } from '../../../kubernetes/balancers/vendors.js';
import type { Step } from '../../../model/plan.js';
import { type Worded, identified } from '../../../model/wording.js';
import { simulatedBalancers } from '../balancer/administration.js';
import type { Balancer } from '../balancer/balancers.js';
import { hostsWithOldProcess } from '../control-plane/old-processes.js';
import type { World } from '../engine/world.js';
import { balancerNamed } from '../nodes/population.js';

/** The member that the step names, or else the members on its nodes. */
function askedMembers(world: World, step: Step, own: readonly string[]): { readonly balancer: Balancer; readonly host: string }[] {
  const { member: named, loadBalancer } = step.kind === 'action' ? step : {};
  const balancers =
    loadBalancer === undefined ? world.rotation.balancers() : simulatedBalancers(world).filter(({ name }) => name === loadBalancer);
  return balancers.flatMap((balancer) => {
    const member = balancerNamed(world.inventory(), balancer.name)?.members?.find((one) =>
      [one.node, one.name, one.address].includes(named),
    );
    const asked = named === undefined ? own : [member?.node ?? named];
    return balancer.members.filter((host) => asked.includes(host)).map((host) => ({ balancer, host }));
  });
}

export function membersDown(world: World, step: Step, own: readonly string[]): Worded | undefined {
  const out = askedMembers(world, step, own).find(({ balancer, host }) => !balancer.isUp(host));
  return (
    out &&
    identified(`${out.balancer.name} does not send connections to ${out.host}`, 'member-out-of-rotation', out.balancer.name, out.host)
  );
}

export function membersDraining(world: World, step: Step, own: readonly string[]): Worded | undefined {
  for (const { balancer, host } of askedMembers(world, step, own)) {
    const since = balancer.configurations.inForce.outOfService.get(host)?.by?.cause.at;
    const settings = balancerNamed(world.inventory(), balancer.name);
    if (since === undefined || !settings) continue;
    const end = since + (vendorOf(settings).drainingWait?.(settings) ?? 0);
    if (end <= world.clock.now) continue;
    world.clock.wake(end);
    return identified(`${balancer.name} is still draining ${host}`, 'gate/member-draining', balancer.name, host);
  }
  return undefined;
}

export function instancesDown(world: World, own: readonly string[]): Worded | undefined {
  const { machines, before } = world;
  const stale = hostsWithOldProcess(world, own);
  const instances = before.loadBalancers.flatMap(({ hosts = [] }) => hosts);
  const down = own.find((host) => instances.includes(host) && !stale.includes(host) && machines.get(host)?.up === false);
  return down === undefined
    ? undefined
    : identified(`${down} is down, and no step starts it while the plan waits`, 'host-stays-down', down);
}
