/** The one option parser: splits a program's arguments into operands and flags, as getopt_long(3) does. */

export interface Arguments {
  readonly operands: readonly string[];
  /** The flags in order, each by its last declared name. A switch has the value `true`. */
  readonly given: readonly (readonly [name: string, value: string])[];
  /** Undeclared flags and flags that lack their value, as written. */
  readonly unknown: readonly string[];
  /** The values of these flags. */
  readonly all: (...names: string[]) => string[];
  /** The last value of any of these flags. */
  readonly value: (...names: string[]) => string | undefined;
  /** Whether any of these flags is given, other than as `--switch=false`. */
  readonly has: (...names: string[]) => boolean;
}

type Declarations = ReadonlyMap<string, { readonly name: string; readonly takesValue: boolean }>;
const compiled = new Map<string, Declarations>();

function compile(declared: string): Declarations {
  const entries = (declared.match(/\S+/g) ?? []).flatMap((declaration) => {
    const aliases = declaration.replace(/=$/, '').split('|');
    return aliases.map((alias) => [alias, { name: aliases.at(-1)!, takesValue: declaration.endsWith('=') }] as const);
  });
  const declarations = new Map(entries);
  compiled.set(declared, declarations);
  return declarations;
}

/**
 * `declared` lists flags as in `n|namespace= force`: `|` separates aliases, and `=` marks a flag that takes a value.
 * With `*` among them, an undeclared flag counts as a switch. Otherwise it may take a value, so the letters after it are not read.
 * With `stopAtOperand`, everything from the first operand on is an operand, as for sudo.
 */
export function parseArguments(words: readonly string[], declared: string, stopAtOperand = false): Arguments {
  const declarations = compiled.get(declared) ?? compile(declared);
  const pending = words.toReversed();
  const operands: string[] = [];
  const unknown: string[] = [];
  const given: [name: string, value: string][] = [];
  const acceptsAny = declarations.has('*');

  function record(dashes: string, alias: string, attached: string | undefined): void {
    const flag = declarations.get(alias);
    const value = attached ?? (flag?.takesValue ? pending.pop() : 'true');
    if (!flag || value === undefined) unknown.push(dashes + alias);
    if ((flag || acceptsAny) && value !== undefined) given.push([flag?.name ?? alias, value]);
  }

  function recordShort(letters: string): void {
    for (let index = 0; index < letters.length; index++) {
      const letter = letters[index]!;
      const rest = letters.slice(index + 1);
      const isLast = (declarations.get(letter)?.takesValue ?? !acceptsAny) || rest.startsWith('=');
      record('-', letter, isLast && rest !== '' ? rest.replace(/^=(?=.)/, '') : undefined);
      if (isLast) return;
    }
  }

  for (let word = pending.pop(); word !== undefined && word !== '--'; word = pending.pop()) {
    const [, long, attached] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (long !== undefined) record('--', long, attached);
    else if (word.startsWith('-') && word !== '-') recordShort(word.slice(1));
    else {
      operands.push(word);
      if (stopAtOperand) break;
    }
  }
  const all = (...names: string[]): string[] => given.flatMap(([name, value]) => (names.includes(name) ? value : []));
  const value = (...names: string[]): string | undefined => all(...names).at(-1);
  const isOn = (name: string): boolean =>
    value(name) !== undefined && (value(name) !== 'false' || declarations.get(name)?.takesValue === true);
  return { operands: [...operands, ...pending.reverse()], given, unknown, all, value, has: (...names) => names.some(isOn) };
}

/** Records which flags are asked for. `unread` lists the others that were given, with their dashes, except those in `irrelevant`. */
export function withUsage(args: Arguments, irrelevant: string): Arguments & { readonly unread: () => string[] } {
  const asked = new Set<string>();
  const tracked =
    <Result>(read: (...names: string[]) => Result) =>
    (...names: string[]): Result => {
      for (const name of names) asked.add(name);
      return read(...names);
    };
  function unread(): string[] {
    const ignored = compiled.get(irrelevant) ?? compile(irrelevant);
    const names = args.given.map(([name]) => name).filter((name) => !asked.has(name) && !ignored.has(name));
    return [...new Set(names)].map((name) => (name.length === 1 ? `-${name}` : `--${name}`));
  }
  return { ...args, all: tracked(args.all), value: tracked(args.value), has: tracked(args.has), unread };
}
