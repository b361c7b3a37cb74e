/** Declares the fields of custom resources, as programs declare their flags: any other field that is set is reported. */
import { memoize } from './memoize.js';
import type { DeclaredFields, FieldDeclarations } from './resource.js';
import { hasContent, type Json, valuesAt } from './values.js';

export interface UnreadField {
  readonly path: string;
  /** False for a field that the declared version of the schema does not have. */
  readonly isKnown: boolean;
}

export const namesIn = (names = ''): string[] => names.match(/\S+/g) ?? [];

const quietNames = memoize(({ modelled, irrelevant }: DeclaredFields) => new Set([...namesIn(modelled), ...namesIn(irrelevant)]));

/** The fields of one mapping that are set, and neither modelled nor irrelevant. */
export function unreadNames(mapping: unknown, declared: DeclaredFields): string[] {
  if (typeof mapping !== 'object' || mapping === null) return [];
  return Object.entries(mapping).flatMap(([name, value]) => (!quietNames(declared).has(name) && hasContent(value) ? name : []));
}

/** The same for a whole object, each path once. */
export const unreadFields = (content: Json, declarations: FieldDeclarations): UnreadField[] =>
  Object.entries(declarations).flatMap(([path, declared]) =>
    [...new Set(valuesAt(content, path).flatMap((mapping) => unreadNames(mapping, declared)))].map((name) => ({
      path: `${path}.${name}`,
      isKnown: namesIn(declared.unsimulated).includes(name),
    })),
  );
