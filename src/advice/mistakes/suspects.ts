/** Finds the suspects of a plan: by the checker, and by what its simulation shows. */
import { everyStep, type Pair } from '../../model/plan.js';
import { NO_WAIT, WRONG_WAIT } from '../../model/mistake-rules.js';
import { samePlace } from '../../model/place.js';
import { isBlamed, withFinding } from './evidence/blame.js';
import { faultyCommands } from './evidence/commands.js';
import { shortDeadlines, shortDrainTimeouts, unretriedCalls } from './evidence/early-ends.js';
import { evictedPodWaits, rolloutWaits, storageWaits } from './evidence/pod-waits.js';
import { refusedDrains, unretriedEvictions } from './evidence/refused-drains.js';
import type { EvidenceRule, Situation } from './evidence/situation.js';
import { unreadStarts } from './evidence/unread-starts.js';
import { unreadWaits } from './evidence/unread-waits.js';
import { PLAN_RULES } from './plan-path.js';
import { type UnrolledPlan, unroll } from './unrolled/turns.js';
import { unreadWait } from './unrolled/unread-lines.js';
import { keyOf, oneForEachLine, type Suspect, withRepairs } from './suspect.js';

/** What ends a plan early comes first, because its repair lets the other steps run. */
const RULES: readonly EvidenceRule[] = [
  refusedDrains,
  unretriedEvictions,
  shortDrainTimeouts,
  shortDeadlines,
  unretriedCalls,
  ...PLAN_RULES,
  rolloutWaits,
  storageWaits,
  evictedPodWaits,
  faultyCommands,
  unreadStarts,
  unreadWaits,
];

/** Whether a suspect is a mistake even if no simulation confirms it. */
export function standsAlone({ reach, work, step, finding }: Suspect, { inventory, isReached }: Situation): boolean {
  return finding !== undefined || reach === 'any' || (reach === 'typical' && (inventory.assumed !== undefined || !isReached(work ?? step)));
}

/** The missing waits for which an unread wait may make up, with no other line repaired. */
export function unreadWaitsOf(written: Situation): Suspect[] {
  const places = written.turns.flatMap((turn) => unreadWait(written, [turn]) ?? []);
  if (places.length === 0) return [];
  const isAtWait = ({ unread }: Suspect): boolean => places.some((place) => unread !== undefined && samePlace(place, unread));
  return [storageWaits, evictedPodWaits].flatMap((rule) => oneForEachLine(rule(written))).filter(isAtWait);
}

const isAboutWait = ({ rule }: Suspect): boolean => rule === NO_WAIT || rule === WRONG_WAIT;

/** Gives each rule the plan with the repairs of those before it. `select` leaves out the suspects that do not count. The waits are reported last. */
function inSequence<P extends UnrolledPlan>(
  initial: P,
  rules: readonly ((procedure: P) => readonly Suspect[])[],
  select: (suspects: readonly Suspect[]) => Suspect[],
): Suspect[] {
  const written = new Set(everyStep(initial.plan.steps).map(({ id }) => id));
  const suspects: Suspect[] = [];
  let procedure = initial;
  for (const rule of rules) {
    const known = new Set(suspects.map(keyOf));
    const own = select(rule(procedure).filter((suspect) => written.has(suspect.step.id) && !known.has(keyOf(suspect))));
    if (own.length === 0) continue;
    suspects.push(...own);
    procedure = { ...procedure, ...unroll({ ...procedure, plan: withRepairs(procedure.plan, own) }) };
  }
  return suspects.toSorted((a, b) => Number(isAboutWait(a)) - Number(isAboutWait(b)));
}

export function suspectsOf(situation: Situation): Suspect[] {
  const isOpen = (suspect: Suspect): boolean =>
    standsAlone(suspect, situation) || (!situation.inventory.assumed && isBlamed(suspect, situation));
  return inSequence(situation, RULES, (found) => oneForEachLine(found.map((suspect) => withFinding(suspect, situation))).filter(isOpen));
}

/** The mistakes that a plan has on a typical cluster. Nothing is simulated. */
export const suspectsInText = (pair: Pair): Suspect[] =>
  inSequence(unroll(pair), PLAN_RULES, (found) => oneForEachLine(found).filter(({ reach }) => reach !== 'some'));
