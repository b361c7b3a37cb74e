/** Edits that finish the work on one node before the next begins, or add nodes before others leave. */
import { hasTrait } from '../../../model/actions.js';
import { type ActionStep, actionsOf, type EachStep, type Step } from '../../../model/plan.js';
import { uncordonAfter } from '../drains.js';
import { formatStepIds, type MitigationCandidate, type MitigationContext, propose, type Proposer } from '../mitigation.js';
import { workOf } from '../node-order.js';
import { isBlamed, withGates, withRecoveryGates } from '../recovery.js';

type NodeStep = ActionStep | EachStep;

/** Consecutive steps of a plan, from `start` up to `end`. */
interface Stretch {
  readonly start: number;
  readonly end: number;
  readonly steps: readonly NodeStep[];
}

/** An action or a loop that no provider controls. A loop must have nothing of its own that dissolving it would lose. */
function isMovable(step: Step): step is NodeStep {
  // The nodes behind one switch lose the network together.
  if (actionsOf([step]).some(({ action }) => action === 'disconnect')) return false;
  if (step.kind === 'action') return !step.pool;
  return (
    step.kind === 'each' && !step.wait && step.rollback === undefined && step.steps.every((inner) => inner.kind === 'action' && !inner.pool)
  );
}

const isWait = (step: NodeStep): boolean => step.kind === 'action' && hasTrait(step.action, 'onlyWaits') && step.nodes === undefined;

const onlyNode = ({ nodes }: NodeStep): string | undefined =>
  nodes?.names.length === 1 && nodes.role === undefined && nodes.labels === undefined ? nodes.names[0] : undefined;

/**
 * The longest runs of steps that start with a step with nodes, continue while `belongs` holds, and cause a problem. None ends in a wait.
 */
function stretchesOf(situation: MitigationContext, belongs: (step: NodeStep, first: NodeStep) => boolean): Stretch[] {
  const { plan } = situation;
  const stretches: Stretch[] = [];
  for (const [start, first] of plan.steps.entries()) {
    if (start < (stretches.at(-1)?.end ?? 0) || !isMovable(first) || !first.nodes || !belongs(first, first)) continue;
    const rest = plan.steps.slice(start);
    const length = rest.findIndex((step) => !isMovable(step) || !belongs(step, first));
    const own = (length < 0 ? rest : rest.slice(0, length)).filter(isMovable);
    const steps = own.slice(0, own.findLastIndex((step) => !isWait(step)) + 1);
    stretches.push({ start, end: start + steps.length, steps });
  }
  return stretches.filter(({ steps }) => steps.length > 1 && steps.some((step) => isBlamed(situation, step)));
}

function candidateOf(
  situation: MitigationContext,
  { start, end, steps }: Stretch,
  replacement: readonly Step[],
  awaited: string,
): MitigationCandidate[] {
  const { plan } = situation;
  return propose(situation, {
    change: `run ${formatStepIds(steps.map(({ id }) => id))} node by node, and wait for ${awaited} to recover`,
    kind: 'order',
    plan: { ...plan, steps: plan.steps.toSpliced(start, end - start, ...replacement) },
  });
}

/** The steps for one node, with gates, and with an uncordon if they would leave it cordoned although the plan needs it again. */
function completed(situation: MitigationContext, steps: readonly ActionStep[], uncordons: boolean): ActionStep[] {
  const gated = steps.map((step) => withRecoveryGates(situation, step));
  const last = steps.findLast(({ action }) => hasTrait(action, 'cordons') || hasTrait(action, 'clearsCordon'));
  const staysOff = steps.findLast(({ action }) => hasTrait(action, 'stopsHost') || hasTrait(action, 'bootsHost'))?.action === 'shutdown';
  if (!uncordons || !last || staysOff || hasTrait(last.action, 'clearsCordon')) return gated;
  return [...gated, { ...uncordonAfter(last), at: steps.at(-1)!.at }];
}

/** Whether the plan uncordons nodes later, or pods have nowhere to go without them. */
const needsNodesAgain = ({ plan, impacts }: MitigationContext, { end }: Stretch): boolean =>
  actionsOf(plan.steps.slice(end)).some(({ action }) => action === 'uncordon') ||
  impacts.some(({ kind, to }) => (kind === 'pods-pending' || kind === 'drain-blocked') && to === null);

/** Steps that each treat the same nodes all at once become one loop. A wait between them is part of the work on a node. */
function loops(situation: MitigationContext): MitigationCandidate[] {
  const hasSameNodes = (step: NodeStep, first: NodeStep): boolean =>
    isWait(step) ||
    (onlyNode(step) === undefined &&
      !actionsOf([step]).some(({ action }) => action === 'add') &&
      JSON.stringify(step.nodes) === JSON.stringify(first.nodes));
  return stretchesOf(situation, hasSameNodes).flatMap((stretch) => {
    const { id, at, nodes } = stretch.steps[0]!;
    const inner = stretch.steps.flatMap(workOf);
    const steps = completed(situation, inner, needsNodesAgain(situation, stretch));
    const loop: Step = { kind: 'each', id: `node-by-node-${id}`, at, gates: [], nodes: nodes!, batch: 1, steps };
    return [
      ...candidateOf(situation, stretch, [loop], 'each node'),
      ...candidateOf(situation, stretch, [withGates(loop, ['pods-ready'])], 'each node and its pods'),
    ];
  });
}

/** Steps that alternate between single nodes are sorted by node. The order for each node stays. */
function sortedByNode(situation: MitigationContext): MitigationCandidate[] {
  return stretchesOf(situation, (step) => step.kind === 'action' && onlyNode(step) !== undefined).flatMap((stretch) => {
    const groups = [...Map.groupBy(actionsOf(stretch.steps), (step) => onlyNode(step)!).values()];
    if (groups.flat().every((step, index) => step === stretch.steps[index])) return [];
    const steps = groups.flatMap((group) => completed(situation, group, needsNodesAgain(situation, stretch)));
    return candidateOf(situation, stretch, steps, 'each node');
  });
}

/** New workers join before the old ones are drained or removed, unless they take over a name. */
export const addNodesFirst: Proposer = (situation) => {
  const { plan, inventory } = situation;
  const { steps } = plan;
  const isNewWorker = (step: Step): step is ActionStep =>
    step.kind === 'action' &&
    !step.unwritten &&
    step.action === 'add' &&
    !step.servers?.length &&
    step.role !== 'control-plane' &&
    !inventory.nodes.some(({ name }) => step.nodes?.names.includes(name));
  const first = steps.findIndex((step) => actionsOf([step]).some(({ action }) => action === 'drain' || action === 'remove'));
  const late = first < 0 ? [] : steps.slice(first).filter(isNewWorker);
  if (late.length === 0) return [];
  const moved = late.map((step) => withGates(step, ['node-ready']));
  return propose(situation, {
    change: `add the nodes of ${formatStepIds(late.map(({ id }) => id))} before ${steps[first]!.id}`,
    kind: 'order',
    plan: { ...plan, steps: [...steps.slice(0, first), ...moved, ...steps.slice(first).filter((step) => !isNewWorker(step))] },
    cost: 'the old and the new machines exist at the same time',
  });
};

export const nodeByNode: Proposer = (situation) => [...loops(situation), ...sortedByNode(situation)];
