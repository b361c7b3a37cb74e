/** The faults that an update of an existing object may escape. */
import { isEqual } from '../../model/equal.js';
import { fieldOf, hasContent, type Json, valueAt, valueAtKeys } from '../../model/values.js';
import type { Fault, Path } from './fault.js';

/** Server-side apply may drop a mapping or a list that has become empty, or keep what is in it. The keys of `stringData` stay in `data`. */
function mayBeMerged({ type, path }: Fault, old: Json, now: Json): boolean {
  if (type === 'missing' && old.kind === 'Secret' && fieldOf(valueAt(old, 'stringData'), String(path.at(-1))) !== undefined) return true;
  const isEmptied = (prefix: Path): boolean => {
    const [before, after] = [valueAtKeys(old, prefix), valueAtKeys(now, prefix)];
    if (typeof before !== 'object' || !hasContent(before)) return false;
    if (after == null) return prefix.length === 1 || Object.hasOwn(valueAtKeys(now, prefix.slice(0, -1)) ?? {}, prefix.at(-1)!);
    return isEqual(after, Array.isArray(before) ? [] : {});
  };
  return path.some((_, index) => isEmptied(path.slice(0, index + 1)));
}

/** A stricter definition does not apply to a value that stays as it is. Kubernetes calls this validation ratcheting. */
function isRatcheted({ type, path }: Fault, old: Json, now: Json): boolean {
  const checked = type === 'missing' ? path.slice(0, -1) : path;
  return isEqual(valueAtKeys(old, checked), valueAtKeys(now, checked));
}

/** `fault` is one that `old` does not have. `isRedefined`: the change also edits the definition of the object. */
export function inUpdate(fault: Fault, old: Json, now: Json, isRedefined: boolean): Fault {
  if (fault.type !== 'invalid' && fault.type !== 'missing') return fault;
  if (mayBeMerged(fault, old, now)) return { ...fault, type: 'conditional', unless: 'the apply keeps or drops the earlier value' };
  return isRedefined && isRatcheted(fault, old, now)
    ? { ...fault, type: 'conditional', unless: 'the object exists and that value stays as it is' }
    : fault;
}
