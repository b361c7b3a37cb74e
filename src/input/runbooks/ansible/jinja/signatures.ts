/**
 * The parameters that are applied, with the names and the order of Jinja 3.1 (`filters.py`, `tests.py`) and ansible-core 2.14
 * (`plugins/filter`, `plugins/test`, `plugins/lookup`). Any other argument makes a result unknown, and a name without a row takes none.
 * `*` stands for more positional arguments, and the names after it are only passed by name. `**` stands for any name.
 */
import type { Mapping } from './values.js';

type Signatures = ReadonlyMap<string, readonly string[]>;

const signatures = (rows: Readonly<Record<string, string>>): Signatures =>
  new Map(Object.entries(rows).flatMap(([names, parameters]) => names.split(' ').map((name) => [name, parameters.split(' ')])));

/** Filters and Python methods. `map` and the selections pass their other arguments on to a filter or test. */
export const FILTER_SIGNATURES = signatures({
  'map select reject selectattr rejectattr': '* **',
  'zip product format': '*',
  'union intersect difference symmetric_difference': 'b',
  'unique min max': 'case_sensitive attribute',
  'items2dict dict2items': 'key_name value_name',
  'trim lstrip rstrip': 'chars',
  'split rsplit': 'sep maxsplit',
  'index occurrences partition removeprefix removesuffix startswith endswith find': 'part',
  'int float': 'default',
  batch: 'linecount',
  combine: '* recursive',
  default: 'default_value boolean',
  extract: 'container morekeys',
  flatten: 'levels skip_nulls',
  get: 'key default',
  join: 'd attribute',
  json_query: 'expr',
  mandatory: 'msg',
  regex_findall: 'regex multiline ignorecase',
  regex_replace: 'pattern replacement ignorecase multiline',
  regex_search: 'regex * ignorecase multiline',
  replace: 'old new',
  round: 'precision method',
  shuffle: 'seed',
  sort: 'reverse case_sensitive attribute',
  subelements: 'subelements skip_missing',
  ternary: 'true_val false_val none_val',
  version_sort: 'reverse',
});

export const TEST_SIGNATURES = signatures({
  'eq equalto sameas ne lt le gt ge = == != < <= > >= subset superset': 'b',
  'match search regex': 'pattern ignorecase multiline',
  'version version_compare': 'version operator strict version_type',
  contains: 'value',
  divisibleby: 'num',
  in: 'seq',
});

/** Tasks are assumed to succeed and to act on one cluster, so `skip` and `kubeconfig` change nothing. */
export const LOOKUP_SIGNATURES = signatures({
  'list items flattened subelements index_of indexed_items dict nested cartesian together': '*',
  'file fileglob template inventory_hostnames': '*',
  'sequence pipe lines': 'term',
  'env vars': '* default',
  first_found: '* skip',
  k8s: '* kind api_version resource_name label_selector kubeconfig',
});

interface Bound {
  /** In the order of the signature. An omitted argument is undefined. */
  readonly args: readonly unknown[];
  /** The named arguments that have no position. */
  readonly options: Mapping;
}

/** Moves named arguments to their positions. Undefined if an argument would not be applied. */
export function bindArguments(table: Signatures, name: string, positional: readonly unknown[], named: Mapping): Bound | undefined {
  const parameters = table.get(name) ?? [];
  const isVariadic = parameters.includes('*');
  const ordered = isVariadic ? parameters.slice(0, parameters.indexOf('*')) : parameters;
  if (!isVariadic && positional.length > ordered.length) return undefined;
  const others = Object.entries(named).filter(([key]) => !ordered.includes(key, positional.length));
  if (!parameters.includes('**') && others.some(([key]) => !parameters.includes(key, ordered.length))) return undefined;
  const moved = ordered.slice(positional.length).map((key) => named[key]);
  return { args: [...positional, ...moved], options: Object.fromEntries(others) };
}
