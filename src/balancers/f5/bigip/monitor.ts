import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { Given } from '../../../read/fragment.js';
import { builtInMonitor, hasMonitorDefaults, MONITOR } from './defaults.js';
import { chain, type Lookup, inheritedFields } from './lookup.js';
import type { Notes } from '../../../read/notes.js';
import type { Monitor, MonitorRule, Pool, PoolMember } from './objects.js';

/** A monitor with its inherited settings. Times are in seconds, and an absent field is unknown. */
export interface ResolvedMonitor extends Pick<Monitor, 'interval' | 'timeout' | 'timeUntilUp' | 'send' | 'recv'> {
  readonly name: string;
  /** The monitor's definition, or else the reference to it. */
  readonly place: Place;
  readonly type?: Given<string>;
}

/**
 * The monitor that marks a pool's members down. Undefined if unknown. A member's monitor overrides the pool's, and the node's (or `ltm
 * default-node-monitor`) applies if there is neither. If `least` of n monitors must pass, an unresponsive member goes down at the (n -
 * least + 1)th timeout, so that monitor is returned.
 */
export function monitorOf(
  pool: Pool,
  members: readonly PoolMember[] | undefined,
  lookup: Lookup,
  notes: Notes,
): Given<ResolvedMonitor | 'none'> | Given<'none'> | undefined {
  const rule = ruleOf(pool, members, lookup, notes);
  if (!rule) return pool.complete ? { value: 'none', place: pool.place, basis: 'default' } : undefined;
  if (rule.value === 'none') return { value: 'none', place: rule.place };
  const { names, least } = rule.value;
  const all = names.map((name) => resolve(name, pool.path, rule.place, lookup, notes));
  if (all.length > 1) {
    notes.believe(`several monitors ${least} ${all.length}`, pool.path, rule.place, {
      one: (name) => `members of pool ${name} are down when fewer than ${least} of their ${all.length} monitors pass`,
      many: (count, list) => `members of ${count} pools (${list}) are down when fewer than ${least} of their ${all.length} monitors pass`,
    });
  }
  if (all.length > 1 && all.some((monitor) => monitor.timeout === undefined))
    return { value: { name: all[0]!.name, place: rule.place }, place: rule.place };
  const ordered = [...all].sort((a, b) => (a.timeout?.value ?? 0) - (b.timeout?.value ?? 0));
  return { value: ordered[all.length - least]!, place: rule.place };
}

function ruleOf(
  pool: Pool,
  members: readonly PoolMember[] | undefined,
  lookup: Lookup,
  notes: Notes,
): Given<MonitorRule | 'none'> | undefined {
  const own = (members ?? []).filter((member) => member.monitor !== undefined);
  if (own.length > 0 && own.length === members!.length && own.every((member) => same(member.monitor!.value, own[0]!.monitor!.value)))
    return own[0]!.monitor;
  for (const member of own) {
    notes.ignore('member monitor', [pool.path, member.name], member.monitor!.place, {
      one: (path, name) =>
        identified(
          `member ${name} of pool ${path} has its own monitor; the simulation uses the pool's monitor`,
          'member-monitor',
          name,
          path,
        ),
      many: (count) =>
        identified(`${count} pool members have their own monitors; the simulation uses the pool's monitor`, 'member-monitors', count),
      label: 'not simulated',
    });
  }
  if (pool.monitor && pool.monitor.value !== 'none') return pool.monitor;
  for (const member of members ?? []) {
    const node = member.node === undefined ? undefined : lookup.node(member.node, pool.path);
    if (node?.monitor && node.monitor.value !== 'none') return node.monitor;
  }
  const everywhere = lookup.own.nodeMonitor;
  if (everywhere && everywhere.value !== 'none' && members && members.length > 0) return everywhere;
  return pool.monitor;
}

const same = (a: MonitorRule | 'none', b: MonitorRule | 'none'): boolean => JSON.stringify(a) === JSON.stringify(b);

function resolve(reference: string, from: string, place: Place, lookup: Lookup, notes: Notes): ResolvedMonitor {
  const first = lookup.monitor(reference, from);
  if (!first) {
    const type = builtInMonitor(reference);
    if (type !== undefined) return { name: reference, place, type: { value: type, place }, ...defaults(type, place) };
    notes.missing('monitor', reference, place, {
      one: (name) =>
        identified(
          `monitor ${name} is not in ${lookup.own.what}: what it checks and how often is unknown`,
          'missing-monitor',
          name,
          lookup.own.what,
        ),
      many: (count, list) =>
        identified(
          `${count} monitors are not in ${lookup.own.what} (${list}): what they check and how often is unknown`,
          'missing-monitors',
          count,
          lookup.own.what,
          list,
        ),
      label: 'not in this file',
      remediation: 'add the output of: tmsh list ltm monitor',
    });
    return { name: reference, place };
  }
  const { links, end } = chain(first, lookup.monitor);
  const last = links[links.length - 1]!;
  const root = end === undefined ? last.type : builtInMonitor(end);
  const complete = links.every((link) => link.complete);
  if (first.manualResume) {
    notes.ignore('manual resume', first.path, first.manualResume, {
      one: (name) =>
        identified(
          `monitor ${name} has manual-resume enabled: its members stay down until an operator enables them, which is not simulated`,
          'manual-resume-monitor',
          name,
        ),
      many: (count, list) =>
        identified(
          `${count} monitors have manual-resume enabled (${list}): their members stay down until an operator enables them, which is not simulated`,
          'manual-resume-monitors',
          count,
          list,
        ),
      label: 'not simulated',
    });
  }
  const inherited: Partial<ResolvedMonitor> = complete && root !== undefined ? defaults(root, first.place) : {};
  const stated = inheritedFields(links, ['interval', 'timeout', 'timeUntilUp', 'send', 'recv']);
  return { name: first.path, ...inherited, ...stated, place: first.place, type: { value: first.type, place: first.place } };
}

function defaults(type: string, place: Place): Partial<ResolvedMonitor> {
  if (!hasMonitorDefaults(type)) return {};
  const fact = (value: number): Given<number> => ({ value, place, basis: 'default' });
  return { interval: fact(MONITOR.interval), timeout: fact(MONITOR.timeout), timeUntilUp: fact(MONITOR.timeUntilUp) };
}
