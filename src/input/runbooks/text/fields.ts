/** Access to Kubernetes objects that were rebuilt from an inventory, and therefore lack most fields. */
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import { known } from './evaluation.js';

/** A single value that the inventory does not have, within output whose structure is known. */
export const UNKNOWN_FIELD = unknownValue('_');

/** Ends output of which only some lines are known. Only a search that finds one of them can be evaluated. */
export const OMITTED_LINES = `${unknownValue('lines')}\n`;

/** Every real node has these. */
const KUBELET_LABEL = /^kubernetes\.io\/(?:arch|os)$/;

/** A field that is known to be absent is null. Any other missing field is unknown, except for a label. */
export function fieldOf(value: unknown, key: string | number): unknown {
  if (typeof value === 'string' && hasUnknown(value)) return value;
  if (typeof value !== 'object' || value === null) return null;
  if (Array.isArray(value)) return typeof key === 'number' ? (value.at(key) ?? null) : null;
  if (Object.hasOwn(value, key)) return (value as Record<string, unknown>)[key];
  return 'kubernetes.io/hostname' in value && !KUBELET_LABEL.test(String(key)) ? null : UNKNOWN_FIELD;
}

export const itemsOf = (value: unknown): unknown[] =>
  typeof known(value) === 'object' && value !== null ? Object.values(value as object) : [];
export const asText = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
