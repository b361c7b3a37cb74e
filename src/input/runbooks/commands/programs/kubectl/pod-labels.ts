/** Reads `kubectl label` for pods. */
import { isLabelKey, isLabelValue } from '../../../../../kubernetes/selector.js';
import type { PodLabelEdit } from '../../../../../model/cluster-edit.js';
import { definedFields } from '../../../../../model/values.js';
import { hasUnknown } from '../../../../../source/shell.js';
import type { Arguments } from '../../flags.js';
import type { Objects } from './objects.js';

/** `changes` are the operands `KEY=VALUE` and `KEY-`. Undefined unless the pods and the labels are known, and kubectl accepts them. */
export function podLabelEditOf({ kinds, named }: Objects, changes: readonly string[], args: Arguments): PodLabelEdit | undefined {
  if (kinds.join() !== 'Pod' || changes.length === 0 || args.unknown.length > 0) return undefined;
  const namespace = args.value('namespace');
  const selector = args.value('selector');
  const names = named.map(({ name }) => name);
  const ways = [names.length > 0, selector !== undefined, args.has('all')].filter(Boolean);
  if (namespace === undefined || ways.length !== 1 || [namespace, selector ?? '', ...names].some(hasUnknown)) return undefined;
  const pairs = changes.filter((word) => word.includes('=')).map((word) => word.split('='));
  const removed = changes.filter((word) => !word.includes('=')).map((word) => word.replace(/-$/, ''));
  const isValid = ([key, value, extra]: readonly string[]): boolean =>
    isLabelKey(key!) && isLabelValue(value!) && extra === undefined && !removed.includes(key!);
  if (!pairs.every(isValid) || !removed.every(isLabelKey)) return undefined;
  return { namespace, names, ...definedFields({ selector }), added: Object.fromEntries(pairs), removed, overwrites: args.has('overwrite') };
}
