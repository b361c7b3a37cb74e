/** The tokens and expressions of a justfile (casey/just, GRAMMAR.md). */
import type { Input } from '../../../read/fragment.js';
import type { Host } from '../host.js';
import type { FileSpan } from '../../runbook.js';
import { LIMITS } from '../../context.js';
import { unescape } from '../../text/evaluation.js';

/** Operators, conditionals and lists are calls, named by their token. */
export type Expression =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'variable' | 'backtick'; readonly text: string; readonly at: FileSpan }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly at: FileSpan };

export const NAME = /[A-Za-z_][\w-]*/y;
/** From the loosest to the tightest. */
const OPERATORS = [/\|\|/y, /&&/y, /[=!][=~]/y, /[+/]/y];

function unindent(text: string): string {
  const lines = text.replace(/^[ \t]*\r?\n/, '').split('\n');
  const indent = lines.reduce((least, line) => (line.trim() ? Math.min(least, line.search(/\S/)) : least), Infinity);
  return lines.map((line) => (line.trim() ? line.slice(indent) : '')).join('\n');
}

export class Scanner {
  readonly text: string;
  position = 0;
  private readonly file: string;
  private readonly host: Host;
  /** Inside brackets, an expression may span lines. */
  private brackets = 0;
  private depth = 0;

  constructor({ file, text }: Input, host: Host) {
    this.file = file;
    this.text = text;
    this.host = host;
  }

  spanFrom(start: number): FileSpan {
    return { file: this.file, start, end: this.position };
  }

  fail(): never {
    const start = Math.max(0, Math.min(this.position, this.text.length - 1));
    return this.host.refuse({ file: this.file, start, end: Math.min(start + 1, this.text.length) }, 'this syntax is not supported');
  }

  /** Consumes a match of a sticky pattern at the current position. */
  take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.position;
    const match = pattern.exec(this.text)?.[0];
    this.position += match?.length ?? 0;
    return match;
  }

  /** The same, after white space. */
  accept(pattern: RegExp): string | undefined {
    while (this.take(this.brackets > 0 ? /\s+|\\\r?\n|#.*/y : /[ \t]+|\\\r?\n/y));
    return this.take(pattern);
  }

  expect(pattern: RegExp): string {
    return this.accept(pattern) ?? this.fail();
  }

  /** Reads what follows an opening bracket, and the closing one. */
  enclosed<T>(read: () => T, close: RegExp): T {
    this.brackets++;
    const result = read();
    this.expect(close);
    this.brackets--;
    return result;
  }

  /** Comma-separated items up to a closing bracket. */
  list<T>(read: () => T): T[] {
    return this.enclosed(() => {
      const items: T[] = [];
      while (this.accept(/(?=[)\]])/y) === undefined) {
        items.push(read());
        if (!this.accept(/,/y)) break;
      }
      return items;
    }, /[)\]]/y);
  }

  expression(level = 0): Expression {
    const operator = OPERATORS[level];
    if (!operator) return this.value();
    const start = this.position;
    const left = this.expression(level + 1);
    const name = this.accept(operator);
    return name ? this.call(name, start, () => [left, this.expression(level)]) : left;
  }

  value(): Expression {
    this.accept(/(?:)/y);
    const start = this.position;
    if (this.accept(/\(/y)) return this.call('(', start, () => [this.enclosed(() => this.expression(), /\)/y)]);
    if (this.accept(/\[/y)) return this.call('[', start, () => this.list(() => this.expression()));
    if (this.accept(/\//y)) return this.call('/', start, () => [{ kind: 'text', text: '' }, this.value()]);
    const quote = this.accept(/[fx]?(?:'''|"""|['"])|```|`/y);
    if (quote) return this.quoted(quote, start);
    const name = this.expect(NAME);
    if (name === 'if') return this.call(name, start, () => this.branches());
    if (this.take(/\(/y)) return this.call(name, start, () => this.list(() => this.expression()));
    return { kind: 'variable', text: name, at: this.spanFrom(start) };
  }

  private call(name: string, start: number, read: () => Expression[]): Expression {
    if (++this.depth > LIMITS.groups) this.fail();
    const args = read();
    this.depth--;
    return { kind: 'call', name, args, at: this.spanFrom(start) };
  }

  private branches(): Expression[] {
    const block = (): Expression => this.enclosed(() => this.expression(), /\}/y);
    const condition = this.expression();
    this.expect(/\s*\{/y);
    const consequent = block();
    if (!this.accept(/\s*else\b/y)) return [condition, consequent, { kind: 'text', text: '' }];
    return [condition, consequent, this.accept(/\{/y) ? block() : this.value()];
  }

  private quoted(opening: string, start: number): Expression {
    const quote = opening.replace(/^[fx]/, '');
    const parts: Expression[] = [];
    let raw = '';
    const cooked = (): string => {
      const text = quote.length === 3 ? unindent(raw) : raw;
      return quote.startsWith('"') ? unescape(text.replaceAll(/\\\r?\n/g, '')) : text;
    };
    while (!this.text.startsWith(quote, this.position)) {
      const variable = opening.startsWith('x') ? this.take(/\$(?:\w+|\{\w+\})/y) : undefined;
      if (opening.startsWith('f') && this.take(/\{\{\{\{/y)) raw += '{{';
      else if (variable || (opening.startsWith('f') && this.take(/\{\{/y))) {
        const name: Expression = { kind: 'text', text: variable?.replaceAll(/\W/g, '') ?? '' };
        const read = (): Expression[] => [variable ? name : this.enclosed(() => this.expression(), /\}\}/y)];
        parts.push({ kind: 'text', text: cooked() }, this.call(variable ? 'env' : '(', start, read));
        raw = '';
      } else raw += this.take(quote.startsWith('"') ? /\\?[^]/y : /[^]/y) ?? this.fail();
    }
    this.position += quote.length;
    if (quote.startsWith('`')) return { kind: 'backtick', text: cooked(), at: this.spanFrom(start) };
    const last: Expression = { kind: 'text', text: cooked() };
    return parts.length === 0 ? last : this.call('+', start, () => [...parts, last]);
  }
}
