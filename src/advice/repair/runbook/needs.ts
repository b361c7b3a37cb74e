/** Restates the difference between two plans as additions and changes at the original steps. */
import { hasTrait } from '../../../model/actions.js';
import { samePlace } from '../../../model/place.js';
import { type ActionStep, actionsOf, type EachStep, everyStep, type Gate, type Plan, type Step } from '../../../model/plan.js';

export type Need =
  | { readonly kind: 'gates'; readonly step: ActionStep; readonly gates: readonly Gate[] }
  | { readonly kind: 'wait'; readonly step: ActionStep; readonly seconds: number }
  /** Unlike a wait, it comes before the checks that follow the step. */
  | { readonly kind: 'pause'; readonly step: ActionStep; readonly seconds: number }
  | { readonly kind: 'stop' | 'remove'; readonly step: ActionStep }
  | { readonly kind: 'nodes'; readonly step: Step; readonly names: readonly string[]; readonly written: readonly string[] }
  | { readonly kind: 'flags'; readonly step: ActionStep; readonly flags: ActionStep['flags'] }
  | { readonly kind: 'batch'; readonly step: Step; readonly size: number }
  | { readonly kind: 'before' | 'after'; readonly step: ActionStep; readonly inserted: ActionStep }
  | { readonly kind: 'loop'; readonly step: ActionStep; readonly last: ActionStep; readonly size: number }
  | { readonly kind: 'move'; readonly step: ActionStep; readonly before: ActionStep };

const batchOf = (step: Step): number | undefined => (step.kind === 'sequence' ? 1 : step.kind === 'parallel' ? undefined : step.batch);

function fieldNeeds(old: Step, next: Step): Need[] {
  const needs: Need[] = [];
  const step = actionsOf([old]).at(-1)!;
  const size = batchOf(next);
  if (size !== undefined && size !== batchOf(old)) needs.push({ kind: 'batch', step: old, size });
  const gates = next.gates.filter((gate) => !old.gates.includes(gate));
  if (gates.length > 0) needs.push({ kind: 'gates', step, gates });
  const kind = next.kind === 'action' && next.gates.length === 0 && !hasTrait(next.action, 'stopsHost') ? 'pause' : 'wait';
  if (next.wait && next.wait !== old.wait) needs.push({ kind, step, seconds: next.wait.likely / 1000 });
  const flags = next.kind === 'action' ? Object.entries(next.flags ?? {}).filter(([name, value]) => step.flags?.[name] !== value) : [];
  if (flags.length > 0) needs.push({ kind: 'flags', step, flags: Object.fromEntries(flags) });
  const [written, names] = [old, next].map((one) => ('nodes' in one ? one.nodes?.names : undefined));
  if (written && names && written.join() !== names.join()) needs.push({ kind: 'nodes', step: old, names, written });
  if (next.kind === 'action' && next.onFailure === 'stop' && step.onFailure !== 'stop') needs.push({ kind: 'stop', step });
  return needs;
}

/** A new loop around one written step only sets its batch size. */
function loopNeeds({ batch: size, nodes }: EachStep, written: readonly ActionStep[]): Need[] {
  const [step, last] = [written[0], written.at(-1)];
  if (!step || !last || (nodes.names.length > 0 && nodes.names.length <= size)) return [];
  return [samePlace(step.at, last.at) ? { kind: 'batch', step, size } : { kind: 'loop', step, last, size }];
}

/** In the order in which the lines have to run. */
export function needsOf(before: Plan, after: Plan): Need[] {
  const written = new Map(everyStep(before.steps).map((step) => [step.id, step]));
  const actions = actionsOf(after.steps);
  const isWritten = ({ id }: Step): boolean => written.has(id);

  function insertion(inserted: ActionStep): Need {
    const index = actions.indexOf(inserted);
    const [previous, following] = [actions.slice(0, index).findLast(isWritten), actions.slice(index).find(isWritten)];
    const isAfter = previous && (!following || previous.at === inserted.at);
    return isAfter ? { kind: 'after', step: previous, inserted } : { kind: 'before', step: following!, inserted };
  }

  /** The gates that have only moved behind a pause are in the runbook already. */
  function insertionNeeds(inserted: ActionStep): Need[] {
    const need = insertion(inserted);
    if (inserted.action !== 'gate' || need.kind !== 'after') return [need];
    const moved = written.get(need.step.id)!.gates.filter((gate) => !need.step.gates.includes(gate));
    const gates = inserted.gates.filter((gate) => !moved.includes(gate));
    return gates.length === 0 ? [] : [{ ...need, inserted: { ...inserted, gates } }];
  }

  function visit(step: Step): Need[] {
    const old = written.get(step.id);
    if (step.kind === 'action') return old ? fieldNeeds(old, step) : insertionNeeds(step);
    const loop = step.kind === 'each' ? loopNeeds(step, actionsOf([step]).filter(isWritten)) : [];
    return [...step.steps.flatMap(visit), ...(old ? fieldNeeds(old, step) : loop)];
  }

  const kept = new Set(actions.map(({ id }) => id));
  const removals = actionsOf(before.steps).flatMap((step): Need[] => (kept.has(step.id) ? [] : [{ kind: 'remove', step }]));
  const waiting = actionsOf(before.steps).filter(({ id }) => kept.has(id));
  const moves = actions.filter(isWritten).flatMap((step): Need[] => {
    const index = waiting.findIndex(({ id }) => id === step.id);
    waiting.splice(index, 1);
    return index > 0 ? [{ kind: 'move', step, before: waiting[0]! }] : [];
  });
  // A line stays if another of its iterations does.
  const isGone = ({ step }: Need): boolean => !actions.some((other) => isWritten(other) && samePlace(other.at, step.at));
  return [...removals.filter(isGone), ...after.steps.flatMap(visit), ...moves];
}

/** For each new uncordon, its drain or the step that a new drain precedes, and the step that the uncordon is put beside. */
export function drainedRanges(needs: readonly Need[], fixed: Plan): [first: ActionStep, last: ActionStep][] {
  const actions = actionsOf(fixed.steps);
  const insertions = needs.filter((need) => 'inserted' in need);
  return insertions.flatMap(({ step, inserted }): [ActionStep, ActionStep][] => {
    if (inserted.action !== 'uncordon') return [];
    const drain = actions.slice(0, actions.indexOf(inserted)).findLast(({ action }) => action === 'drain' || action === 'cordon');
    return drain ? [[insertions.find((need) => need.inserted === drain)?.step ?? drain, step]] : [];
  });
}
