/** The simulations that decide whether some nodes may be maintained together now. */
import { decide } from '../../engine/decision/decide.js';
import { compareHarms } from '../../advice/compare.js';
import { reachesThreshold } from '../../engine/policy/outcome.js';
import { thresholdsUnder } from '../../engine/policy/thresholds.js';
import { hasAftereffects, type PastRestart, restartsAsSteps } from '../gate/next-step.js';
import { entrancesOf } from '../../kubernetes/entrances.js';
import type { WaveCheck } from './choose-wave.js';
import { loadPlan, planText } from '../plans.js';
import { isClusterDns } from './precautions.js';
import { surgeObstacle } from '../../kubernetes/software/obstacles.js';
import { addDrainPrecautions } from './drain-precautions.js';
import { outcomeOf } from '../what-if.js';
import { buildWaveSteps } from './wave-steps.js';
import { isControlPlaneNode, findNode } from '../../model/inventory.js';
import type { Harm } from '../../model/decision.js';
import type { NodeStage } from '../../model/maintenance.js';
import { lazy } from '../../model/memoize.js';
import type { Plan } from '../../model/plan.js';
import type { NodeMaintenance, Precautions } from '../../model/work.js';
import { precautionsNamed } from '../../kubernetes/procedure/waves/precautions.js';
import type { WaveNodes } from '../../kubernetes/procedure/waves/steps.js';
import { mapSteps } from '../../advice/catalogue/recovery.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import type { Cluster } from '../cluster.js';
import { type Forecast, unforeseenInAny, unforeseenInLikely, unforeseenVolumes } from './forecast.js';
import type { WavesRequest } from './waves.js';
import { doubtAboutVolumes, volumesToConfirm } from '../../advice/unconfirmed-volumes.js';

export interface NextWaveRequest extends Omit<WavesRequest, 'nodes' | 'window'> {
  readonly stages: ReadonlyMap<string, NodeStage>;
  readonly isMarked: boolean;
  /** The pending nodes that have rebooted without a drain. */
  readonly crashed: readonly string[];
  /** With `--maintenance`: how far the work is on each node. The answer then has all steps of the wave. */
  readonly progress: WaveNodes | undefined;
  readonly forecast: Forecast | undefined;
  /** The restarts since the earlier snapshot, and the time of the observation. */
  readonly restarts: readonly PastRestart[];
  readonly time: number;
}

/** A wave with its precautions, and its likely result. */
interface SimulatedWave {
  readonly work: NodeMaintenance;
  readonly plan: Plan;
  readonly harms: readonly Harm[];
  readonly takes: number;
}

export interface WaveChecks {
  /** From the cheapest to the most expensive. */
  readonly checks: readonly WaveCheck<Harm>[];
  /** The harms found so far that only an earlier restart makes possible. */
  readonly fleeting: ReadonlySet<Harm>;
  readonly resultOf: (nodes: readonly string[]) => SimulatedWave;
}

/** Adds the precautions that the caller carries out: the script takes all, and another loop only the commands before its drain. */
function withPrecautions(
  assessor: ClusterWithPolicy,
  request: NextWaveRequest,
  agreed: Required<Precautions>,
  nodes: readonly string[],
): NodeMaintenance {
  const { inventory } = assessor;
  const { prepares, isMarked, progress } = request;
  const { stopsApiServer, leavesBalancers, leavesApiBalancers, leavesCloudBalancers, recoveries } = agreed;
  const given = {
    ...request.work,
    stopsApiServer,
    leavesBalancers,
    leavesApiBalancers,
    leavesCloudBalancers,
    recoveries,
    isSimultaneous: !progress,
  };
  const work: NodeMaintenance = prepares || isMarked ? addDrainPrecautions(assessor, given, nodes, prepares).work : given;
  const { remedies = [] } = work;
  const ofDns = agreed.remedies.filter(
    ({ workload }) =>
      isClusterDns(inventory, workload) &&
      workload.pods?.some(({ node }) => nodes.includes(node!)) &&
      !surgeObstacle(inventory, workload) &&
      !remedies.some((one) => one.workload === workload),
  );
  return { ...work, remedies: [...remedies, ...ofDns] };
}

const withGracefulReboots = (plan: Plan): Plan => ({
  ...plan,
  steps: mapSteps(plan.steps, (step) => (step.kind === 'action' && step.id.startsWith('reboot-') ? { mode: 'graceful', ...step } : step)),
});

export function waveChecksOf({ inventory, context }: Cluster, assessor: ClusterWithPolicy, request: NextWaveRequest): WaveChecks {
  const { forecast, restarts, time, progress, stages } = request;
  const { failOn } = context.options;
  const agreed = precautionsNamed(inventory, (progress && forecast?.precautions) ?? []);
  const past = restarts.flatMap((one) => {
    const node = findNode(inventory, one.node ?? '');
    const isServer = node !== undefined && isControlPlaneNode(inventory, node.name);
    const isGraceful = agreed.stopsApiServer && isServer && (stages.get(node.name) === 'done' || progress!.get(node.name)! > 0);
    return node?.ready !== false && hasAftereffects(one, time, inventory, isServer) ? { ...one, isGraceful } : [];
  });
  const isBinding = ({ result, kind }: Harm): boolean => failOn !== 'never' || (result !== 'unknown' && kind !== 'rule');

  /** The harms of all scenarios that the forecast does not name, and those of them that fail `lint`. */
  function unforeseen(plan: Plan, after: readonly PastRestart[]): Record<'all' | 'failing', Harm[]> {
    const { timeline, findings: report } = outcomeOf(assessor, plan, { scenarios: 'all', after: restartsAsSteps(after, time) });
    const failing = report.findings.filter((finding) => reachesThreshold(finding, [timeline], { thresholdsAt: thresholdsUnder(context) }));
    // Without a list of pods every doubt would count, so the doubts come from the likely scenario.
    const harmsOf = (findings: typeof report.findings): Harm[] =>
      unforeseenInAny(forecast, decide({ ...report, findings }, timeline).harms).filter(
        (harm) => harm.result !== 'unknown' && isBinding(harm),
      );
    return { all: harmsOf(report.findings), failing: harmsOf(failing) };
  }

  function simulate(nodes: readonly string[]): SimulatedWave & { readonly inAnyMode: () => ReturnType<typeof unforeseen> } {
    const work = withPrecautions(assessor, request, agreed, nodes);
    const planOf = (own: NodeMaintenance): Plan => loadPlan(inventory, planText('waves', buildWaveSteps(inventory, own, [nodes]))).plan;
    const written = planOf(work);
    const plan = progress
      ? written
      : withGracefulReboots(entrancesOf(inventory).length > 0 ? planOf({ ...work, leavesBalancers: true }) : written);
    const trial = outcomeOf(assessor, plan, { scenarios: 'likely' });
    return { work, plan, harms: trial.decide().harms, takes: trial.run.end, inAnyMode: lazy(() => unforeseen(written, [])) };
  }
  const [waves, fleeting] = [new Map<string, ReturnType<typeof simulate>>(), new Set<Harm>()];
  const waveOf = (nodes: readonly string[]): ReturnType<typeof simulate> => waves.getOrInsertComputed(nodes.join(), () => simulate(nodes));

  /** A loop of the user neither stops an API server first nor leaves a balancer. It is held only where that fails `lint`. */
  function inAllScenarios(nodes: readonly string[]): Harm[] {
    const { plan, inAnyMode } = waveOf(nodes);
    const { all, failing } = inAnyMode();
    return progress || all.length === 0 || failing.length > 0 ? all : unforeseen(plan, []).all;
  }
  function afterRestarts(nodes: readonly string[]): Harm[] {
    const { all } = unforeseen(waveOf(nodes).plan, past);
    for (const harm of all) fleeting.add(harm);
    return all;
  }
  function inLikelyScenario(nodes: readonly string[]): Harm[] {
    const { harms } = waveOf(nodes);
    const volumes = unforeseenVolumes(forecast, volumesToConfirm(inventory, nodes, harms));
    return [...unforeseenInLikely(forecast, harms).filter(isBinding), ...(volumes.length > 0 ? [doubtAboutVolumes(volumes)] : [])];
  }
  return {
    checks: [inLikelyScenario, inAllScenarios, ...(past.length > 0 ? [afterRestarts] : [])],
    fleeting,
    resultOf(nodes) {
      const { inAnyMode, ...wave } = waveOf(nodes);
      return { ...wave, harms: [...wave.harms, ...compareHarms(wave.harms, inAnyMode().all).added] };
    },
  };
}
