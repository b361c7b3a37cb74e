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
import type { ServiceFacts } from '../service/services.js';
import type { DisruptionReason, PodSet, Workloads } from '../workload/pod-set.js';
import { type Dependency, isOnAddedNode, type PodRequest, type PodStart } from './dependency.js';
import { createPodNetwork } from './pod-network.js';
import { startDependencies } from './start-dependencies.js';
import { type Blocked, createWaitList, isObsolete } from './wait-list.js';
import { webhookDependencies } from './webhooks.js';

export interface Dependencies {
  /** Calls `create` once the pod passes admission. */
  readonly admit: (set: PodSet, reason: DisruptionReason, create: () => void) => void;
  /** Calls `proceed` with the time that the pod has waited, once it can start or is gone. */
  readonly start: (set: PodSet, start: Omit<PodStart, 'isNewMachine'>, proceed: (delay: number) => void) => void;
  /** Decides requests after all events of a moment: pods that are evicted together terminate before the first is replaced. */
  readonly settle: (addedNodesJoined: boolean) => void;
  readonly blocked: Blocked;
}

function retryAssumption({ name, place, webhook }: Dependency): Omit<Assumption, 'explored'> {
  const fact = webhook ? `how soon controllers retry once ${webhook.name} is available` : `how soon pods start once ${name} is available`;
  const why = webhook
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
): Dependencies {
  const webhooksOf = webhookDependencies(inventory(), workloads, services, choices);
  const webhooks = (): readonly Dependency[] => webhooksOf(inventory().webhooks);
  const detected = [...others, ...startDependencies(inventory(), workloads.sets, choices)];
  const checksCreation = others.some(({ absence }) => absence);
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
      dependency.isAvailable() || (!!dependency.webhook && !webhooks().includes(dependency));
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
        request.proceed();
        continue;
      }
      if (!waitList.blocked.has(blocker) && !blocker.absence) assume(retryAssumption(blocker));
      waitList.add(blocker, request, clock.now);
    }
  }

  return {
    blocked: waitList.blocked,
    admit(set, creation, create) {
      if (webhooks().length === 0 && !checksCreation) create();
      else undecided.push({ set, creation, proceed: () => writes.when(create) });
    },
    start(set, { pod, readyAt, hasMoved, hasNewImage }, proceed) {
      if (detected.length === 0 && (!network || webhooks().length === 0)) return proceed(0);
      const since = clock.now;
      const stop = machines.get(pod?.host ?? '')?.stop;
      const isNewMachine = stop?.gone === true || (hasAddedNodes && isOnAddedNode(pod));
      // The agent of a new machine is a new pod.
      const creation = stop?.gone && isAgent(set) ? { id: stop.step, place: stop.place } : undefined;
      undecided.push({
        set,
        creation,
        start: { pod, readyAt, hasMoved, hasNewImage, isNewMachine },
        proceed: () => proceed(clock.now - since),
      });
    },
    settle(addedNodesJoined) {
      if (addedNodesJoined && !hasAddedNodes) startAgentsOfAddedNodes();
      hasAddedNodes = addedNodesJoined;
      if (waitList.blocked.size > 0) undecided = [...takeReleased(), ...undecided];
      seenChanges = workloads.changes.length;
      while (undecided.length > 0) {
        const requests = undecided.splice(0);
        decide(requests.filter(({ set }) => isAgent(set)));
        decide(requests.filter(({ set }) => !isAgent(set)));
      }
    },
  };
}
