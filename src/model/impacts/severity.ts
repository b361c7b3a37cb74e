import { restoresEtcd } from '../effects.js';
import type { Certainty, Severity } from '../finding.js';
import { sumOf } from '../collections.js';
import { countOf, type Inventory, isControlPlane, type Node } from '../inventory.js';
import { memoize } from '../memoize.js';
import type { Impact, TimelineStep } from '../timeline.js';
import type { ImpactKind } from './kinds.js';

/** What decides the severity of a predicted outage. */
export interface OutageFacts {
  readonly kind: ImpactKind;
  readonly certainty: Certainty;
  /** Retries mask all of it. */
  readonly covered: boolean;
  readonly endless: boolean;
  /** No plan could avoid it: there is only one API server, etcd member, pod or eligible node, or all must stop, as for an etcd restore. */
  readonly alone: boolean;
  /** Only clients that reuse a source port are affected, if there are any. */
  readonly onlyPinned: boolean;
  /** The worst failing fraction, from 0 to 1. */
  readonly fraction: number;
  /** Whether it names an affected workload or Service. */
  readonly named: boolean;
  /** No user feels it, as with a metrics port. */
  readonly background: boolean;
  /** The expected number of affected nodes over all classes, or 0 if it is not about nodes. */
  readonly nodes: number;
  /** Whether each interval is within `MOMENT` and spares some nodes. */
  readonly brief: boolean;
}

/** Nodes that are NotReady for up to this many milliseconds count as briefly down. The project's own threshold. */
const MOMENT = 60_000;

/** Whether every interval is short and affects fewer than all nodes. */
export const isBrief = (stretches: readonly { readonly lasts: number; readonly nodes: number }[], total: number): boolean =>
  stretches.every(({ lasts, nodes }) => lasts <= MOMENT && nodes < total);

/**
 * An error affects users, and another plan would avoid it. A warning needs one more failure or a wrong assumption, or is the temporary
 * outage of something that has no redundancy or no users. Anything else is info.
 */
export function outageSeverity(outage: OutageFacts): Severity {
  const { certainty, covered, endless, alone, background, onlyPinned } = outage;
  // The effect of a delayed start on a Service is reported separately.
  if (outage.kind === 'dependency-unavailable' && !endless) return 'info';
  if (covered || (onlyPinned && certainty === 'possible')) return 'info';
  return certainty === 'possible' || onlyPinned || ((alone || background) && !endless) || isRisk(outage) ? 'warning' : 'error';
}

/** Every severity that outages of a kind can have, the most severe first. */
export function possibleSeverities(kind: ImpactKind): readonly Severity[] {
  const worst: OutageFacts = {
    kind,
    certainty: 'certain',
    covered: false,
    endless: true,
    alone: false,
    onlyPinned: false,
    fraction: 1,
    named: true,
    background: false,
    nodes: 1,
    brief: false,
  };
  return [
    ...new Set([outageSeverity(worst), outageSeverity({ ...worst, certainty: 'possible' }), outageSeverity({ ...worst, covered: true })]),
  ];
}

/** If at most this share of new API connections fails, a retry soon succeeds. */
const HALF = 0.5;

/** With fewer expected nodes, it is likely that none is affected. */
const ONE_LIKELY = 0.5;

/**
 * Whether users are only affected if something else happens too: a pod moves, a server is overloaded, the remaining pods are too few, or
 * every retry reaches the dead API server. Pods on briefly NotReady nodes keep running.
 */
export function isRisk({
  kind,
  named,
  endless,
  fraction,
  nodes,
  brief,
}: Pick<OutageFacts, 'kind' | 'named' | 'endless' | 'fraction' | 'nodes' | 'brief'>): boolean {
  if (nodes > 0 && nodes < ONE_LIKELY) return true;
  if (kind === 'node-not-ready') return brief;
  if (kind === 'service-routing-stale') return !named;
  if (kind === 'api-unavailable') return !endless && fraction <= HALF;
  // Only the loss of the Service default/kubernetes counts nodes. It affects every pod that uses the API.
  if (kind === 'client-disconnected') return !endless && (nodes === 0 || fraction <= HALF);
  if (kind === 'pods-pending') return !endless && fraction < 1;
  // It is unknown whether the workload needs a quorum.
  return kind === 'api-overloaded' || kind === 'client-stale' || kind === 'workload-no-majority';
}

/** Whether the control plane is a single node. */
const isAlone = memoize((nodes: readonly Node[]): boolean => sumOf(nodes.filter(isControlPlane), countOf) === 1);

/** Whether the impact is on the only API server or etcd member, before any step has added another. */
export function isOnlyOne(
  { kind, from, class: key }: Pick<Impact, 'kind' | 'from'> & Partial<Pick<Impact, 'class'>>,
  { etcd, nodes }: Pick<Inventory, 'etcd' | 'nodes'>,
  steps: readonly TimelineStep[],
): boolean {
  if (steps.some(({ step, to }) => step.servers !== undefined && to <= from)) return false;
  if (kind === 'etcd-no-quorum' && etcd?.members?.length === 1) return true;
  const followsApi = kind === 'api-unavailable' || key?.['needs'] === 'lease';
  return (followsApi || kind === 'etcd-no-quorum') && etcd?.topology !== 'external' && isAlone(nodes);
}

/**
 * Whether an API or etcd outage is caused only by restoring a snapshot, for which all members and API servers must stop
 * (https://etcd.io/docs/v3.6/op-guide/recovery/).
 */
export function isRestored(
  { kind, from, to, fraction, cause }: Pick<Impact, 'kind' | 'from' | 'to' | 'fraction' | 'cause'>,
  steps: readonly TimelineStep[],
): boolean {
  if ((kind !== 'api-unavailable' && kind !== 'etcd-no-quorum') || fraction < 1) return false;
  const end = to ?? Number.POSITIVE_INFINITY;
  const startsBefore = (time: number): boolean =>
    steps.some((one) => one.action === 'restart' && one.step.operation !== 'stop' && one.from >= from && one.from < time);
  // The members stop one after another, so the outage has several parts, of which the first end before the restore.
  const isDuring = (move: TimelineStep): boolean => move.to >= from && (move.from < end || !startsBefore(move.from));
  if (!steps.some((move) => restoresEtcd(move.step) && isDuring(move))) return false;
  return cause.every(({ place }) => {
    const by = steps.filter(({ step: { at } }) => place.file === at.file && place.pointer.startsWith(`${at.pointer}/`));
    return by.length === 0 || by.some(({ action, step }) => action === 'restore' || (action === 'restart' && step.operation === 'stop'));
  });
}
