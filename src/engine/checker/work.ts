/**
 * Finds the work among the steps that are not known to be work. The author shows where it is: between a drain and its uncordon, or ahead of
 * a wait for the return of its node.
 */
import { append } from '../../model/collections.js';
import { type CheckPart, cordons, type NodeEffect, type Part, type StepPart } from '../../model/procedure.js';
import { cordonedRefs, finishedIn, keyOfNodes, keysOfNodes, type Nodes, targetsIn, withNode } from './nodes.js';
import { type Event, followPaths } from './paths.js';

const KNOWN_WORK: ReadonlySet<NodeEffect> = new Set([
  'reboot',
  'shutdown',
  'stop-service',
  'restart-kubelet',
  'restart-runtime',
  'restart-service',
]);
const CHANGES: ReadonlySet<NodeEffect> = new Set(['change', 'install-kubelet', 'install-release']);

export const isKnownWork = ({ effect }: StepPart): boolean => KNOWN_WORK.has(effect);

/** How likely a step is the work for which its node is drained. */
const RANKS = { none: 0, local: 1, change: 2, onNode: 3, disruptive: 4, known: 5 } as const;

function rankOf(step: StepPart): number {
  if (isKnownWork(step)) return RANKS.known;
  if (CHANGES.has(step.effect)) return RANKS.change;
  if (step.effect === 'unread') return RANKS.local;
  if (step.effect !== 'unknown') return RANKS.none;
  if (step.looksDisruptive) return RANKS.disruptive;
  return step.node === undefined ? RANKS.local : RANKS.onNode;
}

interface Search {
  readonly cordon?: StepPart | undefined;
  readonly isDrained?: true | undefined;
  /** The likeliest work since the node was cordoned or uncordoned. */
  readonly likeliest?: StepPart | undefined;
  /** The likeliest work before it was cordoned. */
  readonly earlier?: StepPart | undefined;
  /** It was drained and uncordoned with nothing between. */
  readonly wasIdle?: true | undefined;
  readonly hasPaused?: true | undefined;
}

const isLikelier = (step: StepPart, other: StepPart | undefined): boolean =>
  rankOf(step) > (other ? rankOf(other) : RANKS.none) || rankOf(step) >= RANKS.disruptive;

/** The failure of anything else leads to its handler, and not to the work. */
const mayBeQuestion = (part: StepPart | CheckPart): boolean => (part.kind === 'step' ? part.effect : part.observes) === 'unknown';

export function workIn(parts: readonly Part[], sampledBy = keysOfNodes): ReadonlySet<StepPart> {
  const targetsOf = targetsIn(parts);
  const named = cordonedRefs(parts);
  const isFinished = finishedIn(parts);
  const work = new Set<StepPart>();
  const candidates = new Map<StepPart, StepPart[]>();

  /** Outside a drain, only an unknown command that gets the node can be the work. */
  function noteUndrained(step: StepPart | undefined, least: number): void {
    if (step?.effect === 'unknown' && step.node !== undefined && rankOf(step) >= least) work.add(step);
  }

  function afterStep(node: Search, step: StepPart): Search {
    if (cordons(step)) {
      const cordoned = node.cordon ? node : { cordon: step, earlier: node.likeliest };
      return step.effect === 'drain' && !node.isDrained ? { ...cordoned, isDrained: true, likeliest: undefined } : cordoned;
    }
    if (step.effect === 'retire') return {};
    if (step.effect === 'uncordon') {
      if (node.likeliest) return node.cordon ? { likeliest: node.likeliest } : node;
      noteUndrained(node.earlier, RANKS.disruptive);
      return node.cordon ? { wasIdle: true } : node;
    }
    if (!isLikelier(step, node.likeliest)) return node;
    // After a cordon alone, an unknown command may be the drain.
    const mayDrain = !node.isDrained && step.effect === 'unknown' && !step.looksDisruptive;
    if (node.cordon && !mayDrain) append(candidates, node.cordon, step);
    if (node.wasIdle) noteUndrained(step, RANKS.disruptive);
    return { ...node, likeliest: step, earlier: undefined, hasPaused: undefined };
  }

  /** A wait for Ready may only confirm that a harmless command was harmless, unless the author expects the node to be away. */
  function afterCheck(node: Search, { observes, node: watched }: CheckPart): Search {
    const expectsAbsence = node.hasPaused ?? named.has(watched);
    const awaitsReturn = observes === 'renewed' || observes === 'down' || (observes === 'ready' && expectsAbsence);
    if (!awaitsReturn) return node;
    const step = node.isDrained && node.likeliest ? undefined : (node.likeliest ?? node.earlier);
    noteUndrained(step, RANKS.onNode);
    return node.cordon ? node : {};
  }

  /** A node that stays cordoned has missed any likelier work on other paths. */
  function noteLast({ cordon, likeliest }: Search): void {
    if (cordon && likeliest && CHANGES.has(likeliest.effect)) work.add(likeliest);
  }

  function after(nodes: Nodes<Search>, event: Event): Nodes<Search> {
    const change = (names: readonly string[], changed: (node: Search) => Search): Nodes<Search> =>
      names.reduce((all, name) => withNode(all, name, changed(all.get(name) ?? {})), nodes);
    const all = [...nodes.keys()];
    if (event.kind === 'pause') return change(all, (node) => (node.likeliest ? { ...node, hasPaused: true } : node));
    if (event.kind === 'end') for (const node of nodes.values()) noteLast(node);
    if (event.kind !== 'step' && event.kind !== 'check') return nodes;
    const cordoned = all.filter((name) => nodes.get(name)!.cordon);
    const targets = targetsOf(event.part, event.scope, cordoned, all);
    if (event.kind === 'check') return change(targets, (node) => afterCheck(node, event.part));
    const { part } = event;
    const isDone = (name: string): boolean => !targets.includes(name) && (!cordoned.includes(name) || isFinished(name, part));
    const done = cordons(part) ? all.filter(isDone) : [];
    for (const name of done) noteLast(nodes.get(name)!);
    const changed = change(targets, (node) => afterStep(node, part));
    return done.reduce((rest, name) => withNode(rest, name, {}), changed);
  }

  followPaths<Nodes<Search>>(parts, {
    initial: new Map(),
    keyOf: keyOfNodes,
    sampledBy,
    after,
    followsFailure: mayBeQuestion,
  });
  for (const steps of candidates.values()) {
    const highest = Math.max(...steps.map(rankOf));
    for (const step of steps) if (rankOf(step) === highest) work.add(step);
  }
  return work;
}
