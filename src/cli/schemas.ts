import { SCHEMAS, standalone, VERSIONS_SCHEMA } from '../input/read/schema/schemas.js';
import { PRINTED } from '../report/schema/schemas.js';

/** The documents that users write and the JSON outputs. Each has a schema. */
export const WRITTEN = Object.keys(SCHEMAS) as (keyof typeof SCHEMAS)[];
export const KINDS = [...WRITTEN, 'versions' as const, ...(Object.keys(PRINTED) as (keyof typeof PRINTED)[])];

export function schemaText(kind: (typeof KINDS)[number]): string {
  const schema =
    kind in PRINTED
      ? PRINTED[kind as keyof typeof PRINTED]
      : standalone({ ...SCHEMAS, versions: VERSIONS_SCHEMA }[kind as Exclude<typeof kind, keyof typeof PRINTED>]);
  return `${JSON.stringify(schema, undefined, 2)}\n`;
}
