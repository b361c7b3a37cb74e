/** Other spellings of values in native documents. One is accepted only if it has a single meaning. */
import { balancerVendors } from '../../../kubernetes/balancers/vendors.js';
import type { ClusterInventorySpec } from '../../../generated/documents.js';
import type { SchemaError } from '../../../generated/validators.js';
import { simulatedComponents } from '../../../kubernetes/platforms/components.js';
import { lazy } from '../../../model/memoize.js';

const fold = (word: string): string => word.toLowerCase().replaceAll(/[\s_-]/g, '');

/** Folded spelling -> value. F5's configuration utility calls `reset` Reject. */
const wordAliases = lazy(
  (): ReadonlyMap<string, string> =>
    new Map([
      ...balancerVendors().flatMap(({ name, aliases = [] }) => aliases.map((alias) => [alias, name] as const)),
      ['reject', 'reset'],
      ['forceoffline', 'forced-offline'],
      ['forcedoffline', 'force-offline'],
    ]),
);

/** The allowed word that differs only in case or separators, or that the text is an alias of. */
function matchWord(text: string, allowed: readonly unknown[]): string | undefined {
  const folded = fold(text);
  return allowed.find((word): word is string => typeof word === 'string' && (fold(word) === folded || word === wordAliases().get(folded)));
}

const UNITS: readonly (readonly [spelling: RegExp, unit: string, factor: number])[] = [
  [/^(?:ms|msecs?|milliseconds?)$/i, 'ms', 1],
  [/^(?:s|secs?|seconds?)$/i, 's', 1],
  [/^(?:m|mins?|minutes?)$/i, 'm', 1],
  [/^(?:h|hrs?|hours?)$/i, 'h', 1],
  [/^(?:d|days?)$/i, 'h', 24],
];

/** `3 min` and `1m 30s` as Go durations. A capital M may mean months. */
function canonicalDuration(text: string): string | undefined {
  if (!/^(?:\d+(?:\.\d+)? *[a-z]+ *)+$/i.test(text)) return undefined;
  let duration = '';
  for (const [, amount, word = ''] of text.matchAll(/([\d.]+) *([a-z]+)/gi)) {
    const [, unit, factor = 1] = UNITS.find(([spelling]) => spelling.test(word)) ?? [];
    if (unit === undefined || word === 'M') return undefined;
    duration += `${Number(amount) * factor}${unit}`;
  }
  return duration;
}

const isDuration = ({ parentSchema }: SchemaError): boolean => parentSchema['format'] === 'within-a-year';
const isVersion = ({ parentSchema, instancePath }: SchemaError): boolean =>
  parentSchema['x-version'] === true || (parentSchema['type'] === 'string' && /version$/i.test(instancePath));

/** Whether a list of strings was expected. Definitions named `...Document` are mappings. */
function expectsStrings({ keyword, parentSchema }: SchemaError): boolean {
  const items = parentSchema['items'] as { type?: string; anyOf?: unknown; $ref?: string } | undefined;
  if (keyword !== 'type' || !items) return false;
  return items.type === 'string' || items.anyOf !== undefined || items.$ref?.endsWith('Document') === false;
}

/** The report of the incident in the examples spells F5's default, None, as `Node`. */
export const isNodeForNone = ({ instancePath, data }: SchemaError): boolean =>
  instancePath.endsWith('/serviceDownAction') && typeof data === 'string' && fold(data) === 'node';

/** What a value that the schema refused stands for, if that is unambiguous. `raw` gives its text as written. */
export function canonicalValue(error: SchemaError, raw: () => string | undefined): string | string[] | undefined {
  const { keyword, data, params, parentSchema } = error;
  if (typeof data === 'number') {
    if (isDuration(error)) return data === 0 ? '0' : undefined;
    // YAML reads 1.30 as 1.3, so only the source text tells the version.
    const text = isVersion(error) ? raw() : undefined;
    return text !== undefined && /^\d+\.\d+$/.test(text) && Number(text) === data ? text : undefined;
  }
  if (typeof data !== 'string') return undefined;
  if (isNodeForNone(error)) return 'none';
  if (keyword === 'enum') return matchWord(data, params['allowedValues'] as unknown[]);
  if (keyword === 'const') return matchWord(data, [params['allowedValue']]);
  if (keyword === 'action') return matchWord(data, parentSchema['x-words'] as unknown[]);
  if (keyword === 'pattern' && isDuration(error)) return canonicalDuration(data);
  if (isVersion(error)) return /^V\d+\.\d/.test(data) ? `v${data.slice(1)}` : undefined;
  return expectsStrings(error) && /^[^\s,]+$/.test(data) ? [data] : undefined;
}

/** Why a refused value has more than one meaning; undefined if it is simply wrong. */
export function ambiguityOf(error: SchemaError): string | undefined {
  if (typeof error.data !== 'string' && typeof error.data !== 'number') return undefined;
  const text = String(error.data);
  if (expectsStrings(error) && /[^\s,][\s,]+[^\s,]/.test(text))
    return `"${text}" could be one item or several: write a list, such as [${text.split(/[\s,]+/).join(', ')}]`;
  if (!isDuration(error)) return undefined;
  if (/^\d+(?:\.\d+)?$/.test(text)) return `the duration ${text} has no unit: write ${text}s, ${text}m or ${text}h`;
  if (/^\d+ *M$/.test(text)) return `"${text}" could be minutes or months: write ${Number.parseInt(text, 10)}m for minutes`;
  const [, first, second] = /^(\d+):(\d\d)$/.exec(text) ?? [];
  if (first !== undefined) return `"${text}" could be hours or minutes: write ${first}h${second}m or ${first}m${second}s`;
  return /^\d+[a-z]* *(?:-|to) *\d+ *[a-z]+$/.test(text)
    ? `"${text}" is a range: write one duration, or least, likely and most in a step`
    : undefined;
}

/** For fields that take any text: a well-known word in another case is that word, and anything else is kept. */
const wellKnown =
  (words: readonly string[]) =>
  <T extends string | undefined>(text: T): T | string =>
    text === undefined || words.includes(text) ? text : (matchWord(text, words) ?? text);

/** `Control-Plane` is `control-plane`. */
export const canonicalRole = wellKnown(['control-plane', 'controlplane', 'master', 'worker', 'etcd']);
/** `Kubelet` is `kubelet`. */
export const canonicalComponent: typeof canonicalRole = (text) => wellKnown([...simulatedComponents()])(text);
const canonicalDownAction = wellKnown(['none', 'reset', 'drop', 'reselect']);

type Balancer = NonNullable<ClusterInventorySpec['loadBalancers']>[number];

function canonicalBalancer(balancer: Balancer): Balancer {
  const members = balancer.members?.map((member) =>
    typeof member === 'string' || member.serviceDownAction === undefined
      ? member
      : { ...member, serviceDownAction: canonicalDownAction(member.serviceDownAction) },
  );
  return {
    ...balancer,
    ...(members && { members }),
    ...(balancer.fronts !== undefined && { fronts: canonicalComponent(balancer.fronts) }),
  };
}

/** An inventory with the well-known words of its free-text fields in their canonical spelling. */
export function withCanonicalWords(spec: ClusterInventorySpec): ClusterInventorySpec {
  const nodes = spec.nodes?.map((node) => (node.roles ? { ...node, roles: node.roles.map(canonicalRole) } : node));
  const loadBalancers = spec.loadBalancers?.map(canonicalBalancer);
  return { ...spec, ...(nodes && { nodes }), ...(loadBalancers && { loadBalancers }) };
}
