import { findNode } from '../../../model/inventory.js';
import type { ActionStep, Plan } from '../../../model/plan.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep, SimulationGap } from '../../../model/timeline.js';
import { instanceGaps } from '../actions/gaps/members.js';
import { ACTION_HANDLERS, ACTION_ACCOUNTS } from '../actions/handlers.js';
import type { OngoingAction } from '../actions/handler.js';
import { configuresSingleInstances } from '../balancer/instance-names.js';
import { restartsStaticPod } from '../control-plane/background-restarts.js';
import { forgetTriggeredStop, noticeTimeOf } from '../control-plane/old-processes.js';
import { EVENT_RANK } from '../engine/clock.js';
import { type Batch, batchesOf, batchWithout } from './batches.js';
import { DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';
import { recordDisabledUnits } from '../actions/disabled-units.js';
import type { World } from '../engine/world.js';
import { waitTime, type Blockers } from './blockers.js';
import { durationQuestion } from '../engine/questions.js';
import { trackStoppedHosts } from '../actions/gaps/stopped-hosts.js';
import { nodeSettingGaps } from '../actions/gaps/node-settings.js';
import { fieldGaps } from '../actions/gaps/fields.js';
import { overlapGaps } from '../actions/gaps/network-cuts.js';
import { serverGaps } from '../actions/gaps/servers.js';
import { type Failures, createFailures } from './failures.js';
import type { Stops } from './stops.js';
import { asLasting } from './reverts.js';
import { hasGuessedPause, hurried } from './guessed-pauses.js';

/** Runs actions on batches of nodes, and records when each began and ended. */
export interface ActionRunner {
  /** Calls `done` when the plan may continue: after the action, its gates and its wait. */
  readonly run: (step: ActionStep, batch: Batch, id: string, done: () => void) => void;
  /** The steps that have begun and not ended. A drain lasts beyond its `to` until its pods are gone. */
  readonly running: () => readonly TimelineStep[];
  readonly ongoing: ReadonlySet<OngoingAction>;
  readonly failedCalls: Failures['calls'];
  readonly afterBatch: Failures['afterBatch'];
}

/** The nodes that a step names and that are neither in the inventory nor joining the control plane. */
const unknownNodesOf = (world: World, { nodes }: ActionStep): readonly string[] =>
  (nodes?.names ?? []).filter((name) => findNode(world.inventory(), name) === undefined && !world.population.hosts.get(name)?.joins);

/** Extends a step's batch by the nodes that it or an earlier step adds, which are not in the inventory. */
function withAddedNodes(world: World, step: ActionStep, batch: Batch): Batch {
  const unknown = unknownNodesOf(world, step);
  if (unknown.length === 0) return batch;
  const names = step.action === 'add' ? unknown : unknown.filter(world.nodeState.addedNodes.has);
  return names.length === 0 ? batch : { ...batch, names: [...batch.names, ...names], count: batch.count + names.length, newcomers: names };
}

interface Records {
  /** Each action is added as it begins. */
  readonly executions: TimelineStep[];
  readonly blockers: Blockers;
  readonly stops: Stops;
}

export function createActionRunner(
  world: World,
  { course, isHurried }: Plan,
  { executions: steps, blockers, stops }: Records,
): ActionRunner {
  const { clock, choices, population } = world;
  const running = new Set<number>();
  const ongoing = new Set<OngoingAction>();
  /** Hosts with an injected fault. Later steps skip them, so they stay down. */
  const failed = new Set<string>();
  const failures = createFailures(world, blockers, stops);
  const stoppedHostGaps = trackStoppedHosts();
  // In a plan that is under way, the remaining steps follow those that are inserted at the present time.
  const resumesAt =
    course?.next === undefined ? undefined : (course.now ?? []).reduce((sum, step) => sum + (step.duration?.likely ?? 0), course.next);

  function injectFault(step: ActionStep): void {
    for (const batch of batchesOf(world.inventory(), population, step.nodes!, undefined)) run(step, batch, step.id, () => {});
    for (const name of step.nodes!.names) failed.add(name);
  }

  function run(step: ActionStep, planned: Batch, id: string, done: () => void): void {
    const known = course?.known?.get(id);
    if (known?.never) return done();
    const from = clock.now;
    const begins = known ? known.from : resumesAt;
    if (begins !== undefined && begins > from && !step.fault)
      return clock.schedule(begins, EVENT_RANK.plan, () => run(step, planned, id, done));
    for (const fault of course?.lost ?? []) if (fault.at === id) injectFault(fault.step);
    const alive = failed.size === 0 ? planned : batchWithout(world.inventory(), population, planned, failed);
    const batch = withAddedNodes(world, step, failures.withoutSkipped(alive));
    const start = (): void => begin(step, batch, id, done);
    if (batch.count > 0 || planned.count === 0) {
      const hasHappened = known !== undefined || step.observed || step.fault;
      return hasHappened ? start() : failures.attempt(step, batch, start, () => blockers.afterStep(step, batch, id, 1, done));
    }
    // All of its nodes have failed, so the step is skipped with its gates and wait.
    if (alive.count === 0)
      steps.push({ id, action: step.action, from, to: from, nodes: [], nodeCount: 0, parts: [], lost: planned.names, step });
    blockers.skip(id, done);
  }

  const gapsOf = (step: ActionStep, batch: Batch): SimulationGap[] => [
    ...ACTION_ACCOUNTS[step.action](world, step, batch),
    ...stoppedHostGaps(world, step, batch),
    ...[...running].flatMap((index) => overlapGaps(step, batch, steps[index]!)),
    ...instanceGaps(world, step, batch),
    ...serverGaps(world, step, batch),
    ...nodeSettingGaps(world, step, batch),
    ...fieldGaps(step),
  ];

  let recordedBalancers = world.before.loadBalancers;
  function changedSettings(): Pick<TimelineStep, 'loadBalancers'> | undefined {
    const { loadBalancers } = world.inventory();
    if (loadBalancers === recordedBalancers || !configuresSingleInstances(population.steps)) return undefined;
    recordedBalancers = loadBalancers;
    return { loadBalancers };
  }

  function begin(step: ActionStep, batch: Batch, id: string, done: () => void): void {
    const known = course?.known?.get(id);
    const handler = ACTION_HANDLERS[step.action];
    const estimate = known?.lasts ?? step.duration ?? handler.lasts?.(world, step, batch) ?? DEFAULT_ACTION_DURATIONS[step.action];
    const range = isHurried && !known?.lasts && hasGuessedPause(step) ? hurried(estimate) : estimate;
    const name = known?.lasts ? id : step.id;
    const once = choices.range(
      `duration ${name}`,
      range,
      durationQuestion(name, 'takes'),
      placeOf(step, step.duration ? 'duration' : 'action'),
    );
    const rounds = Math.max(1, batch.rounds);
    const duration = once * rounds + waitTime(world, course, step, id) * (rounds - 1);
    const from = clock.now;
    const nodes = { nodes: batch.names, nodeCount: batch.count, parts: batch.parts, ...(rounds > 1 && { rounds, turn: batch.turn }) };
    const gaps = step.fault || step.observed ? [] : gapsOf(step, batch);
    const index =
      steps.push({
        id,
        action: step.action,
        from,
        to: from + duration,
        ...nodes,
        ...(gaps.length > 0 && { gaps }),
        ...changedSettings(),
        step,
      }) - 1;
    running.add(index);
    world.nodeState.stepBegins(step, batch.hosts);
    recordDisabledUnits(world, step, batch.hosts, id);
    const begun = handler.begin(world, asLasting(world, step), batch, { duration, id, once });
    if (typeof begun === 'object') ongoing.add(begun);
    if ((step.deadlines || step.delay) && !known) stops.afterBegin(steps[index]!, once);
    const proceed = () => blockers.afterStep(step, batch, id, 1, done);
    const isAsync = step.async ? !known?.over && canOverlap(world, step, rounds) : !known && step.unawaited && continuesAtOnce(world, step);
    if (isAsync) clock.schedule(from, EVENT_RANK.plan, proceed);
    const restart = isAsync && restartsStaticPod(step) ? { step, hosts: batch.hosts } : undefined;
    if (restart) world.restarts.add(restart);
    if (isAsync && noticeTimeOf(step)) world.triggeredStops.add({ step, id, batch, from });
    const end = () => {
      // The old Pod of a removed manifest can outlast this step, and the one that puts the manifest back.
      if (!step.survivesBoot) forgetTriggeredStop(world, id);
      if (restart) world.restarts.delete(restart);
      if (typeof begun === 'object' && begun.failedNodes) failures.afterDrain(step, begun.failedNodes());
      if (typeof begun === 'object') ongoing.delete(begun);
      if (step.awaitsEtcdMember && !isAsync) for (const host of batch.hosts) world.etcd?.confirmRejoined(host);
      running.delete(index);
      steps[index] = { ...steps[index]!, to: clock.now };
      if (!isAsync) proceed();
    };
    clock.schedule(from + duration, EVENT_RANK.plan, () => {
      if (typeof begun === 'function') begun();
      if (typeof begun !== 'object' || known?.ended) return end();
      blockers.add({ test: begun.waitsFor, then: end, step, gate: step.action, place: begun.place, failedAt: begun.failedAt });
    });
  }

  return {
    run,
    running: () => [...running].map((index) => steps[index]!),
    ongoing,
    failedCalls: failures.calls,
    afterBatch: failures.afterBatch,
  };
}

/** Merged batches of equivalent nodes run one after the other. */
function canOverlap({ assume }: World, step: ActionStep, rounds: number): boolean {
  if (rounds === 1) return true;
  assume({
    fact: `whether the last ${rounds} batches of ${step.id} overlap`,
    assumed: 'they do not',
    why: 'only the earlier batches of an asynchronous step are simulated separately',
    place: placeOf(step, 'async'),
  });
  return false;
}

/** A reboot command returns before the host is down. A person would wait for the host, but a script does not. */
const continuesAtOnce = ({ choices }: World, step: ActionStep): boolean =>
  choices.fact({
    key: 'after commands that reboot',
    options: ['it does', 'it does not'],
    what: 'whether the plan waits for a host after a reboot command',
    clauses: ['the plan waits for a host after a reboot command', 'the plan does not wait for a host after a reboot command'],
    place: placeOf(step, 'action'),
  }) === 1;
