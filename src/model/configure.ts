import type { Inventory } from './inventory.js';
import { matchesWildcard, isPattern } from './pattern.js';
import { type Origin, type Place, token, tokens } from './place.js';
import { type Bag, itemOf, located, type Shape, SHAPES } from './shapes.js';
import { isRecord, lookUp } from './values.js';
import { normalizeControlPlane, normalizeEtcd, normalizeNode } from './normalize.js';

/** Why an entry of `set` could not be applied. `given` is the name that was not found, and `known` lists the candidates. */
export interface SetProblem {
  readonly message: string;
  readonly place: Place;
  readonly given?: string;
  readonly known?: readonly string[];
}

/** Splits a `set` path, which is a JSON Pointer below the spec with an optional leading slash. */
export const pathOf = (path: string): string[] => tokens(path.startsWith('/') ? path : `/${path}`);

/**
 * Returns a copy of the inventory with a `configure` step applied. Each key of `set` is a path below the spec that addresses list items by
 * name or pattern (`loadBalancers/api/mode`). Changed fields are located at their entry in the step. Invalid entries are skipped and
 * reported.
 */
export function applySet(
  inventory: Inventory,
  set: Readonly<Record<string, unknown>>,
  at: Origin,
): { inventory: Inventory; problems: SetProblem[] } {
  const problems: SetProblem[] = [];
  let result: Bag = { ...inventory };
  for (const [path, value] of Object.entries(set)) {
    const entry: Place = { file: at.file, pointer: `${at.pointer}/set/${token(path)}` };
    const parts = pathOf(path);
    if (parts[0] === '' || value === null || value === undefined) {
      problems.push({
        place: entry,
        message: parts[0] === '' ? "a path below the inventory's spec is missing" : `"${path}" is set to nothing`,
      });
      continue;
    }
    const outcome = put(result, { fields: SHAPES }, parts, value, entry, []);
    if ('message' in outcome) problems.push(outcome);
    else result = normalized(outcome.value as Bag, parts[0]!);
  }
  return { inventory: result as unknown as Inventory, problems };
}

/** Normalizes the section that was changed, as the readers do. */
function normalized(inventory: Bag, part: string): Bag {
  const given = inventory as unknown as Inventory;
  if (part === 'nodes') return { ...inventory, nodes: given.nodes.map(normalizeNode) };
  if (part === 'etcd' && given.etcd) return { ...inventory, etcd: normalizeEtcd(given.etcd) };
  return part === 'controlPlane' && given.controlPlane
    ? { ...inventory, controlPlane: normalizeControlPlane(given.controlPlane) }
    : inventory;
}

/**
 * Converts a `set` path to a document path with `0` for every list item, to look up the field in the schema. Undefined if it names a
 * missing item.
 */
export function documentPath(inventory: Inventory, path: string): string[] | undefined {
  let shape: Shape | undefined = { fields: SHAPES };
  let current: unknown = inventory;
  let rest: readonly string[] = pathOf(path);
  const found: string[] = [];
  while (rest.length > 0) {
    const name: string = rest[0]!;
    const below: Shape | undefined = shape?.fields?.[name];
    const value: unknown = isRecord(current) && Object.hasOwn(current, name) ? current[name] : undefined;
    found.push(name);
    rest = rest.slice(1);
    [shape, current] = [below, value];
    if (rest.length === 0 || (!below?.list && !Array.isArray(value))) continue;
    const items: readonly unknown[] = Array.isArray(value) ? value : [];
    if (!below?.list) [current, rest] = [items[Number(rest[0])], rest.slice(1)];
    else {
      const length = [4, 3, 2, 1].find((n) => n <= rest.length && items.some((item) => isNamed(item, rest.slice(0, n).join('/'))));
      if (length === undefined) return undefined;
      const wanted = rest.slice(0, length).join('/');
      [shape, current, rest] = [itemOf(below), items.find((item) => isNamed(item, wanted)), rest.slice(length)];
    }
    found.push('0');
  }
  return found;
}

const isNamed = (item: unknown, name: string): boolean =>
  isRecord(item) && (namesOf(item).includes(name) || (isPattern(name) && matchesItem(item, name)));

/** Whether one of an item's names matches a pattern. A node group also matches if all its members do. */
function matchesItem(item: Bag, pattern: string): boolean {
  const names = namesOf(item);
  if (names.some((name) => matchesWildcard(name, pattern))) return true;
  return (
    typeof item.count === 'number' &&
    Array.from({ length: item.count }, (_, i) => `${names[0]}-${i + 1}`).every((name) => matchesWildcard(name, pattern))
  );
}

type Outcome = { readonly value: unknown } | SetProblem;

/** Sets the value at `parts`. `shape` is undefined for an object without an origin, and `trail` is the path from the nearest one with. */
function put(
  object: Bag,
  shape: Shape | undefined,
  parts: readonly string[],
  value: unknown,
  entry: Place,
  trail: readonly string[],
): Outcome {
  const [name = '', ...rest] = parts;
  const below = shape?.fields?.[name];
  const current = lookUp(object, name);
  const path = [...trail, name];
  if (rest.length === 0)
    return { value: blame({ ...object, [name]: below ? located(below, value, origin(entry)) : value }, path, entry, trail) };
  if (below?.list) {
    const outcome = putItem(name, Array.isArray(current) ? current : [], below, rest, value, entry);
    return 'message' in outcome ? outcome : { value: { ...object, [name]: outcome.value } };
  }
  if (Array.isArray(current)) {
    const index = Number(rest[0]);
    if (!/^\d+$/.test(rest[0]!) || index >= current.length || (rest.length > 1 && !isRecord(current[index])))
      return { place: entry, message: `"${name}" has no item ${rest[0]}`, given: rest[0]! };
    const inner: Outcome =
      rest.length === 1 ? { value } : put(current[index] as Bag, undefined, rest.slice(1), value, entry, [...path, rest[0]!]);
    if ('message' in inner) return inner;
    return { value: blame({ ...object, [name]: current.with(index, inner.value) }, [...path, ...rest], entry, trail) };
  }
  if (current !== undefined && !isRecord(current))
    return { place: entry, message: `"${name}" is ${JSON.stringify(current)}: nothing can be set below it`, given: rest[0]! };
  const inner = put(current ?? (below ? { at: origin(entry) } : {}), below, rest, value, entry, below ? [] : path);
  if ('message' in inner) return inner;
  const next = { ...object, [name]: inner.value };
  return { value: below ? next : blame(next, [...path, ...rest], entry, trail) };
}

/** Sets a value in the named item, or in all that match a pattern. A name may contain slashes: `kube-system/Deployment/coredns`. */
function putItem(list: string, items: readonly unknown[], shape: Shape, parts: readonly string[], value: unknown, entry: Place): Outcome {
  const item = itemOf(shape);
  for (let length = Math.min(4, parts.length); length > 0; length--) {
    const name = parts.slice(0, length).join('/');
    const indexes = (matches: (item: Bag) => boolean): number[] =>
      items.flatMap((item, index) => (isRecord(item) && matches(item) ? [index] : []));
    const found = indexes((one) => namesOf(one).includes(name));
    if (found.length > 1)
      return {
        place: entry,
        message: `"${name}" in ${list} could be any of ${found.map((index) => fullName(items[index] as Bag)).join(', ')}`,
        given: name,
      };
    const selected = found.length === 0 && isPattern(name) ? indexes((one) => matchesItem(one, name)) : found;
    if (selected.length === 0) continue;
    const rest = parts.slice(length);
    const changed = [...items];
    for (const index of selected) {
      const one = items[index] as Bag;
      const outcome: Outcome =
        rest.length === 0 ? { value: { ...one, ...(located(item, value, origin(entry)) as Bag) } } : put(one, item, rest, value, entry, []);
      if ('message' in outcome) return outcome;
      changed[index] = outcome.value;
    }
    return { value: changed };
  }
  const given = parts[0]!;
  const group = items.find(
    (candidate): candidate is Bag =>
      isRecord(candidate) &&
      candidate.count !== undefined &&
      new RegExp(`-[1-9]\\d*$`).test(given) &&
      candidate.name === given.replace(/-\d+$/, ''),
  );
  if (group && Number(/\d+$/.exec(given)![0]) <= Number(group.count)) {
    return {
      place: entry,
      message: `"${given}" is one of the ${Number(group.count)} nodes of the group "${String(group.name)}": set the whole group, or give the node its own entry`,
      given,
    };
  }
  return { place: entry, message: `there is no "${given}" in ${list}`, given, known: items.filter(isRecord).map(fullName) };
}

/** The names by which a path may refer to an item. */
function namesOf(item: Bag): string[] {
  const text = (field: string): string | undefined => (typeof item[field] === 'string' ? item[field] : undefined);
  const [name, namespace, kind] = [text('name'), text('namespace'), text('kind')];
  const long =
    name !== undefined && namespace !== undefined
      ? [`${namespace}/${name}`, ...(kind === undefined ? [] : [`${namespace}/${kind}/${name}`])]
      : [];
  const short = name ?? text('node') ?? text('address');
  return short === undefined ? long : [short, ...long];
}

const fullName = (item: Bag): string => namesOf(item).at(-1) ?? '(no name)';

const origin = (entry: Place): Origin => ({ file: entry.file, pointer: entry.pointer });

/** Records in an object's origin that the field at `path` now comes from `entry`. For an object without one, its owner does. */
function blame(object: Bag, path: readonly string[], entry: Place, trail: readonly string[]): Bag {
  if (trail.length > 0 || !isRecord(object.at)) return object;
  const at = object.at as unknown as Origin;
  const field = path.map(token).join('/');
  const stays = ([name]: [string, unknown]) => name !== field && !name.startsWith(`${field}/`);
  const { basis, ...rest } = at;
  const given = Object.fromEntries(Object.entries(basis ?? {}).filter(stays));
  return {
    ...object,
    at: {
      ...rest,
      fields: { ...Object.fromEntries(Object.entries(at.fields ?? {}).filter(stays)), [field]: entry },
      ...(Object.keys(given).length > 0 && { basis: given }),
    },
  };
}
