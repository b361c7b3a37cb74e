/** The labels and taints of a node pool in the APIs of providers. An absent field is empty, and a malformed one undefined. */
import type { NodeTemplate, PoolTemplate } from '../../../model/rollout.js';
import { isRecord, scalarAt } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';

export function labelsIn(value: unknown = {}): PoolTemplate['labels'] {
  if (!isRecord(value) || Object.values(value).some((one) => typeof one === 'object' && one !== null)) return undefined;
  return Object.fromEntries(Object.keys(value).map((key) => [key, scalarAt({ label: value[key] }, 'label') ?? '']));
}

/** A taint is a mapping, or text such as `key=value:NoSchedule`. */
export function taintsIn(value: unknown = []): PoolTemplate['taints'] {
  if (!Array.isArray(value)) return undefined;
  return allDefined(
    value.map((taint: unknown) =>
      typeof taint === 'string'
        ? parseTaints(taint)?.[0]
        : taintOf(scalarAt(taint, 'key'), scalarAt(taint, 'value'), scalarAt(taint, 'effect')),
    ),
  );
}

type Taints = NodeTemplate['taints'];

export const parseList = (text: string): string[] | undefined => (hasUnknown(text) ? undefined : (text.match(/[^\s,"'[\]]+/g) ?? []));

/** Accepts the spellings `NoSchedule` and `NO_SCHEDULE`. */
export function taintOf(key: string | undefined, value: string | undefined, spelling = ''): Taints[number] | undefined {
  const effect = (['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const).find(
    (name) => name.toLowerCase() === spelling.replaceAll('_', '').toLowerCase(),
  );
  return key && effect && !hasUnknown(`${key}${value}`) ? { key, ...(value && { value }), effect } : undefined;
}

export const allDefined = <Item>(items: readonly (Item | undefined)[]): Item[] | undefined =>
  items.includes(undefined) ? undefined : (items as Item[]);

/** `key=value:Effect,...` */
export function parseTaints(text: string): Taints | undefined {
  const matches = parseList(text)?.map((taint) => /^([^=:]+)(?:=([^:]*))?:(\w+)$/.exec(taint) ?? []);
  return matches && allDefined(matches.map(([, key, value, effect]) => taintOf(key, value, effect)));
}
