import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import type { Spare } from '../../../model/answers.js';
import type { Assumption, BusiestApiServer, TimelineStep } from '../../../model/timeline.js';
import { createChoices, type Uncertainty, type Scenario } from './choices.js';
import type { Population } from '../nodes/population.js';
import type { ConnectionLoss } from '../connections/connections.js';
import type { FailureDetection } from '../connections/stale-episodes.js';
import type { ImpactInterval } from './ledger.js';
import { outOfServiceAtEnd, type TakenOut } from '../observe/out-of-service.js';
import { watchRedundancy } from '../observe/redundancy.js';
import { executeSteps, type PlanExecution } from '../plan/executor.js';
import type { World } from './world.js';
import type { PlanBlocker } from '../plan/blockers.js';
import type { Stop } from '../plan/stops.js';
import { buildPopulation } from '../nodes/build-population.js';
import { createWorld } from './create-world.js';
import { countWork } from '../../../model/work-counters.js';

/** The result of simulating one scenario. Plain data, so that it can cross threads. */
export interface Run {
  readonly scenario: Scenario;
  readonly asked: readonly Uncertainty[];
  /** The index of the value that this run chose for each unknown fact or duration, by key. */
  readonly taken: ReadonlyMap<string, number>;
  readonly steps: readonly TimelineStep[];
  /** The time at which the plan ended, including the health checks and the pause after its last step. */
  readonly end: number;
  /** The number of clock steps. It measures the work, and must not depend on the number of equivalent nodes. */
  readonly events: number;
  readonly intervals: readonly ImpactInterval[];
  /** The outages that precede the plan. They are not among `intervals`. */
  readonly initial: readonly ImpactInterval[];
  /** The smallest free share of a node's resource after a pod moved there. See `FreeResources.headroom`. */
  readonly headroom: number;
  readonly assumed: readonly Assumption[];
  /** The API server with the most kubelet connections. Only set for the likely scenario. */
  readonly busiestApiServer?: BusiestApiServer;
  /** The final number of etcd members, without those on removed machines. Absent if the inventory does not describe etcd. */
  readonly members?: number;
  /** What blocks the plan indefinitely. */
  readonly stuck?: PlanBlocker;
  readonly failedCalls?: readonly PlanBlocker[];
  /** Where it stops or would stop. */
  readonly stops: readonly Stop[];
  /** The expected number of nodes whose kube-proxy is connected to each API server at the start. */
  readonly shares: ReadonlyMap<string, number>;
  /** The periods in which each service had no redundant replica. Like `left`, only recorded with `tracksRedundancy`. */
  readonly spare?: readonly Spare[];
  readonly left?: LeftoverState;
  /** When clients detected that their connection was dead. */
  readonly failureDetections: readonly FailureDetection[];
  readonly connectionLosses: readonly ConnectionLoss[];
  /** Empty if the plan does not reach its end. */
  readonly outOfService: readonly TakenOut[];
}

/** What differs from the initial state after the plan, for individually simulated hosts. */
export interface LeftoverState {
  readonly down: readonly string[];
  /** The hosts that were permanently removed from the cluster. */
  readonly removed: readonly string[];
  /** For each load balancer, the members that are up but out of rotation. */
  readonly out: readonly { readonly balancer: string; readonly members: readonly string[] }[];
  readonly dnsPods?: { readonly run: number; readonly of: number };
}

/** The maximum number of clock steps in a run, as a guard against endless loops. No plan that the schema accepts comes near it. */
const MAX_EVENTS = 2_000_000;

/** Simulates one scenario of a plan. Pure and deterministic. The callback that `watch` returns runs after each step of the clock. */
export function simulateRun(
  inventory: Inventory,
  plan: Plan,
  scenario: Scenario,
  population: Population = buildPopulation(inventory, plan),
  tracksRedundancy = false,
  watch?: (world: World) => (execution: PlanExecution) => void,
): Run {
  const choices = createChoices(scenario);
  const world = createWorld(inventory, population, choices);
  const shares = world.connections.shares('kube-proxy');
  const spare = tracksRedundancy ? watchRedundancy(world) : undefined;
  const onClockStep = watch?.(world);
  world.observe();
  const initial = world.ledger.takeInitial();
  const execution = executeSteps(world, plan);
  let end = 0;
  let events = 0;
  for (; ; events++) {
    if (events > MAX_EVENTS) throw new Error(`more than ${MAX_EVENTS} events in one run`);
    world.objects.follow(execution.steps);
    world.observe();
    spare?.update();
    execution.update();
    onClockStep?.(execution);
    const running = !execution.done();
    if (!world.clock.step()) break;
    // The step of the clock in which the plan ends still counts toward its duration.
    if (running) end = world.clock.now;
  }
  countWork('events', events);
  const busiestApiServer = world.busiestApiServer();
  const blocker = execution.done() ? undefined : execution.blocker();
  if (blocker) execution.stops.afterRun(blocker);
  return {
    scenario,
    stops: execution.stops.all(),
    asked: choices.asked,
    taken: choices.taken,
    steps: [...execution.steps].sort((a, b) => a.from - b.from),
    end,
    events,
    intervals: [...world.ledger.close(), ...world.exposures().filter((exposure) => exposure.to === null || exposure.to > exposure.from)],
    initial,
    shares,
    headroom: world.workloads.freeResources.headroom(),
    assumed: world.assumed,
    failureDetections: world.connections.detections,
    connectionLosses: world.connections.losses,
    outOfService: execution.done() ? outOfServiceAtEnd(world) : [],
    ...(busiestApiServer && { busiestApiServer }),
    ...(world.etcd?.isUndeclared === false && { members: world.etcd.members().filter((host) => !isHostRemoved(world, host)).length }),
    ...(blocker && { stuck: blocker }),
    ...(execution.failedCalls.size > 0 && { failedCalls: [...execution.failedCalls] }),
    ...(spare && { spare: spare.close(), left: leftoverState(world) }),
  };
}

const isHostRemoved = ({ machines }: World, host: string): boolean =>
  machines.get(host)?.up === false && machines.get(host)?.stop?.gone === true;

function leftoverState({ machines, rotation, entrances, workloads: { dns } }: World): LeftoverState {
  const names = (some: World['machines']['all']) => some.map(({ host }) => host.name);
  const stopped = machines.all.filter(({ up, stop }) => !up && stop !== undefined);
  const initialPods = dns?.facts.pods.length ?? 0;
  const run = dns?.pods.filter(({ alive }) => alive).length ?? 0;
  return {
    down: names(stopped.filter(({ stop }) => stop?.gone !== true)),
    removed: names(stopped.filter(({ stop }) => stop?.gone === true)),
    out: [
      ...rotation.balancers().map(({ name, members, inRotation, isSticky }) => ({
        balancer: name,
        members: members.filter((host) => machines.get(host)?.up && (!inRotation(host) || isSticky(host))),
      })),
      ...entrances.map(({ balancer: { name, members, configurations } }) => ({
        balancer: name,
        members: members.filter((host) => configurations.inForce.outOfService.get(host)?.by),
      })),
    ],
    ...(run < initialPods && { dnsPods: { run, of: initialPods } }),
  };
}
