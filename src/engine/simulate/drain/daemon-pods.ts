/** The DaemonSet pods that --ignore-daemonsets does not skip (kubernetes/kubectl `pkg/drain/filters.go`, daemonSetFilter). */
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { type Pod, TERMINAL_PHASES, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { type WorkloadFacts, workloadFacts } from '../workload/facts.js';
import type { SelectedPod } from '../workload/pod-set.js';
import { clusterMinor } from './removed-flag.js';
import type { Drain, DrainRefusal } from './types.js';

/** Earlier versions of kubectl look for a DaemonSet of any API group in apps/v1 (kubernetes#128779, first in kubectl v0.34.0). */
const CHECKS_GROUP_FROM = 34;

const isIrregular = ({ deleted, apiGroup }: Workload): boolean => deleted === true || apiGroup !== undefined;

const isEvictedDaemon = ({ kind, ignoredByDrain }: WorkloadFacts): boolean => kind === 'DaemonSet' && !ignoredByDrain;

const daemonSetsOf = memoize((workloads: readonly Workload[]): Workload[] => workloads.filter(({ kind }) => kind === 'DaemonSet'));

const hasEvictedDaemons = memoize((all: readonly WorkloadFacts[]): boolean => all.some(isEvictedDaemon));

const nodesOfUnfinished = memoize(
  (pods: readonly Pod[]): ReadonlySet<string | undefined> =>
    new Set(pods.filter(({ phase }) => !TERMINAL_PHASES.has(phase ?? '')).map(({ node }) => node)),
);

/** A DaemonSet whose pods are not listed runs on every node. The nodes of an irregular one are always simulated as hosts. */
function isDrained({ batch: { hosts, classes }, flags }: Drain, daemon: Workload): boolean {
  const { pods, labels } = daemon;
  if (labels && !matchesSelectorString(labels, flags.podSelector)) return false;
  if (!pods || pods.length === 0 || (classes.size > 0 && !isIrregular(daemon))) return true;
  return hosts.some((host) => nodesOfUnfinished(pods).has(host));
}

/** k8s_drain looks for an emptyDir before it looks at the owner of a pod (kubernetes.core `plugins/modules/k8s_drain.py`, filter_pods). */
const isEvictedByModule = (facts: WorkloadFacts): boolean =>
  isEvictedDaemon(facts) || (facts.kind === 'DaemonSet' && facts.volumes?.some(({ type }) => type === 'emptyDir') === true);

/** The DaemonSet pods that a drain evicts, if it begins at all. */
export function evictedDaemonPods({ world, batch, step }: Drain): SelectedPod[] {
  if (!step.module && !hasEvictedDaemons(workloadFacts(world.before))) return [];
  const isEvicted = step.module ? isEvictedByModule : isEvictedDaemon;
  return batch.hosts.flatMap((host) =>
    world.workloads.on(host).flatMap((set) => (isEvicted(set.facts) ? set.podsOn(host).map((pod) => ({ set, pod })) : [])),
  );
}

/** Why kubectl finds no DaemonSet for the pods of a workload, as a clause. */
function whyNotFound({ world, reason }: Drain, { deleted, apiGroup }: Workload): string | undefined {
  if (deleted) return 'no longer exists';
  const checksGroup = (clusterMinor(world.before) ?? CHECKS_GROUP_FROM) >= CHECKS_GROUP_FROM;
  world.assume({
    fact: 'the version of kubectl',
    assumed: checksGroup ? `1.${CHECKS_GROUP_FROM} or later` : `before 1.${CHECKS_GROUP_FROM}`,
    why: `kubectl usually matches the cluster; before 1.${CHECKS_GROUP_FROM}, it needs --force for the pods of a DaemonSet of ${apiGroup}`,
    place: reason.place,
  });
  return checksGroup ? undefined : `belongs to ${apiGroup}, where kubectl before 1.${CHECKS_GROUP_FROM} does not find it`;
}

/** A DaemonSet that exists needs --ignore-daemonsets, and one that kubectl does not find needs --force. */
export function daemonSetRefusals(drain: Drain): DrainRefusal[] {
  const { world, flags } = drain;
  const daemons = daemonSetsOf(world.inventory().workloads);
  const refusal = (daemon: Workload, flag: DrainRefusal['flag'], why: string, label: string): DrainRefusal => {
    const target = qualifiedName(daemon);
    return { target, subject: target, flag, event: `kubectl drain fails: ${why}`, label, place: placeOf(daemon, 'kind') };
  };
  const regular = flags.ignoreDaemonsets === true ? undefined : daemons.find((one) => !isIrregular(one) && isDrained(drain, one));
  const irregular = flags.force === true ? [] : daemons.filter((one) => isIrregular(one) && isDrained(drain, one));
  const refusals = irregular.flatMap((daemon) => {
    const clause = whyNotFound(drain, daemon);
    if (clause === undefined) return [];
    const why = `DaemonSet ${qualifiedName(daemon)} ${clause}, and only kubectl drain --force deletes such a pod`;
    return refusal(daemon, 'unmanaged', why, 'kubectl does not find this DaemonSet: drain fails without --force');
  });
  if (!regular) return refusals;
  const why = `${qualifiedName(regular)} is a DaemonSet, and --ignore-daemonsets is not set`;
  return [refusal(regular, 'daemonSets', why, 'a DaemonSet: drain fails without --ignore-daemonsets'), ...refusals];
}
