/** The YAML files of an Ansible project, with source positions. */
import { token } from '../../../model/place.js';
import { isList, lookUp } from '../../../model/values.js';
import { resolve } from '../../../source/paths.js';
import { unknownValue } from '../../../source/shell.js';
import type { Source } from '../../../source/source.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import { runbookTooLarge } from '../../../source/limits.js';
import { type FileSpan, type RunbookContext, RunbookError } from '../runbook.js';
import { isMapping, type Mapping, mappingOf } from './jinja/values.js';

export const joinPath = (folder: string, path: string): string => resolve('', path.startsWith('/') ? path : `${folder}/${path}`) || '.';

/** A value and where it was written. */
export interface Located {
  readonly value: unknown;
  readonly source: Source;
  readonly pointer: string;
}

export interface Documents {
  /** Undefined if there is no such file. */
  readonly read: (file: string) => Located | undefined;
  /** The files that Ansible reads for a name without extension: the file itself, or all files in the folder of that name. */
  readonly named: (path: string) => readonly Located[];
  readonly variables: (path: string) => Mapping;
}

const VAULT = '$ANSIBLE_VAULT';

export const child = ({ value, source, pointer }: Located, key: string | number): Located => ({
  value: isList(value) ? value[Number(key)] : lookUp(mappingOf(value), String(key)),
  source,
  pointer: `${pointer}/${token(key)}`,
});

export const spanOf = ({ source, pointer }: Located, key = false): FileSpan => ({ file: source.file, ...source.locate(pointer, key) });
export const merge = (mappings: readonly Mapping[]): Mapping => Object.fromEntries(mappings.flatMap(Object.entries));

/** The items of a list that may be absent. */
export function children(list: Located, what: string): Located[] {
  if (list.value == null) return [];
  if (!isList(list.value)) throw new RunbookError(spanOf(list), `expected a list of ${what}`);
  return list.value.map((_, index) => child(list, index));
}

/** Ansible reads YAML 1.1, where an unquoted `no` is false. Encrypted values are unknown. */
function convertScalars(node: Located): unknown {
  const { value } = node;
  if (isList(value)) return value.map((_, index) => convertScalars(child(node, index)));
  if (isMapping(value)) return Object.fromEntries(Object.keys(value).map((key) => [key, convertScalars(child(node, key))]));
  if (typeof value !== 'string') return value;
  if (value.startsWith(VAULT)) return unknownValue(node.pointer.split('/').at(-1)!);
  if (!/^(?:yes|no|on|off)$/i.test(value)) return value;
  const { start } = spanOf(node);
  return /["']/.test(node.source.text.slice(Math.max(0, start - 1), start + 1)) ? value : /^(?:yes|on)$/i.test(value);
}

export function parseDocument(file: string, text: string): Located {
  const refusal = runbookTooLarge(text);
  if (refusal !== undefined) throw new RunbookError({ file, start: 0, end: 1 }, refusal);
  const { source, documents, problems } = parseYaml(
    file,
    text.replaceAll(/(?<=[:-] )!(?:vault|unsafe)(?=\s)/g, (tag) => ' '.repeat(tag.length)),
  );
  const isEmpty = text.split('\n').every((line) => /^(?:#|---|\.\.\.|$)/.test(line.trim()));
  // Duplicate keys, which have a related place, are allowed in Ansible.
  const problem = isEmpty ? undefined : problems.find(({ related }) => !related || documents.length === 0);
  if (problem) throw new RunbookError({ file, ...problem.span }, problem.message);
  if (documents.length > 1) throw new RunbookError({ file, ...source.locate('/1') }, 'an Ansible file must be a single YAML document');
  return { source, pointer: '/0', value: convertScalars({ source, pointer: '/0', value: documents[0] }) };
}

export function cached<T>(compute: (key: string) => T): (key: string) => T {
  const results = new Map<string, T>();
  return (key) => results.getOrInsertComputed(key, compute);
}

/** `onRead` sees each file once. */
export function openDocuments(context: RunbookContext, at: FileSpan, onRead?: (document: Located) => unknown): Documents {
  const read = cached((file) => {
    const text = context.files.read(file);
    if (text?.startsWith(VAULT))
      context.report({
        at: { file, start: 0, end: VAULT.length },
        severity: 'info',
        message: 'variables in an encrypted file are treated as undefined',
        advice: 'pass those that affect the procedure with --var',
      });
    if (text === undefined) return undefined;
    const document = parseDocument(file, text);
    onRead?.(document);
    return document;
  });
  const inFolder = (folder: string): Located[] =>
    context.files.list(folder).flatMap((name) => {
      context.spend(at);
      if (name.endsWith('/')) return context.nested(at, () => inFolder(joinPath(folder, name)));
      return /^[^.~]+$|^[^.].*\.(?:ya?ml|json)$/.test(name) ? (read(joinPath(folder, name)) ?? []) : [];
    });
  const named = cached((path) => {
    const file = read(`${path}.yml`) ?? read(`${path}.yaml`) ?? read(`${path}.json`) ?? read(path);
    return file ? [file] : inFolder(path);
  });
  return { read, named, variables: cached((path) => merge(named(path).map(({ value }) => mappingOf(value)))) };
}
