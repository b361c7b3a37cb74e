/**
 * Holds back pods while something that they need has no Ready pod. A loop needs no special handling: its pods are never released.
 * A waiting pod is only examined again when its dependency recovers.
 */
import type { Inventory } from '../../../model/inventory.js';
import type { Assumption } from '../../../model/timeline.js';
import type { ControllerWrites } from '../control-plane/controller-writes.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Clock } from '../engine/clock.js';
import type { Machines } from '../nodes/machines.js';
import type { ServiceFacts } from '../service/service-facts.js';
import type { DisruptionReason, PodSet, Workloads } from '../workload/pod-set.js';
import { reportsPodShutdown } from '../workload/pod-termination.js';
import type { Admission } from './admission.js';
import { type Dependency, isOnAddedNode, type PodRequest, type PodStart } from './dependency.js';
import { createPodNetwork } from './pod-network.js';
import { startDependencies } from './start-dependencies.js';
import { type Blocked, createWaitList, isObsolete } from './wait-list.js';
import { webhookDependencies } from './webhooks.js';

export interface Dependencies extends Pick<Admission, 'hasQuotas' | 'release'> {
  /** Calls `create` once the pod passes admission. */
  readonly admit: (set: PodSet, reason: DisruptionReason, pod: NonNullable<PodRequest['created']>, create: () => void) => void;
  /** Calls `proceed` with the time that the pod has waited, once it can start or is gone. */
  readonly start: (set: PodSet, start: Omit<PodStart, 'isNewMachine'>, proceed: (delay: number) => void) => void;
  /** Decides requests after all events of a moment: pods that are evicted together terminate before the first is replaced. */
  readonly settle: (addedNodesJoined: boolean) => void;
  readonly blocked: Blocked;
}

function retryAssumption({ name, place, webhook, hasChanged }: Dependency): Omit<Assumption, 'explored'> {
  const isRejected = webhook !== undefined || hasChanged !== undefined;
  const fact = `how soon ${isRejected ? 'controllers retry' : 'pods start'} once ${webhook?.name ?? name} is available`;
  const why = isRejected
    ? 'they back off after each rejection, up to 16m40s (client-go workqueue, DefaultControllerRateLimiter)'
    : 'the back-off of the kubelet is not simulated';
  return { fact, assumed: 'immediately', why, place };
}

export function createDependencies(
  inventory: () => Inventory,
  workloads: Workloads,
  services: readonly ServiceFacts[],
  machines: Machines,
  clock: Clock,
  choices: ScenarioChoices,
  writes: ControllerWrites,
  assume: (assumption: Omit<Assumption, 'explored'>) => void,
  others: readonly Dependency[],
  admission: Admission,
): Dependencies {
  const webhooksOf = webhookDependencies(inventory(), workloads, services, choices);
  const webhooks = (): readonly Dependency[] => webhooksOf(inventory().webhooks);
  const detected = [...admission.dependencies, ...others, ...startDependencies(inventory(), workloads.sets, choices)];
  const checksCreation = detected.some(({ absence }) => absence);
  const network = createPodNetwork(inventory(), workloads.sets);
  const isAgent = (set: PodSet): boolean => network?.providers.includes(set) ?? false;
  const waitList = createWaitList();
  let undecided: PodRequest[] = [];
  let seenChanges = 0;
  let hasAddedNodes = false;

  function startAgentsOfAddedNodes(): void {
    const start = { readyAt: clock.now, hasMoved: false, isNewMachine: true };
    for (const set of network?.providers ?? [])
      undecided.push({ set, creation: { id: 'added nodes', place: set.facts.place }, start, proceed: () => undefined });
  }

  function takeReleased(): PodRequest[] {
    const isOver = (dependency: Dependency): boolean =>
      dependency.isAvailable() || dependency.hasChanged?.() === true || (!!dependency.webhook && !webhooks().includes(dependency));
    const recovered = [...waitList.blocked.keys()].filter(isOver).flatMap(waitList.take);
    const networked = network && recovered.some(({ set }) => isAgent(set)) ? waitList.take(network) : [];
    return [...recovered, ...networked, ...workloads.changes.slice(seenChanges).flatMap(waitList.takeObsolete)];
  }

  function decide(requests: readonly PodRequest[]): void {
    if (requests.length === 0) return;
    const unavailable = [...webhooks(), ...detected, ...(network ? [network] : [])].filter(({ isAvailable }) => !isAvailable());
    for (const request of requests) {
      const blocker = unavailable.find(({ blocks }) => !isObsolete(request) && blocks(request));
      if (isAgent(request.set)) network?.recordAgent(request, blocker !== undefined);
      if (!blocker) {
        admission.charge(request);
        request.proceed();
        continue;
      }
      if (!waitList.blocked.has(blocker) && (!blocker.absence || blocker.hasChanged)) assume(retryAssumption(blocker));
      waitList.add(blocker, request, clock.now);
    }
  }

  return {
    blocked: waitList.blocked,
    hasQuotas: admission.hasQuotas,
    release: admission.release,
    admit(set, creation, created, create) {
      if (webhooks().length === 0 && !checksCreation) create();
      else undecided.push({ set, creation, created, proceed: () => writes.when(create) });
    },
    start(set, { pod, readyAt, hasMoved, hasNewImage }, proceed) {
      if (detected.length === 0 && (!network || webhooks().length === 0)) return proceed(0);
      const since = clock.now;
      const machine = machines.get(pod?.host ?? '');
      const stop = machine?.stop;
      const isNewMachine = stop?.gone === true || (hasAddedNodes && isOnAddedNode(pod));
      // The agent of a new machine is a new pod.
      const creation = stop?.gone && isAgent(set) ? { id: stop.step, place: stop.place } : undefined;
      // A graceful node shutdown leaves its pods Failed (https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/).
      const hasFailed = stop !== undefined && reportsPodShutdown(stop, machine?.host.node);
      const isRecreated = !hasMoved && set.kind !== 'Pod' && (hasFailed || (isNewMachine && set.kind === 'DaemonSet'));
      undecided.push({
        set,
        creation,
        start: { pod, readyAt, hasMoved, hasNewImage, isNewMachine, isRecreated },
        proceed: () => proceed(clock.now - since),
      });
    },
    settle(addedNodesJoined) {
      if (addedNodesJoined && !hasAddedNodes) startAgentsOfAddedNodes();
      hasAddedNodes = addedNodesJoined;
      if (waitList.blocked.size > 0) undecided = [...takeReleased(), ...undecided];
      seenChanges = workloads.changes.length;
      while (undecided.length > 0) {
        const requests = admission.inWorstOrder(undecided.splice(0));
        decide(requests.filter(({ set }) => isAgent(set)));
        decide(requests.filter(({ set }) => !isAgent(set)));
      }
    },
  };
}
