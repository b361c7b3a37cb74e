import { compile, type Evaluate } from './evaluate.js';
import { nodesInTree, type Syntax } from './syntax.js';

/** A field of the row that a rule binds to `name`. */
export interface FieldPath {
  readonly name: string;
  readonly field: string;
}

/** An operand of a top-level `&&`. It is evaluated as soon as all its names are bound. */
export interface Conjunct {
  /** The variables that it reads, and their fields as `variable.field`. */
  readonly names: readonly string[];
  readonly evaluate: Evaluate;
  /** Set if it compares fields of two rows with `==`, which lets the join use an index. */
  readonly equality?: readonly [FieldPath, FieldPath];
}

/** A conjunct before compilation. */
export interface Part extends Pick<Conjunct, 'names' | 'equality'> {
  readonly syntax: Syntax;
}

/** Splits a condition at its top-level `&&` operators. */
export function partsOf(syntax: Syntax): Part[] {
  if (syntax.op === '&&') return syntax.args.flatMap(partsOf);
  const equality = equalityOf(syntax);
  const fields = fieldsIn(syntax).map(({ name, field }) => `${name}.${field}`);
  return [{ names: [...new Set([...namesIn(syntax), ...fields])], syntax, ...(equality && { equality }) }];
}

export const conjunctsOf = (syntax: Syntax): Conjunct[] =>
  partsOf(syntax).map(({ syntax: own, ...part }) => ({ ...part, evaluate: compile(own) }));

const fieldPathOf = (node: Syntax): FieldPath | undefined =>
  node.op === '.' && node.args[0].op === 'id' ? { name: node.args[0].args, field: node.args[1] } : undefined;

/** The fields of rows that an expression reads. */
export const fieldsIn = (syntax: Syntax): FieldPath[] => nodesInTree(syntax).flatMap((node) => fieldPathOf(node) ?? []);

function equalityOf(syntax: Syntax): readonly [FieldPath, FieldPath] | undefined {
  if (syntax.op !== '==') return undefined;
  const [left, right] = syntax.args.map(fieldPathOf);
  return left && right && left.name !== right.name ? [left, right] : undefined;
}

/** Includes the variables of comprehensions. An extra name is harmless: it only delays evaluation. */
const namesIn = (syntax: Syntax): string[] => nodesInTree(syntax).flatMap((node) => (node.op === 'id' ? [node.args] : []));
