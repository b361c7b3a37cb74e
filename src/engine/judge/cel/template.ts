import { compile, type Budget, type Evaluate } from './evaluate.js';
import type { Language } from './expression.js';
import type { Problem, RuleVariables } from './inspect.js';
import type { Bound } from '../relation.js';
import type { Syntax } from './syntax.js';
import { type Term, termsOf } from './terms.js';
import { print } from './value.js';

/** Renders a text with `{{ }}` expressions. An unknown value prints as `unknown`. */
export interface Template {
  (rows: Rows, budget: Budget): string;
  /** The values that it would print, without its fixed text. */
  readonly terms?: (rows: Rows, budget: Budget) => Term[];
}

type Rows = Readonly<Record<string, Bound>>;

const PRINTABLE = ['string', 'int', 'double', 'bool', 'list<string>'];

/** Parses a template. Problem offsets are relative to `text`. Rendering collapses white space. */
export function template(
  text: string,
  language: Language,
  scope: RuleVariables,
): { readonly template: Template } | { readonly problem: Problem } {
  const parts: (string | Evaluate)[] = [];
  const expressions: Syntax[] = [];
  let at = 0;
  for (;;) {
    const open = text.indexOf('{{', at);
    if (open === -1) break;
    const close = text.indexOf('}}', open);
    if (close === -1) return { problem: { message: 'this {{ is never closed by }}', start: open, end: open + 2 } };
    const inner = text.slice(open + 2, close);
    const lead = inner.length - inner.trimStart().length;
    const checked = language.check(inner.trim(), scope, PRINTABLE);
    if ('problem' in checked) {
      const from = open + 2 + lead;
      const { message, start, end } = checked.problem;
      return { problem: { message, start: from + start, end: from + end } };
    }
    parts.push(text.slice(at, open), compile(checked.syntax));
    expressions.push(checked.syntax);
    at = close + 2;
  }
  parts.push(text.slice(at));
  const render = (rows: Rows, budget: Budget): string =>
    parts
      .map((part) => (typeof part === 'string' ? part : print(part(rows, budget))))
      .join('')
      .replace(/\s+/g, ' ')
      .trim();
  const terms = (rows: Rows, budget: Budget): Term[] => expressions.flatMap((syntax) => termsOf(syntax, rows, budget));
  return { template: Object.assign(render, { terms }) };
}
