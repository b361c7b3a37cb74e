/** `gate --watch`: polls until a rollout that something else runs has ended, or has left a fault for too long. */
import type { Comparison } from '../../maintenance/gate/recovery/difference.js';
import type { Verdict } from '../../maintenance/gate/verdict.js';
import { nodeProgressOf } from '../../maintenance/gate/watch/node-progress.js';
import { type Rollout, rolloutAfter } from '../../maintenance/gate/watch/rollout.js';
import { quoted } from '../../model/command-error.js';
import { CommandError } from '../../model/command-error.js';
import { failedPoll, type Polling } from './poll.js';

/** Resolves to the last state. Throws a CommandError if the selector matches no node. */
export async function watchRollout(
  { gate, cluster, ownChecks, timing, clock }: Polling,
  selector: string | undefined,
  onPoll: (rollout: Rollout, earlier: Rollout | undefined) => void,
): Promise<Rollout> {
  const limits = { ...timing, start: gate.question.since!.time };
  for (let earlier: Rollout | undefined; ; await clock.sleep(timing.interval)) {
    const withOwnChecks = await ownChecks(gate.question);
    const began = clock.now();
    const { verdict, comparison } = await cluster
      .observe()
      .then(gate.compare, (error: unknown): { verdict: Verdict; comparison?: Comparison } => ({ verdict: failedPoll(error, clock) }));
    const nodes = comparison && nodeProgressOf(comparison, selector);
    if (nodes?.every(({ stage }) => stage === 'joined' || stage === 'joining'))
      throw new CommandError(
        `${gate.question.since!.file} has no Ready node${selector === undefined ? '' : ` that matches ${quoted(selector)}`}`,
      );
    const rollout = rolloutAfter(earlier, { verdict: withOwnChecks(verdict), nodes, began, ended: clock.now() }, limits);
    onPoll(rollout, earlier);
    if (rollout.result) return rollout;
    earlier = rollout;
  }
}
