/** What pods need of the network plugin, and what its agents need. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { networkPlugins } from '../../network-plugins.js';
import { usesHostNetwork } from '../../pod-templates.js';
import type { Edge, Need } from '../../../model/edge.js';
import { workloadId } from '../entity.js';
import { workloadKey } from '../start-dependency.js';

const CONTROLLERS: readonly { readonly agent: string; readonly controller: string; readonly need: Need }[] = [
  // Allocates the pod CIDR of a new node: https://github.com/cilium/cilium/pull/11083
  { agent: 'cilium', controller: 'cilium-operator', need: 'new-node' },
  // Tells the agent about pods: https://github.com/projectcalico/calico/issues/11169
  { agent: 'calico-node', controller: 'calico-typha', need: 'always' },
];

export const cniAgentsOf = memoize(({ workloads }: Inventory): readonly Workload[] =>
  workloads.filter(({ kind, name }) => kind === 'DaemonSet' && networkPlugins().some(({ agents }) => agents.includes(name))),
);

/** The keys of the workloads that start without a pod network. */
export const hostNetworkWorkloads = memoize((inventory: Inventory): ReadonlySet<string> => {
  const others = inventory.workloads.filter(
    (workload) => usesHostNetwork(inventory, workload) || CONTROLLERS.some(({ controller }) => controller === workload.name),
  );
  return new Set([...cniAgentsOf(inventory), ...others].map((workload) => workloadKey(inventory, workload)));
});

/** The controllers that CNI agents need. */
export function cniEdges(inventory: Inventory): Edge[] {
  return cniAgentsOf(inventory).flatMap((agent): Edge[] => {
    const known = CONTROLLERS.find((entry) => entry.agent === agent.name);
    const controller = known && inventory.workloads.find(({ name }) => name === known.controller);
    if (!controller) return [];
    const [from, to, via] = [workloadId(agent), workloadId(controller), `CNI controller ${qualifiedName(controller)}`];
    return [{ from, to, type: 'cni', when: 'start', basis: 'stated', via, place: placeOf(controller), need: known.need }];
  });
}

/** A pod on the pod network starts only while the agent on its node runs. */
export function podNetworkEdges(inventory: Inventory): Edge[] {
  const agents = cniAgentsOf(inventory);
  if (agents.length === 0) return [];
  const common = { type: 'cni', when: 'start', basis: 'inferred', via: 'CNI agent on its node', anyOf: 'agent' } as const;
  return inventory.workloads.flatMap((workload) => {
    const from = workloadId(workload);
    if (inventory.objects?.get(from)?.hostNetwork || hostNetworkWorkloads(inventory).has(workloadKey(inventory, workload))) return [];
    return agents.map((agent): Edge => ({ from, to: workloadId(agent), ...common, place: placeOf(agent) }));
  });
}
