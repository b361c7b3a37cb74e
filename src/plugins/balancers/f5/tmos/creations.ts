/**
 * Reads a file of `create` statements as the configuration that they leave on a device. The syntax is that of
 * https://clouddocs.f5.com/cli/tmsh-reference/latest/modules/ltm/ltm_pool.html.
 */
import type { Word } from '../../../../source/conf/statement.js';
import type { Comment, Span, SyntaxProblem } from '../../../../source/source.js';
import { Cursor } from './cursor.js';
import { FLAGS, type TmosEntry, type TmosNode } from './stanza.js';

/** A word, or the items between two braces. */
type Item = Word & { readonly items?: readonly Item[] };

interface Creation {
  readonly head: Span;
  readonly node: TmosNode;
}

interface Creations {
  /** By the head that `bigip.conf` gives each object. */
  readonly objects: Map<string, Creation>;
  readonly problems: SyntaxProblem[];
  readonly comments: readonly Comment[];
}

const FIRST_STATEMENT = /^(?:tmsh +)?(?:create +\/?(?:ltm|auth|sys|net|cli) |cd +\/)/;
const CREATION = /^[ \t]*(?:tmsh +)?create +\/?ltm /m;
const WITHOUT_EFFECT = /^(?:save|list|show|quit|(?:create|submit) \/?cli transaction|run \/?cm config-sync)(?: |$)/;
/** Components whose objects have a type before their name. */
const TYPED = /^(?:monitor|profile|persistence|data-group)$/;
/** Properties whose braces hold names, and not pairs of a key and a value. */
const COLLECTIONS =
  /^(?:members|profiles|rules|policies|persist|vlans|options|records|origins|metadata|interfaces|allow-service|security-log-profiles)$/;
const ADDS = /^(?:add|replace-all-with)$/;
const MAX_DEPTH = 50;

export function isCreationList(text: string): boolean {
  const first = /^[ \t]*([^\s#].*)/m.exec(text)?.[1] ?? '';
  return FIRST_STATEMENT.test(first) && CREATION.test(text);
}

/** The items up to the end of the line, or inside braces up to the closing one. Undefined if braces or quotes do not match. */
function readItems(cursor: Cursor, depth: number): Item[] | undefined {
  const items: Item[] = [];
  for (;;) {
    cursor.skip(depth > 0);
    const start = cursor.offset;
    const next = cursor.text[start];
    if (next === undefined || next === '\n') return depth === 0 ? items : undefined;
    if (next === '{' || next === '}') cursor.offset++;
    if (next === '}') return depth > 0 ? items : undefined;
    const item = next === '{' ? readGroup(cursor, start, depth + 1) : readWord(cursor);
    if (!item) return undefined;
    items.push(item);
  }
}

function readGroup(cursor: Cursor, start: number, depth: number): Item | undefined {
  const items = depth > MAX_DEPTH ? undefined : readItems(cursor, depth);
  return items && { value: `{ ${textOf(items)} }`, start, end: cursor.offset, items };
}

function readWord(cursor: Cursor): Word | undefined {
  const { text, offset: start } = cursor;
  if (text[start] !== "'") return cursor.word();
  const end = text.indexOf("'", start + 1) + 1;
  if (end === 0) return undefined;
  cursor.offset = end;
  return { value: text.slice(start + 1, end - 1).replace(/^"(.*)"$/s, '$1'), start, end };
}

const textOf = (items: readonly Item[]): string => items.map(({ value }) => value).join(' ');
const spanOf = (items: readonly Item[]): Span => ({ start: items[0]!.start, end: items.at(-1)!.end });
const blockOf = ({ start, end }: Span, entries: readonly TmosEntry[]): TmosNode => ({ kind: 'block', start, end, entries });

function namedEntries(items: readonly Item[]): TmosEntry[] {
  return items.flatMap((name, index) => {
    if (name.items) return [];
    const next = items[index + 1];
    return { key: name.value, span: name, value: next?.items ? blockOf(next, properties(next.items)) : blockOf(name, []) };
  });
}

/** The number of items in the value of the property at an index. */
function valueLength(items: readonly Item[], index: number): number {
  const at = (offset: number): string => items[index + offset]?.value ?? '';
  if (FLAGS.has(at(0))) return 0;
  if (ADDS.test(at(1))) return 2;
  if (at(0) !== 'monitor') return 1;
  if (at(1) === 'min') return 4;
  let length = 1;
  while (at(length + 1) === 'and') length += 2;
  return length;
}

function valueOf(key: Item, values: readonly Item[]): TmosNode {
  const last = values.at(-1);
  if (!last) return { kind: 'flag', ...spanOf([key]) };
  if (!last.items || key.value === 'monitor') return { kind: 'text', ...spanOf(values), value: textOf(values) };
  return blockOf(last, values.length > 1 || COLLECTIONS.test(key.value) ? namedEntries(last.items) : properties(last.items));
}

function properties(items: readonly Item[]): TmosEntry[] {
  const entries: TmosEntry[] = [];
  for (let index = 0; index < items.length; index++) {
    const key = items[index]!;
    const values = key.items ? [] : items.slice(index + 1, index + 1 + valueLength(items, index));
    if (key.items) entries.push(...properties(key.items));
    else entries.push({ key: key.value, span: key, value: valueOf(key, values) });
    index += values.length;
  }
  return entries;
}

function resolvePath(folder: string, path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${folder}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** Adds the object of a statement, or returns why it cannot. */
function create(statement: readonly Item[], folder: string, objects: Creations['objects']): string | undefined {
  const nameIndex = TYPED.test(statement[2]?.value ?? '') ? 4 : 3;
  const name = statement[nameIndex];
  if (statement[0]?.value !== 'create') return 'a configuration can hold only create, cd and save statements';
  if (!name || name.items) return 'it names no object';
  const type = textOf(statement.slice(1, nameIndex)).replace(/^\//, '').toLowerCase();
  const key = `${type} ${type.startsWith('auth ') ? name.value : resolvePath(folder, name.value)}`;
  if (objects.has(key)) return 'its object is already created';
  const body = statement.slice(nameIndex + 1);
  const span = spanOf(statement);
  const node: TmosNode = type === 'ltm rule' ? { kind: 'text', ...span, value: textOf(body) } : blockOf(span, properties(body));
  objects.set(key, { head: spanOf(statement.slice(0, nameIndex + 1)), node });
  return undefined;
}

/** A quoted word is longer than its value. */
const endsCommand = ({ value, start, end, items }: Item): boolean => !items && end - start === value.length && /;|&&|\|\|/.test(value);

export function readCreations(text: string): Creations {
  const joined = text.replaceAll(/\\\r?\n/g, ({ length }) => ' '.repeat(length));
  const cursor = new Cursor(joined, 0);
  const result: Creations = { objects: new Map(), problems: [], comments: cursor.comments };
  let folder = '/Common';
  while (!Number.isNaN(cursor.skip(true))) {
    const start = cursor.offset;
    const items = readItems(cursor, 0);
    if (!items) {
      const message = 'the braces or quotation marks of this statement do not match, so the rest is not read';
      result.problems.push({ message, span: { start, end: start + 1 } });
      break;
    }
    const isInShell = items[0]!.value === 'tmsh';
    const statement = isInShell ? items.slice(1) : items;
    let fault: string | undefined;
    if (isInShell && /\$[\w{(]/.test(joined.slice(start, cursor.offset).replaceAll(/'[^']*'/g, ''))) fault = 'it has a shell variable';
    else if (items.some(endsCommand)) fault = 'its line has several commands';
    else if (statement[0]?.value === 'cd' && statement.length === 2) folder = resolvePath(folder, statement[1]!.value);
    else if (!WITHOUT_EFFECT.test(textOf(statement))) fault = create(statement, folder, result.objects);
    if (fault) result.problems.push({ message: `this statement is not read: ${fault}`, span: spanOf(items.slice(0, 2)) });
  }
  return result;
}
