/** The `json_query` filter, for the JMESPath that playbooks use on Kubernetes objects: paths, indexes, projections, filters and pipes. */
import { isList, lookUp } from '../../../../model/values.js';
import { containsUnknown, isMapping, OpenMapping, textOf } from './values.js';

const TOKEN = /\.?(?:([A-Za-z_]\w*)|"([^"]*)")|\[(-?\d+|\*|)\]|\[\?([^\]]*)\]/y;

function parsePath(path: string): RegExpExecArray[] | undefined {
  const tokens: RegExpExecArray[] = [];
  for (let index = 0; index < path.length; index = TOKEN.lastIndex) {
    TOKEN.lastIndex = index;
    const token = TOKEN.exec(path);
    if (!token) return undefined;
    tokens.push(token);
  }
  return tokens;
}

function matches(item: unknown, filter: string): boolean | undefined {
  const results = filter.split('&&').map((clause) => {
    const [, path, operator, literal] =
      /^\s*([\w.]+)\s*([!=]=)\s*(?:'([^']*)'|`"?([^`"]*)"?`)\s*$/.exec(clause)?.filter((part) => part !== undefined) ?? [];
    const value = path && jsonQuery(item, path);
    if (value === undefined || containsUnknown(value)) return undefined;
    return ((typeof value === 'string' ? value : JSON.stringify(value)) === literal) === (operator === '==');
  });
  return results.includes(undefined) ? undefined : !results.includes(false);
}

/** Null where JMESPath finds nothing, and undefined if that is unknown. */
function follow(value: unknown, [token, ...rest]: readonly RegExpExecArray[]): unknown {
  if (!token) return value;
  const [, name, quoted, index, filter] = token;
  if (value instanceof OpenMapping && name) return follow(value.get(name), rest);
  if (!isList(value) && !isMapping(value)) return containsUnknown(value) ? undefined : null;
  const key = name ?? quoted;
  if (key !== undefined) return isMapping(value) ? follow(lookUp(value, key) ?? null, rest) : null;
  if (!isList(value)) return null;
  if (/\d/.test(index ?? '')) return follow(value.at(Number(index)) ?? null, rest);
  const items = index === '' ? value.flat() : value;
  const selected = items.map((item) => filter === undefined || matches(item, filter));
  // A projection ends at the next flattening.
  const end = rest.findIndex((next) => next[3] === '');
  const results = items.filter((_, position) => selected[position]).map((item) => follow(item, end < 0 ? rest : rest.slice(0, end)));
  if (selected.includes(undefined) || results.includes(undefined)) return undefined;
  const found = results.filter((result) => result !== null);
  return end < 0 ? found : follow(found, rest.slice(end));
}

/** Undefined for other syntax. */
export function jsonQuery(value: unknown, query: unknown): unknown {
  let result = value;
  for (const path of textOf(query).split('|')) {
    const tokens = parsePath(path.trim());
    if (!tokens || tokens.length === 0 || result === undefined) return undefined;
    result = follow(result, tokens);
  }
  return result;
}
