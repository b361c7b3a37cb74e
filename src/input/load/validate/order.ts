import { actionsWith, hasTrait } from '../../../model/actions.js';
import type { Finding } from '../../../model/finding.js';
import { findNode, type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';
import { placeOf, samePlace } from '../../../model/place.js';
import { type Action, type ActionStep, type NodeTarget, type Plan, type Step, everyStep } from '../../../model/plan.js';
import { targetMatchesNode } from '../../../model/targets.js';
import { identified } from '../../../model/wording.js';
import { unusedInput } from '../../read/explain/problem.js';

/** Reports steps that undo something that was never done, or that stop another node than the one that was drained. */
export function checkStepOrder(plan: Plan, inventory: Inventory): Finding[] {
  const actions = resolveActions(plan.steps, undefined, inventory);
  const misordered = actions.flatMap((one, index) => {
    if (one.step.action === 'uncordon') return needlessUncordon(plan, one, actions.slice(0, index));
    if (one.step.action === 'start') return needlessStart(one, actions.slice(0, index));
    return one.step.action === 'drain' ? mismatchedDrain(one, actions, index) : [];
  });
  return [...misordered, ...changedSelectors(plan)];
}

/** Selectors are resolved on the inventory, so they miss the nodes that an earlier step labels. */
function changedSelectors({ steps }: Plan): Finding[] {
  const changed = new Set<string>();
  return everyStep(steps).flatMap((step) => {
    const labels = 'nodes' in step ? step.nodes?.labels : undefined;
    const key = Object.keys(labels ?? {}).find((name) => changed.has(name));
    if (step.kind === 'action' && step.action === 'label')
      for (const name of step.operation?.match(/[\w./-]+(?==|-"|-$)/g) ?? []) changed.add(name);
    if (key === undefined) return [];
    const text = `${step.id} selects nodes by the label ${key}, and is simulated without the earlier change of that label`;
    const message = identified(text, 'step/changed-selector', step.id, key);
    return unusedInput('input/plan', placeOf(step, 'nodes'), message, 'may select other nodes', {
      doubt: {},
      remediation: 'list the nodes by name',
    });
  });
}

interface ResolvedAction {
  readonly step: ActionStep;
  readonly target?: NodeTarget;
  readonly reached: readonly TargetedNode[];
}

function resolveActions(steps: readonly Step[], inherited: NodeTarget | undefined, inventory: Inventory): ResolvedAction[] {
  return steps.flatMap((step): ResolvedAction[] => {
    if (step.kind !== 'action') return resolveActions(step.steps, step.kind === 'each' ? step.nodes : inherited, inventory);
    const target = step.nodes ?? (step.affects?.nodes && { names: step.affects.nodes }) ?? inherited;
    return [{ step, ...(target && { target }), reached: target ? targetedNodes(target, inventory) : [] }];
  });
}

/** Whether the drain may be a line that was not read. If a known step cordons other nodes, a wrong name is more likely. */
function mayHideDrain({ outline }: Plan, before: readonly ResolvedAction[]): boolean {
  if (before.some(({ step }) => CORDONING_ACTIONS.has(step.action))) return false;
  const unread = outline?.omitted.filter(({ kind }) => kind === 'unread') ?? [];
  return unread.some(({ after }) => after === undefined || before.some(({ step }) => samePlace(after, step.at)));
}

function needlessUncordon(plan: Plan, one: ResolvedAction, before: readonly ResolvedAction[]): Finding[] {
  if (mayHideDrain(plan, before)) return [];
  if (one.reached.some(({ entry }) => entry.unschedulable === true)) return [];
  const message = `uncordons ${describeTarget(one)}, which no step before it has cordoned or drained`;
  return nothingToUndo(one, before, CORDONING_ACTIONS, message, 'not cordoned before');
}

function needlessStart(one: ResolvedAction, before: readonly ResolvedAction[]): Finding[] {
  if (one.reached.some(({ entry }) => entry.ready === false)) return [];
  const message = `starts ${describeTarget(one)}, which no step before it has shut down`;
  return nothingToUndo(one, before, MAY_STOP_HOST, message, 'not shut down before');
}

const targetPlace = (step: ActionStep) => placeOf(step, step.nodes ? 'nodes' : 'action');

const CORDONING_ACTIONS = actionsWith('cordons');
const MAY_STOP_HOST: ReadonlySet<Action> = new Set<Action>(['shutdown', 'run']);

function nothingToUndo(
  { step, reached }: ResolvedAction,
  before: readonly ResolvedAction[],
  prerequisites: ReadonlySet<Action>,
  message: string,
  label: string,
): Finding[] {
  const isDoneBy = (other: ResolvedAction): boolean =>
    prerequisites.has(other.step.action) && (other.reached.length === 0 ? other.step.action === 'run' : overlap(reached, other.reached));
  if (reached.length === 0 || before.some(isDoneBy)) return [];
  const wording = identified(`${step.id} ${message}`, 'nothing-to-undo', step.id, message);
  return [unusedInput('input/contradiction', targetPlace(step), wording, label, { irrelevant: 'the step is simulated as written' })];
}

const STOP_VERBS: Readonly<Partial<Record<Action, string>>> = {
  reboot: 'reboots',
  shutdown: 'shuts down',
  replace: 'replaces',
  disconnect: 'cuts off',
};

/** Reports a drain whose nodes get no maintenance while other nodes of the same role stop undrained. That suggests a wrong name. */
function mismatchedDrain(drain: ResolvedAction, actions: readonly ResolvedAction[], index: number): Finding[] {
  const { reached } = drain;
  if (reached.length === 0) return [];
  const uncordonIndex = actions.findIndex((other, at) => at > index && other.step.action === 'uncordon' && overlap(reached, other.reached));
  const whileDrained = actions.slice(index + 1, uncordonIndex < 0 ? undefined : uncordonIndex);
  if (whileDrained.some(({ step, target, reached: own }) => !hasTrait(step.action, 'preparatory') && (!target || overlap(reached, own))))
    return [];
  const other = whileDrained.find(
    ({ step, reached: own }, at) =>
      STOP_VERBS[step.action] !== undefined &&
      own.length > 0 &&
      own.every(({ entry }) => reached.some((one) => isControlPlane(one.entry) === isControlPlane(entry))) &&
      !isCordoned(own, actions.slice(0, index + 1 + at)),
  );
  if (!other) return [];
  const { step } = other;
  const [verb, stopped, emptied] = [STOP_VERBS[step.action], describeTarget(other), describeTarget(drain)];
  const text = `${step.id} ${verb} ${stopped}, which is not drained; ${drain.step.id} drains ${emptied}, which has no maintenance step`;
  const message = identified(text, 'wrong-node-drained', step.id, verb, stopped, drain.step.id, emptied);
  const drained = { place: targetPlace(drain.step), label: 'drained but not maintained' };
  const finding = unusedInput('input/contradiction', targetPlace(step), message, 'not drained', {
    irrelevant: 'the step is simulated as written',
  });
  return [{ ...finding, evidence: [...finding.evidence, drained] }];
}

function isCordoned(reached: readonly TargetedNode[], before: readonly ResolvedAction[]): boolean {
  const last = before.findLast(
    ({ step, reached: own }) => (CORDONING_ACTIONS.has(step.action) || step.action === 'uncordon') && overlap(reached, own),
  );
  return last ? last.step.action !== 'uncordon' : reached.some(({ entry }) => entry.unschedulable === true);
}

function describeTarget({ target }: ResolvedAction): string {
  const { names = [], role, labels } = target ?? {};
  const pairs = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
  return names[0] ?? `nodes with ${[...(role === undefined ? [] : [`the role ${role}`]), ...pairs].join(' and ')}`;
}

interface TargetedNode {
  readonly entry: Node;
  /** The node's name, if the step selects one node of an inventory entry that stands for several. */
  readonly member?: string;
}

function targetedNodes(target: NodeTarget, inventory: Inventory): TargetedNode[] {
  const byName = target.names.flatMap((name): TargetedNode[] => {
    const entry = findNode(inventory, name);
    return entry ? [{ entry, ...(entry.name !== name && { member: name }) }] : [];
  });
  return [...byName, ...inventory.nodes.filter((node) => targetMatchesNode(target, node)).map((entry) => ({ entry }))];
}

const overlap = (some: readonly TargetedNode[], others: readonly TargetedNode[]): boolean =>
  some.some(({ entry, member }) =>
    others.some((other) => other.entry === entry && (member === undefined || other.member === undefined || member === other.member)),
  );
