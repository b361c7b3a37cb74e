import { hasTrait } from '../../model/actions.js';
import { approximateDuration } from '../../model/duration.js';
import { list } from '../../model/list.js';
import type { ActionStep } from '../../model/plan.js';
import type { Impact, Timeline, TimelineStep } from '../../model/timeline.js';
import { drainFlags } from '../../kubernetes/procedure/kubectl.js';
import { describeAction } from '../sections/plan-summary.js';
import { formatOffset } from '../../model/offset.js';

/** The part of a plan that reproduces an impact on a test cluster. */
export interface Triggers {
  /** Instructions, timed from the first: `0:00 cut the power of a node like cp-a`. */
  readonly do: readonly string[];
  /** When the first instruction starts in the plan, in milliseconds. */
  readonly from: number;
  /** The last step that causes the impact. */
  readonly cause: ActionStep | undefined;
}

/** The steps in an impact's cause chain, and those that restore their nodes before it ends. */
export function triggersOf(impact: Impact, { steps }: Timeline): Triggers {
  const { from, to } = impact;
  const blamed = blamedFor(impact, steps);
  const before = steps.findLast((step) => step.from <= from);
  if (blamed.size === 0 && before) blamed.set(before, before.from);
  const begins = Math.min(...blamed.values());
  const nodes = new Set([...blamed.keys()].flatMap((step) => step.nodes));
  const asPlanned = [...blamed].every(([step, at]) => at === step.from);
  const mended = steps.filter(
    (step) =>
      asPlanned &&
      hasTrait(step.action, 'restoresCapacity') &&
      !blamed.has(step) &&
      to !== null &&
      step.from > begins &&
      step.to <= to &&
      step.nodes.some((name) => nodes.has(name)),
  );
  const needed = [...blamed, ...mended.map((step) => [step, step.from] as const)].toSorted(([, a], [, b]) => a - b);
  const cause = needed.findLast(([step]) => blamed.has(step))?.[0].step;
  return { from: begins, cause, do: needed.map(([step, at]) => `${formatOffset(at - begins)} ${act(step)}`) };
}

/** The steps in an impact's cause chain, with their start times in that impact's scenario. */
export function blamedFor({ cause }: Impact, steps: readonly TimelineStep[]): Map<TimelineStep, number> {
  const blamed = new Map<TimelineStep, number>();
  for (const { place, nodes: named, at } of cause) {
    const own = steps.filter(({ step }) => step.at.file === place.file && `${place.pointer}/`.startsWith(`${step.at.pointer}/`));
    const found = own.find(({ nodes }) => nodes.some((name) => named?.includes(name))) ?? own.findLast((step) => step.from <= at) ?? own[0];
    if (found) blamed.set(found, Math.min(began(found, at), blamed.get(found) ?? Number.POSITIVE_INFINITY));
  }
  return blamed;
}

/** A step's start in a cause's scenario. The timeline has the likely scenario, whose times may differ. */
const began = ({ from, to }: TimelineStep, at: number): number => (at >= from && at <= to ? from : at);

/** A step as an instruction for equivalent test nodes. */
function act(played: TimelineStep): string {
  const { nodes, nodeCount, turn = nodeCount, from, to, rounds = 1, step } = played;
  const whom = nodeCount === 0 ? '' : turn === 1 ? `a node like ${nodes[0]}` : `${turn} nodes like ${nodes[0]!.split(' ')[0]} at once`;
  const back = `; Ready again after ${approximateDuration((to - from) / rounds)}`;
  const flags = step.action === 'drain' ? drainFlags(step.flags) : [];
  switch (step.action) {
    case 'reboot':
      return `${STOPS[step.mode ?? 'unknown'](`reboot ${whom}`, whom)}${back}`;
    case 'disconnect':
      return `cut ${whom} off the network for ${approximateDuration(step.duration?.likely ?? 0)}`;
    case 'replace':
      return `replace ${whom} with another machine${back}`;
    case 'shutdown':
    case 'remove':
      return STOPS[step.mode ?? 'unknown'](`switch off ${whom}`, whom);
    case 'drain':
      return [`drain ${whom}`, ...(flags.length > 0 ? ['with', ...flags] : [])].join(' ');
    case 'evict':
    case 'delete':
    case 'surge':
      return `${step.action} ${list(step.pods ?? ['every pod'])}${whom === '' ? '' : ` on ${whom}`}`;
    case 'restart':
      return `restart ${step.component ?? 'the same component'}${whom === '' ? '' : ` on ${whom}`}`;
    case 'start':
    case 'cordon':
    case 'uncordon':
      return `${step.action} ${whom === '' ? 'the same nodes' : whom}`;
    case 'upgrade':
      return `upgrade ${step.component ?? 'the cluster'} to ${step.to ?? 'the same version'}${whom === '' ? '' : ` on ${whom}`}`;
    case 'scale':
    case 'rollout':
    case 'configure':
    case 'lb-member':
    case 'lb-config':
    case 'lb-connections':
    case 'run':
    case 'add':
    case 'label':
    case 'taint':
    case 'apply':
    case 'failover':
    case 'etcd-member':
    case 'backup':
    case 'restore':
    case 'defrag':
    case 'wait':
    case 'gate':
      return describeAction(step, nodeCount);
  }
}

/** How to stop a host in each shutdown mode. If the mode is unknown, both ways are suggested. */
const STOPS: Readonly<Record<'graceful' | 'abrupt' | 'unknown', (orderly: string, whom: string) => string>> = {
  graceful: (orderly) => `${orderly} gracefully`,
  abrupt: (_, whom) => `cut the power of ${whom}`,
  unknown: (orderly) => `${orderly}, once gracefully and once by cutting its power`,
};
