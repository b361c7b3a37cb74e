import { token } from '../../../model/place.js';
import { LISTS, type SchemaError, STEPS, VALIDATORS } from '../../../generated/validators.js';
import { fieldOf } from '../../../model/values.js';

/** The most errors kept for a document; the rest is counted. Several may merge into one message, so it is more than are shown. */
const KEPT = 400;

/** The most steps that are validated. `parallel` and `each` may nest up to `DEEPEST` levels. */
const MOST_STEPS = 100_000;
const DEEPEST = 20;

/** Schema errors in document order, and their total number. */
export interface Mismatch {
  readonly errors: readonly SchemaError[];
  readonly count: number;
}

/** The title of the definition that a step must match, or an error if none applies. */
function definitionOf(step: unknown): string | SchemaError {
  if (typeof step !== 'object' || step === null || Array.isArray(step))
    return { instancePath: '', keyword: 'type', data: step, parentSchema: { type: 'object' }, params: { type: 'object' } };
  if ('parallel' in step) return 'ParallelStepDocument';
  if ('sequence' in step) return 'SequenceStepDocument';
  if ('each' in step) return 'EachStepDocument';
  if (!('action' in step)) {
    if ('steps' in step) return 'EachStepDocument';
    const parentSchema = { 'x-words': ['action', 'parallel', 'each'] };
    return { instancePath: '', keyword: 'required', data: step, parentSchema, params: { missingProperty: 'action' } };
  }
  const { action } = step;
  if (typeof action === 'string' && Object.hasOwn(STEPS, action)) return STEPS[action]!;
  const keyword = typeof action === 'string' ? 'action' : 'type';
  const parentSchema = { type: 'string', 'x-words': Object.keys(STEPS) };
  return { instancePath: '/action', keyword, data: action, parentSchema, params: { type: 'string' } };
}

/**
 * Validates a value against a definition, and then the items of its lists one by one. Takes time linear in the number of errors, and keeps
 * at most `limit`.
 */
export function validate(title: string, value: unknown, limit = KEPT): Mismatch {
  const errors: SchemaError[] = [];
  let count = 0;
  let steps = 0;
  const note = (error: SchemaError, pointer: string): void => {
    count++;
    if (errors.length < limit) errors.push({ ...error, instancePath: pointer + error.instancePath });
  };
  const check = (definition: string, part: unknown, pointer: string, depth: number): void => {
    if (definition === 'StepDocument') {
      if (++steps > MOST_STEPS || depth > DEEPEST) {
        const message = depth > DEEPEST ? `steps are nested more than ${DEEPEST} levels deep` : `there are more than ${MOST_STEPS} steps`;
        if (depth > DEEPEST || steps === MOST_STEPS + 1)
          note({ instancePath: '', keyword: 'limit', params: { message }, parentSchema: {}, data: part }, pointer);
        return;
      }
      const step = definitionOf(part);
      if (typeof step === 'string') check(step, part, pointer, depth + 1);
      else note(step, pointer);
      return;
    }
    const validator = VALIDATORS[definition]!;
    if (!validator(part)) for (const error of validator.errors ?? []) note(error, pointer);
    const lists = LISTS[definition];
    if (lists) open(lists, part, pointer, depth);
  };
  const open = (lists: Readonly<Record<string, string>>, part: unknown, pointer: string, depth: number): void => {
    for (const [name, items] of Object.entries(lists)) {
      const list = fieldOf(part, name);
      if (Array.isArray(list)) for (const [index, item] of list.entries()) check(items, item, `${pointer}/${token(name)}/${index}`, depth);
    }
  };
  check(title, value, '', 0);
  // The definition of the document has validated `spec`, but not the items of its lists.
  const spec = LISTS[title.replace(/Document$/, 'Spec')];
  if (spec) open(spec, fieldOf(value, 'spec'), '/spec', 0);
  return { errors, count };
}
