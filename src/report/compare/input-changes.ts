import { diffArrays } from 'diff';
import { formatDuration } from '../../model/duration.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan, Step } from '../../model/plan.js';

/** Bookkeeping fields of the model, which do not describe the cluster. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['at', 'believed', 'files', 'unsaid', 'provenance', 'kind']);

const MAX_VALUE_LENGTH = 60;

/**
 * Describes moved, added, removed and changed steps, as clauses that begin with a verb. A step without an id is identified by its content.
 */
export function planChanges(before: Plan, after: Plan): string[] {
  const [old, now] = [named(before.steps), named(after.steps)];
  const stays = now.filter(({ key }) => old.some((step) => step.key === key));
  const order = old.filter(({ key }) => stays.some((step) => step.key === key)).map(({ key }) => key);
  const newOrder = stays.map(({ key }) => key);
  const fixed = longestCommon(order, newOrder);
  const isFixed = ({ key }: Named) => fixed.has(key);
  const label = (key: string) => old.find((step) => step.key === key)!.label;
  const moved = stays
    .filter(({ key }) => !fixed.has(key))
    .map((step) => {
      const [last, next] = [now.slice(0, now.indexOf(step)).findLast(isFixed), now.slice(now.indexOf(step)).find(isFixed)];
      // Name the neighbor that it has passed.
      const isLater = last !== undefined && order.indexOf(step.key) < order.indexOf(last.key);
      const where = next === undefined ? 'to the end' : isLater ? `after ${label(last.key)}` : `before ${label(next.key)}`;
      return `moves ${label(step.key)} ${where}`;
    });
  const rewritten = pairs(old, now);
  const added = now.filter((step) => !stays.includes(step) && !rewritten.has(step)).map(({ label, id }) => `adds ${id ?? label}`);
  const gone = new Set(rewritten.values());
  const removed = old.filter((was) => !gone.has(was) && !stays.some((step) => step.key === was.key)).map(({ label }) => `removes ${label}`);
  const changed = now.flatMap((step) => {
    const was = rewritten.get(step) ?? old.find(({ key }) => key === step.key);
    return was
      ? differences(unnumbered(was.step), unnumbered(step.step), '').map((text) => `changes ${step.id ?? step.label}: ${text}`)
      : [];
  });
  const window = differences(windowWords(before), windowWords(after), 'window').map((text) => `changes the ${text}`);
  return [...moved, ...added, ...removed, ...changed, ...window];
}

/** The window with its duration formatted as in a plan. */
const windowWords = ({ window }: Plan) =>
  window && { ...window, ...(window.duration !== undefined && { duration: formatDuration(window.duration) }) };

export interface InventoryChange {
  /** The top-level field of the inventory. */
  readonly field: string;
  readonly clause: string;
}

/** Describes each changed field by its path and its old and new value. */
export function inventoryChanges(before: Inventory, after: Inventory): InventoryChange[] {
  const fields = new Set([...Object.keys(before).sort(), ...Object.keys(after).sort()]);
  const only = (inventory: Inventory, field: string): object =>
    Object.fromEntries(Object.entries(inventory).filter(([key]) => key === field));
  return [...fields].flatMap((field) =>
    differences(only(before, field), only(after, field), '').map((text) => ({ field, clause: `changes ${text}` })),
  );
}

interface Named {
  readonly key: string;
  readonly label: string;
  readonly id: string | undefined;
  readonly step: Step;
}

/** Gives each step a key for matching and a label for messages. */
function named(steps: readonly Step[]): Named[] {
  const seen = new Map<string, number>();
  return steps.map((step, i) => {
    const own = /^step-\d+$/.test(step.id) ? undefined : step.id;
    const base = own ?? JSON.stringify(plain(step, 'id'));
    const times = seen.get(base) ?? 0;
    seen.set(base, times + 1);
    return { key: `${base}\0${times}`, label: own === undefined ? `step ${i + 1}` : `${own} (step ${i + 1})`, id: own, step };
  });
}

/** Pairs edited steps that have no id: a new and a removed step match if they have the same action and follow the same step. */
function pairs(old: readonly Named[], now: readonly Named[]): ReadonlyMap<Named, Named> {
  const has = (all: readonly Named[], { key }: Named) => all.some((step) => step.key === key);
  const behind = (all: readonly Named[], other: readonly Named[], step: Named) =>
    all.slice(0, all.indexOf(step)).findLast((before) => has(other, before))?.key;
  const verb = ({ step }: Named) => (step.kind === 'action' ? step.action : step.kind);
  const left = old.filter((step) => step.id === undefined && !has(now, step));
  const found = new Map<Named, Named>();
  for (const step of now) {
    if (step.id !== undefined || has(old, step)) continue;
    const at = left.findIndex((was) => verb(was) === verb(step) && behind(old, now, was) === behind(now, old, step));
    if (at >= 0) found.set(step, left.splice(at, 1)[0]!);
  }
  return found;
}

/** Removes generated ids, which depend on position. A nested step keeps its position within its parent. */
function unnumbered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(unnumbered);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, inner]): [string, unknown][] => {
      const part = key === 'id' ? /^step-\d+(?:\/\d+)*?(?:\/(\d+))?$/.exec(String(inner)) : null;
      if (part === null) return [[key, unnumbered(inner)]];
      return part[1] === undefined ? [] : [[key, part[1]]];
    }),
  );
}

/** The longest common subsequence of two lists of keys. */
function longestCommon(a: readonly string[], b: readonly string[]): ReadonlySet<string> {
  return new Set(diffArrays([...a], [...b]).flatMap(({ added, removed, value }) => (added || removed ? [] : value)));
}

/** A copy with sorted keys and without bookkeeping fields. `besides` is also omitted at the top level. */
export function plain(value: unknown, besides?: string): unknown {
  if (Array.isArray(value)) return value.map((item) => plain(item));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => !BOOKKEEPING.has(key) && key !== besides)
      .map(([key, inner]) => [key, plain(inner)] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
}

/** Lists differences as `path: old -> new`. List items are matched by name. */
function differences(before: unknown, after: unknown, path: string): string[] {
  const [a, b] = [plain(before), plain(after)];
  if (JSON.stringify(a) === JSON.stringify(b)) return [];
  const [x, y] = [entriesOf(a), entriesOf(b)];
  if (rangeText(a) !== undefined || rangeText(b) !== undefined || !x || !y) return [`${path || 'it'}: ${shown(a)} -> ${shown(b)}`];
  const keys = [...new Set([...x.keys(), ...y.keys()])];
  return keys.flatMap((key) => {
    const below = path === '' ? key : `${path}/${key}`;
    if (!y.has(key)) return [`${below}: removed`];
    const value = y.get(key);
    if (x.has(key)) return differences(x.get(key), value, below);
    return [typeof value === 'object' && rangeText(value) === undefined ? `${below}: added` : `${below}: not set -> ${shown(value)}`];
  });
}

/** The entries of a mapping by key, or of a list by name. Undefined for scalars and for lists without unique names. */
function entriesOf(value: unknown): ReadonlyMap<string, unknown> | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (!Array.isArray(value)) return new Map(Object.entries(value));
  const names = value.map((item) => (item as { name?: unknown; id?: unknown } | null)?.name ?? (item as { id?: unknown } | null)?.id);
  if (!names.every((name) => typeof name === 'string') || new Set(names).size !== names.length) return undefined;
  return new Map(value.map((item, i) => [names[i] as string, item] as const));
}

/** Formats a duration range. Undefined for any other value. */
function rangeText(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;
  const { least, likely, most, ...more } = value as Readonly<Record<string, unknown>>;
  if (typeof least !== 'number' || typeof likely !== 'number' || typeof most !== 'number' || Object.keys(more).length > 0) return undefined;
  return least === most ? formatDuration(likely) : `${formatDuration(least)} to ${formatDuration(most)}, likely ${formatDuration(likely)}`;
}

function shown(value: unknown): string {
  if (value === undefined) return 'not set';
  const range = rangeText(value);
  if (range !== undefined) return range;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text;
}
