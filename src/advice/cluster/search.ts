/** Finds the changes that remove the harms of some drains. All workloads are tried together, and only those that fail are tried again. */
import { topicOf } from '../../engine/decision/decide.js';
import { subjectOf } from '../../engine/decision/subjects.js';
import { compareHarms } from '../compare.js';
import { counts, type Harm } from '../../model/decision.js';
import { findResult } from '../../model/collections.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import type { DrainHarm, Patches, RemainingHarm } from '../../model/patches.js';
import { qualifiedName } from '../../model/resource.js';
import { idOf, type ObjectEdit } from '../catalogue/patches/objects.js';
import { type Option, optionsFor } from '../catalogue/patches/options.js';
import { place, roomIn } from './placement.js';
import { isRefusal, type Refusal } from '../catalogue/patches/step.js';
import { type Bench, type Drain, type HarmsAfter, tryOptions } from './trial.js';
import { quotaObstacle } from '../../kubernetes/software/obstacles.js';
import { type Trial, type Verified, verifyChanges } from '../verify.js';
import { rolloutPace } from '../../kubernetes/rolling-update.js';
import { declaredName } from '../../model/declaration.js';

/** One harm of one drain. */
interface Problem {
  readonly drain: Drain;
  readonly harm: Harm;
  /** The harmed workloads of which the drain evicts a pod. Empty if replicas and budgets cannot help. */
  readonly workloads: readonly Workload[];
}

interface Attempts {
  /** Those that have not failed, the smallest first. */
  readonly options: (Option | Refusal)[];
  readonly refusals: Refusal[];
  readonly isExamined: boolean;
}

export interface FoundPatches extends Patches {
  /** The changes as edits of the input, with new pods on one node wherever the scheduler may do that. */
  readonly edits: () => readonly ObjectEdit[];
}

type Found = Verified<Option, HarmsAfter>;

const podsOn = ({ pods = [] }: Workload, { nodes }: Drain): number => pods.filter(({ node = '' }) => nodes.includes(node)).length;

/** Why no patch can remove a harm of this kind. */
function whyUnpatchable({ result, kind, heldBy, isBehindBlock }: Harm): string | undefined {
  if (result === 'unknown') return 'the input or the simulation is incomplete';
  if (kind === 'protected-pod') return 'only its owner can allow the disruption';
  if (result === 'data loss') return 'replicas and budgets do not keep the data or the progress of a pod';
  if (isBehindBlock) return 'a patch can be verified only once the drain is unblocked';
  return kind === 'rule' || kind === 'drain-failed' || heldBy !== undefined ? 'replicas and budgets are not the cause' : undefined;
}

function problemsOf({ inventory, drains, harmsOf, isThorough, mayPatch }: Bench): Problem[] {
  return drains.flatMap((drain) =>
    harmsOf(drain, isThorough)
      .filter(counts)
      .map((harm) => {
        const harmed = whyUnpatchable(harm) === undefined ? subjectOf(inventory, harm)?.workloads : undefined;
        return {
          drain,
          harm,
          workloads: harmed?.filter((one) => one.kind !== 'DaemonSet' && podsOn(one, drain) > 0 && mayPatch(one)) ?? [],
        };
      }),
  );
}

function isGone({ drain, harm }: Problem, after: HarmsAfter): boolean {
  const left = after.get(drain.name);
  if (!left) return false;
  if (harm.isBehindBlock) return !left.some(({ result, target }) => result === harm.result && target === harm.target);
  return compareHarms([harm], left).removed.length > 0;
}

const isPatched = ({ changes }: Found, workload: Workload): boolean => changes.some((option) => option.workload === workload);

const idsOf = ({ change }: Option): string[] => [change.target, ...change.patches].map(idOf);

const byTopic = (problems: readonly Problem[]): Problem[][] => [...Map.groupBy(problems, ({ harm }) => topicOf(harm)).values()];

const drainHarmOf = (same: readonly Problem[]): DrainHarm => ({ harm: same[0]!.harm, drains: same.map(({ drain }) => drain.name) });

/** The new replicas must fit their quotas together, and each rollout must then still find room for its extra pod. */
function describeFullQuota(inventory: Inventory, options: readonly Option[]): string | undefined {
  const scaled = options.flatMap(({ workload, replicas }) => (replicas > workload.replicas! ? workload : []));
  return findResult(options, ({ workload, moves, replicas }) => {
    const needsSpare = rolloutPace(workload, replicas).unavailable === 0;
    if (!scaled.includes(workload) && (moves === 'nowhere' || !needsSpare)) return undefined;
    const obstacle = quotaObstacle(inventory, workload, needsSpare ? scaled : scaled.filter((one) => one !== workload));
    return obstacle && `${qualifiedName(workload)} ${obstacle}`;
  });
}

/** Yields after each drain that it decides. The workloads in `noted` get a probe and a preStop sleep even without a harm. */
export function* searchPatches(bench: Bench, noted: readonly Workload[]): Generator<void, FoundPatches> {
  const { inventory, objects } = bench;
  const surroundings = { inventory, objects, room: roomIn(inventory) };
  const problems = problemsOf(bench);
  const byWorkload = Map.groupBy(
    problems.flatMap((problem) => problem.workloads.map((workload) => ({ workload, problem }))),
    ({ workload }) => workload,
  );
  const problemsFor = (workload: Workload): Problem[] => byWorkload.get(workload)?.map(({ problem }) => problem) ?? [];
  const attempts = new Map<Workload, Attempts>();

  function newAttempts(workload: Workload, assumesYes: boolean): Attempts {
    const own = problemsFor(workload);
    const need = { isHarmed: own.length > 0, isCrowded: own.some(({ drain }) => podsOn(workload, drain) > 1), assumesYes };
    const { options, isExamined } = optionsFor(surroundings, workload, need);
    return { options: [...options], refusals: [], isExamined };
  }

  const attemptsOf = (workload: Workload): Attempts => attempts.getOrInsertComputed(workload, () => newAttempts(workload, false));

  function nextOption(workload: Workload): Option | undefined {
    const { options, refusals } = attemptsOf(workload);
    while (options[0] && isRefusal(options[0])) refusals.push(options.shift() as Refusal);
    return options[0] as Option | undefined;
  }

  /** For each open harm, the next option of one of its workloads. No two options patch one object. */
  function nextBatch({ changes, result }: Found): Option[] {
    const batch = new Map<Workload, Option>();
    const patchedIds = new Set(changes.flatMap(idsOf));
    const open = [
      ...problems.filter((problem) => !isGone(problem, result)).map(({ workloads }) => workloads),
      ...noted.map((one) => [one]),
    ];
    for (const workloads of open) {
      const option = workloads.some((one) => batch.has(one))
        ? undefined
        : workloads.flatMap((one) => nextOption(one) ?? []).find((one) => !idsOf(one).some((id) => patchedIds.has(id)));
      if (!option) continue;
      batch.set(option.workload, option);
      for (const id of idsOf(option)) patchedIds.add(id);
    }
    return [...batch.values()];
  }

  function reject({ workload, change, omissions }: Option, outcome: string): void {
    const { options, refusals } = attemptsOf(workload);
    options.shift();
    refusals.push({ reason: `if you ${list(change.summary)}, ${[outcome, ...omissions].join('; ')}` });
  }

  function* simulate(options: readonly Option[], isScreening: boolean, on = bench): Generator<void, Trial<Option, HarmsAfter>> {
    const full = describeFullQuota(inventory, options);
    if (full !== undefined) return { result: new Map(), added: full };
    const { after, added, unplaced } = yield* tryOptions(on, options, isScreening);
    const describe = (one: (typeof added)[number] | undefined): string | undefined =>
      one && `the drain of ${one.drain.name} gets worse: ${one.harm.message}`;
    function faultOf(option: Option): string | undefined {
      if (unplaced.length > 0) return unplaced.includes(option) ? 'no node can take the new replica' : undefined;
      const own = added.find(({ harm }) => subjectOf(inventory, harm)?.workloads.includes(option.workload));
      return describe(own) ?? (problemsFor(option.workload).every((problem) => isGone(problem, after)) ? undefined : 'the harm remains');
    }
    return { result: after, faultOf, added: describe(added[0]) };
  }

  /** The further options that pass with likely durations. */
  function* screen(known: Found): Generator<void, readonly Option[]> {
    if (!bench.isThorough) return nextBatch(known);
    let found = known;
    for (let batch = nextBatch(found); batch.length > 0; batch = nextBatch(found))
      found = yield* verifyChanges(found, batch, (options) => simulate(options, true), reject);
    return found.changes.slice(known.changes.length);
  }

  let verified: Found = { changes: [], result: new Map() };
  for (let batch = yield* screen(verified); batch.length > 0; batch = yield* screen(verified))
    verified = yield* verifyChanges(verified, batch, (options) => simulate(options, false), reject);

  /** The changes that pass with likely durations if these workloads may run as several pods. */
  function* assumeYes(workloads: readonly Workload[]): Generator<void, Found> {
    for (const workload of workloads) attempts.set(workload, newAttempts(workload, true));
    let assumed = verified;
    for (let batch = nextBatch(assumed); batch.length > 0; batch = nextBatch(assumed))
      assumed = yield* verifyChanges(assumed, batch, (options) => simulate(options, false, { ...bench, isThorough: false }), reject);
    for (const workload of workloads) attemptsOf(workload).options.length = 0;
    return assumed;
  }

  /** A question that leads to no patch gives way to the reason. Where room is short, a replica may help only along with the others. */
  function* dropFutileQuestions(): Generator<void, void> {
    const asked = new Map([...attempts].filter(([, { refusals }]) => refusals[0]?.isQuestion));
    const together = yield* assumeYes([...asked.keys()]);
    const lacksRoom = [...together.result.values()].flat().some(({ kind }) => kind === 'pods-pending');
    const helped = [...asked.keys()].filter((workload) => isPatched(together, workload));
    const triesEach = lacksRoom && helped.length > 1 && bench.isThorough;
    for (const workload of helped)
      if (!triesEach || isPatched(yield* assumeYes([workload]), workload)) attempts.set(workload, asked.get(workload)!);
  }
  yield* dropFutileQuestions();

  function remainingOf(same: readonly Problem[]): RemainingHarm {
    const { harm, workloads } = same[0]!;
    const named = subjectOf(inventory, harm);
    const subject = named && qualifiedName(named);
    const own = workloads.map((workload) => ({ workload, ...attemptsOf(workload) }));
    const reasons = own.flatMap(({ workload, refusals: [first] }) =>
      first === undefined ? [] : own.length === 1 ? first.reason : `for ${qualifiedName(workload)}, ${first.reason}`,
    );
    const reason = whyUnpatchable(harm) ?? (reasons.join('; ') || 'its own replicas and budget are not the cause');
    const [undeclared] = own.flatMap(({ workload, refusals: [first] }) => (first?.isQuestion ? declaredName(workload) : []));
    return { ...drainHarmOf(same), subject, reason, undeclared, isExamined: own.length > 0 && own.every(({ isExamined }) => isExamined) };
  }

  function resolvedIn(drain: Drain): string[] {
    const [before, after = before] = [bench.harmsOf(drain, bench.isThorough), verified.result.get(drain.name)];
    const left = new Set(after.map(topicOf));
    return [...compareHarms(before, after).removed.map(topicOf), ...before.map(topicOf).filter((topic) => !left.has(topic))];
  }

  return {
    changes: verified.changes.map(({ workload, change }) => ({ ...change, removes: byTopic(problemsFor(workload)).map(drainHarmOf) })),
    remaining: byTopic(problems.filter((problem) => !isGone(problem, verified.result))).map(remainingOf),
    edits: () => place(inventory, objects, verified.changes, 'together').edits,
    resolved: new Map(bench.drains.map((drain) => [drain.name, resolvedIn(drain)])),
  };
}
