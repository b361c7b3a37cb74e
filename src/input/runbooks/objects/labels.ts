/** The steps that give pods new labels, on which an edit of a selector may rely. */
import type { PodLabelEdit } from '../../../model/cluster-edit.js';
import { type Call, callsOf, isReadOnlyCall } from '../../../model/effects.js';
import type { ActionStep } from '../../../model/plan.js';
import { traitsOf } from '../commands/programs.js';
import { inferredEffects } from '../commands/resolve/rewrite.js';
import { appliesManifest } from './step-requests.js';

export function podLabelsOf(step: ActionStep): PodLabelEdit | undefined {
  const { calls, flow } = inferredEffects(step);
  const [call, other] = calls.filter((one) => one.effect.kind !== 'log' && !isReadOnlyCall(one));
  return other || flow === 'complex' ? undefined : call?.podLabels;
}

const KEEPS_POD_LABELS = /^(?:set|annotate|rollout|delete)\b/;

const mayLabel = ({ program, effect, subcommand = '' }: Call): boolean =>
  traitsOf(program).callsApi === true && effect.kind === 'unknown' && !KEEPS_POD_LABELS.test(subcommand);

/** Whether a step may create or label pods, if its request is not read. */
export const mayLabelPods = (step: ActionStep): boolean => appliesManifest(step) || callsOf(step).some(mayLabel);
