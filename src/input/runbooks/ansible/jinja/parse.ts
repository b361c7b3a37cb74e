/** Parses Jinja with a library, after adapting the parts of Ansible's dialect that the library lacks. */
import { parse, tokenize } from '@huggingface/jinja';

interface Token {
  readonly type: string;
  readonly value: string;
}

/** The nodes that are evaluated. The library does not export their types. */
export type Expression =
  | { type: 'StringLiteral'; value: string }
  | { type: 'Identifier'; value: string }
  | { type: 'IntegerLiteral' | 'FloatLiteral'; value: number }
  | { type: 'ArrayLiteral' | 'TupleLiteral'; value: Expression[] }
  | { type: 'ObjectLiteral'; value: Map<Expression, Expression> }
  | { type: 'MemberExpression'; object: Expression; property: Expression; computed: boolean }
  | { type: 'SliceExpression'; start?: Expression; stop?: Expression; step?: Expression }
  | { type: 'CallExpression'; callee: Expression; args: Expression[] }
  | { type: 'KeywordArgumentExpression'; key: Expression; value: Expression }
  | { type: 'FilterExpression'; operand: Expression; filter: Expression }
  | { type: 'UnaryExpression'; operator: Token; argument: Expression }
  | { type: 'BinaryExpression'; operator: Token; left: Expression; right: Expression }
  | { type: 'Ternary'; condition: Expression; trueExpr: Expression; falseExpr: Expression }
  | { type: 'SelectExpression'; lhs: Expression; test: Expression }
  | { type: 'If'; test: Expression; body: Expression[]; alternate: Expression[] }
  | { type: 'For'; loopvar: Expression; iterable: Expression; body: Expression[]; defaultBlock: Expression[] }
  | { type: 'Set'; assignee: Expression; value: Expression | null; body: Expression[] }
  | { type: 'Comment' };

/** Ansible takes backslashes in strings literally, so a noncharacter hides them from the lexer. */
const BACKSLASH = '\uFDD2';
const BRACE = '\uFDD5';
const MAX_TOKENS = 2_000;

const hideRaw = (text: string): string =>
  text
    .split(/\{%-? ?(?:end)?raw ?-?%\}/)
    .map((part, index) => (index % 2 === 1 ? part.replaceAll('{', BRACE) : part))
    .join('');

/** Undefined for invalid or unsupported syntax. A test becomes a filter named `is NAME` or `is not NAME`, which has the same precedence. */
export function parseTemplate(text: string): Expression[] | undefined {
  try {
    const tokens: Token[] = tokenize(hideRaw(text).replaceAll('\\', BACKSLASH), { trim_blocks: true });
    if (tokens.length > MAX_TOKENS) return undefined;
    return parse(adapt(tokens)).body;
  } catch {
    return undefined;
  }
}

function adapt(tokens: readonly Token[]): Token[] {
  const adapted: Token[] = [];
  const isWord = (index: number, word: string): boolean => tokens[index]?.type === 'Identifier' && tokens[index].value === word;
  for (let index = 0; index < tokens.length; index++) {
    const { type, value } = tokens[index]!;
    if (type !== 'Pipe' && !isWord(index, 'is')) {
      adapted.push({ type, value: value.replaceAll(BACKSLASH, '\\').replaceAll(BRACE, '{') });
      continue;
    }
    const isNegated = isWord(index + 1, 'not');
    if (type !== 'Pipe' && isWord(index + (isNegated ? 2 : 1), 'in') && tokens[index + (isNegated ? 3 : 2)]?.type !== 'OpenParen') continue;
    index += isNegated ? 2 : 1;
    // Skips the collection in `ansible.builtin.default`.
    while (tokens[index + 1]?.type === 'Dot') index += 2;
    const prefix = type === 'Pipe' ? '' : isNegated ? 'is not ' : 'is ';
    adapted.push({ type: 'Pipe', value: '|' }, { type: 'Identifier', value: prefix + tokens[index]?.value });
    // A test may have one argument without parentheses.
    if (type !== 'Pipe' && /^(?:String|Numeric)Literal$/.test(tokens[index + 1]?.type ?? ''))
      adapted.push({ type: 'OpenParen', value: '(' }, ...adapt([tokens[++index]!]), { type: 'CloseParen', value: ')' });
  }
  return adapted;
}
