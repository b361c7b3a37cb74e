/** Rewrites steps as a person would write them in a ChangePlan: gates and waits belong to the step that they follow. */
import type { Inventory } from '../../model/inventory.js';
import { haveAmbiguousDeadline, withDeadlinesOf, withoutLongDeadlines } from './deadlines.js';
import { applyDelays } from './delays.js';
import { gatesOf, hasTarget, isClusterGate, namedNodes, onlyWaits } from './groups.js';
import type { RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';

const GATE_FIELDS = ['action', 'gate', 'node', 'nodes', 'deadlines', 'cleansUp'];

const targetOf = (document: StepDocument): string => namedNodes(document).join() || JSON.stringify([document.nodes, document.role]);
const hasOnly = (document: StepDocument, ...fields: string[]): boolean => Object.keys(document).every((field) => fields.includes(field));

/** `inventory` may state how long a reboot takes. */
export function simplify(steps: readonly RunbookStep[], inventory?: Inventory): RunbookStep[] {
  const result: RunbookStep[] = [];
  for (const step of applyDelays(steps)) {
    const inner =
      step.steps &&
      ('parallel' in step.document ? step.steps.flatMap((branch) => simplify([branch], inventory)) : simplify(step.steps, inventory));
    if (inner?.length === 0) continue;
    const merged = result.length > 0 && attach(result.at(-1)!, step);
    if (merged) result[result.length - 1] = asAwaited(merged, inventory);
    else result.push(inner ? { ...step, steps: inner } : step);
  }
  return result;
}

/** Whether two gates are the conditions of one wait, whose limit is for both together. */
function sharesDeadline({ at, document }: RunbookStep, next: RunbookStep): boolean {
  const isSameWait = at.file === next.at.file && at.start === next.at.start && document.continueAfter === next.document.continueAfter;
  const isFurther = gatesOf(next.document).every((gate) => typeof gate === 'string' && !gatesOf(document).includes(gate));
  return isSameWait && isFurther && 'continueAfter' in document && hasOnly(next.document, ...GATE_FIELDS, 'continueAfter');
}

function attach(previous: RunbookStep, next: RunbookStep): RunbookStep | undefined {
  const { document } = previous;
  // A step's gates come before its wait, and both are repeated for every batch.
  if (previous.steps || !onlyWaits(next) || document.action === 'wait') return undefined;
  if (['wait', 'batch', 'maxUnavailable'].some((field) => field in document)) return undefined;
  const extend = (field: string, value: unknown): RunbookStep => ({
    ...previous,
    document: { ...document, [field]: value },
    fields: { [field]: next.at, ...previous.fields },
  });
  if (next.document.action === 'wait')
    return next.document.duration && hasOnly(next.document, 'action', 'duration') ? extend('wait', next.document.duration) : undefined;
  const gates = gatesOf(next.document);
  const isSameScope = targetOf(document) === targetOf(next.document) || (gates.every(isClusterGate) && !hasTarget(next.document));
  // The `continueAfter` of a step would also end the gates that are added to it.
  const isIndependent = !('continueAfter' in document) && hasOnly(next.document, ...GATE_FIELDS);
  if (!isSameScope || !(isIndependent || sharesDeadline(previous, next)) || haveAmbiguousDeadline(document, next.document))
    return undefined;
  return withDeadlinesOf(extend('gate', [...gatesOf(document), ...gates]), previous, next);
}

/** A reboot is awaited if its gates see the node go away and then become Ready, and allow enough time for that. */
function asAwaited(step: RunbookStep, inventory: Inventory | undefined): RunbookStep {
  const { document } = step;
  if (document.async !== true || document.action !== 'reboot') return step;
  const gates = gatesOf(document);
  const gone = gates.findIndex((gate) => gate === 'node-not-ready' || gate === 'node-rebooted');
  const back = gates.indexOf('node-ready', gone);
  if (gone < 0 || back < 0 || gates.slice(0, back).some(isClusterGate)) return step;
  // A Ready node says nothing about its API server.
  const ofServer = gates.slice(gone, back).filter((gate) => gate === 'apiserver-ready');
  const unlimited = withoutLongDeadlines(step, gates.slice(0, back + 1), inventory?.rebootDuration);
  if (!unlimited) return step;
  const { async: _async, ...awaited } = unlimited.document;
  return { ...unlimited, document: { ...awaited, gate: [...ofServer, ...gates.slice(back)] } };
}
