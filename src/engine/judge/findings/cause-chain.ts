import type { Evidence } from '../../../model/finding.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Cause, Impact, Timeline } from '../../../model/timeline.js';
import type { World } from '../relation.js';

/** The distinct locations of the causes in chronological order, with the triggering step first. */
export function chainOf(
  impacts: readonly Impact[],
  { plan }: World,
  stepAt: (place: Place) => string | undefined,
): readonly [Evidence, ...Evidence[]] {
  const causes = impacts.flatMap(({ cause }) => cause);
  const places = new Map<string, Cause>();
  for (const cause of causes.toSorted((a, b) => a.at - b.at)) {
    const key = addressOf(cause.place);
    if (!places.has(key)) places.set(key, cause);
  }
  const evidence = [...places.values()].map(({ place, label, event }): Evidence => ({ place, label: label ?? event }));
  const trigger = evidence.find(({ place }) => stepAt(place) !== undefined) ?? evidence[0];
  if (!trigger) return [{ place: placeOf(plan), label: '' }];
  return [trigger, ...evidence.filter((one) => one !== trigger)];
}

export const addressOf = ({ file, pointer }: Place): string => `${file}\0${pointer}`;

/** Finds the id of the step that contains a location. For a step with several batches, that is the id of the first. */
export function stepsBy({ steps }: Timeline): (place: Place) => string | undefined {
  const ids = new Map<string, string>();
  for (const { id, step } of steps.toReversed()) ids.set(addressOf(step.at), id);
  return ({ file, pointer }) => {
    for (let end = pointer.length; end > 0; end = pointer.lastIndexOf('/', end - 1)) {
      const id = ids.get(addressOf({ file, pointer: pointer.slice(0, end) }));
      if (id !== undefined) return id;
    }
    return undefined;
  };
}
