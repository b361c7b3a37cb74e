import { actionsWith, hasTrait } from '../../model/actions.js';
import type { Gate } from '../../model/plan.js';
import { gateCommands } from '../../kubernetes/procedure/paste.js';
import type { Impact, Timeline, TimelineStep } from '../../model/timeline.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';
import { escape } from '../../model/escape.js';
import { shorten } from '../text/escape.js';
import { commandLines, titled } from '../text/frame.js';
import type { Line } from '../text/paint.js';
import { proxyRulesCommand } from '../../kubernetes/procedure/proxy-rules.js';
import { stepName } from '../findings/readable-names.js';

interface Check {
  /** The 1-based number of the step before which to run it. */
  readonly before: number;
  /** Why the obvious check is not enough, and what to check instead. */
  readonly say: string;
  readonly commands: readonly string[];
}

const MAX_CHECKS = 3;

/** The checks to run before a step, with their commands, for each predicted impact kind. `charted` is set if the chart is printed too. */
export function gates(timeline: Timeline, columns: number, charted: boolean): Line[] {
  const checks = [serviceRules(timeline, charted), kubelets(timeline), quorum(timeline), api(timeline)];
  return checks
    .filter((check) => check !== undefined)
    .sort((a, b) => a.before - b.before)
    .slice(0, MAX_CHECKS)
    .flatMap(({ before, say, commands }) => [
      ...titled(`BEFORE STEP ${before}${nameOf(timeline.steps[before - 1], timeline)}`, say, columns),
      ...commands.flatMap((command) => commandLines(command, 4, columns)),
    ]);
}

/** Checks that the nodes' Service rules include a replacement pod before the next pod is evicted. */
function serviceRules(timeline: Timeline, charted: boolean): Check | undefined {
  const hit = first(timeline, 'dns-resolution');
  const stale = hit ?? first(timeline, 'service-routing-stale');
  const mode = timeline.kubeProxyMode;
  if (stale === undefined || mode === 'none') return undefined;
  const { steps } = timeline;
  const move = steps.findIndex(({ action }, i) => hasTrait(action, 'evictsPods') && i + 1 < steps.length);
  // Service rules can only be stale if a pod moves while a node receives no updates.
  if (move < 0 && first(timeline, 'service-routing-stale') === undefined) return undefined;
  const before = move < 0 ? stepAt(timeline, stale.from) + 1 : move + 2;
  if (before > steps.length) return undefined;
  const ip = steps[move]?.step.replacement?.ip;
  const address = ip !== undefined && /^[0-9a-f.:]+$/i.test(ip) ? ip : undefined;
  const pod = hit === undefined ? 'NEW-POD-IP' : (address ?? 'NEW-COREDNS-IP');
  return {
    before,
    say: `\`kubectl get endpoints\` shows only the API state. Run this on a node ${charted ? 'of each row of the chart' : 'behind each API server'}; 0 means that the node has no rule for the new pod${mode === undefined ? ' (with IPVS: ipvsadm -Ln)' : ''}:`,
    commands: lookups(pod, hit !== undefined, mode),
  };
}

function lookups(pod: string, dns: boolean, mode: string | undefined): string[] {
  const v6 = pod.includes(':');
  const target = `${v6 ? `[${pod}]` : pod}${dns ? ':53' : ':'}`;
  return [proxyRulesCommand(mode, `grep -cF '${target}'`, v6) ?? []].flat();
}

/**
 * A dead pooled connection shows in the kubelet's log. Any other disconnection shows in its Lease, which is normally renewed every 10 s (a
 * quarter of nodeLeaseDurationSeconds).
 */
function kubelets(timeline: Timeline): Check | undefined {
  const hit = first(timeline, 'node-not-ready');
  const before = hit === undefined ? 0 : causedAt(timeline, hit) + 1;
  if (hit === undefined || before > timeline.steps.length) return undefined;
  const isPool = timeline.impacts.some(({ cause }) => cause.some(({ hazard }) => hazard === 'kubelet/dead-connection-pool'));
  const late = '`kubectl get nodes` lags: a node stays Ready until its Lease expires.';
  if (isPool) {
    const command = `journalctl -u kubelet --since -2min | grep -c 'use of closed network connection'`;
    return { before, say: `${late} Run this twice on each node, and restart the kubelet if the count rises:`, commands: [command] };
  }
  const command = 'kubectl -n kube-node-lease get leases -o custom-columns=NODE:.metadata.name,RENEWED:.spec.renewTime';
  return { before, say: `${late} Every kubelet must have renewed it within the last 20s:`, commands: [command] };
}

function quorum(timeline: Timeline): Check | undefined {
  const say = 'a Ready node does not imply a healthy etcd member. Check all members:';
  return afterAnother(timeline, 'etcd-no-quorum', say, 'etcd-healthy');
}

function api(timeline: Timeline): Check | undefined {
  const say = 'a request through the load balancer tests only one API server. Check each control-plane node directly:';
  return afterAnother(timeline, 'api-unavailable', say, 'apiserver-ready');
}

function first({ impacts }: Timeline, kind: ImpactKind): Impact | undefined {
  return impacts.filter((impact) => impact.kind === kind && !impact.covered).sort((a, b) => a.from - b.from)[0];
}

function nameOf(step: TimelineStep | undefined, timeline: Timeline): string {
  return step === undefined ? '' : ` (${shorten(escape(stepName(step.id, timeline)), 40, '...')})`;
}

/**
 * The 1-based number of the last step in an impact's cause chain. The impact's time may come from another scenario than the steps' times.
 */
function causedAt(timeline: Timeline, { from, cause }: Impact): number {
  for (const { place, nodes: named } of cause.toReversed()) {
    const own = timeline.steps.flatMap(({ step: { at }, nodes }, index) =>
      at.file === place.file && `${place.pointer}/`.startsWith(`${at.pointer}/`) ? [{ nodes, index }] : [],
    );
    const found = own.find(({ nodes }) => nodes.some((name) => named?.includes(name))) ?? own[0];
    if (found) return found.index + 1;
  }
  return stepAt(timeline, from);
}

/** Actions whose target has to recover. */
const STOPS = actionsWith('stopsHost', 'restartsProcess');

/** A check before the step that causes an impact, if an earlier step stopped something that must have recovered by then. */
function afterAnother(timeline: Timeline, kind: ImpactKind, say: string, gate: Gate): Check | undefined {
  const hit = first(timeline, kind);
  if (new Set(hit?.cause.map(({ at }) => at)).size < 2) return undefined;
  const before = hit === undefined ? 0 : causedAt(timeline, hit);
  const stopped = timeline.steps.slice(0, Math.max(0, before - 1)).some(({ action }) => STOPS.has(action));
  const { site, steps } = timeline;
  return stopped ? { before, say, commands: site ? gateCommands(gate, steps[before - 1]!.step, [], site) : [] } : undefined;
}

/** The 1-based number of the last step that has started by `at`. */
function stepAt({ steps }: Timeline, at: number): number {
  return Math.max(1, steps.findLastIndex(({ from }) => from <= at) + 1);
}
