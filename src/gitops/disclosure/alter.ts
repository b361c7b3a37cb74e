/** Gives private input other values of the same form, for a control render. The results are compared, and never printed. */
import { isRecord } from '../../model/values.js';
import { isDocument } from '../../source/file-names.js';
import { parseYaml } from '../../source/yaml/parse.js';
import type { Tree } from '../tree.js';
import { WORD } from './words.js';

/** A character stays in its class, so that a number, a name, hexadecimal and base64 stay valid. */
const CLASSES = ['123456789', 'abcdef', 'ghijklmnopqrstuvwxyz', 'ABCDEF', 'GHIJKLMNOPQRSTUVWXYZ'];

function nextCharacter(character: string): string {
  const own = CLASSES.find((characters) => characters.includes(character));
  return own ? own[(own.indexOf(character) + 1) % own.length]! : '1';
}

const shift = (text: string): string => text.replace(/[A-Za-z\d\u0080-\uffff]/g, nextCharacter);

/** A value that differs in every letter and digit, and in every line that is not blank. */
export function alterScalar(value: string | number): string | number {
  if (typeof value === 'number') return Number(String(value).replace(/\d/g, nextCharacter));
  return value.replace(/\S.*/g, (line) => (shift(line) === line ? `x${line}` : shift(line)));
}

/** Each line of each scalar, after the keys that lead to it. */
function entriesIn(value: unknown, path: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => entriesIn(item, path));
  if (isRecord(value)) return Object.entries(value).flatMap(([key, item]) => entriesIn(item, `${path}\n${key}`));
  return String(value)
    .split('\n')
    .map((line) => `${path}\n${line}`);
}

/** A build fails without these fields, and nothing of it could be shown then. */
const IDENTITY = /^\n(?:apiVersion|kind|metadata\nname(?:space)?)$/;

/** The text of a file, with everything altered that git does not store. A key is altered unless its words are public. */
export function alterUnstored(tree: Tree, file: string, isPublic: (word: string) => boolean): string {
  const stored = tree.storedText(file) ?? '';
  if (tree.role(file) === 'template') return stored;
  const alterName = (name: string): string => name.replace(WORD, (word) => (isPublic(word) ? word : shift(word)));
  const parsed = isDocument(file) ? tree.parsed(file) : undefined;
  if (!parsed || parsed.problems.length > 0) {
    const lines = new Set(stored.split(/\r?\n/));
    return tree
      .text(file)!
      .replace(/^([\w.-]+=(?=[^=\s]))?(.+)/gm, (line, key: string | undefined, value: string) =>
        lines.has(line) ? line : alterName(key ?? '') + alterScalar(value),
      );
  }
  const entries = new Set(entriesIn(parseYaml(file, stored).documents, ''));
  function alter(value: unknown, path: string): unknown {
    if (Array.isArray(value)) return value.map((item) => alter(item, path));
    if (isRecord(value))
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [alterName(key), alter(item, `${path}\n${key}`)]));
    const unlessStored = (part: string | number): string | number => (entries.has(`${path}\n${part}`) ? part : alterScalar(part));
    if (typeof value !== 'string') return typeof value === 'number' ? unlessStored(value) : value;
    return IDENTITY.test(path) ? alterName(value) : value.split('\n').map(unlessStored).join('\n');
  }
  return parsed.documents.map((document) => JSON.stringify(alter(document, ''))).join('\n---\n');
}
