import { type Counterfactual, type Impact } from '../../model/timeline.js';
import { type ImpactKind } from '../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { firstOf } from '../../model/list.js';
import { settingCommands } from '../../kubernetes/procedure/settings.js';
import type { MitigationContext } from '../catalogue/mitigation.js';
import { isOnlyPortReuse, type Longest, verdict } from './verdict.js';
import { adaptToPlanInProgress } from '../catalogue/in-progress.js';
import { type Proposal, proposalsFor } from '../catalogue/registry.js';
import type { Scenario } from '../../engine/simulate/engine/choices.js';
import { countDistinctRuns, type Exploration } from '../../engine/simulate/explore/explore.js';
import { type PairedRun, runnerForAffectedWorkloads, runnerForAllWorkloads } from './paired-runs.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import { type ImpactTotals, impactTotalsOf } from '../../engine/simulate/results/impact-totals.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { intervalWeight } from '../../engine/simulate/results/worst-case.js';
import { blockingBudgets, hasAddedBlocker, stopsEarlier } from './blocked-plans.js';
import { affordableRuns } from './run-limit.js';
import { lengthOf, representativeScenarios, runOutcomes } from '../../engine/simulate/results/representative-scenarios.js';
import { type Trial, verifyChanges } from '../verify.js';

/** This many mitigations are tried however long the plan is. */
const MIN_MITIGATIONS = 2;

/**
 * Simulates each proposed mitigation, and compares it with the written plan in the same scenarios, so that none seems to help only because
 * less was tried. These are the likely scenario, those in which the predicted outages occur and are worst, and the extremes of all
 * durations. For a long plan, it drops the later mitigations rather than the worst scenarios.
 */
export function* evaluateMitigations(situation: MitigationContext, base: Exploration): SimulationTask<Evaluation> {
  if (!situation.impacts.some((impact) => !impact.covered)) return { tried: [], of: 0, written: {} };
  const { inventory, plan } = situation;
  const most = affordableRuns(situation);
  const all = proposalsFor(situation).flatMap((proposal, index): Numbered[] => {
    const change = adaptToPlanInProgress(situation, proposal);
    const commands = proposal.inventory.loadBalancers === inventory.loadBalancers ? [] : settingCommands(inventory, proposal.inventory);
    return change ? [{ ...change, role: proposal.role, proposal: { index }, ...(commands.length > 0 && { commands }) }] : [];
  });
  const seen = runOutcomes(base);
  const least = representativeScenarios(seen, situation.impacts);
  const changes = all.slice(0, Math.max(MIN_MITIGATIONS, Math.floor(most / least.length)));
  const scenarios = [...new Set([...least, ...(base.screened === undefined ? worstScenarios(base) : [])])].slice(
    0,
    Math.max(least.length, Math.floor(most / Math.max(1, changes.length))),
  );
  const shared = countDistinctRuns(base.runs.filter(({ scenario }) => scenarios.includes(scenario)));
  const explored = countDistinctRuns(base.runs);
  const compared = shared === explored ? undefined : { runs: shared, of: explored };
  const known = new Map(base.runs.map((run) => [run.scenario, run]));
  const missing = scenarios.filter((scenario) => !known.has(scenario));
  const simulated = yield missing.map((scenario) => ({ inventory, plan, scenario }));
  for (const run of simulated) known.set(run.scenario, run);
  const full = new Map(scenarios.map((scenario) => [scenario, known.get(scenario)!]));
  const before = impactTotalsOf([...full.values()]);
  const written = longestOf([...seen.map(({ totals }) => totals), before], situation.impacts);
  const simulate = base.screened === undefined ? runnerForAllWorkloads(full) : yield* runnerForAffectedWorkloads(situation, full);
  const likely = scenarios[0]!;

  function* evaluate(some: readonly Numbered[]): SimulationTask<Counterfactual[]> {
    const first = yield* simulate(some.map((change) => ({ change, scenario: likely })));
    const others = first.map(({ run }) => scenarios.slice(1).filter((scenario) => differs(scenario, run)));
    const rest = yield* simulate(some.flatMap((change, index) => others[index]!.map((scenario) => ({ change, scenario }))));
    let at = 0;
    return some.map((change, index) => {
      const pairs = [first[index]!, ...rest.slice(at, (at += others[index]!.length))];
      const byScenario = new Map([likely, ...others[index]!].map((scenario, n): [Scenario, PairedRun] => [scenario, pairs[n]!]));
      const asWritten = (scenario: Scenario): Run => (byScenario.get(scenario) ?? pairs[0]!).written.get(scenario)!;
      /** When the changed plan ends with all workloads. */
      const endIn = (scenario: Scenario): number => byScenario.get(scenario)!.run.end + full.get(scenario)!.end - asWritten(scenario).end;
      const runs = [...byScenario].map(([scenario, { run }]) => ({ scenario, stuck: run.stuck }));
      const changedRuns = pairs.map(({ run }) => run);
      const blocking = blockingBudgets(changedRuns, change.inventory);
      const stalls =
        hasAddedBlocker(blocking, inventory) || [...byScenario].some(([scenario, { run }]) => stopsEarlier(run, asWritten(scenario)));
      const latest = Math.max(...runs.map(({ scenario, stuck }) => (stuck ? Number.POSITIVE_INFINITY : endIn(scenario))));
      const former = pairs.every((pair) => pair.written === full) ? before : impactTotalsOf(scenarios.map(asWritten));
      const after = impactTotalsOf(changedRuns);
      return verdict(change, situation, {
        before: former,
        after,
        written,
        likely: { before: asWritten(likely), after: pairs[0]!.run },
        adds: endIn(likely) - base.likely.end,
        end: runs[0]!.stuck ? Number.POSITIVE_INFINITY : endIn(likely),
        latest,
        stalls,
        blocking,
        compared,
      });
    });
  }
  const tried = yield* evaluate(changes);
  for (const [index, change] of changes.entries()) {
    const members = tried[index]!.helps && !tried[index]!.worsens ? undefined : change.members;
    if (!members || members.names.length * scenarios.length > most) continue;
    tried[index] = (yield* retryWithSubset(change, members, tried[index]!, evaluate)) ?? tried[index]!;
  }
  return { tried, of: all.length, written };
}

/** If a mitigation for several workloads does not help, retries it without those for which it does harm, and names them. */
function* retryWithSubset(
  { role, proposal }: Numbered,
  { names, only: narrowed }: NonNullable<Proposal['members']>,
  whole: Counterfactual,
  evaluate: (some: readonly Numbered[]) => SimulationTask<Counterfactual[]>,
): SimulationTask<Counterfactual | undefined> {
  const only = (members: readonly number[]): Numbered => ({ ...narrowed(members), role, proposal: { ...proposal, members } });
  function* simulate(members: readonly number[]): SimulationTask<Trial<number, Counterfactual>> {
    const result = members.length === names.length ? whole : (yield* evaluate([only(members)]))[0]!;
    return { result, added: result.stalls ? 'the plan would be blocked indefinitely' : result.worsens && 'it causes an outage there' };
  }
  const excluded = new Map<string, string>();
  const { changes, result } = yield* verifyChanges({ changes: [], result: whole }, [...names.keys()], simulate, (member, why) =>
    excluded.set(names[member]!, why),
  );
  if (changes.length === 0 || excluded.size === 0 || !result.helps) return undefined;
  const besides = `not for ${firstOf([...excluded.keys()], MAX_NAMES)}: ${[...new Set(excluded.values())].join(', or ')}`;
  return { ...result, cost: [result.cost ?? [], besides].flat().join('; ') };
}

const MAX_NAMES = 3;

type Numbered = Proposal & Required<Pick<Counterfactual, 'proposal'>> & Pick<Counterfactual, 'commands'>;

/** The mitigations that were tried, how many were proposed, and the outages of the written plan. */
interface Evaluation {
  readonly tried: readonly Counterfactual[];
  readonly of: number;
  readonly written: Longest;
}

/** The longest outage in any of the runs, for each predicted kind. */
function longestOf(seen: readonly ImpactTotals[], impacts: readonly Impact[]): Longest {
  const kinds = new Set(impacts.flatMap(({ kind, covered }) => (covered ? [] : [kind])));
  return Object.fromEntries(
    [...kinds].map((kind) => {
      const onlyPortReuse = isOnlyPortReuse(kind, impacts);
      const most = Math.max(...seen.map((totals) => lengthOf(totals.longest(kind, onlyPortReuse))));
      return [kind, most === Number.POSITIVE_INFINITY ? null : most];
    }),
  );
}

/** Whether a scenario changes any choice that the likely run made. */
function differs({ picks, bias }: Scenario, likely: Run): boolean {
  return likely.asked.some(({ key, kind, likely: own }) =>
    picks.has(key) ? picks.get(key) !== own : bias !== 'likely' && kind === 'timing',
  );
}

/** The likely scenario, the worst overall with minimum and maximum durations, and the worst for each outage kind. */
function worstScenarios({ runs }: Exploration): Scenario[] {
  const chosen = new Set<Scenario>([runs[0]!.scenario]);
  const weights = runs.map((run) => {
    const sums = new Map<ImpactKind | undefined, number>();
    for (const interval of run.intervals)
      for (const kind of [undefined, interval.kind]) sums.set(kind, (sums.get(kind) ?? 0) + intervalWeight(interval));
    return { scenario: run.scenario, sums };
  });
  for (const kind of [undefined, ...IMPACT_KINDS]) {
    const worst = weights.reduce((most, run) => ((run.sums.get(kind) ?? 0) > (most.sums.get(kind) ?? 0) ? run : most));
    chosen.add(worst.scenario);
    if (kind === undefined) chosen.add({ ...worst.scenario, bias: 'most' }).add({ ...worst.scenario, bias: 'least' });
  }
  return [...chosen];
}
