/** A rollout from poll to poll: its progress, how long each fault has lasted, and whether it is over. Times are in milliseconds. */
import { blocks, type Difference, keyOf } from '../recovery/difference.js';
import { NOT_SETTLING, type Settling, settleTimeLeft, settlingAfter } from '../settle.js';
import type { Verdict } from '../verdict.js';
import { isFinished, isInProgress, isNew, type NodeProgress } from './node-progress.js';

export interface WatchedNode extends NodeProgress {
  /** When it reached its stage. */
  readonly since: number;
  /** When it last reached a stage for the first time, or had fewer pods left than ever. */
  readonly progressed: number;
  readonly stages: readonly string[];
  readonly fewestPods: number;
}

export interface WatchedFault extends Pick<Difference, 'check' | 'object' | 'message'> {
  readonly key: string;
  readonly since: number;
  readonly isOverdue: boolean;
  /** It is the ordinary effect of a node's drain or reboot. It is not shown as worse, but it must end in time too. */
  readonly isExpected: boolean;
}

export interface Rollout {
  readonly verdict: Verdict;
  readonly nodes: readonly WatchedNode[];
  /** The oldest first. */
  readonly faults: readonly WatchedFault[];
  /** When the first node began, as far as that is known. */
  readonly began: number | undefined;
  readonly settling: Settling;
  readonly result: 'passed' | 'failed' | undefined;
  readonly ages: Ages;
  /** What the last successful poll could not compare. */
  readonly unseen: readonly string[];
}

interface Ages {
  /** When each fault was first seen, by its key. */
  readonly faults: ReadonlyMap<string, number>;
  /** When each object was first and last seen with a fault, by its subject. */
  readonly objects: ReadonlyMap<string, { readonly first: number; readonly last: number }>;
}

export interface Poll {
  readonly verdict: Verdict;
  /** Undefined if the cluster could not be read. */
  readonly nodes: readonly NodeProgress[] | undefined;
  readonly began: number;
  readonly ended: number;
}

export interface Limits {
  readonly wait: number;
  readonly settle: number;
  /** The time of the earlier snapshot. */
  readonly start: number;
}

function watchedNode(node: NodeProgress, earlier: WatchedNode | undefined, time: number): WatchedNode {
  const { stage, podsLeft = Number.POSITIVE_INFINITY } = node;
  const hasProgressed = !earlier || !earlier.stages.includes(stage) || podsLeft < earlier.fewestPods;
  return {
    ...node,
    since: earlier?.stage === stage ? earlier.since : earlier ? time : Math.min(time, node.returnedAt ?? time),
    progressed: hasProgressed ? time : earlier.progressed,
    stages: [...new Set([...(earlier?.stages ?? []), stage])],
    fewestPods: Math.min(podsLeft, earlier?.fewestPods ?? podsLeft),
  };
}

export const subjectOf = ({ check, object }: Pick<Difference, 'check' | 'object'>): string => `${check} ${object}`;

function faultsOf({ unreadable, differences }: Verdict): Difference[] {
  const faults = differences.filter(blocks);
  return unreadable === undefined
    ? faults
    : [{ check: 'read', object: 'the cluster', aspect: '', message: unreadable, outcome: 'blocks' }, ...faults];
}

/** While the cluster is unreadable, no fault is known to have ended. An object has recovered once it has had none for the settle time. */
function agesAfter(earlier: Ages | undefined, current: readonly Difference[], time: number, isUnreadable: boolean, settle: number): Ages {
  const faults = new Map(isUnreadable ? earlier?.faults : []);
  const objects = new Map([...(earlier?.objects ?? [])].filter(([, { last }]) => isUnreadable || time - last <= settle));
  for (const fault of current) {
    faults.set(keyOf(fault), earlier?.faults.get(keyOf(fault)) ?? time);
    objects.set(subjectOf(fault), { first: earlier?.objects.get(subjectOf(fault))?.first ?? time, last: time });
  }
  return { faults, objects };
}

export function rolloutAfter(earlier: Rollout | undefined, poll: Poll, { wait, settle, start }: Limits): Rollout {
  const time = poll.ended;
  const formerNodes = new Map(earlier?.nodes.map((node) => [node.name, node]));
  const nodes = poll.nodes?.map((node) => watchedNode(node, formerNodes.get(node.name), time)) ?? earlier?.nodes ?? [];
  // A node that was done and is down again has a fault.
  const active = new Map(
    nodes
      .filter((node) => isInProgress(node) && !node.stages.includes('done') && !node.stages.includes('joined'))
      .map((node) => [node.name, node]),
  );
  const lastProgress = nodes.reduce((latest, { progressed }) => Math.max(latest, progressed), 0);

  const current = faultsOf(poll.verdict);
  const ages = agesAfter(earlier?.ages, current, time, poll.nodes === undefined, settle);
  const faults = current.map((fault): WatchedFault => {
    const node = active.get(fault.node ?? '');
    // An object that has one fault after another is not recovering, unless each node of the rollout causes the next.
    const first = Math.min(ages.faults.get(keyOf(fault))!, Math.max(ages.objects.get(subjectOf(fault))!.first, lastProgress));
    const since = Math.max(first, node?.progressed ?? 0);
    const { check, object, message } = fault;
    return { check, object, message, key: keyOf(fault), since, isOverdue: time - since >= wait, isExpected: node !== undefined };
  });

  const unconfirmed = poll.nodes
    ? []
    : (earlier?.faults ?? []).filter(({ check }) => check !== 'read' && check !== 'user-check' && check !== 'alert');

  const isComplete = poll.nodes !== undefined && nodes.every((node) => isFinished(node) || node.stage === 'joined');
  const settling = { ...settlingAfter(earlier?.settling ?? NOT_SETTLING, poll.verdict, time), ...(!isComplete && { since: undefined }) };
  const left = settleTimeLeft(settling, settle, poll.began);
  const hasSettled = settling.since !== undefined && left === undefined;
  const isOverdue =
    faults.some((fault) => fault.isOverdue) || (isComplete && settling.since === time && time - lastProgress > wait + settle);
  const hasBegun = nodes.some((node) => node.stage !== 'waiting' && !isNew(node));
  return {
    verdict: { ...poll.verdict, ...(left && { settling: left }), settleRestarts: settling.restarts },
    nodes,
    faults: [...faults, ...unconfirmed].sort((a, b) => a.since - b.since),
    began: earlier?.began ?? (hasBegun ? (earlier?.nodes.length ? earlier.verdict.time : start) : undefined),
    settling,
    result: hasSettled ? 'passed' : isOverdue ? 'failed' : undefined,
    ages,
    unseen: poll.verdict.unseen ?? earlier?.unseen ?? [],
  };
}

/** The nodes that the rollout has to replace or restart. */
export const formerNodesOf = ({ nodes }: Rollout): WatchedNode[] => nodes.filter((node) => !isNew(node));

/** From the pace of the nodes that are done. Undefined until one is. */
export function timeLeft(rollout: Rollout): number | undefined {
  const nodes = formerNodesOf(rollout);
  const done = nodes.filter(isFinished);
  if (done.length === 0 || done.length === nodes.length || rollout.began === undefined) return undefined;
  const last = done.reduce((latest, { since }) => Math.max(latest, since), rollout.began);
  const pace = (last - rollout.began) / done.length;
  // The node in progress may be slower than the others, but those after it still take their time.
  const remaining = nodes.length - done.length;
  return Math.max(pace * remaining - (rollout.verdict.time - last), pace * (remaining - 0.5));
}
