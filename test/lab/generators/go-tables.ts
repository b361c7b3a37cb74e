/** Reads the table of a table-driven Go test as data. Nothing is compiled or run. */

const TOKEN = /\/\/.*|`[^`]*`|"(?:\\.|[^"\\])*"|(?:map\[string\]|\[\]|[\w.-])+|[^\s&*]/g;

/** The text of a function of a Go file. */
export function functionIn(file: string, name: string): string {
  const text = file.split('\nfunc ').find((one) => one.startsWith(`${name}(`));
  if (text === undefined) throw new Error(`there is no function ${name}`);
  return text;
}

/**
 * The expression that follows `start`. The fields of a struct begin in lower case, as in its JSON, and an empty literal is a list.
 * A call yields its last argument, unless `calls` knows the function.
 */
export function valueAfter(scope: string, start: RegExp, calls = {}) {
  const found = start.exec(scope);
  if (!found) return undefined;
  const tokens = scope
    .slice(found.index + found[0].length)
    .match(TOKEN)!
    .filter((token) => !token.startsWith('//'));
  const takes = (token) => tokens[0] === token && tokens.shift();
  function entriesUpTo(end) {
    const entries: [string | undefined, unknown][] = [];
    while (!takes(end)) {
      const [key] = tokens[1] === ':' ? tokens.splice(0, 2) : [];
      entries.push([key?.startsWith('"') ? JSON.parse(key) : key?.replace(/^./, (letter) => letter.toLowerCase()), expression()]);
      takes(',');
    }
    return entries;
  }
  function expression() {
    const token = tokens.shift()!;
    if (token === '{' || takes('{')) {
      const entries = entriesUpTo('}');
      if (entries[0]?.[0] === 'raw') return JSON.parse(String(entries[0][1]));
      return entries[0]?.[0] === undefined ? entries.map(([, value]) => value) : Object.fromEntries(entries);
    }
    if (takes('(')) return (calls[token] ?? ((last) => last))(entriesUpTo(')').at(-1)?.[1]);
    if (token.startsWith('`')) return token.slice(1, -1);
    if (/^(?:["\d-]|true$|false$)/.test(token)) return JSON.parse(token);
    if (!/^[\w.]+$/.test(token)) throw new Error(`unexpected ${token} before ${tokens.slice(0, 5).join(' ')}`);
    return token === 'nil' ? undefined : (valueAfter(scope, new RegExp(`\\n\\t${token} := `), calls) ?? token);
  }
  return expression();
}

export const tableOf = (test: string, calls) => valueAfter(test, /\[\]struct \{[^]*?\n\t\}(?=\{)/, calls);
