import { NOT_SETTLING, settleTimeLeft, settlingAfter } from '../../maintenance/gate/settle.js';
import { hasNextStep, hasRecovered, passes, type StepResult, unreadableAt, type Verdict } from '../../maintenance/gate/verdict.js';
import type { Gate } from '../../maintenance/gate/gate.js';
import { CollectionError } from '../collect/objects.js';
import type { LiveCluster } from './live-cluster.js';
import type { OwnChecks } from './own-checks.js';

/** In milliseconds. */
export interface Timing {
  readonly wait: number;
  readonly settle: number;
  readonly interval: number;
}

export interface Clock {
  readonly now: () => number;
  readonly sleep: (ms: number) => Promise<void>;
}

/** What a loop of polls works with. */
export interface Polling {
  readonly gate: Pick<Gate, 'question' | 'compare' | 'checkStep'>;
  readonly cluster: LiveCluster;
  readonly ownChecks: OwnChecks;
  readonly timing: Timing;
  readonly clock: Clock;
}

/** A request that failed may succeed in the next poll. Throws any other error again. */
export function failedPoll(error: unknown, clock: Clock): Verdict {
  if (error instanceof CollectionError) return unreadableAt(clock.now(), error.message);
  throw error;
}

/**
 * Polls until the gate passes or the wait is over. A settle time that has begun is completed, even after the wait. The next step is
 * simulated in the first poll, to report mistakes at once, and then only when its result decides. `endsEarly` ends the wait for a verdict that does not pass.
 */
export async function pollGate(
  { gate, cluster, ownChecks, timing, clock }: Polling,
  onWaiting: (verdict: Verdict) => void,
  endsEarly: (verdict: Verdict) => boolean = () => false,
): Promise<Verdict> {
  const { wait, settle, interval } = timing;
  const deadline = clock.now() + wait;
  let settling = NOT_SETTLING;
  let step: StepResult | undefined;

  async function poll(): Promise<Verdict> {
    // The cluster is read last, so that a slow check does not make its state stale.
    const withOwnChecks = await ownChecks(gate.question);
    const began = clock.now();
    const { comparison, verdict: compared } = gate.compare(await cluster.observe());
    const verdict = withOwnChecks(compared);
    settling = settlingAfter(settling, verdict, clock.now());
    const left = settleTimeLeft(settling, settle, began);
    const decides = settling.since !== undefined && (left === undefined || step?.blocking.length !== 0);
    if (!comparison || !hasNextStep(gate.question) || (step && !decides)) return { ...verdict, ...(left && { settling: left }) };
    const checked = gate.checkStep(cluster.snapshot(), comparison, verdict);
    if (checked.unreadable !== undefined) settling = settlingAfter(settling, checked, clock.now());
    step = checked.step ?? step;
    return { ...checked, ...(left && checked.step?.blocking.length === 0 && { settling: left }) };
  }

  for (;;) {
    const [earlier, wasOverdue] = [settling.since, clock.now() >= deadline];
    const polled = await poll().catch((error: unknown) => {
      const failed = failedPoll(error, clock);
      settling = settlingAfter(settling, failed, clock.now());
      return failed;
    });
    const verdict = { ...polled, settleRestarts: settle > 0 ? settling.restarts : [] };
    if (passes(gate.question, verdict) || (verdict.unreadable === undefined && endsEarly(verdict))) return verdict;
    if (hasRecovered(verdict) && verdict.step?.isFinal) return verdict;
    const isSettling = verdict.settling !== undefined && !(wasOverdue && earlier !== undefined && earlier !== settling.since);
    const end = isSettling ? settling.since! + settle : deadline;
    if (!isSettling && clock.now() >= deadline) return verdict;
    onWaiting(verdict);
    await clock.sleep(Math.max(0, Math.min(interval, end - clock.now())));
  }
}
