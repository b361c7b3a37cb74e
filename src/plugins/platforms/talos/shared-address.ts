/**
 * The endpoint of a Talos cluster is often its virtual IP, which moves when the kubelet or the host of its holder restarts. A call of the Talos
 * API through it then hangs or fails (siderolabs/talos#6796, #9441, #10571).
 */
import { inferredEffects, rewriteActions, withCaveat } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { soleEffect } from '../../../input/runbooks/commands/run-step.js';
import { splitEndpoint } from '../../../kubernetes/dependencies/address-index.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';

export function withSharedAddresses(plan: Plan, inventory: Inventory): Plan {
  const { host } = splitEndpoint(inventory.controlPlane?.endpoint ?? '');
  const nodeAt = (address: string) => findNode(inventory, address) ?? inventory.nodes.find(({ internalIP }) => internalIP === address);
  if (!host || nodeAt(host)) return plan;
  return rewriteActions(plan, (step) => {
    const call = soleEffect(inferredEffects(step));
    if (call?.kind !== 'node-api' || call.disruptions.length === 0) return undefined;
    const addresses = [...call.nodes, ...(call.flags['endpoints']?.split(',') ?? [])];
    const isOnlyForWorkers = !call.isClusterWide && call.nodes.map(nodeAt).every((node) => node && !isControlPlane(node));
    if (isOnlyForWorkers || !addresses.some((address) => splitEndpoint(address).host === host)) return undefined;
    return [
      withCaveat(step, {
        key: 'shared address',
        severity: 'warning',
        message: `talosctl uses ${host}, the endpoint of the cluster: if that address moves to another node during this step, the call hangs or fails`,
        advice: 'give --endpoints and --nodes the addresses of nodes',
      }),
    ];
  });
}
