/** Reports refer to a step by its id, so a step with only a name gets an id from that name. */
import { listField } from '../documents.js';
import type { StepDocument } from '../../../model/step-document.js';

const childrenOf = (step: StepDocument): readonly StepDocument[] => step[listField(step)] ?? [];

const declaredIds = (steps: readonly StepDocument[]): unknown[] => steps.flatMap((step) => [step.id, ...declaredIds(childrenOf(step))]);

/** `Reboot the masters` becomes `reboot-the-masters`. Undefined for a name without words, or one that looks like the id of a position. */
function hyphenated(name: unknown): string | undefined {
  const words = typeof name === 'string' ? name.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) : undefined;
  const id = words?.join('-');
  return id === undefined || /^step(?:-\d+)?$/.test(id) ? undefined : id;
}

/** Names may repeat, so the later ids are numbered. */
export function withIdsFromNames(steps: readonly StepDocument[]): StepDocument[] {
  const taken = new Set(declaredIds(steps));

  function claim(base: string): string {
    let id = base;
    for (let number = 2; taken.has(id); number++) id = `${base}-${number}`;
    taken.add(id);
    return id;
  }

  function withId(step: StepDocument): StepDocument {
    const base = step.id === undefined ? hyphenated(step.name) : undefined;
    const named = base === undefined ? step : { ...step, id: claim(base) };
    return 'action' in step ? named : { ...named, [listField(step)]: childrenOf(step).map(withId) };
  }

  return steps.map(withId);
}
