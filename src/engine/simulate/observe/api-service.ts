/** Detects the API connections of pods that fail at the Service default/kubernetes while the API is available. */
import { apiServiceOf } from '../../../kubernetes/api-service.js';
import { firstOf } from '../../../model/list.js';
import type { Cause } from '../../../model/timeline.js';
import type { Balancer } from '../balancer/balancers.js';
import { apiOutageOf, pathOutageOf, serversOf } from '../balancer/pod-api-access.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import type { ImpactState } from '../engine/ledger.js';
import type { World } from '../engine/world.js';
import { type Machine, stopCause } from '../nodes/machines.js';
import type { Observer } from './observer.js';

/**
 * Why an API server that has stopped is still an endpoint, as a clause. With the reconciler `master-count`, a server removes its endpoint
 * when it shuts down, and nothing expires (kubernetes `pkg/controlplane/reconcilers/instancecount.go`).
 */
function whyStillListed({ inventory, machines }: World, path: Balancer, servers: readonly string[], dead: Machine): string | undefined {
  const service = apiServiceOf(inventory());
  const advertisers = servers.filter((server) => {
    const { host, serving } = machines.get(server)!;
    return serving && (host.joins ? service?.pinnedTo : service?.advertisedBy.get(server)) === dead.host.name;
  });
  if (advertisers.length > 0) return `because its address is the --advertise-address of ${firstOf(advertisers, 3)}`;
  const reconciler = inventory().controlPlane?.apiserver?.flags?.['endpoint-reconciler-type'];
  if (reconciler === 'none' || (reconciler === 'master-count' && !dead.up && dead.stop?.abrupt))
    return `because --endpoint-reconciler-type is ${reconciler}`;
  return path.inRotation(dead.host.name) ? "until its lease expires and each node's Service rules are updated" : undefined;
}

function partialOutage(world: World, path: Balancer, servers: readonly string[]): ImpactState | undefined {
  const { machines, clock } = world;
  const idle = machines.idleOf(path.members);
  const dead = idle.flatMap((machine): Cause[][] => {
    const [{ name }, why] = [machine.host, whyStillListed(world, path, servers, machine)];
    const stop = stopCause(machines, name);
    if (why === undefined || stop.length === 0) return [];
    return [[...stop, { at: clock.now, event: `${name} stays an endpoint ${why}`, label: `still lists ${name}`, place: path.own!.place }]];
  });
  if (dead.length === 0) return undefined;
  return { fraction: dead.length / (dead.length + path.members.length - idle.length), causes: dead.flat() };
}

export function observeApiService(world: World): Observer | undefined {
  const { machines, rotation, etcd, population, ledger } = world;
  if (!rotation.named(KUBERNETES_SERVICE_PATH)) return undefined;
  const servers = serversOf(world);
  let [seenVersion, hadQuorum] = [-1, true];
  return () => {
    const [version, hasQuorum] = [machines.version + rotation.version, etcd?.quorum().has ?? true];
    if (version === seenVersion && hasQuorum === hadQuorum) return;
    [seenVersion, hadQuorum] = [version, hasQuorum];
    // An outage of the whole API is reported as such.
    const path = apiOutageOf(world, servers) ? undefined : rotation.named(KUBERNETES_SERVICE_PATH);
    const report = (needs: string, quantifier: string, impact: ImpactState | undefined): void =>
      ledger.state(
        'client-disconnected',
        `${KUBERNETES_SERVICE_PATH} ${needs}`,
        impact
          ? { class: { endpoint: path!.own!.host, needs }, target: quantifier + path!.own!.client, nodes: population.total, ...impact }
          : null,
      );
    const causes = pathOutageOf(world, path);
    report('api-service', '', causes && { causes });
    report('endpoint-removal', 'some ', path && !causes ? partialOutage(world, path, servers) : undefined);
  };
}
