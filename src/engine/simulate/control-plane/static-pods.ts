import { parseVersion } from '../../../kubernetes/versions.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { isDirectApiPath, type Population, hasLocalApiEndpoint } from '../nodes/population.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import { stopCause } from '../nodes/machines.js';
import type { World } from '../engine/world.js';
import { possibleImpact } from '../engine/exposures.js';

/** From this minor version on, static Pods do not wait for the kubelet's first list of Nodes (kubernetes#99336). */
const INDEPENDENT_MINOR = 22;

/**
 * A possible deadlock when a control-plane host boots while all API servers are down. Behind a load balancer that terminates TCP, kubelets
 * were seen to start no static pods, not even etcd and kube-apiserver (kubernetes#99602 on 1.20.2).
 * Kubelets that use their local API server are not affected.
 */
export function exposeStaticPodDeadlock(world: World, host: string): void {
  const machine = world.machines.get(host);
  if (!machine?.host.controlPlane) return;
  const nodeClass = classesByHost(world.population).get(host);
  if (nodeClass && (nodeClass.kubeletBackend === host || hasLocalApiEndpoint(world.population, nodeClass))) return;
  const balancer = world.rotation.named(nodeClass?.balancer ?? '');
  if (!balancer || isDirectApiPath(balancer.name) || balancer.name === KUBERNETES_SERVICE_PATH || balancer.traits.passThrough) return;
  if (!balancer.members.includes(host) || balancer.members.some((member) => world.machines.get(member)?.serving)) return;
  if ((parseVersion(nodeClass?.kubelet.version ?? '')?.minor ?? 0) >= INDEPENDENT_MINOR)
    return world.assume({
      fact: `whether the kubelets start their static Pods while ${balancer.name} has no API server`,
      assumed: 'they do, as during the installation of a cluster',
      why: 'kubernetes#105543 and #140257 report exceptions, which a kubelet that uses its local API server avoids',
      place: balancer.placeOf('members'),
    });
  world.expose(
    possibleImpact({
      kind: 'api-unavailable',
      key: `static pods ${balancer.name}`,
      nodes: world.population.total,
      from: world.clock.now,
      causes: [
        ...balancer.members.flatMap((member) => stopCause(world.machines, member)),
        {
          at: world.clock.now,
          event: `${host} boots while all API servers are down; its kubelet reaches the API only through ${balancer.name} and may not start static pods until it connects`,
          label: 'control-plane kubelets reach their own API servers through this load balancer',
          place: balancer.placeOf('members'),
        },
        {
          at: world.clock.now,
          event: `kubelet ${nodeClass?.kubelet.version ?? ''} of ${host} waits for the API`,
          label: 'may not start its API server until it reaches another one',
          place: placeOf(machine.host.node, 'kubeletVersion'),
        },
      ],
    }),
  );
}

const classesByHost = memoize(({ classes }: Population) => new Map(classes.map((nodeClass) => [nodeClass.host, nodeClass])));
