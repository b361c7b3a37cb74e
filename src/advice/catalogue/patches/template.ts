/** The changes to a pod template: a readiness probe, a preStop sleep and a spread constraint. One rollout deploys them all. */
import { patched } from '../../../kubernetes/patch.js';
import { rolloutPace } from '../../../kubernetes/rolling-update.js';
import { HOSTNAME } from '../../../kubernetes/scheduler/topology.js';
import { containersWithoutPreStop, DEFAULT_GRACE_SECONDS, isOnlyProxied, servingOf } from '../../../kubernetes/serving.js';
import { isSince } from '../../../kubernetes/versions.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type Json, valuesAt } from '../../../model/values.js';
import { NEEDS_PROBE, readinessProbes } from './probes.js';
import { isRefusal, patchCommand, patchOf, type Refusal, rolloutStatus, type Step, type Target, type TemplatePart } from './step.js';
import { rolloutObstacle } from '../../../kubernetes/software/obstacles.js';

/** The oldest component decides. No kubelet is newer than the API server, whose version the input may lack. */
function isEverywhereSince({ kubernetesVersion, nodes }: Inventory, since: string): boolean {
  const versions = [kubernetesVersion, ...nodes.map(({ kubeletVersion }) => kubeletVersion)].filter((version) => version !== undefined);
  return versions.length > 0 && versions.every((version) => isSince(version, since));
}

/** PodLifecycleSleepAction is on by default since 1.30 (https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/). */
const hasSleepAction = memoize((inventory: Inventory): boolean => isEverywhereSince(inventory, '1.30'));

/** The project's own choice. With it, no request through kube-proxy failed in the lab with real traffic. */
const SLEEP_SECONDS = 5;

function preStopSleep({ inventory, workload }: Target): TemplatePart | Refusal | undefined {
  const containers = containersWithoutPreStop(inventory, workload);
  if (containers.length === 0) return undefined;
  if (!hasSleepAction(inventory))
    return { reason: 'the sleep action needs Kubernetes 1.30 on all nodes, and its image may lack the program sleep' };
  const preStop = { sleep: { seconds: SLEEP_SECONDS } };
  const { terminationGracePeriodSeconds: grace = DEFAULT_GRACE_SECONDS } = workload;
  // The sleep counts against the grace period, of which it must not take half.
  const raised = grace <= 2 * SLEEP_SECONDS ? grace + SLEEP_SECONDS : undefined;
  const isProxied = servingOf(inventory, workload)!.services.every((service) => isOnlyProxied(inventory, service));
  return {
    summary: `add a preStop sleep of ${SLEEP_SECONDS}s${raised === undefined ? '' : ` within a grace period of ${raised}s`}`,
    spec: {
      containers: containers.map(({ name }) => ({ name, lifecycle: { preStop } })),
      ...(raised !== undefined && { terminationGracePeriodSeconds: raised }),
    },
    caveats: isProxied ? [] : ['Clients that bypass kube-proxy, such as a load balancer, may need a longer sleep.'],
  };
}

/**
 * Without `matchLabelKeys`, the old pods of a rollout count, and the new ones may share a node. Without `nodeTaintsPolicy`, a cordoned node
 * counts, and a replacement stays Pending. The feature gate of the former is on by default since 1.27, and that of the latter since 1.26
 * (https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/).
 */
function spreadConstraint({ inventory, object, selector }: Target): TemplatePart | Refusal {
  if (!isEverywhereSince(inventory, '1.27')) return { reason: 'a spread constraint that outlasts a rollout needs Kubernetes 1.27' };
  if (valuesAt(object.value, 'spec.template.spec.topologySpreadConstraints.topologyKey').includes(HOSTNAME))
    return { reason: 'it has a spread constraint over nodes already' };
  const constraint = {
    topologyKey: HOSTNAME,
    maxSkew: 1,
    whenUnsatisfiable: 'DoNotSchedule',
    nodeTaintsPolicy: 'Honor',
    labelSelector: selector,
    ...(object.kind === 'Deployment' && { matchLabelKeys: ['pod-template-hash'] }),
  };
  return {
    summary: 'spread its pods over nodes',
    spec: { topologySpreadConstraints: [constraint] },
    caveats: ['The spread protects against one drain at a time, and keeps a pod Pending if the nodes without a replica are full.'],
  };
}

/** Why a new template would not reach all pods, or would destroy something. */
function templateObstacle({ inventory, workload, noRoom }: Target, replicas: number): string | undefined {
  const obstacle = rolloutObstacle(inventory, workload, replicas);
  if (obstacle !== undefined) return `it ${obstacle}`;
  return rolloutPace(workload, replicas).unavailable === 0 && noRoom !== undefined
    ? `its rollout needs one more pod, and ${noRoom}`
    : undefined;
}

export interface TemplateChange {
  readonly step?: Step;
  readonly addsProbe: boolean;
  readonly addsSleep: boolean;
  /** Clauses about what the workload needs and does not get. */
  readonly omissions: readonly string[];
}

/** `replicas` is their number after the change. Only a spread constraint that cannot be added is refused. */
export function changeTemplate(target: Target, replicas: number, wanted: { spread: boolean; sleep: boolean }): TemplateChange | Refusal {
  const obstacle = templateObstacle(target, replicas);
  const spread = wanted.spread ? (obstacle === undefined ? spreadConstraint(target) : { reason: obstacle }) : undefined;
  if (spread && isRefusal(spread)) return spread;
  const [probe, sleep] = [readinessProbes(target), preStopSleep(target)];
  const probeObstacle = probe && (isRefusal(probe) ? probe.reason : obstacle);
  const sleepObstacle =
    sleep && (isRefusal(sleep) ? sleep.reason : (obstacle ?? (wanted.sleep ? undefined : 'its pods may be placed worse after a rollout')));
  const omissions = [
    ...(probeObstacle === undefined ? [] : [`it ${NEEDS_PROBE}, but ${probeObstacle}`]),
    ...(sleepObstacle === undefined ? [] : [`it gets no preStop sleep, because ${sleepObstacle}`]),
  ];
  const [addsProbe, addsSleep] = [probe !== undefined && probeObstacle === undefined, sleep !== undefined && sleepObstacle === undefined];
  const parts = [addsProbe && probe, addsSleep && sleep, spread].filter(Boolean) as TemplatePart[];
  if (parts.length === 0) return { addsProbe, addsSleep, omissions };
  const patch = patchOf(target.object, { spec: { template: { spec: parts.reduce<Json>((all, { spec }) => patched(all, spec), {}) } } });
  const caveats = parts.flatMap((part) => part.caveats);
  const step = {
    summary: parts.map(({ summary }) => summary),
    patch,
    commands: [patchCommand(patch), rolloutStatus(target, replicas)],
    caveats,
  };
  return { step, addsProbe, addsSleep, omissions };
}
