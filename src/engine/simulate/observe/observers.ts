import type { World } from '../engine/world.js';
import type { PodEffects } from '../workload/run-context.js';
import { observeDeletedObjects } from './deleted-objects.js';
import { observeDependencies } from './dependencies.js';
import { observeApi, observeEtcd } from './api.js';
import { observeApiService } from './api-service.js';
import { observeDnsExits } from './dns-exits.js';
import { observeLeasedAddresses } from './leased-addresses.js';
import { observeNewTargets } from './new-targets.js';
import { observeDownNodes } from './down-nodes.js';
import { observeBudgets } from './budgets.js';
import { observeWatchers, type StaleClients } from './stale-clients.js';
import { observeDns } from './dns.js';
import { observeEntrances } from './entrances.js';
import { observeExternalTraffic } from './external-traffic.js';
import { observeFixedAnnouncers } from './fixed-announcers.js';
import { observeHosts } from './hosts.js';
import { observeLocalKubelets } from './local-kubelets.js';
import { observeWorkloadQuorum } from './workload-quorum.js';
import type { Observer } from './observer.js';
import { observeStaleConntrack } from './stale-conntrack.js';
import type { ReconnectStorms } from './reconnect-storms.js';
import { observeInsufficientResources } from './insufficient-resources.js';
import { observeRegisteredNodes } from './registered-nodes.js';
import { observeRoutes } from './routes.js';
import { observeServices } from './services.js';
import { observeStoppedKubelets } from './stopped-kubelets.js';
import { operatorsOf } from '../addons/operators.js';
import { observeExposedAddresses } from './exposed-addresses.js';

/** All observers, in the order in which they run. */
export function observersOf(
  world: World,
  { dependencies, needs, losses }: PodEffects,
  clients: StaleClients,
  reconnects: ReconnectStorms,
): Observer[] {
  const { clock, ledger, lifecycle, workloads, services } = world;
  const operators = operatorsOf(world);
  if (operators) needs.addBlockers(operators.stalledVolumeOf);
  return [
    lifecycle.update,
    observeEtcd(world),
    observeApi(world),
    observeApiService(world),
    ...observeLeasedAddresses(world),
    observeDnsExits(world),
    observeHosts(world),
    observeDownNodes(world),
    clients.kubelets.observe,
    observeLocalKubelets(world),
    observeStoppedKubelets(world),
    reconnects.observe,
    clients.rules.observe,
    observeRoutes(world),
    observeWatchers(world, clients.of),
    observeServices(world),
    ...observeNewTargets(world),
    operators?.observe,
    observeBudgets(workloads, ledger),
    observeWorkloadQuorum(world),
    observeDependencies(dependencies.blocked, () => clock.now, ledger),
    observeDeletedObjects(world, dependencies.blocked),
    needs.observe,
    needs.stopObserver(world.pods.setsAtStop),
    losses.observe,
    observeInsufficientResources(world),
    observeStaleConntrack(world),
    ...services.filter(({ facts }) => facts.local).map((service) => observeExternalTraffic(world, service)),
    ...observeEntrances(world),
    observeRegisteredNodes(world),
    ...observeExposedAddresses(world),
    ...observeFixedAnnouncers(world),
    workloads.dns && observeDns(world, workloads.dns),
  ].filter((observer) => observer !== undefined);
}
