/** What a simulation adds to a procedure. */
import type { EarlyEnd } from '../../../model/deadline.js';
import { append } from '../../../model/collections.js';
import type { Finding } from '../../../model/finding.js';
import { lazy } from '../../../model/memoize.js';
import { placeKey } from '../../../model/place.js';
import { actionsOf, type Pair, type Step } from '../../../model/plan.js';
import type { Impact, Timeline } from '../../../model/timeline.js';
import type { UnrolledPlan } from '../unrolled/turns.js';
import type { Suspect } from '../suspect.js';

/** The results of the plan as it is written. */
export interface Evidence {
  /** The warnings and errors, and their impacts, without the standing risks. */
  readonly findings: readonly Finding[];
  readonly impacts: readonly Impact[];
  readonly earlyEnds: readonly EarlyEnd[];
  /** Those of the findings that name a step's line, or have it among their causes. */
  readonly findingsAt: (step: Step) => readonly Finding[];
  /** False for a step behind one that blocks or ends the plan. */
  readonly isReached: (step: Step) => boolean;
}

export type Situation = UnrolledPlan & Evidence;

/** Finds mistakes that only a simulation shows. */
export type EvidenceRule = (situation: Situation) => readonly Suspect[];

/** A finding with those of its impacts that are no standing risks. */
export interface Unexplained {
  readonly finding: Finding;
  readonly impacts: readonly Impact[];
}

/** A line in a loop is several steps, and a finding may name only some of them. */
function findingsByLine({ plan }: Pair, all: readonly Unexplained[]): Evidence['findingsAt'] {
  const lineOf = new Map(actionsOf(plan.steps).map(({ id, at }) => [id, placeKey(at)]));
  const byLine = new Map<string, Finding[]>();
  for (const { finding, impacts } of all) {
    const fields = impacts.flatMap(({ cause }) => cause.map(({ place }) => placeKey(place)));
    const caused = [...new Set(fields)].flatMap((field) => [field, field.slice(0, field.lastIndexOf('/'))]);
    const named = (finding.steps ?? []).flatMap((id) => lineOf.get(id.replace(/(?:#\d+)+$/, '')) ?? []);
    for (const line of new Set([...named, ...caused])) append(byLine, line, finding);
  }
  return ({ at }) => byLine.get(placeKey(at)) ?? [];
}

export function evidenceOf(pair: Pair, unexplained: readonly Unexplained[], { earlyEnds = [], steps }: Timeline): Evidence {
  const reached = lazy(() => new Set(steps.map(({ step }) => step.id)));
  return {
    earlyEnds,
    findings: unexplained.map(({ finding }) => finding),
    impacts: unexplained.flatMap(({ impacts }) => impacts),
    findingsAt: findingsByLine(pair, unexplained),
    isReached: (step) => actionsOf([step]).some(({ id }) => reached().has(id)),
  };
}
