import { isBalancer } from '../../kubernetes/balancers/vendors.js';
import { actionsWith } from '../../model/actions.js';
import type { Finding } from '../../model/finding.js';
import { type Inventory, type LoadBalancer, nodesIn } from '../../model/inventory.js';
import { list } from '../../model/list.js';
import { memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import { type Action, type ActionStep, actionsOf, type Plan, type Step } from '../../model/plan.js';
import type { Counterfactual, Impact, TimelineStep } from '../../model/timeline.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';

/** The plan as written, and its simulated result. */
export interface MitigationContext {
  readonly inventory: Inventory;
  readonly plan: Plan;
  readonly impacts: readonly Impact[];
  readonly steps: readonly TimelineStep[];
  /** The findings of rules that predict no outage. They are only known after the simulation. */
  readonly hazards?: readonly Pick<Finding, 'rule' | 'steps' | 'doubt'>[];
}

/** One proposed change to the plan or the inventory. */
export interface MitigationCandidate {
  readonly change: string;
  readonly kind: Counterfactual['kind'];
  /** The start of `change`, without the position in the plan. Set if it can be done at any time. */
  readonly now?: string;
  /** It must be prepared in advance, so it is too late once the plan has begun. */
  readonly ahead?: true;
  /** It is done now, in a plan that is under way. */
  readonly atOnce?: true;
  /** Who has to do it, if the operator of the plan cannot. */
  readonly who?: string;
  readonly shortWho?: string;
  readonly cost?: string;
  readonly inventory: Inventory;
  readonly plan: Plan;
  /** It is a change of its own, of unknown duration, so it cannot be said to fit the plan's window. */
  readonly isSeparateChange?: true;
  /** A controller would undo the commands of its steps, so none is printed. `cost` says where to make the change. */
  readonly isReverted?: true;
  /** Overrides the role of its proposer. */
  readonly role?: Counterfactual['role'];
  /** It goes node by node, where larger batches may be as safe. */
  readonly serializes?: true;
  /** For a change to several workloads: their names, and the same change for those at some indexes. */
  readonly members?: { readonly names: readonly string[]; readonly only: (numbers: readonly number[]) => MitigationCandidate };
}

/** Proposes mitigations of one kind, if any may help. */
export type Proposer = (situation: MitigationContext) => readonly MitigationCandidate[];

/** A single proposal. The plan and the inventory default to the unchanged ones. */
export const propose = (
  { inventory, plan }: MitigationContext,
  candidate: Omit<MitigationCandidate, 'inventory' | 'plan'> & Partial<MitigationCandidate>,
): MitigationCandidate[] => [{ inventory, plan, ...candidate }];

/** Whether an outage of this kind is predicted that users would notice. */
export const predicts = ({ impacts }: MitigationContext, wanted: ImpactKind): boolean =>
  impacts.some(({ kind, covered }) => kind === wanted && !covered);

export const withBalancer = (inventory: Inventory, balancer: LoadBalancer, change: Partial<LoadBalancer>): Inventory => ({
  ...inventory,
  loadBalancers: inventory.loadBalancers.map((own) => (own === balancer ? { ...own, ...change } : own)),
});

/** The flags of an inserted drain. */
export const DRAIN_FLAGS = { ignoreDaemonsets: true, deleteEmptydirData: true };

/** Replaces each action by the steps that `change` returns. Steps inserted around a parallel branch go before or after the whole group. */
export function rewriteSteps(steps: readonly Step[], change: (step: ActionStep) => readonly Step[]): Step[] {
  return steps.flatMap((step): readonly Step[] => {
    if (step.kind === 'action') return change(step);
    if (step.kind !== 'parallel') return [{ ...step, steps: rewriteSteps(step.steps, change) }];
    const [before, own, after]: [Step[], Step[], Step[]] = [[], [], []];
    for (const inner of step.steps) {
      const made = rewriteSteps([inner], change);
      const at = made.findIndex(({ id }) => id === inner.id);
      before.push(...made.slice(0, Math.max(0, at)));
      own.push(...made.slice(Math.max(0, at), at < 0 ? undefined : at + 1));
      after.push(...(at < 0 ? [] : made.slice(at + 1)));
    }
    return [...before, { ...step, steps: own }, ...after];
  });
}

export const replaceSteps = (plan: Plan, steps: readonly ActionStep[], replace: (step: ActionStep) => readonly Step[]): Plan => ({
  ...plan,
  steps: rewriteSteps(plan.steps, (step) => (steps.includes(step) ? replace(step) : [step])),
});

/** Surrounds a step with steps on the load balancer member of each of its nodes. Several nodes need a loop, which gets `loopId`. */
export function perMember(
  inventory: Inventory,
  step: ActionStep,
  loopId: string,
  around: (own: ActionStep, member?: string) => Step[],
): Step[] {
  const { nodes, batch = nodesIn(inventory), ...rest } = step;
  // Inside an `each`, a step without a member applies to the members of the batch.
  if (nodes === undefined) return around(step);
  if (nodes.names.length === 1 && nodes.role === undefined && nodes.labels === undefined) return around(step, nodes.names[0]);
  return [{ kind: 'each', id: loopId, at: step.at, gates: [], nodes, batch, steps: around(rest) }];
}

export type Owner = Required<Pick<MitigationCandidate, 'who' | 'shortWho'>>;
export const ownerOf = (name: string): Owner => ({ who: `the owner of ${name}`, shortWho: 'its owner' });
export const ownersOf = (names: string): Owner => ({ who: `the owners of ${names}`, shortWho: 'their owners' });

/** A generated step, which takes the source position of its neighbour. */
export function insertedStep(beside: Step, step: Omit<ActionStep, 'kind' | 'at' | 'gates'> & { gates?: ActionStep['gates'] }): ActionStep {
  return { kind: 'action', gates: [], ...step, at: beside.at };
}

/** The loop of a runbook has no name of its own, so it is named after its first action. */
export const stepLabel = (step: Step): string =>
  step.kind === 'each' && /^each(?:-\d+)?$/.test(step.id) ? `the loop with ${actionsOf([step])[0]?.id ?? step.id}` : step.id;

export const formatStepIds = (ids: readonly string[]): string => formatNames(ids.map(withNoun), 'steps');

/** These ids do not read as names on their own. */
const withNoun = (id: string): string => (['each', 'parallel', 'sequence', 'wait', 'gate', 'run'].includes(id) ? `step ${id}` : id);

/** Up to three names, or two and a count of the rest. */
export function formatNames(names: readonly string[], pluralNoun: string): string {
  const unique = [...new Set(names)];
  return list(unique.length <= 3 ? unique : [unique[0]!, unique[1]!, `${unique.length - 2} more ${pluralNoun}`]);
}

export const HOST_STOPPING_ACTIONS = actionsWith('stopsHost');
/** Of all processes, only load balancers can leave clients on a dead connection. The others close theirs. */
const PROCESSES = actionsWith('restartsProcess');
const CAN_LEAVE_DEAD_CONNECTIONS: ReadonlySet<Action> = new Set<Action>([...HOST_STOPPING_ACTIONS, ...PROCESSES, 'failover']);

/** The nodes of an execution. Those of a command are the ones that it declares to stop. */
export const affectedNodes = ({ step, nodes }: TimelineStep): readonly string[] =>
  step.affects?.nodes?.length ? step.affects.nodes : nodes;

export function stepsCausingStaleWatches(
  { impacts, steps }: MitigationContext,
  actions: ReadonlySet<Action> = CAN_LEAVE_DEAD_CONNECTIONS,
): ActionStep[] {
  const blamed = new Set<string>();
  for (const { kind, target, cause } of impacts)
    if ((kind === 'service-routing-stale' && target === undefined) || kind === 'node-not-ready')
      for (const { place } of cause.slice(0, 1)) for (const outer of enclosingPlaces(place)) blamed.add(outer);
  return stepsAt(steps, actions, blamed).filter(({ action, component }) => !PROCESSES.has(action) || isBalancer(component));
}

/** Drops a step that only runs last, because a wait after it prevents nothing. */
export function stepsWithSuccessor(some: readonly ActionStep[], { steps }: MitigationContext): ActionStep[] {
  const before = new Set(steps.slice(0, -1).map(({ step }) => step));
  return some.filter((step) => before.has(step));
}

/** The steps with one of these actions that cause outages of these kinds, in order. */
export function stepsCausing(
  { impacts, steps }: MitigationContext,
  kinds: readonly ImpactKind[],
  actions: ReadonlySet<Action>,
): ActionStep[] {
  const blamed = new Set<string>();
  for (const { kind, covered, cause } of impacts)
    if (!covered && kinds.includes(kind)) for (const { place } of cause) for (const outer of enclosingPlaces(place)) blamed.add(outer);
  return stepsAt(steps, actions, blamed);
}

/** The distinct steps with one of these actions at one of these places. */
function stepsAt(steps: MitigationContext['steps'], actions: ReadonlySet<Action>, places: ReadonlySet<string>): ActionStep[] {
  const stops = new Set(steps.filter(({ action, step }) => actions.has(action) && step.fault !== true).map(({ step }) => step));
  return [...stops].filter(({ at }) => places.has(`${at.file}\n${at.pointer}`));
}

const enclosingPlaces = memoize(({ file, pointer }: Place): readonly string[] => {
  const all: string[] = [];
  for (let end = pointer.length; end > 0; end = pointer.lastIndexOf('/', end - 1)) all.push(`${file}\n${pointer.slice(0, end)}`);
  return all;
});
