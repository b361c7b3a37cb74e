/** A new PodDisruptionBudget, or one that allows an eviction. */
import { workloadsIn } from '../../../kubernetes/dependencies/selected-pods.js';
import { matchesLabelSelector } from '../../../kubernetes/selector.js';
import { type Requirement } from '../../../model/cluster-object.js';
import { type LabelSelector } from '../../../model/cluster-object.js';
import { type LabelMap } from '../../../model/cluster-object.js';
import { budgetApiVersion, showsBudgets } from '../../../kubernetes/disruption-budget.js';
import { kubectlIn, shellWord } from '../../../model/shell-words.js';
import { recordAt } from '../../../model/values.js';
import { child, childAt, quietCursor } from '../../../model/cursor.js';
import { podOwnerOf } from '../../../input/read/kubectl/owner.js';
import { selectorOf } from '../../../input/read/kubectl/selector.js';
import type { InputObject } from './objects.js';
import { patchCommand, patchOf, type Refusal, type Step, type Target } from './step.js';
import { relaxingObstacle } from '../../../kubernetes/software/obstacles.js';
import type { BudgetLimit } from '../redundancy.js';

export const BUDGET = 'PodDisruptionBudget';

/** Undefined if the object has no `spec.selector`. */
export function selectorOfObject({ value }: Pick<InputObject, 'value'>): LabelSelector | undefined {
  const cursor = childAt(quietCursor(value), 'spec.selector');
  return cursor && selectorOf(cursor);
}

const labelsAt = ({ value }: InputObject, path: string): LabelMap => recordAt(value, `${path}.labels`) as LabelMap;

/** A pod, or a template of pods, that the workload's selector also matches. */
function strangerOf({ inventory, objects, workload, object, selector }: Target): string | undefined {
  const { namespace } = object;
  const matches = (labels: LabelMap | undefined): boolean => labels !== undefined && matchesLabelSelector(labels, selector);
  const isOwn = ({ name, value }: InputObject): boolean => {
    const owner = podOwnerOf(child(quietCursor(value), 'metadata')!);
    return (owner?.kind === object.kind && owner.name === object.name) || workload.pods!.some((pod) => pod.name === name);
  };
  const stranger =
    workloadsIn(inventory, namespace).find((other) => other !== workload && matches(other.labels)) ??
    objects.inNamespace('CronJob', namespace).find((one) => matches(labelsAt(one, 'spec.jobTemplate.spec.template.metadata'))) ??
    objects.inNamespace('Pod', namespace).find((pod) => matches(labelsAt(pod, 'metadata')) && !isOwn(pod));
  return stranger && `${stranger.kind} ${stranger.name}`;
}

function requirementText({ key, operator, values = [] }: Requirement): string {
  if (operator === 'Exists') return key;
  return operator === 'DoesNotExist' ? `!${key}` : `${key} ${operator.toLowerCase()} (${values.join(',')})`;
}

const selectorText = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string =>
  [...Object.entries(matchLabels).map(([key, value]) => `${key}=${value}`), ...matchExpressions.map(requirementText)].join(',');

/** Workloads of two kinds may have one name, so only a Deployment's budget gets the bare name. */
function unusedName({ inventory, objects, object: { kind, namespace, name } }: Target): string {
  const taken = new Set(objects.inNamespace(BUDGET, namespace).map((budget) => budget.name));
  const others = workloadsIn(inventory, namespace).filter((other) => other.name !== name || (kind !== 'Deployment' && other.kind !== kind));
  for (const other of others) taken.add(other.name);
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? name : `${name}-${kind.toLowerCase()}${number === 2 ? '' : `-${number - 1}`}`;
    if (!taken.has(candidate)) return candidate;
  }
}

export function addBudget(target: Target, { maxUnavailable }: BudgetLimit): Step | Refusal {
  const { inventory, objects, workload, object, selector } = target;
  const { namespace } = object;
  const other = objects.inNamespace(BUDGET, namespace).find((budget) => {
    const own = selectorOfObject(budget);
    return own && [workload, ...workload.pods!].some(({ labels }) => labels && matchesLabelSelector(labels, own));
  });
  if (other) return { reason: `${BUDGET} ${other.name} selects some of its pods, and a pod with two budgets cannot be evicted` };
  const stranger = strangerOf(target);
  if (stranger !== undefined) return { reason: `a budget with its selector would also select ${stranger}` };
  const name = unusedName(target);
  const spec = { maxUnavailable, selector };
  const content = { apiVersion: budgetApiVersion(inventory), kind: BUDGET, metadata: { name, namespace }, spec };
  // Unlike `apply`, `create` fails if someone has made a budget of this name in the meantime.
  const create = `${kubectlIn(namespace)} create poddisruptionbudget ${shellWord(name)}`;
  return {
    summary: [`add a ${BUDGET} (maxUnavailable ${maxUnavailable})`],
    patch: { kind: BUDGET, namespace, name, content, isNew: true },
    commands: [`${create} --max-unavailable=${maxUnavailable} --selector=${shellWord(selectorText(selector))}`],
    caveats: showsBudgets(inventory)
      ? []
      : ['The input lists no budgets. Check that none selects these pods, because a pod with two budgets cannot be evicted.'],
  };
}

export function relaxBudget(target: Target, limit: BudgetLimit): Step | Refusal {
  const { inventory, objects, workload, object } = target;
  const budget = workload.budget!;
  const [own] = objects.copiesOf({ kind: BUDGET, namespace: object.namespace, name: budget.name ?? '' });
  if (!own) return { reason: `the input lacks the object of its ${BUDGET}` };
  const obstacle = relaxingObstacle(inventory, workload);
  if (obstacle !== undefined) return { reason: `it ${obstacle}` };
  const [[field, value]] = Object.entries(limit) as [[string, number]];
  const [oldField, oldValue] =
    budget.minAvailable === undefined ? ['maxUnavailable', budget.maxUnavailable] : ['minAvailable', budget.minAvailable];
  const patch = patchOf(own, { spec: { ...(oldValue !== undefined && { [oldField]: null }), ...limit } });
  return {
    summary: [`relax ${BUDGET} ${own.name} to ${field} ${value}${oldValue === undefined ? '' : ` from ${oldField} ${oldValue}`}`],
    patch,
    commands: [patchCommand(patch)],
    caveats: ['Its owner must confirm that one pod may be missing during a drain.'],
  };
}
