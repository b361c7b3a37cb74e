import { balancerTarget } from '../../kubernetes/entrances.js';
import { append, uniqueBy } from '../../model/collections.js';
import type { Inventory, LoadBalancer } from '../../model/inventory.js';
import { actionsOf, type Plan } from '../../model/plan.js';
import { OUTSIDE } from '../../model/timeline.js';
import { stepSignature } from '../../engine/judge/findings/similarity.js';
import { plain } from './input-changes.js';

interface NamedObject {
  readonly name: string;
}

/**
 * Maps old names to new ones. Objects count as renamed only if they are equal apart from the name and equally many on both sides. They are
 * paired in order.
 */
function renamesOf(before: readonly NamedObject[], after: readonly NamedObject[]): Map<string, string> {
  const [old, now] = [unmatchedNames(before, after), unmatchedNames(after, before)];
  return new Map(
    [...old].flatMap(([content, ones]) => {
      const others = now.get(content) ?? [];
      return ones.length === others.length ? ones.map((name, i) => [name, others[i]!] as const) : [];
    }),
  );
}

/** The names that only `mine` has, grouped by the rest of their objects' content. */
function unmatchedNames(mine: readonly NamedObject[], theirs: readonly NamedObject[]): ReadonlyMap<string, readonly string[]> {
  const known = new Set(theirs.map(({ name }) => name));
  const found = new Map<string, string[]>();
  for (const one of mine) if (!known.has(one.name)) append(found, JSON.stringify(plain(one, 'name')), one.name);
  return found;
}

/** Renamed clusters, including those that gained or lost a file suffix because of a name clash. */
export function renamedClusters(before: readonly Inventory[], after: readonly Inventory[]): ReadonlyMap<string, string> {
  const [olds, news] = [unique(before), unique(after)];
  const found = renamesOf(olds, news);
  const names = new Set(news.map(({ name }) => name));
  for (const { name, at } of olds) {
    if (names.has(name)) continue;
    const apart = news.find((one) => one.at.file === at.file && isDisambiguatedName(one.name, name));
    if (apart) found.set(name, apart.name);
  }
  return found;
}

/** Whether one name is the other plus the file suffix that resolves a name clash. */
export const isDisambiguatedName = (a: string, b: string): boolean => a.startsWith(`${b} (`) || b.startsWith(`${a} (`);

const unique = <T extends NamedObject>(all: readonly T[]): T[] => uniqueBy(all, (one) => one.name);

/** Renamed plans: those that are otherwise equal, or that share at least half of their actions with a removed plan. */
export function renamedPlans(before: readonly Plan[], after: readonly Plan[]): ReadonlyMap<string, string> {
  const [olds, news] = [unique(before), unique(after)];
  const found = renamesOf(olds, news);
  const [names, taken] = [new Set(news.map(({ name }) => name)), new Set([...olds.map(({ name }) => name), ...found.values()])];
  for (const old of olds) {
    if (names.has(old.name) || found.has(old.name)) continue;
    const [nearest] = news
      .filter(({ name }) => !taken.has(name))
      .map(({ name, steps, at }) => ({ name, share: inCommon(old.steps, steps), here: Number(at.file === old.at.file) }))
      .filter(({ share }) => share >= 0.5)
      .toSorted((a, b) => b.share - a.share || b.here - a.here);
    if (!nearest) continue;
    found.set(old.name, nearest.name);
    taken.add(nearest.name);
  }
  return found;
}

/** The fraction of the longer plan's actions that both plans have. */
function inCommon(before: Plan['steps'], after: Plan['steps']): number {
  const [old, now] = [before, after].map((steps) => actionsOf(steps).map(stepSignature)) as [string[], string[]];
  const most = Math.max(old.length, now.length);
  const both = now.filter((one) => {
    const at = old.indexOf(one);
    if (at >= 0) old.splice(at, 1);
    return at >= 0;
  });
  return both.length / Math.max(most, 1);
}

/** Clients know a load balancer by its socket, whatever its pool and its settings are. */
function asSeenByClients(balancer: LoadBalancer): Pick<LoadBalancer, 'name' | 'address' | 'port'> {
  const { name, address = '', port } = balancer;
  return port === undefined ? balancer : { name, address, port };
}

/** The renamed nodes and balancers of a cluster. */
export const renamedWithin = (before: Inventory, after: Inventory): ReadonlyMap<string, string> =>
  new Map([
    ...renamesOf(before.nodes, after.nodes),
    ...renamesOf(before.loadBalancers.map(asSeenByClients), after.loadBalancers.map(asSeenByClients)),
  ]);

const targetOf = (balancer: string): string => balancerTarget(balancer) + OUTSIDE;

/** The new name of each renamed load balancer as the target of an outage. */
export const renamedTargets = (names: ReadonlyMap<string, string>): ReadonlyMap<string, string> =>
  new Map([...names].map(([old, now]) => [targetOf(old), targetOf(now)]));

/** A deep copy with every renamed string replaced. */
export function withRenames<T>(value: T, names: ReadonlyMap<string, string>): T {
  if (names.size === 0) return value;
  return JSON.parse(JSON.stringify(value), (_, inner: unknown) => (typeof inner === 'string' ? (names.get(inner) ?? inner) : inner)) as T;
}
