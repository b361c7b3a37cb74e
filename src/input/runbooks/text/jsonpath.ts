/** kubectl's JSONPath templates: fields, indexes, wildcards, equality filters and `range`. */
import { giveUp, known, type Spend, Tokens, unescape } from './evaluation.js';
import { asText, fieldOf, itemsOf } from './fields.js';

const SEGMENT = /\.\.|\.(?:\\.|[^.[\\\s])*|\[\?\(.*?\)\]|\[[^\]]*\]|[^]/g;
const FILTER = /^\[\?\(@?([^\s=!<>]+)\s*(?:([=!]=)\s*["']?([^"']*)["']?)?\)\]$/;

function select(value: unknown, segment: string): unknown[] {
  if (segment === '.') return [value];
  if (segment === '[*]' || segment === '.*') return itemsOf(value);
  const [, start, end] = /^\[(-?\d*):(-?\d*)\]$/.exec(segment) ?? [];
  if (start !== undefined) return itemsOf(value).slice(Number(start), end ? Number(end) : undefined);
  if (/^\[(?:-?\d+)?\]$/.test(segment)) return [fieldOf(value, Number.parseInt(segment.slice(1), 10) || 0)];
  const key = /^\.([^.].*)$/.exec(segment)?.[1] ?? /^\[["']([^,]*)["']\]$/.exec(segment)?.[1];
  if (key !== undefined) return [fieldOf(value, key.replaceAll('\\', ''))];
  const [, path, operator, expected] = FILTER.exec(segment) ?? giveUp();
  return itemsOf(value).filter((item) =>
    valuesAt(item, path!).some((found) => (known(asText(found)) === expected) === (operator === '==')),
  );
}

export function valuesAt(root: unknown, path: string): unknown[] {
  const tokens = new Tokens(
    path
      .replace(/^\.\.(?=metadata\.name$)/, 'items' in Object(root) ? '.items[*].' : '.')
      .replace(/^[$@]/, '')
      .replace(/^(?=\w)/, '.'),
    SEGMENT,
  );
  let values = [root];
  while (tokens.peek() !== '') {
    const segment = tokens.next();
    values = values.flatMap((value) => select(value, segment)).filter((value) => value !== null);
  }
  return values;
}

type Template = (value: unknown) => string;

function compile(tokens: Tokens, spend: Spend): Template {
  const parts: Template[] = [];
  while (tokens.peek() !== '') {
    const token = tokens.next();
    const action = token.slice(1, -1).trim();
    if (!token.startsWith('{')) parts.push(() => token);
    else if (action === 'end') break;
    else if (/^["']/.test(action)) parts.push(() => unescape(action.slice(1, -1)));
    else if (/^range\b/.test(action)) {
      const body = compile(tokens, spend);
      parts.push((value) => valuesAt(value, action.slice('range'.length).trim()).flat().map(known).map(body).join(''));
    } else parts.push((value) => valuesAt(value, action).map(asText).join(' '));
  }
  return (value) => {
    spend(parts.length / 10);
    return parts.map((part) => part(value)).join('');
  };
}

export const renderJsonPath = (template: string, root: unknown, spend: Spend): string =>
  compile(new Tokens(template, /\{[^{}]*\}|[^{]+/g), spend)(root);
