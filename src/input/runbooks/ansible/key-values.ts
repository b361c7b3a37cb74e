/** Ansible's `key=value` notation, used in module arguments, INI inventories and extra variables. */

const CLOSERS: Readonly<Record<string, string>> = { '{{': '}}', '{%': '%}', '"': '"', "'": "'" };

/** Splits at white space outside quotes and templates. Joining the parts gives the text back. */
function partsOf(text: string): string[] {
  const parts: string[] = [];
  let start = 0;
  for (let index = 0; index < text.length; index++) {
    const closer = CLOSERS[text.slice(index, index + 2)] ?? CLOSERS[text[index]!];
    if (text[index] === '\\') index++;
    else if (closer) {
      const end = text.indexOf(closer, index + 1);
      index = end < 0 ? text.length : end;
    } else if (/\s/.test(text[index]!)) {
      parts.push(text.slice(start, index + 1));
      start = index + 1;
    }
  }
  return [...parts, text.slice(start)];
}

export const unquote = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2');

/** The pairs in a text, and the rest of it. With `keys`, other pairs belong to the rest. */
export function keyValues(text: string, keys?: ReadonlySet<string>): { pairs: Record<string, string>; rest: string } {
  const pairs: [string, string][] = [];
  let rest = '';
  for (const part of partsOf(text)) {
    const [, key, value = ''] = /^(\w+)=(.*)$/s.exec(part.trim()) ?? [];
    if (key !== undefined && (keys?.has(key) ?? true)) pairs.push([key, unquote(value)]);
    else rest += part;
  }
  return { pairs: Object.fromEntries(pairs), rest: rest.trim() };
}
