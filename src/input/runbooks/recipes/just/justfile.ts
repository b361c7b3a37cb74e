/** Parses one justfile (casey/just, GRAMMAR.md). */
import type { TextSpan, Span } from '../../../../source/source.js';
import type { FileSpan } from '../../runbook.js';
import { parsedOnce } from '../files.js';
import { type Expression, NAME, Scanner } from './syntax.js';

export interface Attribute {
  readonly name: string;
  readonly args: readonly Expression[];
  readonly keywords: ReadonlyMap<string, Expression | undefined>;
}

export interface Parameter {
  readonly name: string;
  readonly isExported: boolean;
  /** `*` takes any number of arguments, and `+` at least one. */
  readonly variadic: string | undefined;
  readonly fallback: Expression | undefined;
}

export interface Dependency {
  readonly path: readonly string[];
  readonly args: readonly Expression[];
}

export type Line = readonly (TextSpan | (Span & { readonly expression: Expression }))[];

export interface Recipe {
  readonly name: string;
  readonly at: FileSpan;
  readonly attributes: readonly Attribute[];
  readonly parameters: readonly Parameter[];
  readonly before: readonly Dependency[];
  readonly after: readonly Dependency[];
  readonly body: readonly Line[];
}

export interface Reference {
  readonly path: Expression | undefined;
  readonly isOptional: boolean;
  readonly at: FileSpan;
}

export interface Justfile {
  readonly recipes: Recipe[];
  readonly variables: Map<string, { readonly value: Expression; readonly isExported: boolean; readonly at: FileSpan }>;
  readonly settings: Map<string, { readonly value: Expression | undefined; readonly at: FileSpan }>;
  readonly aliases: Map<string, readonly string[]>;
  readonly modules: Map<string, Reference>;
  readonly imports: Reference[];
}

const END_OF_LINE = /(?:#.*)?(?:\r?\n|$)/y;
const ASSIGNED_NAME = /[A-Za-z_][\w-]*(?=[ \t]*:=)/y;

const pathOf = (scanner: Scanner): string[] => scanner.expect(/[\w-]+(?:::[\w-]+){0,40}/y).split('::');

function attributeOf(scanner: Scanner): Attribute {
  const name = scanner.expect(NAME);
  const args: Expression[] = [];
  const keywords = new Map<string, Expression | undefined>();
  if (scanner.accept(/:/y)) args.push(scanner.expression());
  else if (scanner.accept(/\(/y))
    scanner.list(() => {
      const keyword = scanner.accept(name === 'arg' ? /\w+(?=\s*[=,)])/y : /\w+(?=\s*=(?![=~]))/y);
      if (keyword) keywords.set(keyword, scanner.accept(/=/y) ? scanner.expression() : undefined);
      else args.push(scanner.expression());
    });
  return { name, args, keywords };
}

function dependenciesOf(scanner: Scanner): Dependency[] {
  const dependencies: Dependency[] = [];
  const withArguments = (): Dependency => {
    const path = pathOf(scanner);
    const args: Expression[] = [];
    while (scanner.accept(/(?=\))/y) === undefined) args.push(scanner.expression());
    return { path, args };
  };
  while (scanner.accept(/(?=[\w(])/y) !== undefined)
    dependencies.push(scanner.accept(/\(/y) ? scanner.enclosed(withArguments, /\)/y) : { path: pathOf(scanner), args: [] });
  return dependencies;
}

function lineOf(scanner: Scanner): Line {
  const line: Line[number][] = [];
  while (scanner.take(/\r?\n|$/y) === undefined) {
    const start = scanner.position;
    const text = scanner.take(/\{\{\{\{/y) ? '{{' : scanner.take(/[^{\r\n]+|\{(?!\{)|\r/y);
    if (text === undefined) scanner.position += '{{'.length;
    const content = text === undefined ? { expression: scanner.enclosed(() => scanner.expression(), /\}\}/y) } : { text };
    line.push({ ...content, start, end: scanner.position });
  }
  return line;
}

function bodyOf(scanner: Scanner): Line[] {
  const body: Line[] = [];
  let indent: string | undefined;
  for (;;) {
    while (scanner.take(/[ \t]*\r?\n|[ \t]+$/y)) if (indent) body.push([]);
    const start = scanner.position;
    const blank = scanner.take(/[ \t]+/y);
    if (!blank) return body.slice(0, body.findLastIndex((line) => line.length > 0) + 1);
    indent ??= blank;
    if (!blank.startsWith(indent)) scanner.fail();
    scanner.position = start + indent.length;
    body.push(lineOf(scanner));
  }
}

function recipeOf(scanner: Scanner, attributes: readonly Attribute[]): Recipe {
  const start = scanner.position;
  scanner.accept(/@/y);
  const name = scanner.expect(NAME);
  const at = scanner.spanFrom(start);
  const parameters: Parameter[] = [];
  while (!scanner.accept(/:/y))
    parameters.push({
      variadic: scanner.accept(/[*+]/y),
      isExported: scanner.accept(/\$/y) !== undefined,
      name: scanner.expect(NAME),
      fallback: scanner.accept(/=/y) ? scanner.value() : undefined,
    });
  const before = dependenciesOf(scanner);
  const after = scanner.accept(/&&/y) ? dependenciesOf(scanner) : [];
  scanner.expect(END_OF_LINE);
  return { name, at, attributes, parameters, before, after, body: bodyOf(scanner) };
}

/** Reads an item that is no recipe, if there is one. */
function readDeclaration(scanner: Scanner, { variables, settings, aliases, modules, imports }: Justfile): boolean {
  const start = scanner.position;
  const assigned = (): Expression | undefined => (scanner.accept(/:=/y) ? scanner.expression() : undefined);
  const reference = (keyword: string): Reference => ({
    path: scanner.accept(/(?=x?['"])/y) === undefined ? undefined : scanner.value(),
    isOptional: keyword.endsWith('?'),
    at: scanner.spanFrom(start),
  });
  const keyword = scanner.take(
    /(?:alias|(?:eager[ \t]+)?export|eager)(?=[ \t]+[\w-]+[ \t]*:=)|(?:set|unexport)(?=[ \t]+[\w-]+[ \t]*(?::=|#|$))|import\??(?=[ \t]*x?['"])|mod\??(?=[ \t]+[\w-]+(?![\w-])[ \t]*(?:x?['"]|#|$))/my,
  );
  if (keyword?.startsWith('import')) imports.push(reference(keyword));
  else if (keyword?.startsWith('mod')) modules.set(scanner.expect(NAME), reference(keyword));
  else if (keyword === 'unexport') scanner.expect(NAME);
  else if (keyword === 'set') settings.set(scanner.expect(NAME), { value: assigned(), at: scanner.spanFrom(start) });
  else if (keyword === 'alias') aliases.set(scanner.expect(NAME), scanner.accept(/:=/y) ? pathOf(scanner) : []);
  else {
    const name = scanner.accept(ASSIGNED_NAME);
    if (!name) return false;
    variables.set(name, { value: assigned()!, isExported: keyword?.endsWith('export') ?? false, at: scanner.spanFrom(start) });
  }
  scanner.expect(END_OF_LINE);
  return true;
}

export const parseJustfile = parsedOnce((file, host): Justfile => {
  const scanner = new Scanner(file, host);
  const justfile: Justfile = {
    recipes: [],
    variables: new Map(),
    settings: new Map(),
    aliases: new Map(),
    modules: new Map(),
    imports: [],
  };
  let attributes: Attribute[] = [];
  while (scanner.position < file.text.length) {
    if (scanner.accept(END_OF_LINE) !== undefined) continue;
    if (scanner.accept(/\[/y)) {
      for (const attribute of scanner.list(() => attributeOf(scanner))) attributes.push(attribute);
      continue;
    }
    if (!readDeclaration(scanner, justfile)) justfile.recipes.push(recipeOf(scanner, attributes));
    attributes = [];
  }
  return justfile;
});
