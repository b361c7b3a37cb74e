import { type Place, token } from '../../../model/place.js';
import type { Statement } from '../../../source/conf/statement.js';
import type { Given } from '../../../input/read/fragment.js';

/** A line or block. A word with an unresolved placeholder is undefined. */
export interface Entry {
  readonly words: readonly (string | undefined)[];
  readonly place: Place;
  readonly body: readonly Entry[];
  /** The index of its first word in the line: 1 after an `@host` prefix. */
  readonly from: number;
}

/**
 * The hosts named in conditional lines such as `@lb-1 priority 150`. keepalived compares them with the first part of `uname -n`
 * (keepalived.conf(5), "Conditional configuration").
 */
export function hostsIn(statements: readonly Statement[]): string[] {
  const found = new Set<string>();
  const visit = (all: readonly Statement[]): void => {
    for (const { words, body } of all) {
      const [, name] = /^@\^?([\w.-]+)$/.exec(words[0].value) ?? [];
      if (name !== undefined) found.add(name);
      if (body) visit(body);
    }
  };
  visit(statements);
  return [...found];
}

const PLACEHOLDER = /\$\{?\w+|<[\w .:-]+>|\{\{|\}\}/;

/** The configuration as one host reads it: without other hosts' lines, and with definitions (`$PRIORITY=100`) substituted. */
export function entriesFor(host: string | undefined, statements: readonly Statement[], place: Place): Entry[] {
  const defined = new Map<string, string>();
  const fill = (text: string): string | undefined => {
    let known = text;
    // Definitions may refer to others. The depth limit stops cycles.
    for (let depth = 0; depth < 10 && known.includes('$') && known.length < 1000; depth++)
      known = known.replace(/\$(?:(\w+)|\{(\w+)\})/g, (all, bare?: string, braced?: string) => defined.get(bare ?? braced!) ?? all);
    return PLACEHOLDER.test(known) ? undefined : known;
  };
  const read = (all: readonly Statement[], above: Place): Entry[] =>
    all.flatMap(({ name, words, body }): Entry[] => {
      const [, not, only] = /^@(\^?)([\w.-]+)$/.exec(words[0].value) ?? [];
      if (only !== undefined && (only === host) === (not === '^')) return [];
      const from = only === undefined ? 0 : 1;
      const [, variable, value] = /^\$(\w+)=(.*)$/s.exec(words[from]?.value ?? '') ?? [];
      if (variable !== undefined) {
        defined.set(variable, [value, ...words.slice(from + 1).map((word) => word.value)].join(' ').trim());
        return [];
      }
      const at = { file: above.file, pointer: `${above.pointer}/${token(name)}` };
      return [{ words: words.slice(from).map((word) => fill(word.value)), place: at, body: body ? read(body, at) : [], from }];
    });
  return read(statements, place);
}

/** A word with its location. Undefined if it is absent or a placeholder. */
export function word({ words, place, from }: Entry, index: number): Given<string> | undefined {
  const value = words[index];
  return value === undefined ? undefined : { value, place: { file: place.file, pointer: `${place.pointer}/${index + from}` } };
}

/** The last entry with this keyword in the first block that has one. */
export function entry(name: string, ...blocks: readonly (readonly Entry[])[]): Entry | undefined {
  for (const block of blocks) {
    const found = block.findLast(({ words }) => words[0] === name);
    if (found) return found;
  }
  return undefined;
}

/** The numeric argument of an entry. Undefined if it is absent or not a number. */
export function amount(name: string, ...blocks: readonly (readonly Entry[])[]): Given<number> | undefined {
  const line = entry(name, ...blocks);
  const given = line && word(line, 1);
  return given && /^-?\d{1,9}(?:\.\d+)?$/.test(given.value) ? { value: Number(given.value), place: given.place } : undefined;
}
