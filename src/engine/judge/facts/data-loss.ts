import type { Harm } from '../../../model/decision.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { plainHarm } from '../../decision/harms.js';

/** A harm that ranks as data loss, and that only a toleration of the target's data loss accepts. `what` is a noun phrase. */
export function dataLossHarm(target: string, what: string, { from }: TimelineStep, isCertain: boolean): Harm {
  const message = `${target} ${isCertain ? 'loses' : 'may lose'} ${what}`;
  return { ...plainHarm('data loss', 'irreversible-loss', target, message, from), isPossible: !isCertain, needs: { dataLoss: true } };
}
