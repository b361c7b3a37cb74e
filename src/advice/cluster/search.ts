/** Finds the changes that remove the harms of some drains. All workloads are tried together, and only those that fail are tried again. */
import { topicOf } from '../../decision/decide.js';
import { subjectOf } from '../../decision/subjects.js';
import { compareHarms } from '../compare.js';
import { counts, type Harm } from '../../model/decision.js';
import { groupBy, uniqueBy } from '../../model/collections.js';
import type { Workload } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import { cached } from '../../model/memoize.js';
import type { DrainHarm, Patches, RemainingHarm } from '../../model/patches.js';
import { qualifiedName } from '../../model/resource.js';
import { idOf } from '../catalogue/patches/objects.js';
import { type Option, optionsFor } from '../catalogue/patches/options.js';
import { roomIn } from './placement.js';
import { isRefusal, type Refusal } from '../catalogue/patches/step.js';
import { type Bench, type Drain, type Trial, tryOptions } from './trial.js';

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
  readonly reasons: string[];
  readonly isExamined: boolean;
}

/** After this many searches for the change that harms another workload, the later changes are given up with it. The project's own limit. */
const MAX_BISECTIONS = 8;

const podsOn = ({ pods = [] }: Workload, { nodes }: Drain): number => pods.filter(({ node = '' }) => nodes.includes(node)).length;

/** Why no patch can remove a harm of this kind. */
function whyUnpatchable({ result, kind, heldBy }: Harm): string | undefined {
  if (result === 'unknown') return 'the input or the simulation is incomplete';
  if (kind === 'protected-pod') return 'only its owner can allow the disruption';
  if (result === 'data loss') return 'replicas and budgets do not keep the data or the progress of a pod';
  return kind === 'rule' || kind === 'drain-failed' || heldBy !== undefined ? 'replicas and budgets are not the cause' : undefined;
}

function problemsOf({ inventory, drains, harmsOf }: Bench): Problem[] {
  return drains.flatMap((drain) =>
    harmsOf(drain)
      .filter(counts)
      .map((harm) => {
        const harmed = whyUnpatchable(harm) === undefined ? subjectOf(inventory, harm)?.workloads : undefined;
        return { drain, harm, workloads: harmed?.filter((one) => one.kind !== 'DaemonSet' && podsOn(one, drain) > 0) ?? [] };
      }),
  );
}

const isGone = ({ drain, harm }: Problem, { after }: Trial): boolean =>
  after.has(drain.name) && compareHarms([harm], after.get(drain.name)!).removed.length > 0;

const idsOf = ({ change }: Option): string[] => [change.target, ...change.patches].map(idOf);

const byTopic = (problems: readonly Problem[]): Problem[][] => [...groupBy(problems, ({ harm }) => topicOf(harm)).values()];

const drainHarmOf = (same: readonly Problem[]): DrainHarm => ({ harm: same[0]!.harm, drains: same.map(({ drain }) => drain.name) });

/** Yields after each drain that it decides. The workloads in `noted` get a probe and a preStop sleep even without a harm. */
export function* searchPatches(bench: Bench, noted: readonly Workload[]): Generator<void, Patches> {
  const { inventory, objects } = bench;
  const surroundings = { inventory, objects, room: roomIn(inventory) };
  const problems = problemsOf(bench);
  const byWorkload = groupBy(
    problems.flatMap((problem) => problem.workloads.map((workload) => ({ workload, problem }))),
    ({ workload }) => workload,
  );
  const problemsFor = (workload: Workload): Problem[] => byWorkload.get(workload)?.map(({ problem }) => problem) ?? [];
  const attempts = new Map<Workload, Attempts>();
  const accepted: Option[] = [];
  let verified: Trial = { after: new Map(), added: [], unplaced: [] };
  let bisections = 0;

  const attemptsOf = (workload: Workload): Attempts =>
    cached(attempts, workload, () => {
      const own = problemsFor(workload);
      const need = { isHarmed: own.length > 0, isCrowded: own.some(({ drain }) => podsOn(workload, drain) > 1) };
      const { options, isExamined } = optionsFor(surroundings, workload, need);
      return { options: [...options], reasons: [], isExamined };
    });

  function nextOption(workload: Workload): Option | undefined {
    const { options, reasons } = attemptsOf(workload);
    while (options[0] && isRefusal(options[0])) reasons.push((options.shift() as Refusal).reason);
    return options[0] as Option | undefined;
  }

  /** For each open harm, the next option of one of its workloads. No two options patch one object. */
  function nextBatch(): Option[] {
    const batch = new Map<Workload, Option>();
    const patchedIds = new Set(accepted.flatMap(idsOf));
    const open = [
      ...problems.filter((problem) => !isGone(problem, verified)).map(({ workloads }) => workloads),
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
    const { options, reasons } = attemptsOf(workload);
    options.shift();
    reasons.push(`if you ${list(change.summary)}, ${[outcome, ...omissions].join('; ')}`);
  }

  const describeAdded = ({ drain, harm }: Trial['added'][number]): string => `the drain of ${drain.name} gets worse: ${harm.message}`;

  /** What goes wrong for the option's own workload. */
  function failureOf(option: Option, trial: Trial): string | undefined {
    if (trial.unplaced.length > 0) return trial.unplaced.includes(option) ? 'no node can take the new replica' : undefined;
    const added = trial.added.find(({ harm }) => subjectOf(inventory, harm)?.workloads.includes(option.workload));
    if (added) return describeAdded(added);
    return problemsFor(option.workload).every((problem) => isGone(problem, trial)) ? undefined : 'the harm remains';
  }

  /** The index of the option with which a harm is first added, and that harm. */
  function* firstHarmful(batch: readonly Option[], all: Trial): Generator<void, [number, Trial['added'][number]]> {
    const drains = uniqueBy(all.added, ({ drain }) => drain.name).map(({ drain }) => drain);
    let [harmless, harmful, first] = [0, batch.length, all.added[0]!];
    while (harmful - harmless > 1) {
      const middle = (harmless + harmful) >> 1;
      const [added] = (yield* tryOptions(bench, [...accepted, ...batch.slice(0, middle)], verified, drains)).added;
      if (added) [harmful, first] = [middle, added];
      else harmless = middle;
    }
    return [harmless, first];
  }

  for (let batch = nextBatch(); batch.length > 0; batch = nextBatch()) {
    const trial = yield* tryOptions(bench, [...accepted, ...batch], verified);
    const failures = batch.flatMap((option) => [failureOf(option, trial) ?? []].flat().map((outcome) => ({ option, outcome })));
    for (const { option, outcome } of failures) reject(option, outcome);
    if (failures.length > 0) continue;
    if (trial.added.length === 0) {
      accepted.push(...batch);
      verified = trial;
      continue;
    }
    const [index, added] = yield* firstHarmful(batch, trial);
    reject(batch[index]!, describeAdded(added));
    if (++bisections >= MAX_BISECTIONS)
      for (const option of batch.slice(index + 1)) reject(option, 'the cluster may be too full: apply the other changes, and ask again');
  }

  function remainingOf(same: readonly Problem[]): RemainingHarm {
    const { harm, workloads } = same[0]!;
    const named = subjectOf(inventory, harm);
    const subject = named && qualifiedName(named);
    const own = workloads.map((workload) => ({ workload, ...attemptsOf(workload) }));
    const reasons = own.flatMap(({ workload, reasons: [first] }) =>
      first === undefined ? [] : own.length === 1 ? first : `for ${qualifiedName(workload)}, ${first}`,
    );
    const reason = whyUnpatchable(harm) ?? (reasons.join('; ') || 'its own replicas and budget are not the cause');
    return { ...drainHarmOf(same), subject, reason, isExamined: own.length > 0 && own.every(({ isExamined }) => isExamined) };
  }

  function resolvedIn(drain: Drain): string[] {
    const [before, after = before] = [bench.harmsOf(drain), verified.after.get(drain.name)];
    const left = new Set(after.map(topicOf));
    return [...compareHarms(before, after).removed.map(topicOf), ...before.map(topicOf).filter((topic) => !left.has(topic))];
  }

  return {
    changes: accepted.map(({ workload, change }) => ({ ...change, removes: byTopic(problemsFor(workload)).map(drainHarmOf) })),
    remaining: byTopic(problems.filter((problem) => !isGone(problem, verified))).map(remainingOf),
    resolved: new Map(bench.drains.map((drain) => [drain.name, resolvedIn(drain)])),
  };
}
