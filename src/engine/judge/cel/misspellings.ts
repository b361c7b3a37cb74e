/** Finds the strings that an expression looks for in a list of enumerated values, such as `step.effects`, although no such value exists. */
import { didYouMean } from '../../../source/nearest.js';
import type { RuleVariables } from './inspect.js';
import { nodesInTree, type Syntax } from './syntax.js';

/** The values that a list can have. Undefined if the node is no enumerated field. */
function valuesOf(list: Syntax, scope: RuleVariables): readonly string[] | undefined {
  if (list.op === '+') return valuesOf(list.args[0], scope) && valuesOf(list.args[1], scope);
  if (list.op !== '.') return undefined;
  const [row, field] = list.args;
  return row.op === 'id' ? scope[row.args]?.fields[field]?.words : undefined;
}

/** The other operand of each comparison with the loop variable of a macro. */
function comparedInLoop([variable, body]: readonly Syntax[]): Syntax[] {
  if (variable?.op !== 'id' || !body) return [];
  const isVariable = ({ op, args }: Syntax): boolean => op === 'id' && args === variable.args;
  return nodesInTree(body).flatMap((node) => {
    if (node.op !== '==' && node.op !== '!=' && node.op !== 'in') return [];
    return node.args.some(isVariable) ? node.args.filter((operand) => !isVariable(operand)) : [];
  });
}

/** The pairs of a sought value and a list in `x in list`, `list.exists(e, e == x)` and `[x].exists(e, e in list)`. */
function searchesIn(node: Syntax): (readonly [sought: Syntax, list: Syntax])[] {
  if (node.op === 'in') return [node.args];
  if (node.op !== 'rcall') return [];
  const [, receiver, args] = node.args;
  return comparedInLoop(args).map((operand) => (receiver.op === 'list' ? [receiver, operand] : [operand, receiver]));
}

function stringsIn(node: Syntax): string[] {
  if (node.op === 'list') return node.args.flatMap(stringsIn);
  return node.op === 'value' && typeof node.args === 'string' ? [node.args] : [];
}

export interface Misspelling {
  readonly value: string;
  /** A clause with a suggestion. */
  readonly message: string;
}

export function misspellingsIn(syntax: Syntax, scope: RuleVariables): Misspelling[] {
  const searches = nodesInTree(syntax).flatMap(searchesIn);
  return searches.flatMap(([sought, list]) => {
    const known = valuesOf(list, scope);
    if (!known) return [];
    const name = list.input.slice(list.start, list.end);
    const unknown = stringsIn(sought).filter((value) => !known.includes(value));
    return unknown.map((value) => ({ value, message: `${name} never has "${value}"${didYouMean(value, known)}` }));
  });
}
