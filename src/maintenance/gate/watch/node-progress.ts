/** Where each node stands in a rollout that something else runs. */
import { matchesLabelSelector, matchesSelectorString } from '../../../kubernetes/selector.js';
import { type LabelSelector } from '../../../model/cluster-object.js';
import { firstOf } from '../../../model/list.js';
import { isRecord, recordOf, stringOf } from '../../../model/values.js';
import { poolNameOf } from '../../../kubernetes/platforms/rollouts.js';
import type { NodeState } from '../node-state.js';
import { describeProof } from '../output/phrases.js';
import { isEvictable, type PodState } from '../pod-state.js';
import type { Comparison } from '../recovery/difference.js';
import type { ClusterState } from '../state.js';

export type Stage = 'waiting' | 'draining' | 'down' | 'cordoned' | 'done' | 'removed' | 'joining' | 'joined';

export interface NodeProgress {
  readonly name: string;
  readonly pool: string | undefined;
  readonly stage: Stage;
  /** Completes a sentence about the node. */
  readonly text: string;
  /** While it is draining: the pods that are still to be evicted. */
  readonly podsLeft?: number;
  /** When it came back, in milliseconds since the epoch, if that is known. */
  readonly returnedAt?: number | undefined;
}

export const isFinished = ({ stage }: NodeProgress): boolean => stage === 'done' || stage === 'removed';
export const isNew = ({ stage }: NodeProgress): boolean => stage === 'joining' || stage === 'joined';
export const isInProgress = ({ stage }: NodeProgress): boolean => ['draining', 'down', 'cordoned', 'joining'].includes(stage);

const VERSIONS = { kubeletVersion: 'kubelet', kernelVersion: 'kernel', containerRuntimeVersion: 'runtime', osImage: 'OS image' };

const newVersions = (node: NodeState, earlier: NodeState): string[] =>
  Object.entries(VERSIONS).flatMap(([field, name]) => {
    const [from, to] = [earlier, node].map(({ status }) => stringOf(recordOf(status.nodeInfo)[field]));
    return from && to && from !== to ? `${name} ${to}` : [];
  });

/** The budgets that allow none of these pods to be evicted. */
const exhaustedBudgets = (pods: readonly PodState[], { objects }: ClusterState): string[] =>
  objects('PodDisruptionBudget.policy')
    .filter(({ status, spec }) => status.disruptionsAllowed === 0 && isRecord(spec.selector))
    .filter(({ namespace, spec }) =>
      pods.some((pod) => pod.namespace === namespace && matchesLabelSelector(pod.labels, spec.selector as LabelSelector)),
    )
    .map(({ id }) => id);

function progressOf(earlier: NodeState, pods: readonly PodState[], { now, returned }: Comparison): Omit<NodeProgress, 'name' | 'pool'> {
  const node = now.nodes.get(earlier.name);
  if (!node) return { stage: 'removed', text: 'was removed' };
  if (!node.isReady) return { stage: 'down', text: 'is not Ready' };
  const proof = returned.get(node.name);
  const versions = newVersions(node, earlier);
  if (!node.isLeaving && (proof || versions.length > 0)) {
    const text = `${proof ? 'returned' : 'was upgraded'}${versions.length > 0 ? ` with ${versions.slice(0, 2).join(' and ')}` : ''}`;
    if (node.isCordoned && !earlier.isCordoned) return { stage: 'cordoned', text: `${text}, and is still cordoned` };
    return { stage: 'done', text: proof ? `${text}, ${describeProof(proof)}` : text, returnedAt: proof?.since };
  }
  if (!node.isCordoned && !node.isLeaving) return { stage: 'waiting', text: 'has not begun' };
  const budgets = exhaustedBudgets(pods, now);
  const text = pods.length === 0 ? 'is drained' : `is draining${budgets.length > 0 ? `, and waits for ${firstOf(budgets, 2)}` : ''}`;
  return { stage: 'draining', text, podsLeft: pods.length };
}

/** The selected nodes of both states. One that was not Ready before and still is not takes no part. */
export function nodeProgressOf(comparison: Comparison, selector: string | undefined): NodeProgress[] {
  const { before, now, returned } = comparison;
  const selected = ({ nodes }: ClusterState): NodeState[] =>
    [...nodes.values()].filter(({ labels }) => matchesSelectorString(labels, selector));
  const podsByNode = Map.groupBy([...now.pods, ...now.terminating].filter(isEvictable), ({ node }) => node);
  const former = selected(before)
    .filter(({ name, isReady }) => isReady || now.nodes.get(name)?.isReady !== false)
    .map((node) => ({ name: node.name, pool: poolNameOf(node), ...progressOf(node, podsByNode.get(node.name) ?? [], comparison) }));
  const added = selected(now)
    .filter(({ name, isLeaving }) => !before.nodes.has(name) && !isLeaving)
    .map((node): NodeProgress => {
      const proof = returned.get(node.name)!;
      const state = node.isReady
        ? ({ stage: 'joined', text: `joined, ${describeProof(proof)}` } as const)
        : ({ stage: 'joining', text: 'is joining' } as const);
      return { name: node.name, pool: poolNameOf(node), ...state, returnedAt: proof.since };
    });
  return [...former, ...added];
}
