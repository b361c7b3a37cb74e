import { findNode, type Inventory } from '../../../model/inventory.js';
import { placeOf, type Place } from '../../../model/place.js';
import { OUTSIDE } from '../../../model/timeline.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import { markSinglePodImpact } from '../service/running.js';
import type { RunningService } from '../service/services.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import type { Observer } from './observer.js';
import type { ImpactState } from '../engine/ledger.js';
import type { World } from '../engine/world.js';
import { nodeExclusionOf } from '../addons/excluded-nodes.js';

/**
 * External traffic to a Service with externalTrafficPolicy Local. A node without an endpoint drops it, so the Service is unreachable if no
 * node behind the load balancer has one
 * (https://kubernetes.io/docs/tasks/access-application-cluster/create-external-load-balancer/#preserving-the-client-source-ip).
 */
export function observeExternalTraffic(world: World, running: RunningService): Observer {
  const { facts, sets } = running;
  const { before: inventory, population, nodeState, ledger } = world;
  const { service, key } = facts;
  const exclusion = nodeExclusionOf(world, service);
  const balancer = inventory.loadBalancers.find(({ fronts }) => fronts === key);
  const members = balancer?.members?.flatMap(({ node }) => node ?? []);
  const isMember = (host: string) =>
    members === undefined || members.includes(host) || members.includes(findNode(inventory, host)?.name ?? host);
  const includesGroupNodes = members === undefined || members.some((name) => !population.hosts.has(name));
  const wasWorking = sets.some((set) => set.living() > 0);
  const servingPods = () => sets.flatMap((set) => servingPodsOf(running, set));
  const losses = () => sets.flatMap((set) => set.losses());
  const report = (lane: string, impact: ImpactState | null) =>
    ledger.state(
      'service-unreachable',
      lane,
      impact && { target: `${key}${OUTSIDE}`, ...markSinglePodImpact(running, inventory), ...impact },
    );

  function fullOutage(isCordonedOut: boolean): ImpactState {
    const event = isCordonedOut
      ? `all remaining pods of ${key} are on cordoned nodes, which the load balancer excludes`
      : `no node that receives external traffic for ${key} runs one of its pods`;
    const label = 'Local: only nodes with a local pod serve external traffic';
    return { causes: [{ at: 0, event, label, place: placeOf(service, 'externalTrafficPolicy') }, ...exclusion.causes(), ...losses()] };
  }

  return () => {
    const pods = servingPods();
    // Pods on group nodes are assumed to be on different nodes.
    const groupNodes = includesGroupNodes ? pods.filter(({ host }) => host === undefined).length : 0;
    const backends = hostsOf(pods).filter(isMember);
    const routed = backends.filter((host) => !exclusion.excludes(host));
    const serving = routed.filter((host) => !nodeState.isCordoned(host)).length + groupNodes;
    const isCordonedOut =
      routed.length > 0 &&
      serving === 0 &&
      !exclusion.bypassesNodes &&
      (service.excludesCordonedNodes ?? excludesCordonedNodes(world, key, balancer ? placeOf(balancer) : facts.place));
    const isLost = wasWorking && groupNodes === 0 && (routed.length === 0 || isCordonedOut);
    report(`${key} from outside`, isLost ? fullOutage(isCordonedOut) : null);
  };
}

export function servingPodsOf({ selected }: RunningService, set: PodSet): RunningPod[] {
  const pods = set.pods.filter((pod) => pod.alive && !pod.terminating);
  const own = selected?.get(set)?.among(pods.map(({ address }) => address));
  return own ? pods.filter(({ address }) => own.includes(address)) : pods;
}

/** Compares the cluster's version with another. NaN if it is unknown. */
function compareTo({ kubernetesVersion = '' }: Inventory, other: string): number {
  const version = parseVersion(kubernetesVersion);
  return version ? compareVersions(version, parseVersion(other)!) : Number.NaN;
}

/**
 * Before 1.19, the service controller removed cordoned nodes from load balancers (kubernetes#90823). Since then it depends on the
 * controller and its version: the AWS Load Balancer Controller began to do so (#1172), and ingress-gce stopped later (#1580).
 */
const excludesCordonedNodes = ({ before, choices }: World, key: string, place: Place): boolean =>
  compareTo(before, '1.19') < 0 ||
  choices.fact({
    key: `cordoned nodes behind ${key}`,
    options: ['it keeps sending them traffic', 'it stops sending them traffic'],
    what: `what the load balancer of ${key} does with cordoned nodes`,
    clauses: [
      `the load balancer of ${key} keeps sending traffic to cordoned nodes`,
      `the load balancer of ${key} stops sending traffic to cordoned nodes`,
    ],
    place,
    collect: "check the load balancer's targets while one node is cordoned",
  }) === 1;

const hostsOf = (pods: readonly RunningPod[]): string[] => [...new Set(pods.flatMap(({ host }) => host ?? []))];
