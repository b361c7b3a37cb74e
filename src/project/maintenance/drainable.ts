/** Decides the drain of each node on its own, or of several nodes together. */
import { judgePair } from '../../check.js';
import { decide } from '../../decision/decide.js';
import { isManifestRule } from '../../gitops/relations/judge.js';
import { drainOf, nodeResultOf, quickResultOf, worstNodeFirst } from '../../maintenance/drains.js';
import { prepareDrain } from '../../maintenance/preparation/one-drain.js';
import type { Decision } from '../../model/decision.js';
import type { Drainable, NodeDetail, NodeResult } from '../../model/maintenance.js';
import type { Plan } from '../../model/plan.js';
import { runToCompletion } from '../../simulate/explore/work.js';
import { countPods } from '../workers/run-work.js';
import { assessorOf } from './assessor.js';
import { aboutCluster, type Cluster } from './cluster.js';

/** Every scenario and every rule cost time for each node and each pod of the cluster. The project's own limit on their product. */
const MAX_THOROUGH = 60_000;

export interface DrainRequest {
  /** The nodes of each drain. */
  readonly drains: readonly (readonly string[])[];
  /** These nodes are always checked thoroughly, and get their pods and fixes. */
  readonly detailed: readonly string[];
  /** An exit status follows from the answer, so not all nodes may be safe on the strength of the quick check alone. */
  readonly isDecisive: boolean;
}

/** Yields the number of drains that are done, after each. */
export function* assessDrains(cluster: Cluster, { drains, detailed, isDecisive }: DrainRequest): Generator<number, Drainable> {
  const { context, inventory } = cluster;
  const { today, seed } = context.options;
  const assessor = assessorOf(cluster);
  const rules = context.ruleset.rules.filter((rule) => !isManifestRule(rule));
  const details = new Map<string, NodeDetail>();
  const isDetailed = (nodes: readonly string[]): boolean => nodes.some((name) => detailed.includes(name));

  function assessPrepared(plan: Plan): Decision & Pick<NodeDetail, 'timeline'> {
    const { timeline, judged } = runToCompletion(judgePair({ plan, inventory }, rules, { today, seed, changes: false, pods: true }));
    return { timeline, ...decide(assessor.applyPolicy(timeline, judged.findings), timeline) };
  }

  function assessThoroughly(nodes: readonly string[]): NodeResult {
    const pair = { plan: drainOf(inventory, nodes), inventory };
    const { timeline, judged } = runToCompletion(judgePair(pair, rules, { today, seed, changes: isDetailed(nodes), pods: true }));
    const findings = assessor.applyPolicy(timeline, judged.findings);
    const result = nodeResultOf(inventory, nodes, timeline, findings);
    if (!isDetailed(nodes)) return result;
    const preparation = prepareDrain(inventory, nodes, result.harms, assessPrepared);
    details.set(result.name, { findings: findings.findings, timeline, preparation });
    return result;
  }

  const isAffordable = drains.length * countPods(inventory) <= MAX_THOROUGH;
  const isQuick = (nodes: readonly string[]): boolean => !isAffordable && nodes.length === 1 && !isDetailed(nodes);
  const results: NodeResult[] = [];
  for (const nodes of drains) yield results.push(isQuick(nodes) ? quickResultOf(assessor, nodes[0]!) : assessThoroughly(nodes));
  const quick = [...drains.keys()].filter((index) => isQuick(drains[index]!));
  while (isDecisive && quick.length > 0 && results.every(({ result }) => result === 'safe')) {
    const index = quick.shift()!;
    results[index] = assessThoroughly(drains[index]!);
    yield index + 1;
  }
  return { ...aboutCluster(cluster, drains.flat()), nodes: results.sort(worstNodeFirst), details, isThorough: quick.length === 0 };
}
