/** The drain of a node as `review` lists it: with its pods, and with each harm under the name of its workload. */
import { topicOf } from '../../engine/decision/decide.js';
import { subjectOf } from '../../engine/decision/subjects.js';
import { groupBy } from '../../model/collections.js';
import { counts, type Harm, rankOf, worstResult } from '../../model/decision.js';
import { declaredName } from '../../model/declaration.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { NodeRow, Obstacle } from '../../model/staging.js';
import { outageName } from '../../model/toleration.js';
import type { Prepared } from '../../model/work.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { outcomeOfDrain, summarizeDrain } from '../drains.js';
import { prepareDrain } from '../preparation/one-drain.js';
import { harmsByWorkload } from '../what-if.js';

export const obstaclesOf = (inventory: Inventory, harms: readonly Harm[], nodes: readonly string[]): Obstacle[] =>
  harms.filter(counts).map((harm) => {
    const subject = harm.target === harm.rule ? undefined : subjectOf(inventory, harm);
    const named = subject?.workloads.length === 1 ? subject.workloads[0] : subject;
    return { workload: named ? declaredName(named) : (harm.rule ?? outageName(harm)), topic: topicOf(harm), harm, nodes };
  });

const podsByNode = memoize(({ workloads }: Inventory) =>
  groupBy(
    workloads.flatMap(({ namespace = 'default', pods = [] }) => pods.map(({ node, name }) => ({ node, namespace, name }))),
    ({ node }) => node,
  ),
);

/** A harm that the steps before the drain avoid becomes a note. */
export function nodeRow(cluster: ClusterWithPolicy, nodes: readonly string[], isThorough: boolean, prepares: Prepared): NodeRow {
  const { inventory } = cluster;
  const outcome = outcomeOfDrain(cluster, nodes, isThorough);
  const avoided = new Set(prepares ? prepareDrain(cluster, nodes, outcome, isThorough, prepares).avoided.map(topicOf) : []);
  const harms = harmsByWorkload(outcome).map(
    (harm): Harm => (avoided.has(topicOf(harm)) ? { ...harm, result: 'safe', message: `without the staged step, ${harm.message}` } : harm),
  );
  return {
    ...summarizeDrain(inventory, nodes, outcome),
    ...(avoided.size > 0 && { harms: harms.toSorted((a, b) => rankOf(a) - rankOf(b)), result: worstResult(harms) }),
    obstacles: obstaclesOf(inventory, harms, nodes),
    podNames: nodes.flatMap((node) => podsByNode(inventory).get(node) ?? []).map(declaredName),
  };
}
