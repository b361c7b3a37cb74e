/** The faults that an update of an existing object may escape. */
import { isEqual } from '../../model/equal.js';
import { fieldOf, hasContent, type Json, valueAt } from '../../model/values.js';
import type { Fault, Path } from './fault.js';

export const valueAtPath = (root: unknown, path: Path): unknown =>
  path.reduce((value, step) => (typeof step === 'number' ? (Array.isArray(value) ? value[step] : undefined) : fieldOf(value, step)), root);

/** Server-side apply may drop a mapping or a list that has become empty, or keep what is in it. The keys of `stringData` stay in `data`. */
function mayBeMerged({ type, path }: Fault, old: Json, now: Json): boolean {
  if (type === 'missing' && old.kind === 'Secret' && fieldOf(valueAt(old, 'stringData'), String(path.at(-1))) !== undefined) return true;
  const isEmptied = (prefix: Path): boolean => {
    const [before, after] = [valueAtPath(old, prefix), valueAtPath(now, prefix)];
    if (typeof before !== 'object' || !hasContent(before)) return false;
    if (after == null) return prefix.length === 1 || Object.hasOwn(valueAtPath(now, prefix.slice(0, -1)) ?? {}, prefix.at(-1)!);
    return isEqual(after, Array.isArray(before) ? [] : {});
  };
  return path.some((_, index) => isEmptied(path.slice(0, index + 1)));
}

/** A stricter definition does not apply to a value that stays as it is. Kubernetes calls this validation ratcheting. */
function isRatcheted({ type, path }: Fault, old: Json, now: Json): boolean {
  const checked = type === 'missing' ? path.slice(0, -1) : path;
  return isEqual(valueAtPath(old, checked), valueAtPath(now, checked));
}

/** `fault` is one that `old` does not have. `isRedefined`: the change also edits the definition of the object. */
export function inUpdate(fault: Fault, old: Json, now: Json, isRedefined: boolean): Fault {
  if (fault.type !== 'invalid' && fault.type !== 'missing') return fault;
  if (mayBeMerged(fault, old, now)) return { ...fault, type: 'conditional', unless: 'the apply keeps or drops the earlier value' };
  return isRedefined && isRatcheted(fault, old, now)
    ? { ...fault, type: 'conditional', unless: 'the object exists and that value stays as it is' }
    : fault;
}
