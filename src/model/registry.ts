import type { AddonSupportSpec } from '../generated/documents.js';

/** How the programs of a platform, add-on or balancer appear in any text, before a reader has been chosen. */
export interface ProgramSyntax {
  readonly name: string;
  /** The names of its controllers in a cluster, by what they do for that cluster. */
  readonly infrastructure?: Readonly<Partial<Record<NonNullable<AddonSupportSpec['area']>, readonly string[]>>>;
  /** The subcommands with which the program of this name runs kubectl. */
  readonly kubectlSubcommands?: readonly string[];
  /** A pattern for the part of a command line that precedes a credential. source/secrets/programs.ts has its building blocks. */
  readonly credentialPrefix?: string;
  /** A pattern for a command whose operands of the form `KEY=VALUE` are all credentials. */
  readonly storesCredentials?: string;
  /** Matches a command that reads a credential from its standard input. */
  readonly credentialPrompt?: RegExp;
  /** The start of the lines that the program prints before its configuration. */
  readonly outputPreamble?: string;
}

/** The subjects that an entry point passes to the core. Higher floors add their lists beside the interfaces of the items. */
export interface Registry {
  readonly subjects: readonly ProgramSyntax[];
}

const registry: Partial<Registry> = {};

/** Each list can be registered only once, because the core caches the tables that it derives from the list. */
export function register(lists: Partial<Registry>): void {
  for (const name of Object.keys(lists)) if (name in registry) throw new Error(`${name} is already registered`);
  Object.assign(registry, lists);
}

/** Must not be called while a module loads: wrap a derived table in `lazy`. */
export function registered<Name extends keyof Registry>(name: Name): Registry[Name] {
  const list = registry[name];
  if (!list) throw new Error(`${name} is not registered: the entry point must import registry/all.js`);
  return list;
}

export const fromSubjects = <T>(trait: (subject: ProgramSyntax) => T | undefined): T[] =>
  registered('subjects').flatMap((subject) => trait(subject) ?? []);
