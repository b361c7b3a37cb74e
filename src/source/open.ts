import { parseJson } from './json/parse.js';
import { jsonSource } from './json/positions.js';
import { firstLine } from './lines.js';
import type { Span, SyntaxProblem } from './source.js';
import { type Parsed, parseYaml } from './yaml/parse.js';

export interface Opened extends Parsed {
  readonly syntax: 'yaml' | 'json';
  /** The first line of the container log in which a `kubectl cluster-info dump` ends. */
  readonly unfinishedLog?: Span;
}

/** How many characters are examined to detect the format. */
const BEGINNING = 65_536;
const FIRST_ENTRY = /^(?:---|%|[{[]|- |\? |(?:"[^"\n]*"|'[^'\n]*'|[\w./-]+) *:(?:\s|$))/;
const KUBERNETES = /^(?:apiVersion|kind|items|metadata|spec) *:/m;

/** Whether a text starts like YAML or JSON, even if it is malformed. True if in doubt. */
export function looksStructured(text: string): boolean {
  const start = text.slice(0, BEGINNING);
  if (KUBERNETES.test(start)) return true;
  const line = start.split('\n').find((candidate) => !/^\s*(?:#|$)/.test(candidate));
  return line === undefined || FIRST_ENTRY.test(line.trimStart());
}

/**
 * Parses JSON or YAML, detected by content. Invalid JSON is retried as flow-style YAML, unless both the file name and a quoted first key
 * indicate JSON: YAML would silently misread its mistakes. Any other text yields one problem and no document. Never throws on user input.
 */
export function openText(file: string, text: string): Opened {
  const start = text.search(/\S/);
  if (start < 0 || !/[{[]/.test(text[start]!)) return openYaml(file, text);
  const json = parseJson(file, text);
  if (json.complete) return { ...json, syntax: 'json' };
  const quoted = /[\s[{]*"/y.test(text) && !text.startsWith('{{', start);
  if (quoted && /\.json$/i.test(file)) return { ...json, syntax: 'json' };
  const yaml = openYaml(file, text);
  return yaml.complete || !quoted ? yaml : { ...json, syntax: 'json' };
}

function openYaml(file: string, text: string): Opened {
  const yaml = parseYaml(file, text);
  const words =
    yaml.complete && yaml.documents.length > 0 && yaml.documents.every((document) => document === null || typeof document !== 'object');
  if (!words && (yaml.complete || looksStructured(text))) return { ...yaml, syntax: 'yaml' };
  if (isTable(text)) return nothing(file, text, TABLE);
  if (text.slice(0, BEGINNING).includes('\0')) return nothing(file, text, 'this is a binary file, neither YAML nor JSON');
  return nothing(file, text, isLfsPointer(text) ? UNFETCHED : 'this is neither YAML nor JSON');
}

/** Whether a text holds a table as kubectl prints it. */
export const isTable = (text: string): boolean => /^(?:NAMESPACE +)?NAME +[A-Z][A-Z-]+ +[A-Z]/m.test(text.slice(0, BEGINNING));

export const TABLE = 'this is a table printed by kubectl: add -o yaml or -o json';

/** Whether a text is the pointer that Git LFS leaves for a file that was not fetched (git-lfs, docs/spec.md). */
export const isLfsPointer = (text: string): boolean => text.startsWith('version https://git-lfs.github.com/spec/');

export const UNFETCHED = 'Git LFS has not fetched this file: git lfs pull (on GitHub: actions/checkout with lfs: true)';

function nothing(file: string, text: string, message: string): Opened {
  const problem: SyntaxProblem = { message, span: firstLine(text) };
  return { source: jsonSource(file, text, []), documents: [], problems: [problem], complete: false, syntax: 'yaml' };
}
