/** Pods get no network while a CNI that needs the API for each pod has lost its own endpoint. */
import { cniAgentsOf, hostNetworkWorkloads } from '../../../kubernetes/dependencies/extractors/cni.js';
import { networkPlugins } from '../../../kubernetes/network-plugins.js';
import { lazy } from '../../../model/memoize.js';
import { qualifiedName } from '../../../model/resource.js';
import { isSeparate } from '../balancer/own-endpoints.js';
import type { Rotation } from '../balancer/rotation.js';
import { type Machines, stopCause } from '../nodes/machines.js';
import type { Population } from '../nodes/population.js';
import type { Dependency } from './dependency.js';

/** https://github.com/rancher/rancher/issues/13706 for Calico, https://github.com/AMD-AGI/Primus-SaFE/issues/704 for Cilium. */
const agentsNeedingApi = lazy(() =>
  networkPlugins()
    .filter(({ name }) => name === 'calico' || name === 'cilium')
    .flatMap(({ agents }) => agents),
);

export function cniEndpoints({ inventory, endpoints }: Population, rotation: Rotation, machines: Machines): Dependency[] {
  const needsApi = (client: string): boolean =>
    cniAgentsOf(inventory).some((agent) => qualifiedName(agent) === client && agentsNeedingApi().includes(agent.name));
  return endpoints
    .filter(({ role, client }) => role === 'cni' && needsApi(client))
    .map(({ name, place }): Dependency => {
      const lostPath = () =>
        rotation.ownPaths().find((path) => path.own?.name === name && isSeparate(path.own) && rotation.servingMembers(path).length === 0);
      return {
        name,
        place,
        providers: [],
        // An outage of the whole API is reported as such.
        isAvailable: () => !lostPath() || !machines.all.some(({ host, serving }) => host.controlPlane && serving),
        causes() {
          const path = lostPath();
          return path?.own?.target.kind === 'node' ? stopCause(machines, path.own.target.node) : (path?.downCauses() ?? []);
        },
        blocks: ({ set, start }) => start !== undefined && !hostNetworkWorkloads(inventory).has(set.facts.key),
      };
    });
}
