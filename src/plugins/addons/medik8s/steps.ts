/**
 * A NodeMaintenance is a drain. The operator taints, cordons and drains its node in the background, and tries again without a limit. It
 * removes the taint and uncordons the node when the object is deleted.
 */
import { significantCalls } from '../../../input/runbooks/commands/parse.js';
import { inferredEffects, rewriteActions, simulatedAs, withCaveat } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { backgroundSequence, derivedStep } from '../../../input/runbooks/plan/pool-steps.js';
import { DURATION, NO_TIME } from '../../../model/duration.js';
import type { MaintenanceRequest } from '../../../model/edits.js';
import { callsOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { type ActionStep, actionsOf, type Caveat, everyStep, type Plan, type Step } from '../../../model/plan.js';
import { resourcesOf } from '../../../model/resource.js';
import { definedFields, omit, textAt } from '../../../model/values.js';
import { CONTROLLER, MAINTENANCES, NODE_NAME } from './medik8s.js';
import { objectsAwaitedBy } from './polls.js';

/** The settings of `createDrainer`. */
const FLAGS = { ignoreDaemonsets: true, deleteEmptydirData: true, force: true } as const;
/** `internal/controller/taint.go` */
const TAINT = 'medik8s.io/drain:NoSchedule';

interface Maintenance {
  readonly name: string;
  readonly node: string;
  /** The id of the sequence that drains the node, if the plan has started one. */
  readonly background?: string;
}

/** The objects that exist, by name. */
type Maintenances = Map<string, Maintenance>;

const nodesOf = (objects: readonly Maintenance[]): NonNullable<ActionStep['nodes']> => ({ names: objects.map(({ node }) => node) });

function requestOf(step: Step): MaintenanceRequest | undefined {
  if (step.kind !== 'action') return undefined;
  if (step.action === 'apply') return step.maintenance;
  const { calls, flow } = inferredEffects(step);
  const [call, other] = significantCalls(calls);
  return step.action === 'run' && !other && flow !== 'complex' ? (step.maintenance ?? call?.maintenance) : undefined;
}

/** Undefined if an object is unknown. It may belong to another operator with the same kind. */
function objectsOf({ objects }: MaintenanceRequest, existing: Maintenances): Maintenance[] | undefined {
  const known = objects.flatMap(({ name, node }) => existing.get(name) ?? (node === undefined ? [] : { name, node }));
  return known.length === objects.length ? known : undefined;
}

/** A step without its request, and with its fields located there. */
function ofRequest(step: ActionStep, fields: Partial<ActionStep>): ActionStep {
  const source = step.action === 'apply' ? 'manifest' : 'command';
  const own = simulatedAs(omit(step, ['manifest', 'maintenance', 'nodes', 'caveats', 'duration']), fields);
  const located = Object.fromEntries([...Object.keys(fields), 'taint', 'flags/timeout'].map((field) => [field, source]));
  return { ...own, at: { ...own.at, fields: { ...own.at.fields, ...located } } };
}

const ignoresFailure = ({ effects, onFailure }: ActionStep): boolean => effects?.flow === 'unchecked' || onFailure === 'continue';

/** A wait for the phase ends when the node is empty and fails at its timeout, as a drain of that node would. */
function waitAsDrain(step: ActionStep, objects: readonly Maintenance[]): ActionStep {
  const timeout = callsOf(step).find(({ maintenance }) => maintenance)?.timeout;
  const flags = { ...FLAGS, ...(timeout !== undefined && DURATION.test(timeout) && { timeout }) };
  const drain = ofRequest(step, { action: 'drain', nodes: nodesOf(objects), flags });
  return { ...drain, ...(ignoresFailure(step) && { onFailure: 'continue' }), controller: CONTROLLER, unwritten: true };
}

/** A drain does not wait for the pods that the operator is evicting already, so a further step waits for the operator. */
function withOperatorAwaited(drain: ActionStep, objects: readonly Maintenance[]): ActionStep[] {
  const awaits = objects.flatMap(({ background }) => background ?? []);
  if (awaits.length === 0) return [drain];
  if (drain.onFailure === 'continue') return [{ ...drain, duration: NO_TIME }];
  const end = derivedStep(drain, 'gate', { awaits, gates: drain.gates, ...definedFields({ wait: drain.wait }) });
  return [{ ...omit(drain, ['wait']), gates: [], duration: NO_TIME }, end];
}

/** `isAwaited`: the next step waits for the drain, and is simulated as that drain, so that its timeout applies. */
function creation(step: ActionStep, objects: readonly Maintenance[], existing: Maintenances, isAwaited: boolean): Step[] {
  const nodes = nodesOf(objects);
  const request = ofRequest(step, { action: 'drain', nodes, flags: {} });
  const taint = derivedStep(request, 'taint', { nodes, operation: TAINT, duration: NO_TIME, controller: CONTROLLER });
  const drain = derivedStep(request, 'drain', { nodes, flags: FLAGS, repeats: true, controller: CONTROLLER });
  const background = isAwaited ? undefined : backgroundSequence(step, [drain]);
  for (const object of objects) existing.set(object.name, { ...object, ...(background && { background: background.id }) });
  return [taint, ...(background ? [background] : []), ofRequest(step, { action: 'gate' })];
}

function deletion(step: ActionStep, objects: readonly Maintenance[], existing: Maintenances): Step[] {
  for (const { name } of objects) existing.delete(name);
  const nodes = nodesOf(objects);
  const uncordon = ofRequest(step, { action: 'uncordon', nodes });
  const untaint = derivedStep(uncordon, 'taint', { nodes, operation: `${TAINT}-`, duration: NO_TIME, controller: CONTROLLER });
  return [untaint, { ...uncordon, controller: CONTROLLER, unwritten: true }];
}

/** The creations that are directly followed by a wait for all their objects, whose failure the plan does not ignore. */
function awaitedCreations(plan: Plan): ReadonlySet<Step> {
  const groups = everyStep(plan.steps).flatMap((step) => (step.kind === 'action' || step.kind === 'parallel' ? [] : [step.steps]));
  function isAwaited(step: Step, next: Step | undefined): boolean {
    if (next?.kind !== 'action' || ignoresFailure(next) || step.wait || step.gates.length > 0) return false;
    const created = requestOf(step);
    const awaited = requestOf(next);
    if (created?.verb !== 'create' || awaited?.verb !== 'await') return false;
    return created.objects.every(({ name }) => awaited.objects.some((other) => other.name === name));
  }
  return new Set([plan.steps, ...groups].flatMap((steps) => steps.filter((step, index) => isAwaited(step, steps[index + 1]))));
}

/** Replaces the gates of the last step that wait for a drain. */
function withAwaitedDrains(steps: readonly Step[], existing: Maintenances): readonly Step[] {
  const last = steps.at(-1) as ActionStep;
  const names = [...existing.keys()];
  const awaiting = last.gates.filter((gate) => objectsAwaitedBy(gate, names).length > 0);
  if (awaiting.length === 0 || last.continueAfter !== undefined) return steps;
  const objects = [...new Set(awaiting.flatMap((gate) => objectsAwaitedBy(gate, names)))].map((name) => existing.get(name)!);
  const gates = last.gates.filter((gate) => !awaiting.includes(gate));
  const fields = { id: `${last.id}/drained`, nodes: nodesOf(objects), flags: FLAGS, gates, ...definedFields({ wait: last.wait }) };
  const drain = derivedStep(last, 'drain', { ...fields, repeats: true });
  return [...steps.slice(0, -1), { ...omit(last, ['wait']), gates: [] }, ...withOperatorAwaited(drain, objects)];
}

/** Why the operator's webhook refuses a request (`internal/webhook/v1beta1/nodemaintenance_webhook.go`, ValidateCreate and ValidateUpdate). */
function refusalOf({ verb, objects }: MaintenanceRequest, existing: Maintenances): string | undefined {
  const all = [...existing.values()];
  for (const { name, node } of verb === 'create' ? objects : []) {
    if (node === undefined) continue;
    const other = all.find((one) => (one.name === name) !== (one.node === node));
    if (other)
      return other.name === name ? `${name} exists for ${other.node}, and cannot change its node` : `${node} already has ${other.name}`;
    all.push({ name, node });
  }
  return undefined;
}

const refusedRequest = (reason: string): Caveat => ({
  key: 'refused NodeMaintenance',
  severity: 'error',
  isMistake: true,
  message: `the webhook refuses this NodeMaintenance: ${reason}`,
  advice: 'keep the earlier NodeMaintenance, or delete it first',
});

function stepsOf(step: ActionStep, existing: Maintenances, isAwaited: boolean): readonly Step[] {
  const request = requestOf(step);
  const refusal = request && refusalOf(request, existing);
  if (refusal !== undefined) {
    const caveat = refusedRequest(refusal);
    // The later steps are simulated as they would run after the repair.
    for (const { name, node } of request!.objects) if (node !== undefined) existing.set(name, { name, node });
    return [withCaveat(ofRequest(step, { action: 'gate' }), caveat)];
  }
  const objects = request && objectsOf(request, existing);
  if (!request || !objects) return [step];
  if (request.verb === 'create') return creation(step, objects, existing, isAwaited);
  if (request.verb === 'delete') return deletion(step, objects, existing);
  return withOperatorAwaited(waitAsDrain(step, objects), objects);
}

export function steps(plan: Plan, inventory: Inventory): Plan {
  if (!actionsOf(plan.steps).some(requestOf)) return plan;
  const existing: Maintenances = new Map();
  for (const { name, content } of resourcesOf(inventory, MAINTENANCES)) {
    const node = textAt(content, NODE_NAME);
    if (node !== undefined) existing.set(name, { name, node });
  }
  const awaited = awaitedCreations(plan);
  return rewriteActions(plan, (step) => {
    const replaced = withAwaitedDrains(stepsOf(step, existing, awaited.has(step)), existing);
    return replaced.length === 1 && replaced[0] === step ? undefined : replaced;
  });
}
