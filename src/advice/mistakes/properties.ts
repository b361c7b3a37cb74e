/** The result of each property of a plan. See docs/reference/mistakes.md. */
import type { Proof } from '../../engine/checker/check.js';
import type { Finding } from '../../model/finding.js';
import { propertyOf } from '../../model/mistake-rules.js';
import type { Place } from '../../model/place.js';
import { PROPERTIES, type Procedure, type Property, type PropertyResult, type StepPart, stepsIn } from '../../model/procedure.js';

/** For each property that is not proved, the first line that is the reason. */
export type Unproved = Readonly<Partial<Record<Property, Place>>>;

/** `isCompared`: the table of stages has seen the step. */
export function unprovedIn(procedure: Procedure, { outcomes, unread }: Proof, isCompared: (step: StepPart) => boolean): Unproved {
  const steps = stepsIn(procedure.parts);
  function leavesOpen(step: StepPart, property: Property): boolean {
    if (step.effect === 'unread') return true;
    if (step.effect === 'unknown') return property === 'in-order';
    return step.alsoNeeds === property && !isCompared(step);
  }
  const reasonFor = (property: Property): Place | undefined =>
    outcomes.find((one) => one.property === property)?.place ?? unread ?? steps.find((step) => leavesOpen(step, property))?.at;
  return Object.fromEntries(PROPERTIES.flatMap((property) => [reasonFor(property) ?? []].flat().map((place) => [property, place])));
}

/** `findings` are those of one plan on one cluster. A mistake breaks its property even if it is accepted. */
export function propertyResults(unproved: Unproved, findings: readonly Finding[]): PropertyResult[] {
  return PROPERTIES.map((property) => {
    const mistakes = findings.flatMap(({ rule, mistake }) =>
      mistake && !mistake.isQuestion && propertyOf(rule) === property ? mistake : [],
    );
    const certain = mistakes.find(({ question }) => question === undefined);
    if (certain) return { property, result: 'broken', place: certain.place };
    const place = unproved[property] ?? mistakes[0]?.place;
    return place ? { property, result: 'undecided', place } : { property, result: 'holds' };
  });
}
