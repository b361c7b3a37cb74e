/** Put back: the uncordon precedes the work, or the return of the node. */
import { upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { hasTrait } from '../../../model/actions.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { definedFields } from '../../../model/values.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import { awaitingReboot } from '../../catalogue/recovery.js';
import type { StepEdit } from '../suspect.js';
import { isFirstSetup } from '../unrolled/first-setup.js';
import { isOnOtherNodes, onlyWaits, stretchFrom, type Turn, waitsIn } from '../unrolled/turns.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import type { Describe } from './found.js';
import { WORDINGS } from './wordings.js';

/** The waits that are written after a step stay where they are. */
function splitFromWaits({ gates, wait, deadlines, ...step }: ActionStep): { readonly bare: ActionStep; readonly waits: ActionStep[] } {
  const fields = definedFields({ gates, wait, deadlines, nodes: step.nodes });
  const waits =
    gates.length > 0 || wait ? [insertedStep(step as ActionStep, { id: `wait-after-${step.id}`, action: 'gate', ...fields })] : [];
  return { bare: { ...step, gates: [] }, waits };
}

function tooEarly(uncordon: Turn, visit: Visit): Fault {
  const { step, index } = uncordon;
  const { stretch } = stretchFrom(visit, visit.work, (later) => !onlyWaits(later) && later !== uncordon);
  const last = stretch.at(-1)!.step;
  const { bare, waits } = splitFromWaits(step);
  const awaited = (own: ActionStep): ActionStep => (waitsIn(stretch).length > 0 ? own : awaitingReboot(own));
  const edits: StepEdit[] =
    last === step
      ? [[step.id, () => [...waits, bare]]]
      : [
          [step.id, () => waits],
          [last.id, (own) => [awaited(own), bare]],
        ];
  return {
    ...WORDINGS[index < visit.work.index ? 'uncordoned-early' : 'uncordoned-before-return'],
    step,
    place: placeOf(step, 'action'),
    edits,
    ...(awaited(last) === last && { option: { move: 'after', other: placeOf(last) } }),
  };
}

const loopOf = ({ groups }: Turn): Step | undefined => groups.findLast(({ kind }) => kind === 'each');

const takesPods = ({ step }: Turn): boolean => hasTrait(step.action, 'hostReturns') || upgradesKubelet(step);

/** The uncordon moves behind the last piece of work, and not out of its loop. */
export const describeEarlyUncordon: Describe = (visit, { outcome, other }) => {
  const { work } = visit;
  const { stretch } = stretchFrom(
    visit,
    work,
    (later) => later.step.action === 'drain' || isOnOtherNodes(later, work) || isFirstSetup(visit, later),
  );
  const isLast = takesPods(work) ? stretch.findLast(takesPods) === work : outcome.step.effect !== 'unknown' && !outcome.undecidedAt;
  return isLast && !other!.step.unwritten && loopOf(other!) === loopOf(work) ? tooEarly(other!, visit) : undefined;
};
