import { MAX_DURATION } from '../../../model/duration.js';
import { firstOf, list } from '../../../model/list.js';
import type { Finding } from '../../../model/finding.js';
import { token } from '../../../model/place.js';
import { ACTIONS } from '../../../model/plan.js';
import { ENCODING_FORMS } from '../../../model/encodings.js';
import { zoneNames } from '../../../model/time-zone.js';
import { identified } from '../../../model/wording.js';
import { didYouMean, nearest } from '../../../source/nearest.js';
import type { Parsed } from '../fragment.js';
import { validate } from '../schema/validate.js';
import type { SchemaError } from '../../../generated/validators.js';
import { problem } from './problem.js';
import { ambiguityOf } from '../native/spellings.js';

export interface SchemaMessage {
  readonly pointer: string;
  readonly key?: true;
  readonly missing?: true;
  readonly message: string;
  /** Replaces the message in fingerprints. */
  readonly identity?: string;
  /** The suggested replacement, which must be quoted if `quoted` is set. */
  readonly instead?: string;
  readonly quoted?: true;
}

/** Further errors in a document are only counted. */
const MAX_REPORTED = 100;

/** A document's schema errors as readable findings. Empty if it is valid. */
export function mismatches(title: string, document: unknown, index: number, parsed: Parsed): Finding[] {
  const { errors, count } = validate(title, document);
  const all = describeSchemaErrors(errors, `/${index}`, (pointer) => parsed.source.raw(pointer));
  const rest = Math.max(0, all.length - MAX_REPORTED) + count - errors.length;
  const findings = all.slice(0, MAX_REPORTED).map(({ pointer, key, message, identity = message, instead, quoted }) => {
    const place = { file: parsed.file, pointer, ...(key && { key }) };
    const found = problem('input/schema', place, { message, identity }, 'invalid');
    if (instead === undefined) return found;
    return { ...found, fix: { say: quoted ? 'put it in quotes' : `write ${instead}`, place, text: instead, ...(quoted && { quoted }) } };
  });
  if (rest === 0) return findings;
  const others = rest === 1 ? 'one more schema error' : `${rest} more schema errors`;
  const message = identified(`${others} in this document`, 'more-schema-errors', rest);
  return [...findings, problem('input/schema', { file: parsed.file, pointer: `/${index}` }, message, 'and more')];
}

/** Converts validator errors to messages. `raw` returns the source text at a pointer. */
export function describeSchemaErrors(
  errors: readonly SchemaError[],
  at: string,
  raw: (pointer: string) => string | undefined,
): SchemaMessage[] {
  const folded = fold(errors);
  const unknown = new Set(folded.flatMap((error) => (error.keyword === 'additionalProperties' ? [unknownKey(error)] : [])));
  return folded.flatMap((error) => sentence(error, `${at}${error.instancePath}`, raw, unknown));
}

const unknownKey = ({ instancePath, params }: SchemaError): string => `${instancePath}/${token(String(params['additionalProperty']))}`;

/** Reduces the errors of a failed `anyOf` to the most informative ones. */
function fold(errors: readonly SchemaError[]): SchemaError[] {
  const kept: SchemaError[] = [];
  for (const error of errors) {
    if (error.keyword !== 'anyOf') {
      kept.push(error);
      continue;
    }
    const path = error.instancePath;
    const inner = kept.filter((other) => other.instancePath === path || other.instancePath.startsWith(`${path}/`));
    for (const other of inner) kept.splice(kept.indexOf(other), 1);
    const deeper = inner.filter(
      (other) => other.instancePath !== path || other.keyword === 'additionalProperties' || other.keyword === 'required',
    );
    const specific = inner.find((other) => other.keyword !== 'type');
    const types = inner.flatMap((other) => (other.keyword === 'type' ? [String(other.params['type'])] : []));
    if (deeper.length > 0 && typeof error.data === 'object') kept.push(...deeper);
    else if (specific) kept.push(specific);
    else if (inner[0]) kept.push({ ...inner[0], params: { type: [...new Set(types)].join(' or ') } });
    else kept.push(error);
  }
  return kept;
}

/** Suggests the nearest valid value. */
function instead(data: unknown, words: readonly string[]): Pick<SchemaMessage, 'instead'> {
  const suggestion = typeof data === 'string' ? nearest(data, words) : undefined;
  return suggestion === undefined ? {} : { instead: suggestion };
}

type Shapes = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

/** Fields of `each` that users often put next to it instead of inside it. */
const OF_EACH: ReadonlySet<string> = new Set(['batch', 'maxUnavailable', 'node', 'nodes', 'role', 'labels']);

/** A message suffix that describes a field's values, if the schema provides one. */
function whatIs(shape: Shapes[string] = {}): string {
  const words = (shape['x-words'] ?? shape['enum']) as readonly string[] | undefined;
  if (typeof shape['x-human'] === 'string') return `: ${shape['x-human']}`;
  return words ? `: expected ${anyOf(words)}` : '';
}

/** `unknown` holds the keys that other errors already report as unknown. */
function sentence(
  error: SchemaError,
  pointer: string,
  rawOf: (pointer: string) => string | undefined,
  unknown: ReadonlySet<string>,
): SchemaMessage[] {
  const { params, parentSchema, data } = error;
  const human = typeof parentSchema['x-human'] === 'string' ? parentSchema['x-human'] : undefined;
  const words = (parentSchema['x-words'] ?? params['allowedValues'] ?? []) as readonly string[];
  const ambiguity = ambiguityOf(error);
  if (ambiguity !== undefined) return [{ pointer, message: ambiguity }];
  const unknownWord = (verdict: string, expected: string): SchemaMessage => ({
    pointer,
    message: `"${String(data)}" ${verdict}${didYouMean(String(data), words) || `: expected ${expected}`}`,
    ...instead(data, words),
  });
  switch (error.keyword) {
    case 'additionalProperties': {
      const wrong = String(params['additionalProperty']);
      const known = Object.keys((parentSchema['properties'] ?? {}) as object);
      const key = { pointer: `${pointer}/${token(wrong)}`, key: true } as const;
      if (known.includes('each') && OF_EACH.has(wrong)) {
        const message = `"${wrong}" belongs inside each, as in each: { role: worker, batch: 10 }`;
        return [{ ...key, ...identified(message, 'field-outside-each', wrong) }];
      }
      const message = `"${wrong}" is not known here${didYouMean(wrong, known) || thereAre(known)}`;
      // Do not suggest a key that is already present.
      const free = Object.keys(typeof data === 'object' && data !== null ? data : {});
      const suggestion = nearest(wrong, known);
      return [{ ...key, message, ...(suggestion !== undefined && !free.includes(suggestion) && { instead: suggestion }) }];
    }
    case 'required': {
      const missing = String(params['missingProperty']);
      // If another key is a typo of the missing one, report only the typo.
      const unknownKeys =
        typeof data === 'object' && data !== null
          ? Object.keys(data).filter((key) => !(key in ((parentSchema['properties'] ?? {}) as object)))
          : [];
      const typo = unknownKeys.find((key) => nearest(key, [missing]) === missing);
      if (typo !== undefined) {
        // The valid keys depend on `action`. If that is the mistyped key, no other error reports it.
        if (unknown.has(`${error.instancePath}/${token(typo)}`)) return [];
        const message = `"${typo}" is not known here${didYouMean(typo, [missing])}`;
        return [{ pointer: `${pointer}/${token(typo)}`, key: true, message, instead: missing }];
      }
      if (missing === 'action') return [{ pointer, message: `a step needs action, parallel or each${stepHint(data)}` }];
      const hint = missing === 'workload' ? workloadHint(data) : whatIs((parentSchema['properties'] as Shapes | undefined)?.[missing]);
      return [{ pointer, missing: true, message: `"${missing}" is missing${hint}` }];
    }
    case 'action':
      return [unknownWord('is not an action', `one of ${list(words)}`)];
    case 'enum': {
      if (typeof data === 'string') return [unknownWord('is not known here', anyOf(words))];
      return [{ pointer, message: `this must be ${anyOf(words)}, not ${kindOf(data)}` }];
    }
    case 'const':
      return [{ pointer, message: `this must be ${JSON.stringify(params['allowedValue'])}` }];
    case 'type': {
      const raw = rawOf(pointer);
      if (typeof data === 'number' && raw !== undefined && params['type'] === 'string') {
        const message = `a version is text, and YAML reads ${raw} as the number ${data}: write it in quotes, "${raw}"`;
        if (parentSchema['x-version']) return [{ pointer, message, instead: raw, quoted: true }];
        return [{ pointer, message: `this must be text, not the number ${raw}${human ? `: ${human}` : ''}` }];
      }
      // `node` was given a list.
      if (Array.isArray(data) && pointer.endsWith('/node')) return [{ pointer, message: 'node takes one name: use nodes for several' }];
      const hint = human ?? (STEP.test(pointer) ? 'a step is written as { action: reboot, node: NAME }' : undefined);
      return [{ pointer, message: `this must be ${named(String(params['type']))}, not ${kindOf(data)}${hint ? `: ${hint}` : ''}` }];
    }
    case 'pattern':
      return [{ pointer, message: `"${String(data)}" is not ${human ?? `what is expected here (${String(params['pattern'])})`}` }];
    case 'format':
      if (params['format'] === 'time-zone') {
        const zone = String(data);
        const hint = didYouMean(zone, zoneNames());
        const message = hint
          ? identified(`"${zone}" is not a time zone${hint}`, 'misspelled-time-zone', zone, hint)
          : identified(`"${zone}" is not a time zone: use a name such as Europe/Berlin or UTC`, 'unknown-time-zone', zone);
        return [{ pointer, ...message, ...instead(zone, zoneNames()) }];
      }
      if (params['format'] === 'encoding') return [{ pointer, message: `"${String(data)}" is not ${ENCODING_FORMS}` }];
      if (params['format'] === 'local-time')
        return [{ pointer, ...identified(`"${String(data)}" is not a valid time`, 'invalid-time', String(data)) }];
      return [{ pointer, message: `"${String(data)}" is longer than a year (${MAX_DURATION / 3_600_000}h), the maximum duration` }];
    case 'minimum':
      return [{ pointer, message: `this must be ${String(params['limit'])} or more` }];
    case 'maximum':
      return [
        { pointer, message: `this must be ${String(params['limit'])} or less`, identity: 'this does not match the schema (maximum)' },
      ];
    case 'minLength':
      return [{ pointer, message: 'this must not be empty' }];
    case 'limit':
      return [{ pointer, message: String(params['message']) }];
    default:
      return [{ pointer, message: `this does not match the schema (${error.keyword})` }];
  }
}

const STEP = /\/(?:steps|parallel|sequence)\/\d+$/;

/** A hint for a step that uses its action as a key, such as `reboot: cp-1`. */
function stepHint(data: unknown): string {
  if (typeof data !== 'object' || data === null) return '';
  const [action, target] = Object.entries(data).find(([key]) => (ACTIONS as readonly string[]).includes(key)) ?? [];
  if (action === undefined) return '';
  return `: write { action: ${action}${typeof target === 'string' && /^[\w.-]+$/.test(target) ? `, node: ${target}` : ''} }`;
}

function workloadHint(data: unknown): string {
  const { name, namespace } = data as Readonly<Record<string, unknown>>;
  return typeof name === 'string' ? `: write workload: ${typeof namespace === 'string' ? `${namespace}/` : ''}${name}` : '';
}

/** How many valid fields are listed if none is close to the given one. */
const MAX_LISTED = 16;

const thereAre = (known: readonly string[]): string =>
  known.length === 0 ? '' : `: there ${known.length === 1 ? 'is' : 'are'} ${firstOf(known, MAX_LISTED)}`;

const TYPES: Readonly<Record<string, string>> = {
  string: 'text',
  object: 'a mapping',
  array: 'a list',
  integer: 'a whole number',
  number: 'a number',
  boolean: 'true or false',
};

const named = (types: string): string =>
  types
    .split(/ or |,/)
    .map((type) => TYPES[type.trim()] ?? type)
    .join(' or ');

function kindOf(value: unknown): string {
  if (value === null) return 'nothing';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'a mapping';
  if (typeof value === 'string') return `the text "${value.length > 40 ? `${value.slice(0, 40)}...` : value}"`;
  return typeof value === 'number' ? `the number ${value}` : String(value);
}

const anyOf = (words: readonly string[]): string => list(words, 'or');
