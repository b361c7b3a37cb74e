import { registered } from '../../../model/registry.js';
import { fieldOf, isRecord } from '../../../model/values.js';
import { identified } from '../../../model/wording.js';
import type { ListedBudget } from '../fragment.js';
import { evidence } from '../../../model/remarks.js';
import {
  child,
  children,
  childrenAt,
  type Cursor,
  integer,
  originOf,
  placeAt,
  reportInvalidValue,
  text,
  word,
} from '../../../model/cursor.js';
import type { Draft } from './draft.js';
import { NAME_FIELDS, type NamedObject, withName } from './objects.js';
import { ownerOf } from './owner.js';
import { selectorOf } from './selector.js';
import { known } from '../draft.js';
import type { Kind } from './kind.js';
import { whole } from '../../../kubernetes/kept-fields.js';

const FIELDS = {
  ...NAME_FIELDS,
  selector: 'spec/selector',
  minAvailable: 'spec/minAvailable',
  maxUnavailable: 'spec/maxUnavailable',
  unhealthyPodEvictionPolicy: 'spec/unhealthyPodEvictionPolicy',
} as const;

/**
 * A PodDisruptionBudget. One that the API server would refuse is reported and left out, since it cannot be in force. An absent selector
 * selects nothing, an empty one everything in its namespace, but in policy/v1beta1 nothing
 * (https://kubernetes.io/docs/reference/using-api/deprecation-guide/#poddisruptionbudget-v125).
 */
function readBudget({ cursor, apiVersion, name, metadata }: NamedObject, draft: Draft): void {
  const spec = child(cursor, 'spec');
  if (!spec || !isRecord(spec.value.selector)) selectsNothing(cursor, name);
  if (spec && spec.value.minAvailable != null && spec.value.maxUnavailable != null) return both(spec, name);
  const minAvailable = amount(spec, 'minAvailable');
  const maxUnavailable = amount(spec, 'maxUnavailable');
  const hasInvalidLimit =
    (spec?.value.minAvailable ?? spec?.value.maxUnavailable) != null && (minAvailable ?? maxUnavailable) === undefined;
  if (hasInvalidLimit) return;
  const selector = spec && isRecord(spec.value.selector) ? selectorOf(child(spec, 'selector')!) : undefined;
  for (const one of childrenAt(spec, 'selector.matchExpressions')) word(one, 'operator', ['In', 'NotIn', 'Exists', 'DoesNotExist']);
  const ineffective = selector && apiVersion === 'policy/v1beta1' && !selector.matchLabels && !selector.matchExpressions;
  const budget = known<ListedBudget>({
    name,
    namespace: text(metadata, 'namespace') ?? 'default',
    selector: ineffective ? undefined : selector,
    minAvailable,
    maxUnavailable,
    declared: (metadata.value.uid == null && cursor.value.status == null) || undefined,
    unhealthyPodEvictionPolicy: word(spec, 'unhealthyPodEvictionPolicy', ['IfHealthyBudget', 'AlwaysAllow']),
    syncFailed: hasFailed(cursor) || undefined,
    exhausted: exhaustedStatusOf(child(cursor, 'status')),
    perNode: isPerNode(name, metadata) || undefined,
    at: originOf(cursor, FIELDS),
  });
  draft.budgets.push(budget);
}

/** A generated manifest has a status of zeros, which no controller has written. */
function exhaustedStatusOf(status: Cursor | undefined): ListedBudget['exhausted'] {
  const expectedPods = integer(status, 'expectedPods');
  if (integer(status, 'disruptionsAllowed') !== 0 || expectedPods === 0) return undefined;
  return { expectedPods, desiredHealthy: integer(status, 'desiredHealthy') };
}

const isPerNode = (name: string, metadata: Cursor): boolean =>
  registered('addons').some(({ perNodeBudget }) => perNodeBudget?.name === name && perNodeBudget.ownerKind === ownerOf(metadata)?.kind);

/**
 * Whether the disruption controller failed to compute a budget, which then allows no eviction (kubernetes `pkg/controller/disruption`,
 * failSafe).
 */
const hasFailed = (cursor: Cursor): boolean =>
  children(child(cursor, 'status'), 'conditions').some(({ value }) => value.type === 'DisruptionAllowed' && value.reason === 'SyncFailed');

function selectsNothing(cursor: Cursor, name: string): void {
  cursor.base.remarks.add({
    rule: 'input/schema',
    severity: 'info',
    key: 'budget without selector',
    irrelevant: 'the budget limits no eviction',
    subject: name,
    message: identified(`PodDisruptionBudget ${name} has no selector: it protects no pods`, 'budget-without-selector', name),
    many: (count, names) =>
      identified(
        `${count} PodDisruptionBudgets have no selector (${names}): they protect no pods`,
        'budgets-without-selector',
        count,
        names,
      ),
    evidence: [evidence(placeAt(cursor, 'spec'), 'no selector')],
  });
}

function both(spec: Cursor, name: string): void {
  spec.base.remarks.add({
    rule: 'input/schema',
    severity: 'warning',
    key: 'budget with both',
    irrelevant: 'the budget cannot exist in a cluster',
    subject: name,
    message: identified(
      `PodDisruptionBudget ${name} sets both minAvailable and maxUnavailable, which the API server rejects: it is ignored`,
      'budget-with-both-limits',
      name,
    ),
    many: (count, names) =>
      identified(
        `${count} PodDisruptionBudgets set both minAvailable and maxUnavailable (${names}), which the API server rejects: they are ignored`,
        'budgets-with-both-limits',
        count,
        names,
      ),
    evidence: [evidence(placeAt(spec, 'minAvailable'), 'either this'), evidence(placeAt(spec, 'maxUnavailable'), 'or this')],
  });
}

/** A number of pods or a percentage. */
function amount(spec: Cursor | undefined, key: string): number | string | undefined {
  const value = fieldOf(spec?.value, key);
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
  if (typeof value === 'string' && /^\d+%$/.test(value)) return value;
  if (typeof value === 'string' && /^\d+$/.test(value)) return Number(value);
  return reportInvalidValue(spec, key, value, 'a number of pods or a percentage');
}

export const BUDGETS: Kind = {
  group: 'policy',
  kind: 'PodDisruptionBudget',
  plural: 'poddisruptionbudgets',
  fields: whole('spec status'),
  read: withName(readBudget),
  list: 'budgets',
};
