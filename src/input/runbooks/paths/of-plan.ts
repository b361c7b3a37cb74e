/** The procedure of a plan that has one path, apart from its failures: a ChangePlan, or a document for people. */
import { declaresStop } from '../../../model/effects.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep, EachStep, NodeTarget, Plan, Step } from '../../../model/plan.js';
import { assign, type Each, type NodeRef, onStatus, type Part, type Procedure, STATUS, SUCCESS } from '../../../model/procedure.js';
import type { StepDraft } from '../../../model/step-document.js';
import { definedFields } from '../../../model/values.js';
import { check, observationOf, partsOfStep, type Site } from './effects.js';

/** The labels of the whole plan, and of the steps for the current node. */
const PLAN = 0;

interface Scope {
  readonly node: NodeRef | undefined;
  readonly label: number;
  /** Its steps end when their node is back. */
  readonly isNative: boolean;
}

function membersOf({ names, role, labels }: NodeTarget): readonly NodeRef[] | undefined {
  const isListed = names.length > 0 && role === undefined && labels === undefined && !names.some((name) => name.includes('*'));
  return isListed ? names : undefined;
}

function atOnceOf(batch: number | undefined, members: readonly NodeRef[] | undefined): Each['atOnce'] {
  if (batch === 1 || members?.length === 1) return 'one';
  return batch === undefined || batch >= (members?.length ?? Infinity) ? 'all' : 'some';
}

function forNodes(step: ActionStep | EachStep, target: NodeTarget, outer: Scope, partsFor: (scope: Scope) => Part[]): Part {
  const members = membersOf(target);
  const scope = { ...outer, node: `\${${step.id}}`, label: outer.label + 1 };
  const body: Part[] = [{ kind: 'block', label: scope.label, body: partsFor(scope) }, assign(STATUS, SUCCESS)];
  return { kind: 'each', nodes: [scope.node], members, atOnce: atOnceOf(step.batch, members), body, at: placeOf(step) };
}

function afterFailure(step: Step, { label }: Scope): Part[] {
  if (step.kind !== 'action') return [{ kind: 'jump', label: PLAN }];
  const goesOn = step.action === 'gate' ? step.continueAfter !== undefined : step.onFailure === 'continue' && !step.repeats;
  if (goesOn) return [assign(STATUS, SUCCESS)];
  // A handler that undoes the earlier steps leaves nothing behind.
  return [{ kind: 'jump', label: step.onFailure === 'skip-node' && !step.cleansUp ? label : PLAN }];
}

function ownParts(step: ActionStep, scope: Scope): Part[] {
  const { action, component, operation, command, affects, unawaited } = step;
  const site: Site = { at: placeOf(step, 'action'), host: scope.node, canFail: true };
  if (action === 'wait') return [{ kind: 'pause', seconds: step.duration && step.duration.least / 1000, at: site.at }];
  const declared = affects && (declaresStop(step) ? affects : {});
  const async = (step.async ?? unawaited) === true;
  const draft = { action, async, ...definedFields({ component, operation, command, affects: declared }) } as StepDraft;
  const parts = partsOfStep(draft, site);
  const awaited = scope.isNative && !async && action !== 'gate' ? [check('renewed', scope.node, { ...site, canFail: false })] : [];
  return parts.length > 0 ? [...parts, onStatus(scope.node === undefined ? [] : awaited, afterFailure(step, scope))] : [];
}

function waitsOf(step: Step, scope: Scope): Part[] {
  const site: Site = { at: placeOf(step, 'gate'), host: scope.node, canFail: true };
  const failure = step.kind === 'action' && step.action === 'gate' ? afterFailure(step, scope) : [{ kind: 'jump', label: PLAN } as const];
  const checks = step.gates.flatMap((gate) => [check(observationOf(gate), scope.node, site), onStatus([], failure)]);
  return step.wait ? [...checks, { kind: 'pause', seconds: step.wait.least / 1000, at: placeOf(step, 'wait') }] : checks;
}

function partsOf(step: Step, scope: Scope): Part[] {
  if (step.unwritten && step.kind !== 'action') return [{ kind: 'step', effect: 'unread', at: placeOf(step), canFail: false }];
  const children = (inner: Scope): Part[] =>
    step.kind === 'action' ? ownParts(step, inner) : step.steps.flatMap((one) => partsOf(one, inner));
  const all = (inner: Scope): Part[] => [...children(inner), ...waitsOf(step, inner)];
  if (step.kind === 'parallel') {
    const jobs = step.steps.map((one): Part => ({ kind: 'job', body: partsOf(one, scope), at: placeOf(step) }));
    return [...jobs, { kind: 'join' }, ...waitsOf(step, scope)];
  }
  if (step.kind === 'sequence' || !step.nodes) return all(scope);
  const members = membersOf(step.nodes);
  return members?.length === 1 ? all({ ...scope, node: members[0] }) : [forNodes(step, step.nodes, scope, all)];
}

export function procedureOfPlan({ steps, outline, isProse }: Plan): Procedure {
  const scope: Scope = { node: undefined, label: PLAN, isNative: outline === undefined };
  const body = steps.flatMap((step) => partsOf(step, scope));
  const unread = outline?.omitted.find(({ kind }) => kind === 'unread')?.place;
  return { parts: [{ kind: 'block', label: PLAN, body }], isAttended: isProse === true, unread };
}
