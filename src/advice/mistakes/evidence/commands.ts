/** Mistakes that the text of a command shows. Rule files report them, and they need no simulation. */
import { uniqueBy } from '../../../model/collections.js';
import type { Finding } from '../../../model/finding.js';
import { CERTIFICATES_NOT_LOADED } from '../../../model/mistake-rules.js';
import { type Place, placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { NOT_LOADED } from '../faults/credentials.js';
import { type Suspect } from '../suspect.js';
import type { EvidenceRule } from './situation.js';

const REPAIRS: Readonly<Record<string, Pick<Suspect, 'fault' | 'repair' | 'option'>>> = {
  'plan/helm-values-dropped': {
    fault: 'drops the other values of the release',
    repair: 'add --reset-then-reuse-values, which needs Helm 3.14',
    option: { add: '--reset-then-reuse-values', after: 'upgrade' },
  },
  [CERTIFICATES_NOT_LOADED]: NOT_LOADED,
};

/** A restart of the kubelet is what the author meant to load the certificates with. */
function placeOfFault({ rule, evidence }: Finding, later: readonly ActionStep[]): Place {
  const restart =
    rule === CERTIFICATES_NOT_LOADED && later.find(({ action, component }) => action === 'restart' && component === 'kubelet');
  return restart ? placeOf(restart, 'action') : evidence[0].place;
}

/** One restart loads all renewed certificates. */
export const faultyCommands: EvidenceRule = ({ plan, findings }) =>
  uniqueBy(findings, (finding) => (finding.rule === CERTIFICATES_NOT_LOADED ? finding.rule : finding)).flatMap((finding): Suspect[] => {
    const { rule, message, steps = [] } = finding;
    if (!Object.hasOwn(REPAIRS, rule)) return [];
    const actions = actionsOf(plan.steps);
    const index = actions.findIndex(({ id }) => id === steps[0]?.split('#')[0]);
    if (index < 0) return [];
    const place = placeOfFault(finding, actions.slice(index));
    return [{ rule, message, finding, step: actions[index]!, place, reach: 'any', isSimulated: false, ...REPAIRS[rule]! }];
  });
