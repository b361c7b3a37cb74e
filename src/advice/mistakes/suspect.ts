/** A line that may be a mistake, with its repair. */
import type { Finding } from '../../model/finding.js';
import type { Consequence, OptionEdit, Repair } from '../../model/mistake.js';
import type { Loop } from '../../model/outline.js';
import { type Place, placeKey, placeOf, samePlace } from '../../model/place.js';
import type { ActionStep, Pair, Plan, Step } from '../../model/plan.js';
import { rewriteSteps } from '../catalogue/mitigation.js';
import type { Turn } from './unrolled/turns.js';

/** Replaces the step with an id. */
export type StepEdit = readonly [id: string, replace: (step: ActionStep) => readonly Step[]];

export interface PlanEdit {
  readonly edits?: readonly StepEdit[];
  /** A change of the order or of the groups. */
  readonly restructure?: (steps: readonly Step[]) => readonly Step[];
}

/**
 * The clusters on which a line is a mistake. `any`: it defeats the purpose of the procedure. `typical`: only a simulation that reaches it can
 * clear it. `some`: it counts only if a simulation shows a harm.
 */
export const REACHES = ['any', 'typical', 'some'] as const;
export type Reach = (typeof REACHES)[number];

export interface Stakes {
  readonly reach: Reach;
  /** What it causes, if no simulation says so. */
  readonly consequence?: Consequence;
}

export const errorOf = (reach: Reach, text: string): Stakes => ({ reach, consequence: { text, severity: 'error' } });
export const warningOf = (reach: Reach, text: string): Stakes => ({ reach, consequence: { text, severity: 'warning' } });

export interface Suspect extends PlanEdit, Stakes {
  readonly rule: string;
  readonly place: Place;
  /** The step that the finding is about. */
  readonly step: Step;
  /** The work for which the property is needed. */
  readonly work?: ActionStep;
  readonly message: string;
  /** As in `Mistake`. */
  readonly fault: string;
  readonly repair: string;
  /** As in `Mistake`. By default, it follows from the gates that the repair adds. */
  readonly answer?: string;
  /** What else settles it, as a sentence. */
  readonly alternative?: string;
  /** The finding of a rule file that reports it. Such a suspect needs no confirmation. */
  readonly finding?: Finding;
  /** A line in which the missing step may hide. */
  readonly unread?: Place | undefined;
  /** A careful plan may look the same, so a harm that is only possible does not confirm it. */
  readonly needsLikelyHarm?: boolean;
  /** False if the text alone shows it, and its repair changes no step. */
  readonly isSimulated?: false;
  /** The edit of a command that repairs a runbook, where the steps do not show it. */
  readonly option?: OptionEdit;
  readonly waitFault?: Repair['waitFault'];
}

export const keyOf = ({ rule, place }: Pick<Suspect, 'rule' | 'place'>): string =>
  `${rule} ${placeKey(place).replace(/(#\d+-\d+)\/.*/, '$1')}`;

/** An edit whose step is missing changes nothing, so any subset of repairs can be applied. Of one repair's edits of a step, the first counts. */
export function withRepairs(plan: Plan, repairs: readonly PlanEdit[]): Plan {
  let { steps } = plan;
  for (const { edits = [], restructure } of repairs) {
    const byId = new Map(edits.toReversed());
    if (restructure) steps = restructure(steps);
    if (byId.size > 0) steps = rewriteSteps(steps, (step) => byId.get(step.id)?.(step) ?? [step]);
  }
  return steps === plan.steps ? plan : { ...plan, steps };
}

export const compareReach = (a: Stakes, b: Stakes): number => REACHES.indexOf(a.reach) - REACHES.indexOf(b.reach);

/** A line in a loop is suspected once for each iteration. */
export function oneForEachLine(suspects: readonly Suspect[]): Suspect[] {
  return [...Map.groupBy(suspects, keyOf).values()].map((same) => {
    const restructures = [...new Set(same.flatMap(({ restructure }) => restructure ?? []))];
    return {
      ...same.toSorted(compareReach)[0]!,
      unread: same.every(({ unread }) => unread) ? same[0]!.unread : undefined,
      edits: same.flatMap(({ edits = [] }) => edits),
      restructure: (steps) => restructures.reduce((changed, restructure) => restructure(changed), steps),
    };
  });
}

/** The outermost loop or play of a runbook in which a step acts on a node. */
export function loopAround({ outline }: Plan, { step, nodes }: Pick<Turn, 'step' | 'nodes'>): Loop | undefined {
  const [node = ''] = nodes;
  const loops = outline?.loops.filter((loop) => loop.steps.some((place) => samePlace(place, step.at)) && loop.nodes.includes(node));
  return loops?.findLast(({ maintained }) => maintained.includes(node)) ?? loops?.at(-1);
}

/** The list, selector or `hosts` that gives a turn its nodes. */
export function placeOfHosts({ plan }: Pair, turn: Turn): Place {
  const each = turn.step.nodes ? undefined : turn.groups.findLast(({ kind }) => kind === 'each');
  return loopAround(plan, turn)?.place ?? placeOf(each ?? turn.step, 'nodes');
}
