/** Checked before the next, for the members of the control plane or of a store. One is seen healthy before the next one stops. */
import { type CheckPart, CONTROL_PLANE, type Procedure, type StepPart, stepsIn } from '../../../model/procedure.js';
import { keyOfNodes, type Nodes, withNode } from '../nodes.js';
import type { Outcome } from '../outcomes.js';
import { type Event, followPaths, type Scope } from '../paths.js';

/** The latest restart in one set, until a check has passed. */
interface Restart {
  readonly step?: StepPart;
  readonly job?: Scope['job'];
  readonly hasPaused?: true;
  /** A check that was meant for it. */
  readonly attempt?: CheckPart;
}

const shareMember = (a: readonly string[], b: readonly string[]): boolean => a.some((member) => b.includes(member));

const ABOUT_CONTROL_PLANE: readonly CheckPart['observes'][] = ['member', 'any-member', 'nothing'];

/** Any check counts for a store, because its members are pods. */
function afterCheck(restart: Restart, check: CheckPart, hasFailed: boolean): Restart {
  const { set, members, returnsEarly } = restart.step!.member!;
  if (set !== CONTROL_PLANE) return {};
  if (!ABOUT_CONTROL_PLANE.includes(check.observes)) return restart;
  const isOwn = !check.nodes || shareMember(check.nodes, members);
  const isFresh = !returnsEarly || restart.hasPaused;
  if (check.observes === 'member' && isOwn && isFresh && !hasFailed) return {};
  // Beside other checks, one of the shared address says the least.
  const isTelling = !restart.attempt || (restart.attempt.observes === 'any-member' && check.observes !== 'any-member');
  return isTelling ? { ...restart, attempt: check } : restart;
}

export function uncheckedMembers({ parts }: Procedure): Outcome[] {
  const outcomes: Outcome[] = [];

  function afterStep(restart: Restart, step: StepPart, { job }: Scope): Restart {
    const { members, change } = step.member!;
    const { step: earlier, attempt } = restart;
    const isOther = earlier !== undefined && !shareMember(earlier.member!.members, members);
    // A member that is started beside others has no quorum until they run too.
    if (isOther && change !== 'start' && (!job || job !== restart.job))
      outcomes.push({ property: 'checked-before-next', fault: 'member-unchecked', place: (attempt ?? earlier).at, step: earlier, attempt });
    if (change !== 'stop') return { step, job };
    return isOther ? {} : restart;
  }

  function after(sets: Nodes<Restart>, event: Event): Nodes<Restart> {
    const changed = (change: (restart: Restart) => Restart): Nodes<Restart> =>
      [...sets].reduce((all, [set, restart]) => withNode(all, set, change(restart)), sets);
    if (event.kind === 'pause') return changed((restart) => ({ ...restart, hasPaused: true }));
    if (event.kind === 'check') return changed((restart) => afterCheck(restart, event.part, event.hasFailed));
    if (event.kind !== 'step' || !event.part.member) return sets;
    const { set } = event.part.member;
    return withNode(sets, set, afterStep(sets.get(set) ?? {}, event.part, event.scope));
  }

  if (stepsIn(parts).some(({ member }) => member)) followPaths<Nodes<Restart>>(parts, { initial: new Map(), keyOf: keyOfNodes, after });
  return outcomes;
}
