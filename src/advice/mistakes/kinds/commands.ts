/** Mistakes that the text of a command shows. Rule files report them, and they need no simulation. */
import { actionsOf } from '../../../model/plan.js';
import type { MistakeRule, Suspect } from '../suspect.js';

const REPAIRS: Readonly<Record<string, Pick<Suspect, 'fault' | 'repair' | 'option'>>> = {
  'plan/helm-values-dropped': {
    fault: 'drops the other values of the release',
    repair: 'add --reset-then-reuse-values, which needs Helm 3.14',
    option: { add: '--reset-then-reuse-values', after: 'upgrade' },
  },
};

export const faultyCommands: MistakeRule = ({ plan, findings }) =>
  findings.flatMap((finding) => {
    const { rule, message, evidence, steps = [] } = finding;
    const step = Object.hasOwn(REPAIRS, rule) && actionsOf(plan.steps).find(({ id }) => id === steps[0]?.split('#')[0]);
    return step ? { rule, message, finding, step, place: evidence[0].place, isSimulated: false, ...REPAIRS[rule]! } : [];
  });
