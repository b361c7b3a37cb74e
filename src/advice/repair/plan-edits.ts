import { longestIncreasing } from '../../model/collections.js';
import { actionsOf, everyStep, type Plan, type Step } from '../../model/plan.js';
import type { Change } from './change.js';
import { changedKeys, fieldEdits } from './field-edits.js';
import { applyEdits, type EditFailure, type Outcome, combineEdits, editFailure } from './edit.js';
import { type Editable, renameKey } from './mapping.js';
import { type NewItem, placeItem, removeItem } from './sequence.js';
import { afterwards, eachDocument, stepDocument } from './step-document.js';

/** The edits that turn a plan's document into a changed plan: inserted, removed and moved steps, and changed fields. */
export function planEdits(document: Editable, before: Plan, after: Plan): Outcome {
  return stepsEdits(document, `${before.at.pointer}/spec/steps`, before.steps, after.steps);
}

const countTitles = (text: string): number => text.match(/\b(?:name|description)["']?:/g)?.length ?? 0;

/** The file with those edits made, unless they would lose a comment, a name or a description. */
export function planChange(document: Editable, before: Plan, after: Plan): Change | EditFailure {
  const { file, text } = document.source;
  const outcome = planEdits(document, before, after);
  if ('trouble' in outcome) return outcome;
  const edited = applyEdits(text, outcome.edits);
  if (edited === undefined) return editFailure('two edits overlap');
  if (countTitles(edited) < countTitles(text)) return editFailure('the name or description of a step would be lost');
  const comments = text.match(/(?<=^|\s)#.*/g) ?? [];
  return comments.every((comment) => edited.includes(comment))
    ? { file, before: text, after: edited }
    : editFailure('a comment would be lost');
}

/** `list` points at the list of steps. Steps that are repeated for new nodes are expanded in the model, but written as one nested list. */
function stepsEdits(document: Editable, list: string, before: readonly Step[], after: readonly Step[]): Outcome {
  const repeated = before.find(({ at }) => at.pointer.slice(0, at.pointer.lastIndexOf('/')) !== list);
  const isSame = before.length === after.length && before.every(({ id }, index) => id === after[index]!.id);
  if (repeated && !isSame) return editFailure(`${repeated.id} is repeated for new nodes, so add the adjacent steps manually`);
  const kept = unmoved(before, after);
  const known = new Map(kept.map((step) => [step.id, step]));
  const part = before.find((step, index) => {
    const previous = before[index - 1];
    return step.at.pointer === previous?.at.pointer && after[after.findIndex(({ id }) => id === step.id) - 1]?.id !== previous.id;
  });
  if (part) return editFailure(`${part.id} is part of a command: split the command into separate steps first`);
  const removed = new Set(before.filter(({ id }) => !known.has(id)));
  const outcomes: Outcome[] = [];
  let previous: Step | undefined;
  for (const step of after) {
    const old = known.get(step.id);
    if (old) {
      outcomes.push(stepEdits(document, old, step));
      previous = old;
      continue;
    }
    const item = newItem(document, step, everyStep(before));
    if ('trouble' in item) return item;
    const replaced = before[previous ? before.indexOf(previous) + 1 : 0];
    if (replaced && removed.delete(replaced)) {
      outcomes.push(placeItem(document, replaced.at.pointer, 'instead', item));
      previous = replaced;
      continue;
    }
    const beside = previous ?? kept[0];
    if (!beside) return editFailure('the plan has no step to insert next to');
    outcomes.push(placeItem(document, beside.at.pointer, previous ? 'after' : 'before', item));
  }
  return combineEdits([...outcomes, ...[...removed].map((step) => removeItem(document, step.at.pointer))]);
}

const listKey = ({ kind }: Step): string => (kind === 'each' ? 'steps' : kind);

/** A step that moves into or out of a group keeps its text. */
function newItem(document: Editable, step: Step, written: readonly Step[]): NewItem | EditFailure {
  const old = written.find(({ id }) => id === step.id);
  if (old) {
    const outcome = stepEdits(document, old, step);
    return 'trouble' in outcome ? outcome : { copyOf: old.at.pointer, edits: outcome.edits };
  }
  if (step.kind === 'action') return { fields: stepDocument(step) };
  const { [listKey(step)]: _, ...fields } = stepDocument(step);
  const items = step.steps.map((inner) => newItem(document, inner, written));
  return items.find((item) => 'trouble' in item) ?? { fields, list: { key: listKey(step), items: items as NewItem[] } };
}

/** As many steps as possible that keep their order. The others are removed and written again, together with their own edits. */
function unmoved(before: readonly Step[], after: readonly Step[]): Step[] {
  const order = after.map(({ id }) => before.findIndex((step) => step.id === id)).filter((index) => index >= 0);
  // Searching from the end keeps the earliest steps in place if there is a choice.
  const stay = new Set(longestIncreasing([...order.keys()].reverse(), (index) => -order[index]!));
  return order.filter((_, position) => stay.has(position)).map((index) => before[index]!);
}

function stepEdits(document: Editable, before: Step, after: Step): Outcome {
  const [old, next] = [stepDocument(before), stepDocument(after)];
  const changed = changedKeys(old, next);
  if (changed.length === 0) return { edits: [] };
  const { pointer, fields } = before.at;
  const isSerialized = before.kind === 'parallel' && after.kind === 'sequence';
  if (before.kind !== after.kind && !isSerialized) return editFailure(`${after.id} becomes another kind of step`);
  if (before.unwritten) {
    const isProviders = actionsOf([before]).some(({ pool }) => pool);
    return editFailure(`${before.id} is ${isProviders ? 'controlled by the provider' : 'written as a command: edit the command manually'}`);
  }
  if (before.kind === 'action' || after.kind === 'action') {
    const inCommand = changed.some((key) => fields?.[key === 'node' ? 'nodes' : key] === 'command');
    return inCommand
      ? editFailure(`${before.id} is written as a command: edit the command manually`)
      : fieldEdits(document, pointer, old, next);
  }
  // Inner edits come first: they may insert at the same offset as the group's own.
  return combineEdits([
    stepsEdits(document, `${pointer}/${listKey(before)}`, before.steps, after.steps),
    ...(before.kind === 'each' && after.kind === 'each'
      ? [fieldEdits(document, `${pointer}/each`, eachDocument(before), eachDocument(after))]
      : []),
    ...(isSerialized ? [renameKey(document, pointer, 'parallel', 'sequence')] : []),
    fieldEdits(document, pointer, afterwards(before), afterwards(after)),
  ]);
}
