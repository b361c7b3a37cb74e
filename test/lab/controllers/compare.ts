import type { Inventory } from '../../../src/model/inventory.js';
import type { Plan } from '../../../src/model/plan.js';
import { explore } from '../../../src/engine/simulate/explore/explore.js';
import type { ImpactInterval } from '../../../src/engine/simulate/engine/ledger.js';
import { runToCompletion } from '../../../src/engine/simulate/explore/work.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import type { DrainResult } from './carry-out.js';
import type { Case } from './cases.js';
import { FLAGS, type Json } from './control-plane.js';
import type { ObservedImpacts } from './observe.js';

/** How far a time may be from what was predicted, milliseconds: controllers look every second, kubectl asks again every five. What the machine is late with comes on top. */
const WITHIN = 6500;
const MIN_VISIBLE_MS = 1800;
/** What is over sooner need not be seen, or predicted. */
const SHORT = 2500;

/**
 * What can be seen by its name in both. Of drains the kind alone: kubectl names no workload. Of evictions too: where several nodes are away, the controller taints one
 * every ten seconds (`--node-eviction-rate`), and which is first is chance.
 */
const COMPARED = /^(pod-eviction|workload-below-budget|service-unreachable|drain-blocked|drain-failed)\b/;
const keyOf = ({ kind, class: hit, target }: ImpactInterval): string =>
  kind.startsWith('drain-') || kind === 'pod-eviction' ? kind : `${kind}|${target ?? hit['workload']}`;

/** What a plan did to its cluster, and the dump from before. */
export interface CaseResult {
  readonly dump: Json;
  readonly sights: ObservedImpacts;
  readonly drained: readonly DrainResult[];
  readonly nameOf: (node: number) => string;
  /** How late the machine was with everything, milliseconds. */
  readonly lag: number;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

/** From the beginning of the first to the end of the last. */
const overallSpan = (spans: readonly { readonly from: number; readonly to: number | null | undefined }[]): Span => ({
  from: Math.min(...spans.map(({ from }) => from)),
  to: Math.max(...spans.map(({ to }) => to ?? Number.POSITIVE_INFINITY)),
});

/** The dump of a case with its plan, as a user would give them. */
function readCase(
  { id, plan }: Case,
  dump: Json,
  nameOf: (node: number) => string,
): { readonly inventory: Inventory; readonly plan: Plan } {
  const head = (kind: string) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: id } });
  const steps = plan.map((step, index) => ({
    id: `step-${index}`,
    ...step,
    ...(step.nodes && { nodes: step.nodes.map(nameOf) }),
    ...(step.workload !== undefined && { workload: `${nameOf(0).slice(0, -2)}/${step.workload}` }),
    ...(step.pods !== undefined && { pods: `${nameOf(0).slice(0, -2)}/${step.pods}` }),
    ...(step.action === 'reboot' && { mode: 'abrupt', downtime: step.duration }),
    ...(step.action === 'shutdown' && { mode: 'abrupt' }),
    ...((step.action === 'shutdown' || step.action === 'start') && { duration: '1s' }),
  }));
  const controlPlane = { controllerManager: { flags: FLAGS['kube-controller-manager'] }, apiserver: { flags: FLAGS['kube-apiserver'] } };
  const texts = {
    'dump.json': dump,
    'flags.json': { ...head('ClusterInventory'), spec: { controlPlane } },
    'plan.json': { ...head('ChangePlan'), spec: { inventory: ['dump.json', 'flags.json'], steps } },
  };
  const { pairs, findings } = read(Object.entries(texts).map(([file, text]) => parseInput({ file, text: JSON.stringify(text) })));
  if (!pairs[0]) throw new Error(findings.map(({ message }) => message).join('; '));
  return pairs[0];
}

/** Every way in which what was seen contradicts the prediction, each a sentence; nothing where they agree. */
export function contradictions(given: Case, { dump, sights, drained, nameOf, lag }: CaseResult): readonly string[] {
  const { inventory, plan } = readCase(given, dump, nameOf);
  const { runs } = runToCompletion(explore(inventory, plan, 256));
  const within = WITHIN + 2 * lag;
  const predicted = new Map<string, Span[]>();
  for (const run of runs) {
    const lanes = new Map<string, ImpactInterval[]>();
    for (const interval of run.intervals) lanes.set(keyOf(interval), [...(lanes.get(keyOf(interval)) ?? []), interval]);
    for (const [key, intervals] of lanes)
      if (COMPARED.test(key)) predicted.set(key, [...(predicted.get(key) ?? []), overallSpan(intervals)]);
  }
  const seen = new Map<string, Span>();
  for (const [key, spans] of sights) {
    // Two answers of the API, one a moment later than the other, may contradict each other.
    const real = spans.filter(({ from, to }) => to === undefined || to - from > MIN_VISIBLE_MS);
    if (real.length > 0) seen.set(key, overallSpan(real));
  }
  if (given.chance !== undefined) seen.delete(given.chance);
  const held = drained.filter(({ refused }) => refused);
  if (held.length > 0) seen.set('drain-blocked', overallSpan(held));
  const failed = drained.filter((one) => one.failed && !one.refused);
  if (failed.length > 0) seen.set('drain-failed', overallSpan(failed.map(({ to }) => ({ from: to, to: undefined }))));

  const wrong: string[] = [];
  for (const key of new Set([...predicted.keys(), ...seen.keys()])) {
    if (!COMPARED.test(key)) continue;
    const [own, real] = [predicted.get(key) ?? [], seen.get(key)];
    const isLong = ({ from, to }: Span) => to - from > SHORT + within;
    if (!real) {
      if (own.length === runs.length && own.every(isLong)) wrong.push(`${key} was predicted in every run and not seen`);
      continue;
    }
    if (own.length === 0) {
      if (real.to - real.from > SHORT + lag) wrong.push(`${key} was seen from ${real.from} to ${real.to} ms and not predicted`);
      continue;
    }
    for (const end of ['from', 'to'] as const) {
      const [least, most] = [Math.min(...own.map((span) => span[end])), Math.max(...own.map((span) => span[end]))];
      if (real[end] < least - within || real[end] > most + within)
        wrong.push(`${key}: ${end} ${real[end]} ms was seen, ${least} to ${most} ms predicted`);
    }
  }
  return wrong;
}
