/** Tells the NotReady nodes that someone would notice from those that no one would. */
import { serviceAudience } from '../../../kubernetes/dependencies/audience.js';
import { isBackground } from '../../../model/impacts/audience.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import type { ImpactLedger, ImpactState } from '../engine/ledger.js';
import type { World } from '../engine/world.js';
import { affectedServices } from '../service/affected-services.js';
import { workloadsByNode } from '../workload/affected-workloads.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';
import { hasUnknownPlacement, type WorkloadFacts, workloadFacts } from '../workload/facts.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import { hasRunningPodOn, podSetsRunningOn } from '../workload/tolerations.js';

/**
 * Whether nothing is known or suspected to rely on a node being Ready. Its containers keep running, but its pods leave the endpoints of
 * their Services. So it may run only DaemonSets without such users, and DNS pods while another one answers.
 */
export function isSpareNode(world: World, host: string): boolean {
  const { before, population, workloads } = world;
  const { dns } = workloads;
  const mayBeReplaced = (before.healthChecks ?? []).length > 0;
  if (mayBeReplaced || !areEvictablePodsKnown(before, population.hosts.get(host)?.node)) return false;
  if (!dns || hasUnknownPlacement(dns.facts)) return false;
  if (hasRunningPodOn(dns, host) && !dns.pods.some((pod) => pod.host !== host && isSurelyListed(world, dns, pod))) return false;
  const isIdle = ({ kind, key }: WorkloadFacts): boolean => kind === 'DaemonSet' && !daemonSetsWithUsers(before).has(key);
  return workloadsOn(world, host).every((facts) => facts === dns.facts || isIdle(facts));
}

/** Includes the workloads that this run leaves out, whose pods stay where the inventory has them. */
function workloadsOn({ before, workloads, nodeState }: World, host: string): WorkloadFacts[] {
  const simulated = new Set(workloads.on(host).map(({ facts }) => facts.key));
  const leftOut = (workloadsByNode(before).get(host) ?? []).filter(({ key }) => !simulated.has(key));
  const remaining = leftOut.filter(({ ignoredByDrain }) => ignoredByDrain || !nodeState.isDrained(host));
  return [...podSetsRunningOn(workloads, host).map(({ facts }) => facts), ...remaining];
}

/** A node whose own API server is down may be NotReady too. */
function isSurelyListed({ machines }: World, set: PodSet, { host, alive, terminating, address }: RunningPod): boolean {
  const hasLostApiserver = host !== undefined && machines.get(host)?.halted !== undefined;
  return alive && !terminating && !hasLostApiserver && set.listed().includes(address);
}

/** The keys of the DaemonSets behind a Service whose outage someone may feel. */
const daemonSetsWithUsers = memoize((inventory: Inventory): ReadonlySet<string> => {
  const daemonSets = workloadFacts(inventory).filter(({ kind }) => kind === 'DaemonSet');
  const used = affectedServices(inventory, daemonSets).filter(({ key }) => {
    const audience = serviceAudience(inventory, key) ?? 'internal';
    return !isBackground({ kind: 'service-unreachable', audience });
  });
  return new Set(used.flatMap(({ behind }) => behind));
});

/** Records an impact on nodes. An unnoticed one has its own lane, so that it cannot hide a noticed one in another scenario. */
export function recordNodeImpact(ledger: ImpactLedger, kind: ImpactKind, key: string, impact: ImpactState | null): void {
  ledger.state(kind, key, impact?.isUnnoticed ? null : impact);
  ledger.state(kind, `${key} unnoticed`, impact?.isUnnoticed ? impact : null);
}
