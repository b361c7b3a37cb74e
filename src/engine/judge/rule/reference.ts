import type { RelationEntry } from '../../../model/rule-description.js';
import { BUILT_IN, FUNCTIONS } from '../cel/functions.js';
import { MACROS } from '../cel/inspect.js';
import { RELATIONS } from '../relations.js';

/** All relations with their fields, followed by the functions. */
export function references(): readonly RelationEntry[] {
  const relations = RELATIONS.map(({ name, what, example, fields }) => ({
    name,
    what,
    example,
    fields: Object.fromEntries(
      Object.entries(fields).map(([field, { type, what: meaning, words }]) => [
        field,
        `${type}: ${meaning}${words && words.length <= 8 ? ` (${words.join(', ')})` : ''}`,
      ]),
    ),
  }));
  const functions = Object.fromEntries(FUNCTIONS.flatMap(({ signatures, what }) => signatures.map((signature) => [signature, what])));
  return [
    ...relations,
    { name: 'functions', what: 'Conditions and {{ }} templates use CEL, with these additional functions.', fields: functions },
    {
      name: 'CEL',
      what: 'Supported CEL: comparisons, arithmetic, in, && || ! and ?:, lists, and the functions below. Comparing an unknown field gives unknown; use has(row.field) to test for it. Regular expressions are not supported.',
      fields: { functions: ['has', ...Object.keys(BUILT_IN)].join(', '), 'on lists': MACROS.join(', ') },
    },
  ];
}
