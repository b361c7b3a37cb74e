import { kindHas, KINDS } from '../../model/impacts/kinds.js';
import { actionsWith } from '../../model/actions.js';
import { formatOffset } from '../../model/offset.js';
import { list, plural } from '../../model/list.js';
import { describeDurationRange, approximateDuration } from '../../model/duration.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import type { ClassKey, Impact, Stuck, Timeline } from '../../model/timeline.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';
import { instantsOf, isZone, localTime, offsetAt } from '../../model/time-zone.js';

/** Where only a part of the API fails: the rest goes on answering. */
export const IN_PART = {
  noun: 'the API server is partly unavailable',
  letter: 'a',
  legend: 'some new API connections hang or fail',
} as const;

/** What an impact is called, as a clause. */
export function nounOf(impact: Pick<Impact, 'kind' | 'fraction' | 'pinned'>): string {
  const { kind, fraction } = impact;
  if (kind === 'api-unavailable' && isPart(fraction)) return IN_PART.noun;
  return `${KINDS[kind].noun}${affectsOnlyReusedPorts(impact) ? ' for clients that reuse a source port' : ''}`;
}

/** An impact and its extent as a clause: `DNS lookups fail on ~21 nodes`, `~21 nodes are NotReady`. */
export function describeImpact(impact: Pick<Impact, 'kind' | 'target' | 'nodes' | 'exact' | 'fraction' | 'pinned'>): string {
  const { kind, target, nodes, exact } = impact;
  const noun = `${nounOf(impact)}${target === undefined ? '' : ` (${target})`}`;
  if (kindHas(kind, 'affectsControlPlane') || nodes === 0) return noun;
  const many = amount(nodes, exact);
  const one = nodes === 1 && exact;
  if (kind === 'node-not-ready' && target === undefined) return one ? `${many} node is NotReady` : `${many} nodes are NotReady`;
  return `${noun} on ${many} ${one ? 'node' : 'nodes'}`;
}

/** Whether something fails in part only. */
export const isPart = (fraction: number): boolean => fraction > 0 && fraction < 0.9995;

/** Two durations as a range such as `22 to 40 min`. Undefined if they round to the same text. */
export function formatSpanRange(least: number, most: number): string | undefined {
  const [a, b] = [approximateDuration(least), approximateDuration(most)];
  return a === b ? undefined : describeDurationRange(a, b);
}

/** How long an outage lasts: a span, or that nothing ends it. */
export function describeOutageLength(ms: number | null): string {
  return ms === null ? 'no end' : approximateDuration(ms);
}

/** What the worst outage under one answer is, as a clause; what comes under every answer is not counted in it. */
export function outcome(ms: number | null): string {
  if (ms === null) return 'an outage that does not end by itself';
  return ms === 0 ? 'no additional outage' : `an outage of ${approximateDuration(ms)}`;
}

/** How an impact without an end time ends. The values are printed as they are. */
export type OpenEnd = 'until restarted' | 'no end';

/** Of several open ends, the one that lasts longest. */
export const lastingEnd = (ends: readonly OpenEnd[]): OpenEnd => (ends.includes('no end') ? 'no end' : 'until restarted');

/** An interval: `9:00 to 15:00`, `9:00 until restarted`. */
export function interval(from: number, to: number | null, end: OpenEnd = 'until restarted'): string {
  return to === null ? `${formatOffset(from)} ${end === 'no end' ? 'onward' : end}` : `${formatOffset(from)} to ${formatOffset(to)}`;
}

/** Actions that may not come to their end: what the plan waits at is the step, not a gate of it. */
const BY_ACTION: ReadonlySet<string> = actionsWith('mayBlock');

/** Where and when a plan blocks indefinitely, as a clause. */
export function describeBlockedPlan({ step, gate, why, certainty, failed }: Stuck, since: string): string {
  const maybe = certainty === 'possible';
  const waits = failed ? (maybe ? 'may stop' : 'stops') : maybe ? 'may be blocked indefinitely' : 'is blocked indefinitely';
  return `at ${since} the plan ${waits} at ${BY_ACTION.has(gate) ? step : `the gate ${gate} of ${step}`}: ${why}`;
}

/** What ends an impact that does not end by itself: a restart where something waits on a dead connection, else nothing that is known. */
export function endOf({ kind, cause }: { readonly kind: ImpactKind; readonly cause: readonly { readonly hazard?: string }[] }): OpenEnd {
  return kindHas(kind, 'endsOnRestart') || cause.some(({ hazard }) => hazard === 'kube-proxy/dead-watch') ? 'until restarted' : 'no end';
}

/** How many: a plain number where it is known, `~15` where it is an expected share, `~0.3` of less than half a node. */
export function amount(n: number, exact: boolean): string {
  const rounded = Math.round(n);
  if (exact && rounded === n) return String(n);
  return rounded === 0 && n >= 0.05 ? `~${n.toFixed(1)}` : `~${rounded}`;
}

/** A fraction in words: `all`, `2 of 3`, `~37%`. */
export function fractionOf(share: number): string {
  if (share >= 0.9995) return 'all';
  for (let whole = 2; whole <= 6; whole++) {
    const part = Math.round(share * whole);
    if (part > 0 && part < whole && Math.abs(share - part / whole) < 0.005) return `${part} of ${whole}`;
  }
  if (share <= 0) return 'none';
  return share < 0.01 ? '<1%' : `~${Math.min(99, Math.round(share * 100))}%`;
}

/** A fraction with its noun: `all lookups`, `2 of 3 lookups`, `~37% of lookups`. */
export function portion(share: number, noun: string): string {
  if (share <= 0) return `no ${noun}`;
  const words = fractionOf(share);
  return words.endsWith('%') ? `${words} of ${noun}` : `${words} ${noun}`;
}

/** The lookups that fail: of the first ones, and of those that the resolver has tried again, where that is fewer. */
export function lookupsThatFail(fraction: number, afterRetries: Impact['afterRetries']): string {
  const words = portion(fraction, KINDS['dns-resolution'].share);
  if (!afterRetries || fraction <= 0 || afterRetries.least >= fraction - 0.0005) return words;
  const [least, most] = [fractionOf(afterRetries.least), fractionOf(afterRetries.most)];
  return `${portion(fraction, 'first lookups')}, ${least === most ? least : `${least} to ${most}`} after retries`;
}

/** The first clauses, separated by semicolons, and the number of the others. */
export const firstClauses = (clauses: readonly string[], most: number): string =>
  [...clauses.slice(0, most), ...(clauses.length > most ? [`and ${clauses.length - most} more`] : [])].join('; ');

const CLASS_WORDS: Readonly<Record<string, string>> = {
  kubeProxyBackend: 'kube-proxy via',
  kubeletBackend: 'kubelet via',
  kubeProxyVersion: 'kube-proxy',
  kubeletVersion: 'kubelet',
  kubeProxyHealthCheck: 'health check of kube-proxy',
  kubeletHealthCheck: 'health check of the kubelet',
  clientBackend: 'client via',
  clientGoVersion: 'client-go',
  loadBalancer: 'load balancer',
};

/** What the nodes of a class have in common, in words: `kube-proxy via cp-b, kubelet v1.18.6`. */
export function describeNodeClass(key: ClassKey): string {
  return Object.entries(key)
    .map(([name, value]) => `${CLASS_WORDS[name] ?? name} ${value}`)
    .join(', ');
}

/**
 * The clock time at an offset from the window's start, in the window's time zone and with its daylight saving changes. Undefined if the
 * start has no time of day.
 */
export function clock(window: Timeline['window'], ms: number): string | undefined {
  const { start, zone } = window ?? {};
  if (start === undefined) return undefined;
  const match = /(?:^|[T ])(\d{1,2}):(\d{2})(?::(\d{2}))?/.exec(start);
  if (!match) return undefined;
  const seconds =
    Number(match[1]) * 3600 + Number(match[2]) * 60 + Number(match[3] ?? 0) + Math.round((ms + changed(start, zone, ms)) / 1000);
  const days = Math.floor(seconds / 86_400);
  const minutes = Math.floor((seconds % 86_400) / 60);
  const time = `${String(Math.floor(minutes / 60)).padStart(2, '0')}:${String(minutes % 60).padStart(2, '0')}`;
  return days === 0 ? time : `${time} (+${plural(days, 'day')})`;
}

/** ` (22:22 to 22:27 on the clock)` behind times after a start; empty where no time of day is given. Without it they read as one. */
export function onTheClock(window: Timeline['window'], from: number, to: number | null): string {
  const [start, end] = [clock(window, from), to === null ? undefined : clock(window, to)];
  return start === undefined ? '' : ` (${start}${end === undefined || end === start ? '' : ` to ${end}`} clock time)`;
}

/** How far the clocks of a zone have been put forward between a start and so many milliseconds later. */
function changed(start: string, zone: string | undefined, ms: number): number {
  const time = zone === undefined ? undefined : localTime(start);
  if (!time?.dated || time.offset !== undefined || !isZone(zone!)) return 0;
  const [began] = instantsOf(zone!, time.local);
  return began === undefined ? 0 : offsetAt(zone!, began + ms) - offsetAt(zone!, began);
}

/** The zone that a start is written in: its offset where it has one, else the zone given beside it. */
export function zoneOf(start: string, zone: string | undefined): string | undefined {
  const offset = /:\d{2}(?:\.\d+)?\s*(Z|[+-]\d{2}:?\d{2})$/.exec(start)?.[1];
  return offset === 'Z' ? 'UTC' : offset !== undefined ? `UTC${offset}` : zone;
}

/** The most conditions of a worst case that are listed. */
const CONDITIONS = 3;

/** What has to be so for the worst case, as clauses after "when". */
export function conditions(worst: Pick<Impact['worst'], 'when' | 'conditions'>): string {
  const parts = worst.conditions ?? [worst.when ?? ''];
  const listed = parts.slice(0, parts.length === CONDITIONS + 1 ? CONDITIONS + 1 : CONDITIONS);
  const more = parts.length - listed.length;
  return list([...listed, ...(more > 0 ? [`${more} more assumptions are wrong`] : [])]);
}
