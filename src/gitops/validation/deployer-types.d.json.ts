/** The type of deployer-types.json, which src/tooling/deployer-types.ts writes. */

/** The name of a scalar type, an index of `types`, or an empty string for any value. */
type Type = string | number;

declare const table: {
  /** The type of `spec`, by API version and kind. */
  readonly specs: Readonly<Record<string, Type>>;
  /** A list has the type of its items. A mapping has the type of each field, or that of all entries under `*`. */
  readonly types: readonly ([Type] | Readonly<Record<string, Type>>)[];
};
export = table;
