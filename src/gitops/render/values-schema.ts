/** Lets helm check values against `values.schema.json`, without the references that would make it read URLs or files. */
import { tokens } from '../../model/place.js';
import { isRecord, pick } from '../../model/values.js';
import { type StagedFiles, textOf } from './tools.js';

/** Some file systems ignore the case of a name. */
const SCHEMA_FILE = /\/values\.schema\.json$/iu;
/** The drafts that Helm's validators have built in. They would download any other. */
const DRAFT = /^https?:\/\/json-schema\.org\/(?:draft-0[467]|draft\/(?:2019-09|2020-12))\/schema#?$/;
const REFERENCES = ['$ref', '$dynamicRef', '$recursiveRef'];
/** With these keywords, a part that accepts more can make the whole accept less. */
const NOT_MONOTONE = /"(?:oneOf|not|if|maxContains|unevaluated\w+)"/;

/** A schema that accepts at least what this one does, and refers only to itself. */
function confined(text: string): { readonly schema: unknown; readonly isWhole: boolean } {
  let [hasExternal, hasInternal, hasScopes] = [false, false, false];
  const confine = (value: unknown, isRoot: boolean): unknown => {
    if (Array.isArray(value)) return value.map((item) => confine(item, false));
    if (!isRecord(value)) return value;
    const references = REFERENCES.map((key) => value[key]).filter((reference) => typeof reference === 'string');
    const isExternal = references.some((reference) => !reference.startsWith('#'));
    hasExternal ||= isExternal;
    hasInternal ||= references.length > 0;
    const entries = Object.entries(isExternal ? pick(value, ['definitions', '$defs']) : value).filter(([key, item]) => {
      if (typeof item !== 'string') return true;
      // An identifier changes what the references below it are relative to.
      hasScopes ||= key === '$id' && !isRoot && !item.startsWith('#');
      return key === '$schema' ? DRAFT.test(item) : key !== '$id' && key !== 'id';
    });
    return Object.fromEntries(entries.map(([key, item]) => [key, confine(item, false)]));
  };
  try {
    const schema = confine(JSON.parse(text), true);
    const isUnsafe = (hasExternal && NOT_MONOTONE.test(text)) || (hasInternal && hasScopes);
    return { schema: isUnsafe ? {} : schema, isWhole: !hasExternal && !isUnsafe };
  } catch {
    return { schema: {}, isWhole: text.trim() === '' };
  }
}

/** The files with every schema confined. Undefined if there is no schema, or if helm could find one in an archive. */
export function withConfinedSchemas(files: StagedFiles): { readonly files: StagedFiles; readonly isWhole: boolean } | undefined {
  const schemas = [...files].flatMap(([file, content]) => (SCHEMA_FILE.test(file) ? [{ file, ...confined(textOf(content)) }] : []));
  if (schemas.length === 0 || [...files.keys()].some((file) => /\/charts\/[^/]*\.tgz$/iu.test(file))) return undefined;
  return {
    files: new Map([...files, ...schemas.map(({ file, schema }) => [file, JSON.stringify(schema)] as const)]),
    isWhole: schemas.every(({ isWhole }) => isWhole),
  };
}

export interface Violation {
  /** The chart or dependency whose schema it is. */
  readonly chart: string;
  /** Below the values of that chart. */
  readonly path: readonly string[];
  /** It never quotes a value. */
  readonly problem: string;
}

export const NOT_ALLOWED = 'the key is not allowed';
export const MISSING = 'the key is required';

function violationsOf(chart: string, path: readonly string[], text: string): Violation[] {
  const keys = (list: string, problem: string): Violation[] => list.split("', '").map((key) => ({ chart, path: [...path, key], problem }));
  const [, extra] = /^additional propert(?:ies|y) '?(.*?)'? (?:is )?not allowed$/i.exec(text) ?? [];
  if (extra !== undefined) return keys(extra, NOT_ALLOWED);
  const [, one, other] = /^missing propert(?:y|ies) '(.*)'$|^(\S+) is required$/.exec(text) ?? [];
  if (one ?? other) return keys((one ?? other)!, MISSING);
  return [{ chart, path, problem: text.replace(/^'.*' (does not match pattern|is not valid [\w-]+)(?::.*)?/, 'it $1') }];
}

/**
 * Reads the error of `helm template`. Helm 4 writes `- at '/a/b': problem` with its causes indented, and Helm up to 3.18
 * `- a.b: problem`. Empty if the error is another one.
 */
export function violationsIn(output: string): Violation[] {
  const violations: Violation[] = [];
  let [chart, explainedDepth] = ['', Infinity];
  for (const line of output.split(/values don't meet the specifications of the schema.*/)[1]?.split('\n') ?? []) {
    chart = /^([\w.-]+):$/.exec(line)?.[1] ?? chart;
    const [, indent, pointer, dotted, text] = /^( *)- (?:at '(.*?)'|(\S+)): (.*)/.exec(line) ?? [];
    if (text === undefined || indent!.length > explainedDepth) continue;
    // Of alternatives, no single cause is the mistake.
    const isGroup = /^(?:validation|'?allOf'?) failed$|^Must validate all/.test(text);
    explainedDepth = isGroup ? Infinity : indent!.length;
    const path = pointer === undefined ? dotted!.split('.').filter((key) => key !== '(root)') : tokens(pointer);
    if (!isGroup) violations.push(...violationsOf(chart, path, text));
  }
  // Helm lists them in the order of a Go map.
  return violations.toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
}
