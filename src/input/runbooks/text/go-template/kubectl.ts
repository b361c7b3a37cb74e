/** The templates of `kubectl get -o go-template`. Whatever depends on an unknown value makes the whole output unknown. */
import { isRecord, lookUp } from '../../../../model/values.js';
import { giveUp, known, type Spend } from '../evaluation.js';
import { asText, fieldOf, itemsOf } from '../fields.js';
import { printfOnce } from '../printf.js';
import { type Dialect, renderTemplate } from './evaluate.js';
import { parseTemplate } from './parse.js';

const isTrue = (value: unknown): boolean => (typeof value === 'object' ? itemsOf(value).length > 0 : Boolean(known(value)));
const show = (value: unknown): string =>
  value === null ? '<no value>' : typeof value === 'object' || value === undefined ? giveUp() : asText(value);

const FUNCTIONS: Readonly<Record<string, (args: readonly unknown[], spend: Spend) => unknown>> = {
  eq: ([first, ...others]) => others.map(known).includes(known(first)),
  ne: ([first, second]) => known(first) !== known(second),
  not: ([value]) => !isTrue(value),
  // A mapping that is rebuilt from an inventory lacks keys.
  len: ([value]) =>
    (typeof value === 'string' ? new TextEncoder().encode(known(value)) : isRecord(value) ? giveUp() : itemsOf(value)).length,
  println: (args) => `${args.map(show).join(' ')}\n`,
  printf: ([format, ...args], spend) => printfOnce(show(format).replaceAll('%v', '%s'), args.map(show), spend),
};

function entries(value: unknown): [unknown, unknown][] {
  if (!isTrue(value)) return [];
  if (Array.isArray(value)) return [...value.entries()];
  return isRecord(value) ? Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)) : giveUp();
}

export function renderGoTemplate(template: string, root: unknown, spend: Spend): string {
  const dialect: Dialect = {
    root,
    spend,
    isTrue,
    entries,
    field: (value, key) => fieldOf(value, typeof key === 'number' ? key : String(known(key))),
    call: (name, args) => (lookUp(FUNCTIONS, name) ?? giveUp())(args, spend),
    show(value) {
      const text = show(value);
      spend(text.length / 200);
      return text;
    },
    undecided: giveUp,
  };
  return renderTemplate(dialect, template, template.length > 2000 ? giveUp() : parseTemplate(template))
    .map(({ text }) => text)
    .join('');
}
