/** Compares what a network cut did with its predicted impacts. Times are seconds since the links went down. */
import type { Count } from '../patch/judge.js';
import { NAMESPACE } from '../workloads.js';
import type { Recording } from './rounds.js';

/** By impact kind, or by the name of a Service. Evictions have no end. */
export type Measured = Record<string, { readonly from: number; readonly to?: number; readonly nodes?: number }>;

export interface Predicted {
  readonly kind: string;
  readonly target?: string;
  readonly nodes: number;
  readonly from: number;
  readonly to: number;
  readonly worst: { readonly to: number };
  readonly certainty: string;
}

/** The phases of the heartbeat and of the controller are random. */
const TOLERANCE_SECONDS = 15;
/** Fewer failures in a row come from a busy machine, or are API requests that HAProxy sends to another member after five seconds. */
const OUTAGE = { failures: 8, gapMs: 8000 };
const KINDS = { API: 'api-unavailable', DNS: 'dns-resolution' };

const seconds = (ms: number) => Math.max(0, Math.round(ms / 1000));

function outageOf({ failures }: Count) {
  const bursts: number[][] = [];
  for (const { at } of failures.toSorted((a, b) => a.at - b.at)) {
    const last = bursts.at(-1);
    if (last && at - last.at(-1)! < OUTAGE.gapMs) last.push(at);
    else bursts.push([at]);
  }
  const times = bursts.filter(({ length }) => length >= OUTAGE.failures).flat();
  return times.length > 0 ? { from: seconds(times[0]), to: seconds(times.at(-1)!) } : undefined;
}

export function measure({ changes, counts }: Recording): Measured {
  const measured: Measured = {};
  const ofNodes = changes.filter(({ at, key }) => at > 0 && key.startsWith('node '));
  const nodes = new Set(ofNodes.map(({ key }) => key)).size;
  if (nodes > 0) measured['node-not-ready'] = { from: seconds(ofNodes[0].at), to: seconds(ofNodes.at(-1)!.at), nodes };
  const eviction = changes.find(({ at, value }) => at > 0 && value === 'deleted');
  if (eviction) measured['pod-eviction'] = { from: seconds(eviction.at) };
  for (const count of counts) {
    const outage = outageOf(count);
    if (outage) measured[KINDS[count.target] ?? (count.from === 'outside' ? 'outside' : `${NAMESPACE}/${count.target}`)] = outage;
  }
  return measured;
}

/** The measurements that an impact should show in. Requests from outside pass the ingress on their way to `spread`. */
function keysOf({ kind, target = '' }: Predicted): string[] {
  if (kind !== 'service-unreachable') return ['node-not-ready', 'pod-eviction', ...Object.values(KINDS)].filter((one) => one === kind);
  if (target.startsWith('ingress/')) return ['outside'];
  return target === `${NAMESPACE}/spread` ? [target, 'outside'] : [target];
}

function faultOf(measured: Measured[string] | undefined, impacts: readonly Predicted[]): string | undefined {
  if (!measured) return impacts.some(({ certainty }) => certainty === 'certain') ? 'was certain, and did not occur' : undefined;
  if (impacts.length === 0) return 'was not predicted';
  if (measured.nodes && impacts.every(({ nodes }) => nodes !== measured.nodes)) return 'hit another number of nodes';
  if (impacts.every(({ from }) => from > measured.from + TOLERANCE_SECONDS)) return 'began earlier';
  const { to } = measured;
  return to !== undefined && impacts.every(({ worst }) => worst.to + TOLERANCE_SECONDS < to) ? 'outlasted the worst case' : undefined;
}

/** One row for each impact that was measured or predicted. `isClose`: the likely times are right too. */
export function judgeCut(all: Measured, predicted: readonly Predicted[]) {
  return [...new Set([...Object.keys(all), ...predicted.flatMap(keysOf)])].map((key) => {
    const impacts = predicted.filter((impact) => keysOf(impact).includes(key));
    const expected = impacts.filter(({ certainty }) => certainty !== 'possible');
    const likely = expected[0] && { from: Math.min(...expected.map(({ from }) => from)), to: Math.max(...expected.map(({ to }) => to)) };
    const measured = all[key];
    const isNear = (edge: 'from' | 'to') => Math.abs((measured[edge] ?? likely[edge]) - likely[edge]) <= TOLERANCE_SECONDS;
    const isClose = measured && likely ? isNear('from') && isNear('to') : !measured && !likely;
    return { key, measured, likely, isClose, fault: faultOf(measured, impacts) };
  });
}
