/** The gaps of fields that the schema accepts, but that an action does not apply. */
import { type ActionStep, REVIEW_AND_ACCEPT } from '../../../../model/plan.js';
import { hasTrait } from '../../../../model/actions.js';
import { declaresStop } from '../../../../model/effects.js';
import { memoize } from '../../../../model/memoize.js';
import { token } from '../../../../model/place.js';
import { gapAt, type Account } from './gap.js';
import { isRecord } from '../../../../model/values.js';
import { textsOf } from '../labels.js';
import type { SimulationGap } from '../../../../model/timeline.js';

function isAppliedFlag({ action }: ActionStep, flag: string, value: unknown): boolean {
  if (action === 'drain') return flag !== 'selector' && (flag !== 'dryRun' || value === 'none');
  return action === 'etcd-member' ? flag === 'learner' : hasTrait(action, 'evictsPods') && flag === 'disableEviction';
}

/** For each field that only some steps apply, a test for those steps. */
const APPLIES = {
  downtime: (step) => hasTrait(step.action, 'hostReturns') || step.action === 'upgrade' || declaresStop(step),
  replacement: ({ action }) => action === 'replace' || hasTrait(action, 'evictsPods'),
  onFailure: ({ action, onFailure }) => action !== 'gate' || onFailure === 'stop',
  osImage: ({ action }) => action === 'add',
  replicas: ({ workload }) => workload !== undefined,
} satisfies Partial<Record<keyof ActionStep, (step: ActionStep) => boolean>>;

/** The written fields of a step that its action ignores. The reader of a command reports the options of that command. */
export const fieldGaps = memoize((step: ActionStep): readonly SimulationGap[] => {
  if (step.unwritten || step.at.fields?.['action'] === 'command') return [];
  const fields = Object.entries(APPLIES).flatMap(([field, applies]) => (field in step && !applies(step) ? field : []));
  const flags = Object.entries(step.flags ?? {}).flatMap(([flag, value]) =>
    isAppliedFlag(step, flag, value) ? [] : `flags/${token(flag)}`,
  );
  return [...fields, ...flags].map((field) =>
    gapAt(
      step,
      field,
      'ignored-field',
      `is simulated without ${field.replace('/', '.')}`,
      'remove the field, or write the step as a command',
    ),
  );
});

/** The paths of an inventory that describe the state at the start of the plan. Only other actions change that state. */
const INITIAL_STATE: readonly RegExp[] = [
  /^workloads(?!.*\/budget(?:\/|$))/,
  /^nodes(?:$|\/[^/]+\/(?:name|count|roles|ready|unschedulable|taints|labels|zone|allocatable|requested)\b)/,
  /^(?:services|dns\/(?:pods|replicas)|etcd\/(?:members|topology)|kubernetesVersion)\b/,
];

export const settingGaps: Account = (_world, step) =>
  Object.entries(step.unwritten ? {} : (step.set ?? {})).flatMap(([path, value]) => {
    const paths = isRecord(value) ? Object.keys(value).map((key) => `${path}/${key}`) : [path];
    if (!paths.some((one) => INITIAL_STATE.some((pattern) => pattern.test(one.replace(/^\/?(?:spec\/)?/, ''))))) return [];
    const remediation = `use an action such as scale, cordon, taint, label or upgrade, or ${REVIEW_AND_ACCEPT}`;
    return gapAt(
      step,
      `set/${token(path)}`,
      'initial-state',
      `sets ${path}, which rules check but the simulation does not apply`,
      remediation,
    );
  });

export const taintGaps: Account = (_world, step) => {
  const invalid = textsOf(step).find((text) => !/:|-$/.test(text));
  if (invalid === undefined) return [];
  return [gapAt(step, 'taint', 'taint-effect', `cannot work: the taint ${invalid} has no effect`, `write ${invalid}:NoSchedule`)];
};
