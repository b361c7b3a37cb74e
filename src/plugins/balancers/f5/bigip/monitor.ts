import type { Place } from '../../../../model/place.js';
import { identified } from '../../../../model/wording.js';
import type { Given } from '../../../../input/read/fragment.js';
import { builtInMonitor, hasMonitorDefaults, MONITOR } from './defaults.js';
import { chain, type Lookup, inheritedFields } from './lookup.js';
import type { Notes } from '../../../../input/read/notes.js';
import type { Monitor, MonitorRule, Pool, PoolMember } from './objects.js';

const INHERITED = ['interval', 'timeout', 'timeUntilUp', 'send', 'recv', 'recvDisable', 'reverse'] as const;

/** A monitor with its inherited settings. Times are in seconds, and an absent field is unknown. */
export interface ResolvedMonitor extends Pick<Monitor, (typeof INHERITED)[number]> {
  readonly name: string;
  /** The monitor's definition, or else the reference to it. */
  readonly place: Place;
  readonly type?: Given<string>;
}

export type Rule = Given<MonitorRule | 'none'>;

const poolRule = ({ monitor, complete, place }: Pool): Rule | undefined =>
  monitor ?? (complete ? { value: 'none', place, basis: 'default' } : undefined);

/**
 * The monitors of a member. Undefined if they are unknown. Its own override the pool's, and those of its node (or else `ltm
 * default-node-monitor`) apply if that leaves none.
 */
export function memberRule(member: PoolMember, pool: Pool, lookup: Lookup): Rule | undefined {
  const own = member.monitor ?? poolRule(pool);
  if (own && own.value !== 'none') return own;
  const node = member.node === undefined ? undefined : lookup.node(member.node, pool.path);
  const ofNode = node?.monitor ?? lookup.own.nodeMonitor;
  return ofNode && ofNode.value !== 'none' ? ofNode : own;
}

export const ruleKey = (rule: Rule | undefined): string => JSON.stringify(rule?.value ?? null);

/** The rule that stands for a pool: its own, unless no member follows that. */
export function commonRule(pool: Pool, members: readonly PoolMember[], lookup: Lookup): Rule | undefined {
  const own = poolRule(pool);
  const rules = new Map(
    members
      .toReversed()
      .map((member) => memberRule(member, pool, lookup))
      .map((rule) => [ruleKey(rule), rule]),
  );
  return rules.size === 0 || rules.has(ruleKey(own)) ? own : rules.get([...rules.keys()].sort()[0]!);
}

export function resolveMonitor(reference: string, from: string, place: Place, lookup: Lookup, notes: Notes): ResolvedMonitor {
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
  const stated = inheritedFields(links, INHERITED);
  return { name: first.path, ...inherited, ...stated, place: first.place, type: { value: first.type, place: first.place } };
}

function defaults(type: string, place: Place): Partial<ResolvedMonitor> {
  if (!hasMonitorDefaults(type)) return {};
  const fact = (value: number): Given<number> => ({ value, place, basis: 'default' });
  return { interval: fact(MONITOR.interval), timeout: fact(MONITOR.timeout), timeUntilUp: fact(MONITOR.timeUntilUp) };
}
