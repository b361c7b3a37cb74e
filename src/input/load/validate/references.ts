import type { Finding } from '../../../model/finding.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Step } from '../../../model/plan.js';
import { identified, type Wording } from '../../../model/wording.js';
import { problem } from '../../read/explain/problem.js';

export const missingTargetError = (step: Step, what: string, label: string, field = 'action'): Finding =>
  problem('input/reference', placeOf(step, field), identified(`${step.id} does not specify ${what}`, 'incomplete-step', step.id), label);

export const removedTargetError = (step: Step, place: Place, message: Wording, label: string): Finding =>
  problem('input/reference', place, message, label, 'error', [{ place: placeOf(step, 'action'), label: 'removed here' }]);
