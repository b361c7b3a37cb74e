/** The values from which an expression builds its text, for code that compares what two messages say. */
import { compile, type Budget } from './evaluate.js';
import type { Bound } from '../relation.js';
import { nodesInTree, type Syntax } from './syntax.js';
import type { Value } from './value.js';

/** An operand of a concatenation, the chosen branch of a condition, or a list that is joined. */
export interface Term {
  readonly value: Value;
  /** The names of the fields from which it is computed. */
  readonly fields: readonly string[];
}

export function termsOf(syntax: Syntax, rows: Readonly<Record<string, Bound>>, budget: Budget): Term[] {
  if (syntax.op === '+') return syntax.args.flatMap((operand) => termsOf(operand, rows, budget));
  if (syntax.op === 'rcall' && syntax.args[0] === 'join') return termsOf(syntax.args[1], rows, budget);
  if (syntax.op === '?:') {
    const [test, then, otherwise] = syntax.args;
    const holds = compile(test)(rows, budget);
    if (typeof holds === 'boolean') return termsOf(holds ? then : otherwise, rows, budget);
  }
  const fields = nodesInTree(syntax).flatMap((node) => (node.op === '.' ? node.args[1] : []));
  return [{ value: compile(syntax)(rows, budget), fields }];
}
