/** Splits a program's arguments into operands and declared flags. */

export interface Arguments {
  readonly operands: readonly string[];
  /** The values of each flag, by its last declared name. A switch has the value `true`. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
  /** Undeclared flags and flags that lack their value, as written. */
  readonly unknown: readonly string[];
  /** The last value of a flag. */
  readonly value: (name: string) => string | undefined;
  /** Whether any of these flags is given and not `false`. */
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
 * With `stopAtOperand`, everything from the first operand on is an operand, as for sudo.
 */
export function parseArguments(words: readonly string[], declared: string, stopAtOperand = false): Arguments {
  const declarations = compiled.get(declared) ?? compile(declared);
  const pending = words.toReversed();
  const operands: string[] = [];
  const unknown: string[] = [];
  const flags = new Map<string, string[]>();

  function record(dashes: string, alias: string, attached: string | undefined): void {
    const flag = declarations.get(alias);
    const value = attached ?? (flag?.takesValue ? pending.pop() : 'true');
    if (!flag || value === undefined) unknown.push(dashes + alias);
    else if (flags.has(flag.name)) flags.get(flag.name)!.push(value);
    else flags.set(flag.name, [value]);
  }

  function recordShort(letters: string): void {
    for (let index = 0; index < letters.length; index++) {
      const letter = letters[index]!;
      const rest = letters.slice(index + 1);
      const isLast = declarations.get(letter)?.takesValue !== false || rest.startsWith('=');
      record('-', letter, isLast && rest !== '' ? rest.replace(/^=/, '') : undefined);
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
  const value = (name: string): string | undefined => flags.get(name)?.at(-1);
  const has = (...names: string[]): boolean => names.some((name) => (value(name) ?? 'false') !== 'false');
  return { operands: [...operands, ...pending.reverse()], flags, unknown, value, has };
}
