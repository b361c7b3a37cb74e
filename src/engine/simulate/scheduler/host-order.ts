/** The order that breaks ties between hosts. The order of the nodes in the input, and their names, must not decide a result. */
import { compareNames } from '../../../model/compare-text.js';
import { memoize } from '../../../model/memoize.js';
import type { Host, Population } from '../nodes/population.js';
import { batchesOf } from '../plan/batches.js';
import { nodeTargetsOf } from '../workload/affected-nodes.js';
import { disruptsNodesOrPods } from '../workload/disruptive-steps.js';

/** The control-plane hosts that the plan disrupts, in the order of the plan. */
export const disruptedControlPlane = memoize((population: Population): readonly string[] => {
  const hosts = nodeTargetsOf(population.steps, disruptsNodesOrPods).flatMap((target) =>
    batchesOf(population.inventory, population, target, undefined).flatMap((batch) => batch.hosts),
  );
  return [...new Set(hosts)].filter((host) => population.hosts.get(host)!.controlPlane);
});

/** All hosts. The control plane comes first, as the plan and then the load balancers list it. The workers follow the order of their pods. */
export const orderHosts = memoize((population: Population): readonly Host[] => {
  const { hosts, inventory } = population;
  const members = inventory.loadBalancers.flatMap(({ members: own = [] }) => own.flatMap(({ node }) => node ?? []));
  const isServer = (name: string): boolean => hosts.get(name)?.controlPlane === true;
  const servers = [...members.filter(isServer), ...[...hosts.keys()].filter(isServer).sort(compareNames)];
  return [...new Set([...disruptedControlPlane(population), ...servers, ...hosts.keys()])].map((name) => hosts.get(name)!);
});
