import type { Inventory } from '../../model/inventory.js';
import { isRecord, type Json } from '../../model/values.js';
import { LISTS } from '../../input/read/join/join.js';

/** An inventory with removed facts put back, and the paths of those facts. */
export interface RestoredInventory {
  readonly inventory: Inventory;
  readonly facts: readonly string[];
}

/** Sections in which an absent field is unknown. Elsewhere absence has a meaning: a workload without a budget has none. */
const PARTS = ['kubernetesVersion', 'nodes', 'etcd', 'loadBalancers', 'dns', 'controlPlane', 'networking', 'requestedApis'] as const;
/** Fields that are never restored: bookkeeping, and those whose absence has a meaning. */
const NOT_RESTORED: ReadonlySet<string> = new Set(['at', 'count', 'budget']);
/** Maps in which an absent key is unset, not unknown. */
const SETTINGS: ReadonlySet<string> = new Set(['labels', 'flags', 'environment', 'featureGates', 'sysctl', 'nodeSelector']);
/** If one of these fields changes, the object is a different one and its old facts do not apply. */
const KINDS = ['vendor', 'provider', 'topology', 'type', 'managed', 'installer', 'cni', 'mode'];

/**
 * Puts back the facts that a change removed, because removing a fact fixes nothing. Undefined if none was removed. Changed values and
 * deleted objects are real changes, and stay.
 */
export function restoreRemovedFacts(before: Inventory, after: Inventory): RestoredInventory | undefined {
  const facts: string[] = [];
  const fields: Record<string, unknown> = {};
  const [old, now] = [before, after] as unknown as [Json, Json];
  for (const part of PARTS) {
    const isEmpty = part === 'loadBalancers' && after.loadBalancers.length === 0 && before.loadBalancers.length > 0;
    const value = filled(old[part], isEmpty ? undefined : now[part], part, facts);
    if (value !== now[part]) fields[part] = value;
  }
  const unsaid = new Set(after.unsaid);
  for (const list of LISTS) {
    if (before[list].length === 0 || after[list].length > 0 || !unsaid.delete(list)) continue;
    fields[list] = before[list];
    facts.push(list);
  }
  return facts.length === 0 ? undefined : { inventory: { ...after, ...fields, unsaid }, facts };
}

/** Fills the gaps in `now` from `old`. Returns `now` itself if there are none. */
function filled(old: unknown, now: unknown, path: string, facts: string[]): unknown {
  if (now === undefined) {
    if (old !== undefined) facts.push(path);
    return old;
  }
  if (path === 'nodes' || path === 'loadBalancers') {
    if (!Array.isArray(old) || !Array.isArray(now)) return now;
    const byName = new Map(old.filter(isNamed).map((one) => [one['name'], one]));
    const all = now.map((one: unknown) =>
      isNamed(one) ? filled(byName.get(one['name']), one, `${path}/${String(one['name'])}`, facts) : one,
    );
    return all.some((one, i) => one !== now[i]) ? all : now;
  }
  if (!isRecord(old) || !isRecord(now) || KINDS.some((key) => old[key] !== undefined && now[key] !== undefined && old[key] !== now[key]))
    return now;
  const more: Record<string, unknown> = {};
  for (const [key, value] of Object.entries(old)) {
    if (NOT_RESTORED.has(key) || (SETTINGS.has(key) && now[key] !== undefined)) continue;
    const whole = filled(value, now[key], `${path}/${key}`, facts);
    if (whole !== now[key]) more[key] = whole;
  }
  return Object.keys(more).length === 0 ? now : { ...now, ...more };
}

const isNamed = (value: unknown): value is Json => isRecord(value) && typeof value['name'] === 'string';
