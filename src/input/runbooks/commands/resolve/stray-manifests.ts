/** Reports the copies that stay among the static Pod manifests. */
import { callsOf } from '../../../../model/effects.js';
import { type ActionStep, actionsOf, type Plan } from '../../../../model/plan.js';
import { matchesGlob } from '../../../../source/glob.js';
import { strayManifest } from '../stray-manifests.js';
import { rewriteActions, withCaveat } from './rewrite.js';

const deletes = (step: ActionStep | undefined, path: string): boolean =>
  step !== undefined && callsOf(step).some(({ footprint }) => footprint?.deletes?.some((pattern) => matchesGlob(path, pattern)));

/** A temporary file that the next command removes or renames does no harm. */
export function withStrayManifests(plan: Plan): Plan {
  const steps = actionsOf(plan.steps);
  return rewriteActions(plan, (step) => {
    const copies = callsOf(step).flatMap(({ strayManifests = [] }) => strayManifests);
    const kept = copies.find((path) => !deletes(step, path) && !deletes(steps[steps.indexOf(step) + 1], path));
    return kept === undefined ? undefined : [withCaveat(step, strayManifest(kept))];
  });
}
