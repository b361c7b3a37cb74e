/** Decides which nodes may go now, on a cluster that has passed the gate's comparison. */
import { describeIntolerable, tolerateOptions } from '../../decision/advice.js';
import { decide } from '../../decision/decide.js';
import { hasAftereffects, judgeNextStep, type PastRestart } from '../../gate/next-step.js';
import { isManifestRule } from '../../judge/manifests/judge.js';
import { chooseWave, type WaveCheck } from '../../maintenance/next-wave.js';
import { excludeIfOutOfService } from '../../maintenance/order.js';
import { findManagedPools } from '../../maintenance/pool-rollouts.js';
import { type PreparedWave, prepareWave } from '../../maintenance/preparation/one-wave.js';
import { hasRemedy } from '../../maintenance/preparation/remedies.js';
import { limitsUnderPolicy, runTrial } from '../../maintenance/trials.js';
import { upgradeOrder } from '../../maintenance/upgrade-order.js';
import { isControlPlaneNode } from '../../maintenance/wave-steps.js';
import { compareNames } from '../../model/compare-text.js';
import type { Decision, Harm } from '../../model/decision.js';
import { findNode } from '../../model/inventory.js';
import type { LeftOut, NextWave, NodeStage } from '../../model/maintenance.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { cached } from '../../model/memoize.js';
import { coverageOf } from '../../runbooks/plan/unrecognized.js';
import { runToCompletion } from '../../simulate/explore/work.js';
import { membersByNode } from '../../simulate/plan/disruption-limits.js';
import { CommandError } from '../errors.js';
import { assessorOf } from './assessor.js';
import { aboutCluster, type Cluster } from './cluster.js';
import { type Forecast, unforeseenInAny, unforeseenInLikely } from './forecast.js';
import type { WavesRequest } from './waves.js';

export interface NextWaveRequest extends Omit<WavesRequest, 'nodes' | 'window'> {
  readonly stages: ReadonlyMap<string, NodeStage>;
  readonly isMarked: boolean;
  readonly forecast: Forecast | undefined;
  /** The restarts since the earlier snapshot, and the time of the observation. */
  readonly restarts: readonly PastRestart[];
  readonly time: number;
}

export const nodesAt = (stages: ReadonlyMap<string, NodeStage>, ...wanted: readonly NodeStage[]): string[] =>
  [...stages].flatMap(([name, stage]) => (wanted.includes(stage) ? name : [])).sort(compareNames);

export const NO_WAVE = { nodes: [], commands: [], harms: [], refused: [], notChecked: [] } as const;

/** The simulations of a wave, from the cheapest to the dearest. `fleeting` are the harms that only an earlier restart makes possible. */
function judgesOf(cluster: Cluster, { work, prepares, isMarked, forecast, restarts, time }: NextWaveRequest) {
  const { inventory, context } = cluster;
  const { today, seed, failOn } = context.options;
  const assessor = assessorOf(cluster);
  const rules = context.ruleset.rules.filter((rule) => !isManifestRule(rule));
  const past = restarts.filter((one) => {
    const node = findNode(inventory, one.node ?? '');
    return node?.ready !== false && hasAftereffects(one, time, inventory, node !== undefined && isControlPlaneNode(inventory, node.name));
  });
  const [waves, decisions, fleeting] = [new Map<string, PreparedWave>(), new Map<string, Decision>(), new Set<Harm>()];
  const prepared = (nodes: readonly string[]): PreparedWave =>
    cached(waves, nodes.join(), () => prepareWave(assessor, work, nodes, prepares || isMarked, prepares));
  const likely = (nodes: readonly string[]): Decision =>
    cached(decisions, nodes.join(), () => runTrial(assessor, prepared(nodes).generated.plan).decide());
  const isBinding = ({ result, kind }: Harm): boolean => failOn !== 'never' || (result !== 'unknown' && kind !== 'rule');

  function inAllScenarios(nodes: readonly string[], after: readonly PastRestart[]): Harm[] {
    const pair = { plan: prepared(nodes).generated.plan, inventory };
    const { timeline, judged } = runToCompletion(judgeNextStep(pair, after, time, rules, { today, seed, changes: false }));
    // Without a list of pods every doubt would count, so the doubts come from the likely scenario.
    const harms = decide(assessor.applyPolicy(timeline, judged.findings), timeline).harms.filter(({ result }) => result !== 'unknown');
    return unforeseenInAny(forecast, harms).filter(isBinding);
  }
  function afterRestarts(nodes: readonly string[]): Harm[] {
    const harms = inAllScenarios(nodes, past);
    for (const harm of harms) fleeting.add(harm);
    return harms;
  }
  const checks: WaveCheck[] = [
    (nodes) => unforeseenInLikely(forecast, likely(nodes).harms).filter(isBinding),
    (nodes) => inAllScenarios(nodes, []),
    ...(past.length > 0 ? [afterRestarts] : []),
  ];
  return { assessor, prepared, likely, checks, fleeting };
}

function refusal({ inventory }: Cluster, node: string, harms: readonly Harm[], prepares: boolean, isFleeting: boolean): LeftOut {
  const options = tolerateOptions(harms);
  const remedies = [
    ...(!prepares && harms.some((harm) => hasRemedy(inventory, harm)) ? ['--prepare may avoid that.'] : []),
    describeIntolerable(harms) !== undefined || options.length === 0
      ? `See premortem waves ${node} --live.`
      : `To accept it, add ${options.join(' ')}`,
  ];
  const reason = harms.map(({ message }) => message).join('; ');
  return { node, reason, remedy: isFleeting ? 'An earlier restart causes this, so waiting may help.' : remedies.join(' ') };
}

/** Throws a CommandError for the nodes of a managed pool, and for a forecast of another cluster. */
export function decideNextWave(cluster: Cluster, request: NextWaveRequest): NextWave {
  const { inventory } = cluster;
  const { stages, work, forecast } = request;
  if (forecast && forecast.cluster !== inventory.name)
    throw new CommandError(`${forecast.file} is a forecast for ${forecast.cluster}, and this cluster is ${inventory.name}`);
  const [interrupted, pending] = [nodesAt(stages, 'interrupted'), nodesAt(stages, 'pending')];
  const [pool] = request.isInPlace ? [] : findManagedPools(inventory, [...interrupted, ...pending]);
  if (pool)
    throw new CommandError(`the provider replaces the nodes of the pool ${pool.name} itself`, 'add --in-place, or use gate --watch');
  const refused = pending.flatMap((name) => excludeIfOutOfService(inventory, name));
  // No other node is begun while one is interrupted.
  const open = interrupted.length > 0 ? interrupted : pending.filter((name) => !refused.some(({ node }) => node === name));
  const { assessor, prepared, likely, checks, fleeting } = judgesOf(cluster, request);

  const upgradesFirst = work.upgradesTo === undefined ? undefined : upgradeOrder(assessor, work, work.upgradesTo, open).controlPlane;
  if (upgradesFirst && !(platformOf(inventory)?.bundlesKubelet && upgradesFirst.nodes.length > 0)) {
    const why = { reason: `the control plane does not run ${upgradesFirst.to} yet`, remedy: 'Upgrade the control plane first.' };
    return { ...NO_WAVE, status: 'failed', isFinal: true, refused: open.map((node) => ({ node, ...why })) };
  }
  const members = membersByNode(limitsUnderPolicy(assessor));
  const [servers, workers] = [true, false].map((is) => open.filter((name) => isControlPlaneNode(inventory, name) === is));
  // The first node goes alone and should run pods, so that a bad patch shows early. The order of a forecast has precedence.
  const isFirst = interrupted.length === 0 && nodesAt(stages, 'done').length === 0;
  const positions = new Map([...(forecast?.takes.keys() ?? [])].map((name, index) => [name, index]));
  const positionOf = (name: string): number => positions.get(name) ?? positions.size + Number(!members.has(name));
  const ofWorkers = {
    candidates: workers!.toSorted((a, b) => positionOf(a) - positionOf(b)),
    maxWave: isFirst ? 1 : (request.maxWave ?? workers!.length),
  };
  const ofServers = { candidates: servers!, maxWave: 1 };
  let isWaiting = false;
  for (const group of upgradesFirst ? [ofServers] : [ofWorkers, ofServers]) {
    const { nodes, refused: own } = chooseWave({ ...group, members, checks });
    for (const [node, harms] of own) {
      const isFleeting = harms.every((harm) => fleeting.has(harm));
      isWaiting ||= isFleeting;
      refused.push(refusal(cluster, node, harms, request.prepares, isFleeting));
    }
    if (nodes.length > 0) {
      const { generated, commands } = prepared(nodes);
      const unsimulated = coverageOf(generated.plan, []).unrecognized.length > 0 ? ['the work has a command that is not simulated'] : [];
      const notChecked = [...unsimulated, ...aboutCluster(cluster, nodes).notChecked];
      return { status: 'go', nodes, commands, harms: likely(nodes).harms, refused, notChecked };
    }
    if (isWaiting) break;
  }
  return { ...NO_WAVE, status: isWaiting ? 'not yet' : 'failed', isFinal: open.length === 0, refused };
}
