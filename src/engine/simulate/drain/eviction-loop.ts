import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { compareText } from '../../../model/compare-text.js';
import { milliseconds } from '../../../model/duration.js';
import { identified, type Wording } from '../../../model/wording.js';
import { isEvictionAllowed } from '../addons/evictions.js';
import { EVENT_RANK } from '../engine/clock.js';
import { EVICTION_RETRY_DELAY } from '../engine/timing.js';
import { isKubeletStopped } from '../nodes/stopped-kubelets.js';
import type { PodSet, RunningPod, SelectedPod } from '../workload/pod-set.js';
import { hasStableIdentity } from '../workload/pods.js';
import { reportBlocked, reportHeld, reportTimeout, reportUnretried } from './causes.js';
import { finishedPodHolds, type Hold, initialHold, lateHold, stoppedHostHold } from './holds.js';
import { evictWithSurge } from './surge.js';
import type { Drain } from './types.js';
import { skipsFailedNodes } from '../../../model/plan.js';

/** Whether a pod was already Terminating past its grace period when the plan began. */
export const isOverdue = ({ pod }: SelectedPod): boolean => pod.inventoryEntry?.overdue === true;

/** The milliseconds after its grace period from which kubectl no longer waits for a pod, or 0 if it waits without end. */
export const skipsAfter = ({ flags: { skipWaitForDeleteTimeout: seconds } }: Drain): number =>
  typeof seconds === 'number' ? Math.max(0, seconds) * 1000 : 0;

/** Whether a drain deletes the pods of a workload instead of evicting them. */
export function skipsEviction({ flags, step }: Drain, { facts: { namespace, name } }: PodSet): boolean {
  return (
    flags.disableEviction === true || (step.forcedWorkloads?.includes(namespace === undefined ? name : `${namespace}/${name}`) ?? false)
  );
}

/** The API lists pods by namespace and name. */
export function inApiOrder(pods: readonly SelectedPod[]): readonly SelectedPod[] {
  const byNamespace = Map.groupBy(pods, ({ set }) => set.facts.namespace ?? '');
  const byName = (a: SelectedPod, b: SelectedPod): number => compareText(a.pod.name, b.pod.name);
  const namespaces = [...byNamespace.keys()].sort((a, b) => (`${a}/` < `${b}/` ? -1 : 1));
  return namespaces.flatMap((namespace) => byNamespace.get(namespace)!.toSorted(byName));
}

/**
 * Evicts all pods at once, retries refused evictions every 5 s, and waits until the pods are deleted or the timeout expires.
 * Ansible's k8s_drain stops at the first refusal, and succeeds at its timeout (kubernetes.core `plugins/modules/k8s_drain.py`).
 */
export class EvictionLoop {
  /** When the drain failed, if that stops the plan. */
  abortedAt: number | undefined;
  readonly #drain: Drain;
  readonly #hasUnevictablePods: boolean;
  #podsInLaterRounds: number;
  #refused: readonly SelectedPod[] = [];
  readonly #terminating = new Set<SelectedPod>();
  /** The holds that the drain waits for, each with what follows its end. */
  readonly #holds = new Map<Hold, (() => void) | undefined>();
  readonly #possibleHolds: Hold[] = [];
  /** In milliseconds; 0 for none. */
  readonly #timeout: number;
  hasFailed = false;
  #nextRetry = -1;

  constructor(drain: Drain, evictablePods: number, hasUnevictablePods: boolean) {
    this.#drain = { ...drain, reason: { ...drain.reason, onLate: (pod) => this.#awaitLatePod(pod) } };
    this.#podsInLaterRounds = evictablePods;
    this.#hasUnevictablePods = hasUnevictablePods;
    this.#timeout = typeof drain.flags.timeout === 'string' ? (milliseconds(drain.flags.timeout) ?? 0) : 0;
  }

  /** Waits for the pods that are in the API although they do not run: finished ones, and those of a host that is down. */
  awaitUnevictedPods(): void {
    const { world, batch, flags, reason } = this.#drain;
    for (const host of batch.hosts)
      for (const { set } of world.pods.stranded(host)) {
        const grace = reason.grace ?? set.facts.grace;
        if (grace > 0 && matchesSelectorString(set.facts.labels, flags.podSelector))
          this.#hold(stoppedHostHold(this.#drain, set.facts.label, host), grace);
      }
    if (skipsAfter(this.#drain) === 0) for (const hold of finishedPodHolds(this.#drain)) this.#hold(hold, 0);
    this.#reportHolds();
  }

  /** Each round has the whole timeout. */
  beginRound(pods: readonly SelectedPod[]): void {
    if (this.hasFailed) return;
    const { clock } = this.#drain.world;
    this.#podsInLaterRounds -= pods.length;
    this.#evict([...this.#refused, ...pods]);
    const retriesFor = this.#drain.step.module?.retriesFor;
    if (retriesFor !== undefined) clock.schedule(clock.now + retriesFor, EVENT_RANK.control, () => this.#endRetries());
    // This rank makes a pod whose grace period equals the timeout miss it.
    if (this.#timeout > 0) clock.schedule(clock.now + this.#timeout, EVENT_RANK.world, () => this.#timeOut(new Set(pods)));
  }

  update(): void {
    const { world, at } = this.#drain;
    const { clock } = world;
    if (this.#holds.size > 0) this.#releaseHolds();
    if (this.hasFailed || this.#nextRetry > clock.now) return;
    const next = this.#drain.step.module ? this.#refused.slice(0, 1) : this.#refused;
    const canProceed = next.some(({ set, pod: { name } }) => {
      const pod = set.named(name);
      return !pod || this.#isAllowed(set, pod);
    });
    if (!canProceed) return;
    this.#nextRetry = at + Math.ceil((clock.now - at + 1) / EVICTION_RETRY_DELAY) * EVICTION_RETRY_DELAY;
    clock.schedule(this.#nextRetry, EVENT_RANK.control, () => !this.hasFailed && this.#evict(this.#refused));
  }

  waitsFor(): Wording | undefined {
    const { id } = this.#drain;
    if (this.hasFailed) return this.abortedAt === undefined ? undefined : identified(`${id} has failed`, 'drain-failed', id);
    if (this.#podsInLaterRounds > 0) return identified(`${this.#podsInLaterRounds} pods are waiting for eviction`, 'evictions-waiting');
    const blocked = [...new Set(this.#refused.map(({ set }) => set.facts.label))].join(', ');
    if (this.#refused.length > 0) return identified(`no pod of ${blocked} can be evicted`, 'eviction-blocked', blocked);
    const [hold] = this.#holds.keys();
    if (hold) return hold.wording;
    return this.#terminating.size > 0 ? identified(`${this.#terminating.size} pods are still terminating`, 'pods-terminating') : undefined;
  }

  finishIfEmpty(): void {
    if (this.hasFailed || this.#podsInLaterRounds + this.#refused.length + this.#terminating.size + this.#holds.size > 0) return;
    if (this.#hasUnevictablePods) this.fail();
    else this.#drain.world.nodeState.setDrained(this.#drain.batch, true);
  }

  /** Unless the step says whether the plan continues, both cases are explored. */
  fail(): void {
    const { world, step, reason } = this.#drain;
    const continues =
      step.onFailure === 'continue' ||
      skipsFailedNodes(step) ||
      (step.onFailure !== 'stop' &&
        world.choices.fact({
          key: `after ${step.id}`,
          options: ['the plan stops there', 'the plan continues'],
          what: `what happens when ${step.id} fails`,
          clauses: [`the plan stops when ${step.id} fails`, `the plan continues after ${step.id} has failed`],
          place: reason.place,
        }) === 1);
    this.hasFailed = true;
    if (!continues) this.abortedAt = world.clock.now;
  }

  #isAllowed(set: PodSet, pod: RunningPod): boolean {
    return skipsEviction(this.#drain, set) || isEvictionAllowed(this.#drain.world, set, pod);
  }

  /** Each eviction counts against the budget for the next. */
  #evict(pods: readonly SelectedPod[]): void {
    const refused: SelectedPod[] = [];
    // Until the loop ends, the drain must not look finished.
    this.#refused = pods;
    const { module } = this.#drain.step;
    for (const selected of pods) {
      const { set } = selected;
      const pod = set.named(selected.pod.name);
      if (!pod || pod.terminating) continue;
      if ((module && refused.length > 0) || (!isOverdue(selected) && !this.#isAllowed(set, pod))) {
        refused.push(selected);
        continue;
      }
      this.#delete(selected, pod);
    }
    this.#refused = refused;
    this.finishIfEmpty();
    reportBlocked(this.#drain, module ? refused.slice(0, 1) : refused);
    this.#reportHolds();
    const { clock } = this.#drain.world;
    if (module?.waitTimeout !== undefined && refused.length === 0 && this.#terminating.size + this.#holds.size > 0)
      clock.schedule(clock.now + module.waitTimeout, EVENT_RANK.control, () => this.#endWait());
  }

  #endRetries(): void {
    const [first] = this.#refused;
    if (this.hasFailed || !first) return;
    reportUnretried(this.#drain, first);
    this.#refused = [];
    this.fail();
  }

  #endWait(): void {
    if (this.hasFailed || this.#terminating.size + this.#holds.size === 0) return;
    this.#terminating.clear();
    this.#holds.clear();
    this.#reportHolds();
    this.finishIfEmpty();
  }

  #delete(selected: SelectedPod, pod: RunningPod): void {
    const { set } = selected;
    const terminate = (): void => {
      this.#terminating.add(selected);
      evictWithSurge(this.#drain, { set, pod }, () => this.#terminated(selected, pod.host));
    };
    const hold = initialHold(this.#drain, { set, pod });
    // A StatefulSet does not replace a pod that is still in the API.
    const stays = hold?.isPossible === false && (isOverdue(selected) || hasStableIdentity(set));
    if (hold) this.#hold(hold, this.#drain.reason.grace ?? set.facts.grace, stays ? terminate : undefined);
    if (!stays) terminate();
  }

  #terminated(selected: SelectedPod, host: string | undefined): void {
    const { world, reason } = this.#drain;
    this.#terminating.delete(selected);
    if (host !== undefined && isKubeletStopped(world.stoppedKubelets, host) && (reason.grace ?? selected.set.facts.grace) > 0) {
      this.#hold(stoppedHostHold(this.#drain, selected.set.facts.label, host), 0);
      this.#reportHolds();
    }
    this.finishIfEmpty();
  }

  #awaitLatePod({ set, pod }: SelectedPod): void {
    const late = [...this.#terminating].find((one) => one.set === set && one.pod.name === pod.name);
    if (!late) return;
    const hold = lateHold(this.#drain, { set, pod }, () => !this.#terminating.has(late));
    this.#hold(hold, 0, () => this.#terminating.delete(late));
    this.#reportHolds();
  }

  /** `grace` is the rest of the pod's grace period, in milliseconds. */
  #hold(hold: Hold, grace: number, then?: () => void): void {
    const { clock } = this.#drain.world;
    const skip = skipsAfter(this.#drain);
    if (hold.isPossible && skip === 0) this.#possibleHolds.push(hold);
    if (hold.isPossible) return;
    if (skip === 0) return void this.#holds.set(hold, then);
    const end = clock.now + grace + skip;
    this.#holds.set({ ...hold, isOver: () => clock.now >= end || hold.isOver() }, then);
    clock.schedule(end, EVENT_RANK.control, () => this.#releaseHolds());
  }

  #releaseHolds(): void {
    const over = [...this.#holds].filter(([hold]) => hold.isOver());
    if (over.length === 0) return;
    for (const [hold, then] of over) {
      this.#holds.delete(hold);
      then?.();
    }
    this.#reportHolds();
    this.finishIfEmpty();
  }

  /** With a timeout, holds are reported when it expires. */
  #reportHolds(): void {
    if (this.#timeout > 0) return;
    reportHeld(this.#drain, [...this.#holds.keys()], false);
    reportHeld(this.#drain, this.#possibleHolds, true);
  }

  #timeOut(round: ReadonlySet<SelectedPod>): void {
    if (this.hasFailed) return;
    const isWaiting = this.#holds.size > 0 || [...this.#refused, ...this.#terminating].some((pod) => round.has(pod));
    if (!isWaiting) {
      if (this.#possibleHolds.length > 0)
        reportTimeout(this.#drain, this.#timeout, { isBlocked: false, slow: [], holds: this.#possibleHolds });
      return;
    }
    const slow = [...new Set([...this.#terminating].map(({ set }) => set))];
    reportTimeout(this.#drain, this.#timeout, { isBlocked: this.#refused.length > 0, slow, holds: [...this.#holds.keys()] });
    this.#refused = [];
    this.fail();
  }
}
