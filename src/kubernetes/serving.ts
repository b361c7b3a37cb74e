/** What happens to the requests for a workload while one of its pods starts or stops. */
import type { Container, Port } from '../model/cluster-object.js';
import { type Inventory, isDns, type Service, type Workload } from '../model/inventory.js';
import { memoize, memoizePerKey } from '../model/memoize.js';
import { serviceId, workloadId } from './dependencies/entity.js';
import { type EntityId } from '../model/edge.js';
import { referenceEdges } from './dependencies/objects.js';
import { isPassivePort } from './dependencies/port-use.js';
import { backendsOf, servicesSelecting } from './dependencies/selected-pods.js';
import { hasUnseenRoutes } from './custom-routes.js';
import { isKnownSidecar } from './software/evidence.js';

export interface Serving {
  /** The Services that send requests to the workload. Those for scrapers and probes are left out. */
  readonly services: readonly Service[];
  /** The containers that get these requests. Empty if the input does not list the containers. */
  readonly containers: readonly Container[];
  /** A new pod is Ready, and gets requests, whether or not its container listens. */
  readonly lacksProbe: boolean;
  /** How long a terminating pod is known to keep serving, in seconds: its preStop sleep, within the grace period. */
  readonly sleepSeconds: number;
}

/** The default terminationGracePeriodSeconds (kubernetes `pkg/apis/core/v1/defaults.go`). */
export const DEFAULT_GRACE_SECONDS = 30;

/** An inventory gives only the target port of a Service. */
const portsOf = ({ objects }: Inventory, service: Service): readonly Partial<Port>[] =>
  objects?.get(serviceId(service))?.ports ?? [{ targetPort: service.targetPort }];

function servingContainers(all: readonly Container[], ports: readonly Partial<Port>[]): { own: readonly Container[]; isGuess: boolean } {
  const targets = new Set(ports.map(({ port, targetPort = port }) => targetPort));
  const declaring = all.filter((container) => container.ports.some(({ port, name }) => targets.has(port) || (name && targets.has(name))));
  return declaring.length > 0 ? { own: declaring, isGuess: false } : { own: all, isGuess: true };
}

/** Whether the first container of the pod has a probe, and declares the first port of each Service. Other ports are then those of sidecars. */
function isServerProbed(inventory: Inventory, [main]: readonly Container[], services: readonly Service[]): boolean {
  if (!main?.isProbed || isKnownSidecar(inventory, main)) return false;
  const firstPorts = services.map((service) => portsOf(inventory, service).find((port) => !isPassivePort(port))!);
  return firstPorts.every((port) => !servingContainers([main], [port]).isGuess);
}

function findServing(inventory: Inventory, workload: Workload): Serving | undefined {
  if (workload.kind === 'Job' || (inventory.dns && isDns(workload, inventory.dns))) return undefined;
  const services = servicesSelecting(inventory, workload).filter((service) => !portsOf(inventory, service).every(isPassivePort));
  if (services.length === 0) return undefined;
  const ports = services.flatMap((service) => portsOf(inventory, service)).filter((port) => !isPassivePort(port));
  const containers = inventory.objects?.get(workloadId(workload))?.containers ?? [];
  const { own, isGuess } = servingContainers(containers, ports);
  const sleeps = own.length > 0 ? own.map(({ preStopSeconds = 0 }) => preStopSeconds) : [workload.preStopSeconds ?? 0];
  const hasProbe = own.some(({ isProbed }) => isProbed);
  const unprobed = own.filter((one) => !one.isProbed && !(hasProbe && isKnownSidecar(inventory, one))).length;
  return {
    services,
    containers: own,
    // If no container declares the port, the one with a probe is taken to be the server.
    lacksProbe: unprobed > 0 && (!isGuess || unprobed === own.length) && !isServerProbed(inventory, containers, services),
    sleepSeconds: Math.min(...sleeps, workload.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS),
  };
}

/** Undefined if no Service sends requests to the workload, and for cluster DNS, which has its own model. */
export const servingOf = memoizePerKey(findServing);

/**
 * The containers that get SIGTERM while nodes still send them requests, because the kubelet and the EndpointSlice controller act at the
 * same time (https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination). Another kind of hook may wait too, so only
 * containers without any hook count. A drain leaves the pods of a DaemonSet alone.
 */
export const containersWithoutPreStop = (inventory: Inventory, workload: Workload): readonly Container[] =>
  workload.kind === 'DaemonSet'
    ? []
    : (servingOf(inventory, workload)?.containers.filter(({ preStopSeconds }) => preStopSeconds === undefined) ?? []);

/** Ingress controllers, gateways and the API server may read a Service's endpoints themselves. */
const directlyRouted = memoize(
  (inventory: Inventory): ReadonlySet<EntityId> =>
    new Set([
      ...referenceEdges(inventory, ['route', 'api-extension']).map(({ to }) => to),
      ...inventory.webhooks.map(({ service }): EntityId => `Service ${service}`),
    ]),
);

const addressesBesideNodes = memoize(
  ({ loadBalancers }: Inventory): ReadonlySet<string | undefined> =>
    new Set(
      loadBalancers.flatMap(({ members = [] }) => members.flatMap(({ node, address }) => (node === undefined ? (address ?? []) : []))),
    ),
);

/** Whether a load balancer of the input has pods of the Service as its members. A controller is assumed to keep those members current. */
function hasPodsAsMembers(inventory: Inventory, service: Service): boolean {
  const addresses = addressesBesideNodes(inventory);
  return addresses.size > 0 && backendsOf(inventory, service).some(({ pods }) => pods?.some(({ ip }) => addresses.has(ip)));
}

/**
 * Whether all known clients of a Service reach it through kube-proxy. DNS lists only Ready pods of a headless Service, and a cloud's load
 * balancer may have the pods as its targets.
 */
export const isOnlyProxied = (inventory: Inventory, service: Service): boolean =>
  service.clusterIP !== 'None' &&
  service.type !== 'LoadBalancer' &&
  service.externalTrafficPolicy !== 'Local' &&
  !inventory.objects?.get(serviceId(service))?.publishesNotReady &&
  !hasUnseenRoutes(inventory) &&
  !hasPodsAsMembers(inventory, service) &&
  !directlyRouted(inventory).has(serviceId(service));
