import { actionsWith } from '../../../model/actions.js';
import { uniqueBy } from '../../../model/collections.js';
import { countOf, findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { Action, ActionStep, NodeTarget, Step } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { targetMatchesNode } from '../../../model/targets.js';
import type { Field, Row, World } from '../relation.js';

/** The nodes that a step affects. */
export interface Reach {
  readonly entries: readonly Counted[];
  readonly has: (name: string) => boolean;
}

/** An inventory entry, and how many of its nodes are included. */
export interface Counted {
  readonly node: Node;
  readonly count: number;
}

/** A plan step with the nodes that it affects. If they are not declared, `known` is false and `reach` is the whole cluster. */
export interface Reaching {
  readonly step: ActionStep;
  readonly reach: Reach;
  readonly known: boolean;
  /** What later steps restart on all those nodes: `kubelet`, `kube-proxy`, or `host` for a reboot or replacement. */
  readonly thenRestarted: readonly string[];
}

/** The fields shared by `reachedNode`, `reachedComponent` and `reachedWorkload`. */
export const REACH_FIELDS = {
  step: { type: 'string', what: 'id of the plan step that affects them, across all batches; matches `planStep` of step and upgrade' },
  reached: { type: 'bool', what: 'whether the step affects them; unknown for a run step without affects', fact: 'affects/nodes' },
  thenRestarted: {
    type: 'list<string>',
    what: 'what later steps of the plan restart on all of them: kubelet, kube-proxy; host if they are rebooted or replaced',
  },
} as const satisfies Readonly<Record<string, Field>>;

const REACHES = new Set<Action>([...actionsWith('restartsProcess'), 'run']);

/** The restart, upgrade and run steps, and those with the action `also`. Each is returned only for the phase in which its first batch starts. */
export function reaching(world: World, also?: Action): readonly Reaching[] {
  const { inventory, timeline } = world;
  const { plan, timeline: all } = world.whole ?? world;
  const inherited = targetsOf(plan.steps);
  const first = startTimes(all.steps);
  const found = new Map<string, Reaching>();
  for (const { step, from } of timeline.steps) {
    if (found.has(step.id) || first.get(step.id) !== from) continue;
    if (!REACHES.has(step.action) && step.action !== also) continue;
    const run = step.action === 'run';
    const named = run ? step.affects?.nodes : undefined;
    const target = named ? { names: named } : (step.nodes ?? inherited.get(step.id));
    const reach = reachOf(inventory, target);
    found.set(step.id, { step, reach, known: !run || target !== undefined, thenRestarted: laterRestarts(world, reach)(from) });
  }
  return [...found.values()];
}

export const reachFieldsOf = ({ step, known, thenRestarted }: Reaching) => ({
  values: { step: step.id, reached: known ? true : undefined, thenRestarted },
  lacking: { reached: { of: step.id, place: placeOf(step, 'affects'), count: 1 } } satisfies Row['lacking'],
});

const RESTARTS: Readonly<Partial<Record<ActionStep['action'], (step: ActionStep) => string | undefined>>> = {
  restart: ({ component }) => component,
  upgrade: ({ component }) => component,
  reboot: () => 'host',
  replace: () => 'host',
};

function startTimes(executions: readonly TimelineStep[]): ReadonlyMap<string, number> {
  const first = new Map<string, number>();
  for (const { step, from } of executions) if (!first.has(step.id)) first.set(step.id, from);
  return first;
}

const restartsIn = memoize((executions: readonly TimelineStep[]) => {
  const first = startTimes(executions);
  return uniqueBy(executions, ({ step }) => step.id).flatMap(({ step }) => {
    const what = RESTARTS[step.action]?.(step);
    return what === undefined ? [] : [{ what, at: first.get(step.id)!, step }];
  });
});

/** The nodes that a step names, or inherits from its `each`. */
export const reachOfStep = ({ inventory, plan }: World, step: ActionStep): Reach =>
  reachOf(inventory, step.nodes ?? targetsOf(plan.steps).get(step.id));

/** What the steps that start after `from` restart on every node of `reach`, which defaults to the whole cluster. */
export function laterRestarts(world: World, reach = everything(world.inventory)): (from: number) => readonly string[] {
  const { timeline } = world.whole ?? world;
  const covering = restartsIn(timeline.steps).filter(({ step }) => covers(reachOfStep(world, step), reach));
  return (from) => [...new Set(covering.filter(({ at }) => at > from).map(({ what }) => what))];
}

function covers(whole: Reach, part: Reach): boolean {
  if (whole === part) return true;
  const counts = new Map(whole.entries.map(({ node, count }) => [node, count]));
  return part.entries.every(({ node, count }) => (counts.get(node) ?? 0) >= count);
}

/** The node target that each step inherits from its enclosing `each`, by step id. */
const targetsOf = memoize((steps: readonly Step[]): ReadonlyMap<string, NodeTarget> => {
  const found = new Map<string, NodeTarget>();
  const visit = (step: Step, target: NodeTarget | undefined): void => {
    if (step.kind !== 'action') for (const inner of step.steps) visit(inner, step.kind === 'each' ? step.nodes : target);
    else if (target) found.set(step.id, target);
  };
  for (const step of steps) visit(step, undefined);
  return found;
});

/** All nodes with their counts. Memoized, so that callers can use the result as a cache key. */
export const entriesOf = memoize((nodes: readonly Node[]): readonly Counted[] => nodes.map((node) => ({ node, count: countOf(node) })));

const reachCache = memoize((_nodes: readonly Node[]) => new Map<NodeTarget | undefined, Reach>());

/** Resolves a target to nodes. Without a target, all nodes are affected. */
const reachOf = (inventory: Inventory, target: NodeTarget | undefined): Reach =>
  reachCache(inventory.nodes).getOrInsertComputed(target, () => (target ? resolve(inventory, target) : everything(inventory)));

const everything = ({ nodes }: Inventory): Reach => ({ entries: entriesOf(nodes), has: () => true });

function resolve(inventory: Inventory, target: NodeTarget): Reach {
  const whole = new Set<Node>(
    target.role === undefined && target.labels === undefined ? [] : inventory.nodes.filter((node) => targetMatchesNode(target, node)),
  );
  const members = new Map<Node, Set<string>>();
  for (const name of target.names) {
    const node = findNode(inventory, name);
    if (!node) continue;
    if (node.name === name) whole.add(node);
    else members.set(node, (members.get(node) ?? new Set()).add(name));
  }
  const parts = [...members].filter(([node]) => !whole.has(node));
  return {
    entries: [
      ...[...whole].map((node) => ({ node, count: countOf(node) })),
      ...parts.map(([node, names]) => ({ node, count: names.size })),
    ],
    has(name) {
      const node = findNode(inventory, name);
      return node !== undefined && (whole.has(node) || (members.get(node)?.has(name) ?? false));
    },
  };
}
