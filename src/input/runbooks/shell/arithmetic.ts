import { lookUp } from '../../../model/values.js';
import { parseShell, type Syntax, unknownValue } from '../../../source/shell.js';
import { attempt, compare } from '../text/evaluation.js';
import { expandsUnset } from './early-ends.js';
import { spender, type State } from './state.js';
import { entriesOf, scalarOf, unsetValue, valueOf } from './variables.js';

type Expand = (state: State, word: Pick<Syntax.Word, 'value' | 'parts'>) => string;

export function operate(left: number, operator: string, right: number): number | undefined {
  const results = {
    '+': left + right,
    '-': left - right,
    '*': left * right,
    '/': Math.trunc(left / right),
    '%': left % right,
    '**': left ** right,
    ',': right,
  };
  const result = lookUp(results, operator) ?? Number(attempt(() => compare(left, operator, right)));
  return Number.isSafeInteger(result) ? result : undefined;
}

/** An integer, or the name of a variable that holds one. */
export function integerOf(state: State, text: string): number | undefined {
  const [, array, index = ''] = /^(\w+)\[([$\w]+)\]$/.exec(text) ?? [];
  if (array !== undefined) return parseInteger(entriesOf(valueOf(state, array)).get(`${integerOf(state, index)}`) ?? text);
  const name = /^\$?([A-Za-z_]\w*)$|^\$([\d#?])$/.exec(text)?.slice(1).join('');
  return parseInteger(name === undefined ? text : (scalarOf(state, name) ?? unsetValue(state, name)));
}

function parseInteger(text: string): number | undefined {
  const value = text.trim().replace(/^10#/, '');
  return /^(?:[-+]?\d+)?$/.test(value) ? Number(value) : undefined;
}

/** Undefined if the result is unknown. */
export function calculate(state: State, expression: Syntax.ArithmeticExpression | undefined, expand: Expand): number | undefined {
  const of = (inner: Syntax.ArithmeticExpression): number | undefined => calculate(state, inner, expand);
  const store = (target: Syntax.ArithmeticExpression, value: number | undefined): number | undefined => {
    if (target.type !== 'ArithmeticWord') return value;
    state.variables.set(target.value, value?.toString() ?? unknownValue(target.value));
    if (state.recording) state.session.paths!.assigned(state, target.value);
    return value;
  };
  spender(state)(0.1);
  switch (expression?.type) {
    case undefined:
      return 0;
    case 'ArithmeticWord':
      return integerOf(state, expand(state, expression));
    case 'ArithmeticCommandExpansion':
      // The parser computes `script` on demand, so a spread does not copy it.
      return integerOf(
        state,
        expand(state, { value: '', parts: [{ ...expression, script: expression.script, type: 'CommandExpansion' }] }),
      );
    case 'ArithmeticGroup':
      return of(expression.expression);
    case 'ArithmeticTernary': {
      const test = of(expression.test);
      return test === undefined ? undefined : of(test ? expression.consequent : expression.alternate);
    }
    case 'ArithmeticUnary': {
      const { operator, operand, prefix } = expression;
      const isNewCounter = operator.length === 2 && operand.type === 'ArithmeticWord' && valueOf(state, operand.value) === undefined;
      if (isNewCounter) expandsUnset(state, operand.value);
      const value = isNewCounter ? 0 : of(operand);
      if (value === undefined) return undefined;
      if (operator.length === 1) return operator === '!' ? Number(!value) : operate(0, operator, value);
      const changed = store(operand, operate(value, operator[0]!, 1));
      return prefix ? changed : value;
    }
    case 'ArithmeticBinary': {
      const { operator } = expression;
      if (operator === '=') return store(expression.left, of(expression.right));
      const left = of(expression.left);
      if ((operator === '&&' && left === 0) || (operator === '||' && left)) return Number(left !== 0);
      const right = of(expression.right);
      const isAssignment = /^[-+*/%]=$/.test(operator);
      if (left === undefined || right === undefined) return isAssignment ? store(expression.left, undefined) : undefined;
      if (operator === '&&' || operator === '||') return Number(right !== 0);
      return isAssignment ? store(expression.left, operate(left, operator[0]!, right)) : operate(left, operator, right);
    }
  }
}

/** Evaluates text that has already been expanded, such as an index or the argument of `let`. */
export function calculateText(state: State, text: string): number | undefined {
  if (/^\s*(?:-\d+|\w*)$/.test(text)) return integerOf(state, text.trim());
  const command = parseShell(`((${text}))`).statements[0]?.command;
  return command?.type === 'ArithmeticCommand' ? calculate(state, command.expression, (_, { value }) => value) : undefined;
}
