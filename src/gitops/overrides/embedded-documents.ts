/** Reports JSON or YAML inside a string of an object that parsed before a change, and does not after it. */
import type { Finding } from '../../model/finding.js';
import { fieldOf, isRecord, jsonOrUndefined, textAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { changedPlace } from '../blame.js';
import type { RepositoryChange } from '../change.js';
import type { ClusterChange } from '../clusters.js';
import { type DesiredObject, kindOf } from '../../input/read/desired-object.js';
import { replacedKey, withoutDigest } from '../generated-names.js';
import { shortName } from '../merge/sides.js';

interface Edit {
  readonly field: string;
  /** The key that holds the text, or the name of its list item. */
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

/** The strings that both objects have, and that differ. List items are paired by name if they have one. */
function editsOf(before: unknown, after: unknown, field: string, name: string): Edit[] {
  if (typeof before === 'string' && typeof after === 'string') return before === after ? [] : [{ field, name, before, after }];
  if (Array.isArray(before) && Array.isArray(after))
    return after.flatMap((item, index) => {
      const own = textAt(item, 'name');
      if (own === undefined && before.length !== after.length) return [];
      return editsOf(
        own === undefined ? before[index] : before.find((old) => textAt(old, 'name') === own),
        item,
        `${field}[${own ?? index}]`,
        own ?? name,
      );
    });
  if (!isRecord(after)) return [];
  const below = (key: string): string => (/^\w+$/.test(key) ? `${field}${field && '.'}${key}` : `${field}[${key}]`);
  return Object.entries(after).flatMap(([key, item]) => editsOf(fieldOf(before, key), item, below(key), key === 'value' ? name : key));
}

const isJson = (text: string): boolean => typeof jsonOrUndefined(text) === 'object';

const isYaml = (text: string): boolean => !/^\s*[^\s#-]|^\s*- /m.test(text) || parseYaml('text', text).problems.length === 0;

/** Much plain text is valid YAML by chance, but it has no nested collections. */
const looksLikeYaml = (text: string): boolean =>
  text.includes('\n') &&
  parseYaml('text', text).documents.some((document) => typeof document === 'object' && Object.values(document ?? {}).some(isNested));
const isNested = (value: unknown): boolean => typeof value === 'object' && value !== null;

/** A variable or a template, which something else fills in before the text is parsed. */
const withoutPlaceholders = (text: string): string =>
  text.replace(/^[ \t]*\{[{%].*[}%]\}[ \t]*$/gm, '').replace(/\{\{[^{}\n]*\}\}|\$\{[^{}\n]*\}|\$\(\w+\)|<path:[^<>\n]*>/g, '0');

function brokenFormat({ name, before, after }: Edit): 'JSON' | 'YAML' | undefined {
  const extension = /\.(json|ya?ml)$/i.exec(name)?.[1]?.toLowerCase();
  const fails = (parses: (text: string) => boolean): boolean =>
    after.trim() !== '' && !parses(after) && !parses(withoutPlaceholders(after));
  // Without a file name, JSON may have been turned into YAML.
  if (!extension?.startsWith('y') && isJson(before))
    return (extension === 'json' || /^\s*[[{]/.test(after)) && fails(isJson) ? 'JSON' : undefined;
  const isDeclared = extension === undefined ? !/^[\w-]+\.\w+$/.test(name) && looksLikeYaml(before) : extension !== 'json';
  return isDeclared && isYaml(before) && fails(isYaml) ? 'YAML' : undefined;
}

/** The data of a Secret is base64. */
function readable(object: DesiredObject): unknown {
  const { data } = object.value;
  if (kindOf(object) !== 'Secret' || !isRecord(data)) return object.value;
  return {
    ...object.value,
    data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, Buffer.from(String(text), 'base64').toString()])),
  };
}

function findingsIn(change: RepositoryChange, cluster: ClusterChange): Finding[] {
  return cluster.changed.flatMap((key) => {
    const [old, now] = [cluster.base.get(replacedKey(cluster, key) ?? key), cluster.head.get(key)];
    if (!old || !now) return [];
    return editsOf(readable(old), readable(now), '', '').flatMap((edit) => {
      const format = brokenFormat(edit);
      if (format === undefined) return [];
      const subject = shortName(cluster.base.has(key) ? key : withoutDigest(key));
      const message = identified(`${edit.field} of ${subject} is no longer valid ${format}`, 'gitops/embedded-syntax', subject, edit.field);
      const file = now.inputs.find((input) => change.changedFiles.has(input) && change.head.tree.text(input) === edit.after);
      const [syntax] = file === undefined ? [] : change.head.tree.parsed(file).problems;
      const place =
        syntax?.evidence[0].place ?? (file === undefined ? (changedPlace(change, cluster, key) ?? now.place) : { file, pointer: '/0' });
      return [problem('manifest/embedded-syntax', place, message, `not valid ${format}`, 'warning')];
    });
  });
}

export const embeddedSyntaxFindings = (change: RepositoryChange): Finding[] =>
  change.clusters.flatMap((cluster) => findingsIn(change, cluster));
