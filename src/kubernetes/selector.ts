/** Label and node selectors (https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors). */
import type { LabelMap, LabelSelector, Requirement } from '../model/cluster-object.js';
import { append } from '../model/collections.js';
import { memoize } from '../model/memoize.js';
import { lookUp } from '../model/values.js';

export const labelValue = (labels: LabelMap, key: string): string | undefined => lookUp(labels, key);

/** All requirements of a selector, with `matchLabels` expressed as `In`. */
export function requirementsOf({ matchLabels = {}, matchExpressions = [] }: LabelSelector): Requirement[] {
  const equalities = Object.entries(matchLabels).map(([key, value]) => ({ key, operator: 'In', values: [value] }));
  return [...equalities, ...matchExpressions];
}

/** Whether a label's value (undefined if absent) meets a requirement. Undefined for an operator that label selectors do not have. */
export function matchesRequirement(value: string | undefined, { operator, values = [] }: Requirement): boolean | undefined {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    default:
      return undefined;
  }
}

/** As Go's `strconv.ParseInt(text, 10, 64)`. */
function parseInteger(text: string | undefined): bigint | undefined {
  const integer = text !== undefined && /^[-+]?\d+$/.test(text) ? BigInt(text) : undefined;
  return integer !== undefined && BigInt.asIntN(64, integer) === integer ? integer : undefined;
}

/** False unless both texts are 64-bit decimal integers (kubernetes `apimachinery/pkg/labels/selector.go`, Requirement.Matches). */
export function compareIntegers(value: string | undefined, operator: 'Gt' | 'Lt', bound: string | undefined): boolean {
  const [left, right] = [parseInteger(value), parseInteger(bound)];
  return left !== undefined && right !== undefined && (operator === 'Gt' ? left > right : left < right);
}

/** Like `matchesRequirement`, with the additional operators `Gt` and `Lt` of node selectors and selector strings. */
export function matchesExtendedRequirement(value: string | undefined, requirement: Requirement): boolean {
  const { operator, values } = requirement;
  if (operator === 'Gt' || operator === 'Lt') return values?.length === 1 && compareIntegers(value, operator, values[0]);
  return matchesRequirement(value, requirement) ?? false;
}

/** Whether the labels include every required pair, as a Service's selector demands. */
export function hasLabels(labels: LabelMap | undefined, required: LabelMap = {}): boolean {
  for (const key in required) if (labels?.[key] !== required[key]) return false;
  return true;
}

/** An empty selector matches everything; an invalid operator matches nothing. */
export function matchesLabelSelector(labels: LabelMap, { matchLabels, matchExpressions = [] }: LabelSelector): boolean {
  return (
    hasLabels(labels, matchLabels) &&
    matchExpressions.every((requirement) => matchesRequirement(labelValue(labels, requirement.key), requirement))
  );
}

/** A comma inside parentheses separates values, not requirements. */
const SEPARATOR = /,(?![^(]*\))/;
const REQUIREMENT = /^(!\s*)?([^\s=!<>(),]+)(?:\s*(==?|!=|[<>])(.*)|\s+(in|notin)\s*\((.*)\))?$/s;
/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
const LABEL_NAME = /^[a-z\d](?:[-\w.]{0,61}[a-z\d])?$/i;
const LABEL_PREFIX = /^(?=[^/]{1,253}\/)[a-z\d]+(?:(?:-+|\.)[a-z\d]+)*\//;

export const isLabelKey = (key: string): boolean => LABEL_NAME.test(key.replace(LABEL_PREFIX, ''));
export const isLabelValue = (value: string): boolean => value === '' || LABEL_NAME.test(value);

/** kubernetes `apimachinery/pkg/labels/selector.go`. */
const OPERATORS: Readonly<Record<string, string>> = {
  '=': 'In',
  '==': 'In',
  in: 'In',
  '!=': 'NotIn',
  notin: 'NotIn',
  '>': 'Gt',
  '<': 'Lt',
};

function parseRequirement(text: string): Requirement | undefined {
  const [, negated, key = '', symbol, single, word, set] = REQUIREMENT.exec(text.trim()) ?? [];
  if (!isLabelKey(key)) return undefined;
  const operator = OPERATORS[symbol ?? word ?? ''];
  if (operator === undefined) return { key, operator: negated ? 'DoesNotExist' : 'Exists' };
  // The parser takes commas in pairs, and expects a value after a pair (parseIdentifiersList).
  if (set !== undefined && /(?:^|[^,])(?:,,)+$/.test(set.replaceAll(/\s/g, ''))) return undefined;
  const values = (set?.split(',') ?? [single!]).map((value) => value.trim());
  if (negated || !values.every(isLabelValue)) return undefined;
  return operator.endsWith('In') || parseInteger(values[0]) !== undefined ? { key, operator, values } : undefined;
}

/** Whether a text is a valid label selector with at least one requirement. */
export const isSelectorString = (selector: string): boolean =>
  selector.split(SEPARATOR).every((part) => parseRequirement(part) !== undefined);

/** Whether kubectl accepts a label selector. An empty selector matches everything. */
export const isValidSelector = (selector: string): boolean => selector.trim() === '' || isSelectorString(selector);

/**
 * Matches kubectl's syntax, as in `--pod-selector`. Unknown labels, a missing selector and a malformed requirement count as matches,
 * so that no pod is wrongly assumed to be spared.
 */
export function matchesSelectorString(labels: LabelMap | undefined, selector: unknown): boolean {
  if (typeof selector !== 'string' || !labels) return true;
  const requirements = selector.split(SEPARATOR).flatMap((part) => parseRequirement(part) ?? []);
  return requirements.every((requirement) => matchesExtendedRequirement(labelValue(labels, requirement.key), requirement));
}

interface Labelled {
  readonly namespace?: string | undefined;
  readonly labels?: LabelMap | undefined;
}

const byNamespace = memoize((objects: readonly Labelled[]) => Map.groupBy(objects, ({ namespace = 'default' }) => namespace));

const byLabel = memoize((objects: readonly Labelled[]) => {
  const index = new Map<string, Map<string, Labelled[]>>();
  const newValues = (): Map<string, Labelled[]> => new Map();
  for (const object of objects)
    for (const key in object.labels) append(index.getOrInsertComputed(key, newValues), object.labels[key]!, object);
  return index;
});

/** The objects of a namespace that have all the labels, in their order. The list is indexed on first use and must not change afterwards. */
export function findByLabels<T extends Labelled>(objects: readonly T[], namespace: string | undefined, labels: LabelMap | undefined): T[] {
  const all = byNamespace(objects).get(namespace ?? 'default');
  if (!all) return [];
  let fewest: readonly Labelled[] = all;
  for (const key in labels) {
    const candidates = byLabel(all).get(key)?.get(labels[key]!);
    if (!candidates) return [];
    if (candidates.length < fewest.length) fewest = candidates;
  }
  return fewest.filter((object) => hasLabels(object.labels, labels)) as T[];
}
