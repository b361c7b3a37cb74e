import { isRecord } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import type { ListedBudget } from '../fragment.js';
import { evidence } from '../join/remarks.js';
import { type Cursor, child, children, placeAt, pointerOf, text, word, reportInvalidValue } from './cursor.js';
import type { Draft } from './draft.js';
import { reportMissingName } from './nodes.js';
import type { KubeObject } from './objects.js';
import { ownerOf } from './owner.js';
import { selectorOf } from './selector.js';

const FIELDS = {
  '': 'metadata/name',
  name: 'metadata/name',
  namespace: 'metadata/namespace',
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
export function readBudget(object: KubeObject, draft: Draft): void {
  const { cursor } = object;
  const metadata = child(cursor, 'metadata');
  const name = metadata && text(metadata, 'name');
  if (name === undefined) return reportMissingName(cursor, 'PodDisruptionBudget');
  const spec = child(cursor, 'spec');
  if (!spec || !isRecord(spec.value.selector)) selectsNothing(cursor, name);
  if (spec && spec.value.minAvailable != null && spec.value.maxUnavailable != null) return both(spec, name);
  const minAvailable = spec && amount(spec, 'minAvailable');
  const maxUnavailable = spec && amount(spec, 'maxUnavailable');
  const hasInvalidLimit =
    (spec?.value.minAvailable ?? spec?.value.maxUnavailable) != null && (minAvailable ?? maxUnavailable) === undefined;
  if (hasInvalidLimit) return;
  const selector = spec && isRecord(spec.value.selector) ? selectorOf(child(spec, 'selector')!) : undefined;
  const ineffective = selector && object.apiVersion === 'policy/v1beta1' && !selector.matchLabels && !selector.matchExpressions;
  const policy = spec && word(spec, 'unhealthyPodEvictionPolicy', ['IfHealthyBudget', 'AlwaysAllow']);
  const budget: ListedBudget = {
    name,
    namespace: text(metadata!, 'namespace') ?? 'default',
    ...(selector && !ineffective && { selector }),
    ...(minAvailable !== undefined && { minAvailable }),
    ...(maxUnavailable !== undefined && { maxUnavailable }),
    ...(metadata!.value.uid == null && cursor.value.status == null && { declared: true as const }),
    ...(policy && { unhealthyPodEvictionPolicy: policy }),
    ...(hasFailed(cursor) && { syncFailed: true as const }),
    ...(isPerNode(name, metadata!) && { perNode: true as const }),
    at: { file: cursor.base.file, pointer: pointerOf(cursor), fields: FIELDS },
  };
  draft.budgets.push(budget);
}

/**
 * Whether an operator's budget stands for failure domains instead of pods. When an OSD is down, Rook replaces its budget for all OSDs by
 * one for each other failure domain, by default a node
 * (https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md).
 */
const isPerNode = (name: string, metadata: Cursor): boolean => name === 'rook-ceph-osd' && ownerOf(metadata)?.kind === 'CephCluster';

/**
 * Whether the disruption controller failed to compute a budget, which then allows no eviction (kubernetes `pkg/controller/disruption`,
 * failSafe).
 */
function hasFailed(cursor: Cursor): boolean {
  const status = child(cursor, 'status');
  return (
    status !== undefined &&
    children(status, 'conditions').some(({ value }) => value.type === 'DisruptionAllowed' && value.reason === 'SyncFailed')
  );
}

function selectsNothing(cursor: Cursor, name: string): void {
  cursor.base.remarks.add({
    rule: 'input/schema',
    severity: 'info',
    key: 'budget without selector',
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
function amount(spec: Cursor, key: string): number | string | undefined {
  const value = spec.value[key];
  if (value === undefined || value === null) return undefined;
  if (typeof value === 'number' && Number.isInteger(value) && value >= 0) return value;
  if (typeof value === 'string' && /^\d+%$/.test(value)) return value;
  if (typeof value === 'string' && /^\d+$/.test(value)) return Number(value);
  return reportInvalidValue(spec, key, value, 'a number of pods or a percentage');
}
