type Pair = readonly [Syntax, Syntax];

/** The operators that always evaluate both of their operands. */
const BINARY_OPERATORS = ['==', '!=', '<', '<=', '>', '>=', '+', '-', '*', '/', '%', 'in', '[]'] as const;
type BinaryOperator = (typeof BINARY_OPERATORS)[number];

/** The operands of each operator. Mirrors the `ASTNode` of cel-js, so that only `expression.ts` depends on that package. */
interface Operands extends Readonly<Record<BinaryOperator, Pair>> {
  readonly value: unknown;
  /** An integer of a prepared rule, stored as text because JSON has no BigInt. */
  readonly int: string;
  readonly id: string;
  readonly '.': readonly [Syntax, string];
  readonly '.?': readonly [Syntax, string];
  readonly '[?]': Pair;
  readonly call: readonly [string, readonly Syntax[]];
  readonly rcall: readonly [string, Syntax, readonly Syntax[]];
  readonly list: readonly Syntax[];
  readonly map: readonly Pair[];
  readonly '?:': readonly [Syntax, Syntax, Syntax];
  readonly '||': Pair;
  readonly '&&': Pair;
  readonly '!_': Syntax;
  readonly '-_': Syntax;
}

interface Node<T extends keyof Operands> {
  readonly op: T;
  readonly args: Operands[T];
  /** Offsets into `input`, the source text, for error messages. */
  readonly start: number;
  readonly end: number;
  readonly input: string;
}

/** A parsed expression. */
export type Syntax = { readonly [T in keyof Operands]: Node<T> }[keyof Operands];

export const isBinary = (node: Syntax): node is Extract<Syntax, { op: BinaryOperator }> =>
  (BINARY_OPERATORS as readonly string[]).includes(node.op);

/** All nodes of a tree, parents first. A node that `includes` rejects is left out with its operands. */
export function nodesInTree(syntax: Syntax, includes: (node: Syntax) => boolean = () => true): Syntax[] {
  const found: Syntax[] = [];
  const walk = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(walk);
    else if (typeof value === 'object' && value !== null && 'op' in value && includes(value as Syntax)) {
      found.push(value as Syntax);
      walk((value as Syntax).args);
    }
  };
  walk(syntax);
  return found;
}
