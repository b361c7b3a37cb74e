/** The states of the nodes on one path, and the nodes that a step or a check is about. */
import { memoize } from '../../model/memoize.js';
import { type CheckPart, cordons, type Each, everyPart, type NodeRef, type Part, type StepPart, stepsIn } from '../../model/procedure.js';
import type { Scope } from './paths.js';

/** A node that is absent is serving. */
export type Nodes<N> = ReadonlyMap<NodeRef, N>;

/** Stands for the host on which the procedure runs. */
const OWN_HOST: NodeRef = '\0own';

/** Two calls of a function give two parts at one place, so the steps and checks of a state are compared by identity. */
let count = 0;
export const numberOf = memoize((_part: object) => count++);

/** Which line leaves a property undecided does not matter, so paths that differ only in that are joined. */
function keyOfValue(field: string, value: StepPart | CheckPart | string): string | number {
  if (typeof value !== 'object') return value;
  if (!field.startsWith('unread')) return numberOf(value);
  return value.kind === 'step' ? value.effect : value.observes;
}

const keyOfNode = memoize((node: object): string =>
  Object.entries(node)
    .map(([field, value]) => `${field}=${keyOfValue(field, value)}`)
    .sort()
    .join(),
);

export const keysOfNodes = memoize((nodes: Nodes<object>): string[] =>
  [...nodes].map(([name, node]) => `${name} ${keyOfNode(node)}`).sort(),
);

const traitsOfNode = memoize((node: object): string[] => {
  const pairs = Object.entries(node).map(([field, value]) => [field, `${field}=${keyOfValue(field, value)}`] as const);
  const shape = pairs.flatMap(([field, pair]) => (field.startsWith('unread') ? [] : /^(?:cordon|drain)$/.test(field) ? pair : field));
  return [shape.sort().join(), ...pairs.map(([, pair]) => pair)];
});

/** Far fewer than the states of the nodes: which fields each has together, and the value of each field alone. */
export const traitsOfNodes = memoize((nodes: Nodes<object>): string[] =>
  [...nodes].flatMap(([name, node]) => traitsOfNode(node).map((trait) => `${name} ${trait}`)),
);

export const keyOfNodes = memoize((nodes: Nodes<object>): string => keysOfNodes(nodes).join());

/** A field that is undefined is left out, and so is a node without fields. */
export function withNode<N extends object>(nodes: Nodes<N>, name: NodeRef, node: N): Nodes<N> {
  const fields = Object.entries(node).filter(([, value]) => value !== undefined);
  const changed = new Map(nodes);
  if (fields.length > 0) changed.set(name, Object.fromEntries(fields) as N);
  else changed.delete(name);
  return changed;
}

/** A loop that cordons a node and uncordons its own means to cordon its own. */
function meansToCordon({ nodes, body }: Each): boolean {
  const steps = stepsIn(body);
  return steps.some(cordons) && steps.some(({ effect, node }) => effect === 'uncordon' && nodes.includes(node!));
}

/** The expressions that the procedure cordons. In a loop, all expressions for its node are alike. */
export function cordonedRefs(procedure: readonly Part[]): ReadonlySet<NodeRef | undefined> {
  const cordoning = stepsIn(procedure).filter(cordons);
  const refs = new Set(cordoning.flatMap(({ node, nodes = [] }) => [node, ...nodes]));
  const loops = everyPart(procedure).filter((part) => part.kind === 'each');
  const ofLoops = loops.filter((loop) => loop.nodes.some((node) => refs.has(node)) || meansToCordon(loop));
  return new Set([...refs, ...ofLoops.flatMap(({ nodes, members = [] }) => [...nodes, ...members])]);
}

/** Finds the nodes that a part is about. `cordoned` are those that are out of service on its path. */
export type Targets = (
  part: StepPart | CheckPart,
  scope: Scope,
  cordoned: readonly NodeRef[],
  all: readonly NodeRef[],
) => readonly NodeRef[];

const isUnknown = (part: StepPart | CheckPart): boolean =>
  part.kind === 'check' ? part.observes === 'unknown' : part.effect === 'unknown' || part.effect === 'unread';

/** A host that is never cordoned may be an address of the node that is, and so may the host on which the procedure runs. */
export function targetsIn(procedure: readonly Part[]): Targets {
  const named = cordonedRefs(procedure);
  return (part, { items }, cordoned, all) => {
    if (part.nodes) return part.nodes;
    if (part.node === undefined && part.kind === 'check') return all;
    const item = part.node === undefined ? undefined : items.get(part.node);
    const own = item ?? part.node ?? OWN_HOST;
    if (cordoned.includes(own) || (part.node !== undefined && named.has(part.node))) return [own];
    if (part.kind === 'step' && cordons(part)) return [own];
    // A fixed host is not the node of a loop, but what runs there may act on that node.
    const isOfAnyNode = item === undefined && (part.node === undefined || isUnknown(part));
    const current = new Set(items.values());
    const others = isOfAnyNode ? cordoned : cordoned.filter((node) => !current.has(node));
    if (others.length > 0) return others;
    return part.node === undefined && isUnknown(part) ? all : [own];
  };
}

/** Whether no step from this one on names a resolved node. Its state can then be dropped, so that the states stay small. */
export function finishedIn(procedure: readonly Part[]): (node: NodeRef, step: StepPart) => boolean {
  const steps = stepsIn(procedure);
  const positions = new Map(steps.map((step, index) => [step, index]));
  const lastUses = new Map(steps.flatMap(({ nodes = [] }, index) => nodes.map((node) => [node, index] as const)));
  // Such a step is for all nodes that are cordoned.
  const lastForAll = steps.findLastIndex(({ effect, nodes }) => !nodes && (effect === 'uncordon' || effect === 'retire'));
  return (node, step) => Math.max(lastUses.get(node) ?? Infinity, lastForAll) < positions.get(step)!;
}
