/** How far a maintenance is, from the nodes of the earlier snapshot and of the cluster. */
import { isSince } from '../kubernetes/versions.js';
import type { NodeStage } from '../model/maintenance.js';
import { MAINTENANCE_MARK, parseMaintenanceMark } from '../model/maintenance-mark.js';
import { recordOf, stringOf } from '../model/values.js';
import type { NodeState } from './node-state.js';
import { blocks, type Difference } from './recovery/difference.js';
import { CORDONED } from './recovery/nodes.js';
import type { ClusterState } from './state.js';
import type { Verdict } from './verdict.js';

/** What shows that a node is done. */
export interface Evidence {
  /** Only marks count, so that a crash or another person's cordon is not taken for the maintenance. */
  readonly isMarked: boolean;
  readonly reboots: boolean;
  readonly upgradesTo?: string | undefined;
}

const markOf = ({ metadata }: NodeState): string => stringOf(recordOf(metadata.annotations)[MAINTENANCE_MARK]);

function markedStage(before: NodeState, now: NodeState): NodeStage | undefined {
  const mark = parseMaintenanceMark(markOf(now));
  const isNew = markOf(now) !== markOf(before);
  if (mark?.stage === 'done') return isNew ? 'done' : undefined;
  if (mark?.stage === 'rebooting' && isNew && ![mark.detail, ''].includes(now.bootId)) return 'returned';
  return mark && 'interrupted';
}

function observedStage(before: NodeState, now: NodeState, { reboots, upgradesTo }: Evidence): NodeStage | undefined {
  const hasRebooted = now.uid !== before.uid || ![before.bootId, ''].includes(now.bootId);
  if ((!reboots || hasRebooted) && (upgradesTo === undefined || isSince(now.kubeletVersion, upgradesTo))) return 'done';
  return now.isCordoned && !before.isCordoned ? 'interrupted' : undefined;
}

function stageOf(before: NodeState, now: NodeState | undefined, evidence: Evidence): NodeStage {
  if (!now || now.isLeaving) return 'gone';
  const { isMarked, upgradesTo } = evidence;
  if (upgradesTo !== undefined && isSince(before.kubeletVersion, upgradesTo) && !before.isCordoned) return 'done';
  return (isMarked ? markedStage(before, now) : observedStage(before, now, evidence)) ?? 'pending';
}

/** The stage of each of these nodes of `before`. */
export const nodeStages = (before: ClusterState, now: ClusterState, names: readonly string[], evidence: Evidence): Map<string, NodeStage> =>
  new Map(names.map((name) => [name, stageOf(before.nodes.get(name)!, now.nodes.get(name), evidence)]));

/** Whether a script has emptied this worker and has not got as far as its reboot. Going on stops no pod that could run elsewhere. */
export function isLeftDrained({ nodes, pods }: ClusterState, name: string): boolean {
  const node = nodes.get(name)!;
  const hasPods = pods.some(({ node: on, owner }) => on === name && owner.kind !== 'DaemonSet' && owner.kind !== 'static Pod');
  return parseMaintenanceMark(markOf(node))?.stage === 'started' && node.isReady && node.isCordoned && !node.isServer && !hasPods;
}

const SHOWS_PENDING_PODS: ReadonlySet<Difference['check']> = new Set(['workload', 'endpoints', 'event', 'condition', 'addon']);

/** Whether the gate is closed, and only by faults that a pod may cause while it waits for its cordoned node. */
export function mayWaitForCordonedNode({ differences }: Verdict): boolean {
  const faults = differences.filter(blocks);
  return faults.length > 0 && faults.every(({ check }) => SHOWS_PENDING_PODS.has(check));
}

/** The cordon of an interrupted node is no fault, since that node goes next. */
export const withOwnCordons = (verdict: Verdict, stages: ReadonlyMap<string, NodeStage>): Verdict => ({
  ...verdict,
  differences: verdict.differences.map((difference) => {
    const { check, aspect, node = '' } = difference;
    return check === 'node' && aspect === CORDONED && stages.get(node) === 'interrupted'
      ? { ...difference, outcome: 'next-node' }
      : difference;
  }),
});
