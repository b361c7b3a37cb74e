/** What conditions say about unknown values, so that conditions can be compared however they are written. */

export interface Claim {
  readonly subject: string;
  /** Absent if the subject is only tested for truth. */
  readonly values?: readonly string[];
  readonly isNegated: boolean;
}

const MAX_LENGTH = 1000;
const LITERAL = /^(.+?) ?(==|!=| not in | in ) ?(\[[^\]]*\]|'[^']*'|"[^"]*"|\d+)$/;

/** The operands of an operator outside brackets and quotes. */
export function operandsOf(text: string, operator: string): string[] {
  const operands = [''];
  let depth = 0;
  for (const token of text.match(/'[^']*'|"[^"]*"|\w+|./g) ?? []) {
    depth += Number(/^[([]$/.test(token)) - Number(/^[)\]]$/.test(token));
    if (depth === 0 && token === operator) operands.push('');
    else operands[operands.length - 1] += token;
  }
  return operands.map((operand) => operand.trim());
}

/** The conditions that must all hold for this one to hold. */
export function conjunctsOf(condition: string): string[] {
  const text = condition.trim().replaceAll('\n', ' ');
  return text.length > MAX_LENGTH || /\{\{| if /.test(text) || operandsOf(text, 'or').length > 1 ? [condition] : operandsOf(text, 'and');
}

/** Undefined unless one pair of parentheses encloses the whole text. */
export function enclosed(text: string): string | undefined {
  let depth = 0;
  const end = text.split('').findIndex((character) => (depth += Number(character === '(') - Number(character === ')')) === 0);
  return end > 0 && end === text.length - 1 ? text.slice(1, -1).trim() : undefined;
}

function comparison(text: string, isNegated: boolean): Claim {
  const [, tested, relation, truth] = /^(.+?) ?(==|!=| is not | is ) ?(true|false)$/i.exec(text) ?? [];
  if (tested) return { subject: tested, isNegated: (isNegated !== /!|not/.test(relation!)) !== /false/i.test(truth!) };
  const [, subject, operator = '', operand = ''] = LITERAL.exec(text.replace(/(length|count) ?> ?0$/, '$1 != 0')) ?? [];
  if (subject && operator.includes('in') === operand.startsWith('['))
    return {
      subject,
      values: operand.toLowerCase().match(/[^\s'",[\]][^'",[\]]*/g) ?? [''],
      isNegated: isNegated !== /!|not/.test(operator),
    };
  const positive = text
    .replace(/ not in | is not | ?!= ?/, (negative) => negative.replace('not ', '').replace('!', '='))
    .replace(/ is undefined$/, ' is defined')
    .replace(/ is failed$/, ' is succeeded');
  return { subject: positive.replace(/ is (changed|skipped)$/, '.$1'), isNegated: isNegated !== (positive !== text) };
}

/** A disjunction that holds is a single claim. */
function parse(text: string, isNegated: boolean): Claim[] {
  const [alternatives, parts] = [operandsOf(text, 'or'), operandsOf(text, 'and')];
  if (alternatives.length > 1) return isNegated ? alternatives.flatMap((part) => parse(part, true)) : [{ subject: text, isNegated }];
  if (parts.length > 1) return isNegated ? [{ subject: text, isNegated }] : parts.flatMap((part) => parse(part, false));
  if (/^not\b/.test(text)) return parse(text.slice(3).trim(), !isNegated);
  const inner = enclosed(text);
  return inner === undefined ? [comparison(text, isNegated)] : parse(inner, isNegated);
}

/** The parts of a conjunction. `ansible_facts['os_family'] | lower` and `ansible_os_family` are one subject. */
export function claimsOf(condition: string): Claim[] {
  if (condition.length > MAX_LENGTH) return [{ subject: condition, isNegated: false }];
  const text = condition
    .replaceAll(/\[['"](\w+)['"]\](?<=\w\[['"]\w+['"]\])/g, '.$1')
    .replaceAll('ansible_facts.', 'ansible_')
    .replaceAll(/ ?\| ?(?:(?:lower|bool|int)\b|(?:default|d)\(false\))/gi, '');
  return parse(text, false);
}

export function contradict(a: Claim, b: Claim): boolean {
  if (a.subject !== b.subject || (a.isNegated && b.isNegated)) return false;
  if (!a.values || !b.values) return a.values === b.values && a.isNegated !== b.isNegated;
  if (a.isNegated) return contradict(b, a);
  return a.values.every((value) => b.values!.includes(value) === b.isNegated);
}

export const implies = (a: Claim, b: Claim): boolean => contradict(a, { ...b, isNegated: !b.isNegated }) || keyOf(a) === keyOf(b);

export const keyOf = ({ subject, values, isNegated }: Claim): string => JSON.stringify([subject, values, isNegated]);
