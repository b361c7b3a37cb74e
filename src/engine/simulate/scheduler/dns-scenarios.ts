import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import type { DisruptionReason } from '../workload/pod-set.js';
import { isExploredPerPod } from '../workload/pods.js';
import type { NodeSearch } from './node-search.js';
import { staticFilter } from './static-filters.js';
import type { SchedulerContext, SchedulingRequest } from './types.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';
import type { PodLocation } from './volumes.js';

type Choice = (request: SchedulingRequest, reason: DisruptionReason, checkResources: boolean) => PodLocation | undefined;

/** Whether it is unknown if DNS pods tolerate the control-plane taint. */
export const mayTolerateControlPlane = ({ set: { facts }, onControlPlane }: SchedulingRequest): boolean =>
  facts.dns && facts.tolerations === undefined && !onControlPlane;

/** Every name lookup depends on where DNS pods run, so each of the best locations is a scenario. */
export function createDnsScenarios({ population, choices }: SchedulerContext, search: NodeSearch): Choice {
  /** Numbered for each step, so that changing one step keeps the keys of the others. */
  const placements = new Map<string, number>();

  /**
   * kubeadm's CoreDNS tolerates the taint (kubernetes `cmd/kubeadm/app/phases/addons/dns/manifests.go`). The add-on of kube-up, which
   * others copied, tolerates only CriticalAddonsOnly (`cluster/addons/dns/coredns/coredns.yaml.base`).
   */
  const toleratesTaint = ({ set }: SchedulingRequest): boolean =>
    choices.fact({
      key: 'DNS pods tolerate the control plane',
      options: ["they do, as kubeadm's do", 'they do not'],
      what: 'whether the DNS pods tolerate the taint of control-plane nodes',
      clauses: ['the DNS pods tolerate the taint of control-plane nodes', 'the DNS pods do not tolerate the taint of control-plane nodes'],
      place: set.facts.place,
      collect: 'kubectl -n kube-system get deployments -l k8s-app=kube-dns -o json',
    }) === 0;

  function locationsFor(request: SchedulingRequest, checkResources: boolean): readonly PodLocation[] {
    const find = (one: SchedulingRequest): readonly PodLocation[] =>
      isExploredPerPod(one.set) ? search.equallyGood(one, checkResources) : [search.best(one, checkResources) ?? []].flat();
    if (!mayTolerateControlPlane(request)) return find(request);
    const locations = find({ ...request, onControlPlane: true });
    const host = locations[0]?.host;
    const needsToleration = host !== undefined && !staticFilter(request.set.facts)(population.hosts.get(host)!.node);
    return needsToleration && !toleratesTaint(request) ? find(request) : locations;
  }

  return (request, reason, checkResources) => {
    const locations = locationsFor(request, checkResources);
    if (locations.length < 2) return locations[0];
    const index = choices.fact({
      key: `placement ${reason.id} ${increment(placements, reason.id, 1)}`,
      options: locations.map(({ host }) => host ?? 'a worker'),
      what: `where the replacement of ${request.replaced?.name ?? reason.id} runs`,
      clause: `the replacement of ${request.replaced?.name ?? reason.id} runs on ${OPTION_PLACEHOLDER}`,
      negation: `the replacement of ${request.replaced?.name ?? reason.id} does not run on`,
      place: reason.replacementPlace ?? reason.place,
    });
    return locations[index];
  };
}
