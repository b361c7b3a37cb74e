/** Nothing waits for the pods that a drain or a rollout replaces, or for their storage. */
import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { hasTrait } from '../../../model/actions.js';
import { kindHas } from '../../../model/impacts/kinds.js';
import { WRONG_WAIT } from '../../../model/mistake-rules.js';
import { samePlace } from '../../../model/place.js';
import type { Gate } from '../../../model/plan.js';
import { awaitingRollout, startsRollout, withGates } from '../../catalogue/recovery.js';
import { type Suspect, warningOf } from '../suspect.js';
import type { EvidenceRule, Situation } from './situation.js';
import { disrupts, isOnOtherNodes, onlyWaits, stretchFrom, takesOthers, type Turn, type Wait } from '../unrolled/turns.js';
import { unreadWait } from '../unrolled/unread-lines.js';
import { missingWait } from '../faults/waits.js';

const podWaitsIn = (stretch: readonly Turn[]): Wait[] => stretch.flatMap(({ waits }) => waits).filter(({ gate }) => gate === 'pods-ready');

const endsEarly = ({ step }: Wait): boolean => step.kind === 'action' && step.until !== undefined;
const watchedBy = ({ step }: Wait): readonly string[] | undefined =>
  step.kind === 'action' && step.action === 'gate' ? step.pods : undefined;

const lacksPods = ({ impacts }: Situation): boolean => impacts.some(({ kind }) => kindHas(kind, 'needsReadyPods'));

/** The work on each batch of nodes that another batch follows. */
function visitsOf(situation: Situation): (readonly Turn[])[] {
  const visits: (readonly Turn[])[] = [];
  const movesPods = ({ step, nodes }: Turn): boolean =>
    nodes.length > 0 && !step.pool && disrupts(step) && !hasTrait(step.action, 'restartsProcess');
  for (let first = situation.turns.find(movesPods); first;) {
    const { stretch, next } = stretchFrom(situation, first, (later, own) => movesPods(later) && takesOthers(later, own));
    if (next) visits.push(stretch);
    first = next;
  }
  return visits;
}

/** Pods may be unable to start before the last step on their node, which uncordons it. */
const lastOnNodes = (visit: readonly Turn[]): Turn =>
  visit.findLast((turn) => !onlyWaits(turn) && turn.nodes.length > 0 && !isOnOtherNodes(turn, visit[0]!))!;

/** The last batch needs no wait, but its line is repaired with the others. */
function waitingAfter(situation: Situation, visit: readonly Turn[], subject: string, gates: readonly Gate[]): Suspect {
  const last = lastOnNodes(visit);
  const diagnosis = missingWait(situation, visit.slice(visit.indexOf(last)), subject);
  const unread = diagnosis.unread ?? unreadWait(situation, visit);
  const repair = `wait for ${subject} before the next node`;
  return { ...diagnosis, unread, reach: 'some', step: last.step, repair, edits: [[last.step.id, (own) => [withGates(own, gates)]]] };
}

export const evictedPodWaits: EvidenceRule = (situation) => {
  if (!lacksPods(situation)) return [];
  return visitsOf(situation).flatMap((visit): Suspect[] => {
    const waits = podWaitsIn(visit);
    if (waits.some((wait) => !endsEarly(wait) && !watchedBy(wait))) return [];
    const suspect = { ...waitingAfter(situation, visit, 'the evicted pods', ['pods-ready']), needsLikelyHarm: true };
    const partial = waits.at(-1);
    if (!partial) return [suspect];
    const message = endsEarly(partial)
      ? 'this wait passes while some pods are not Ready'
      : 'this wait watches only some of the evicted pods';
    return [{ ...suspect, rule: WRONG_WAIT, place: partial.place, message, fault: 'does not wait for all evicted pods' }];
  });
};

export const storageWaits: EvidenceRule = (situation) => {
  const causes = situation.impacts.flatMap(({ kind, cause }) => (kind === 'data-unavailable' ? cause : []));
  const affected =
    causes.length === 0
      ? []
      : installationsOf(situation.inventory).filter((one) => causes.some(({ place }) => samePlace(place, one.place)));
  if (affected.length === 0) return [];
  const gates = affected.map(({ recovery }) => ({ command: recovery.command }));
  const subject = `the recovery of ${[...new Set(affected.map(({ addon }) => addon))].join(' and ')}`;
  return visitsOf(situation).map((visit) => waitingAfter(situation, visit, subject, gates));
};

export const rolloutWaits: EvidenceRule = (situation) => {
  const { turns, impacts } = situation;
  const nameOf = (workload = ''): string | undefined => workload.split('/').at(-1);
  const affected = new Set(impacts.map(({ kind, target }) => (kind === 'dns-resolution' ? 'coredns' : nameOf(target))));
  return turns.flatMap((turn): Suspect[] => {
    const { step } = turn;
    if (!startsRollout(step) || !affected.has(nameOf(step.workload))) return [];
    const { stretch, next } = stretchFrom(
      situation,
      turn,
      (later) => disrupts(later.step) || hasTrait(later.step.action, 'targetsWorkload'),
    );
    const waits = podWaitsIn(stretch);
    const isOwn = (wait: Wait): boolean => watchedBy(wait)?.some((one) => nameOf(one) === nameOf(step.workload)) ?? true;
    if (!next || waits.some((wait) => isOwn(wait) && !endsEarly(wait))) return [];
    const common = {
      step,
      repair: 'wait for the new pods with kubectl rollout status',
      edits: [[step.id, awaitingRollout] as const],
      ...warningOf('typical', 'the next step begins while the application has too few pods'),
    };
    const [wrong] = waits;
    if (!wrong) return [{ ...common, ...missingWait(situation, stretch, 'the new pods') }];
    const message = isOwn(wrong) ? 'this wait passes at once, because the old pods satisfy it' : 'this wait watches another workload';
    return [{ ...common, rule: WRONG_WAIT, place: wrong.place, message, fault: 'does not wait for the new pods' }];
  });
};
