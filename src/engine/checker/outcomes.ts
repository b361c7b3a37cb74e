/** Collects what each path shows about a property at one step. */
import { append } from '../../model/collections.js';
import type { Place } from '../../model/place.js';
import {
  type CheckPart,
  everyPart,
  type NodeRef,
  type OrderFault,
  type Part,
  type Property,
  type StepPart,
} from '../../model/procedure.js';
import { combinationsOf, coverTogether, type Values } from './values.js';

/** The ways to break a property that the course of one node shows. */
export type NodeFault =
  | 'no-drain'
  | 'only-cordoned'
  | 'cordon-taken-for-drain'
  | 'drain-ignored'
  | 'drained-late'
  | 'uncordoned-early'
  | 'uncordoned-before-return'
  | 'concurrent'
  | 'all-drained'
  | 'skipped-while-cordoned'
  | 'no-check'
  | 'check-passes-at-once'
  | 'check-ignored'
  | 'check-never-ends'
  | 'never-uncordoned'
  | 'left-cordoned'
  | 'never-loaded';

/** The further ones need a procedure whose steps a cluster has resolved. */
export type Fault =
  NodeFault | OrderFault | 'never-released' | 'released-late' | 'member-unchecked' | 'reopened-unchecked' | 'other-uncordoned';

/** A property that is broken at a line, unless `undecidedAt` says that the text does not decide this. */
export interface Outcome {
  readonly property: Property;
  readonly fault: Fault;
  readonly place: Place;
  /** The work, or the drain, for which the property is needed. */
  readonly step: StepPart;
  /** The step or the check that is meant to give the property, and does not. */
  readonly attempt?: StepPart | CheckPart | undefined;
  /** The node for which a step lacks what it needs. */
  readonly node?: NodeRef | undefined;
  /** A line that may make up for the fault, or that only a cluster can judge. */
  readonly undecidedAt?: Place | undefined;
  /** It is a mistake only if the host is a node, which the text does not show. */
  readonly dependsOnRole?: boolean;
}

/** What an observer knows of an outcome when it finds it. */
export type Lapse = Omit<Outcome, 'property' | 'step'>;

export const undecidedAt = (place: Place, outcome: Outcome): Outcome => ({ ...outcome, undecidedAt: outcome.undecidedAt ?? place });

export interface Outcomes {
  /** The property holds for this step on the current path. */
  readonly hold: (step: StepPart, values: Values) => void;
  readonly add: (outcome: Omit<Outcome, 'property'>, values: Values) => void;
  readonly holdsSomewhere: (step: StepPart) => boolean;
  /** Without the paths on which the operator has turned a protection off. */
  readonly all: () => Outcome[];
}

export function collectOutcomes(property: Property, parts: readonly Part[]): Outcomes {
  const choices = new Set(everyPart(parts).flatMap((part) => (part.kind === 'branch' && part.isChoice ? part.on : [])));
  const holding = new Map<StepPart, Values[]>();
  const others: { readonly outcome: Outcome; readonly values: Values }[] = [];

  const optionsIn = (values: Values): Values => new Map([...values].filter(([name]) => choices.has(name)));

  /** Whether some options protect the step, and never lead to this outcome. `same` has all the paths of one outcome. */
  function isChosen(same: typeof others): boolean {
    const needed = combinationsOf(same.map(({ values }) => optionsIn(values)));
    return (holding.get(same[0]!.outcome.step) ?? []).some((values) => !coverTogether(needed, values));
  }

  function all(): Outcome[] {
    const byStep = [...Map.groupBy(others, ({ outcome }) => outcome.step).values()];
    const groups = byStep.flatMap((own) => [
      ...Map.groupBy(own, ({ outcome }) => (outcome.undecidedAt ? undefined : outcome.fault)).values(),
    ]);
    const chosen = new Set(groups.filter(isChosen).flat());
    return others.filter((one) => !chosen.has(one)).map(({ outcome }) => outcome);
  }

  return {
    hold: (step, values) => append(holding, step, values),
    add: (outcome, values) => void others.push({ outcome: { ...outcome, property }, values }),
    holdsSomewhere: (step) => holding.has(step),
    all,
  };
}
