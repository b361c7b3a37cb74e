/**
 * The status of any object, by the API conventions and with no code for a kind: its conditions, its phase, and whether its controller has
 * observed its generation (kubernetes-sigs/cli-utils `pkg/kstatus/status/generic.go`).
 */
import { knownPhrasesOf } from '../../../input/read/kubectl/allow-lists/known-phrases.js';
import { conditionReports } from '../../../kubernetes/addons/health.js';
import { isProgressCondition } from '../../../kubernetes/platforms/node-controllers.js';
import { PHASE } from '../../../model/condition.js';
import { memoize } from '../../../model/memoize.js';
import { type Json, recordsOf, stringOf } from '../../../model/values.js';
import { timeOf } from '../../../input/read/kubectl/pod-start.js';
import { type ClusterState, type ListedObject } from '../state.js';
import { type Meaning, meaningOf, namesFailure, NOT_UNDERSTOOD } from './condition-meaning.js';
import { type Comparison, type Difference, differenceOf, type Excuse, START_ALLOWANCE } from './difference.js';

type Condition = Json & { readonly meaning: Meaning };

/** How the type starts under which the unhealthy state that an add-on reports is treated as one more condition. */
export const HEALTH = 'the health ';

/** The conditions and the phase of an object. What its add-on says about their meaning replaces what their words say. */
function conditionsOf({ kind, status, content }: ListedObject): Condition[] {
  const report = conditionReports().get(kind);
  const phase: Json[] = typeof status.phase === 'string' ? [{ type: PHASE, status: 'True', reason: status.phase }] : [];
  const health = report?.health?.unhealthyState(content);
  const reported: Json[] = health ? [{ type: HEALTH + health.state, status: 'True', lastTransitionTime: health.since }] : [];
  return [...recordsOf(status.conditions), ...phase, ...reported].map((condition) => {
    const type = stringOf(condition.type);
    const declared = type.startsWith(HEALTH) ? 'bad' : report?.meaningOf(type, stringOf(condition.reason));
    const meaning = declared ?? (type === PHASE || isProgressCondition(kind, type) ? 'activity' : meaningOf(type));
    return { ...(report?.isTrueIfPresent && { status: 'True' }), ...condition, meaning };
  });
}

function isUnhealthy({ meaning, status, reason }: Condition): boolean {
  if (meaning === 'good') return status !== 'True';
  return meaning === 'bad' ? status === 'True' : namesFailure(stringOf(reason));
}

function describe({ type, status, reason, message }: Json): string {
  if (type === PHASE) return `is in the phase ${stringOf(reason)}`;
  if (stringOf(type).startsWith(HEALTH)) return `has ${stringOf(type)}`;
  const details = [stringOf(reason), knownPhrasesOf(stringOf(message))].filter(Boolean).join(': ');
  return `has the condition ${stringOf(type)}=${stringOf(status) || 'Unknown'}${details && ` (${details})`}`;
}

/** The objects of a kind with the same owner, or in the same namespace without one: the runs of a CronJob or of a pipeline. */
const familyOf = ({ kind, namespace, metadata }: ListedObject): string => {
  const [owner] = recordsOf(metadata.ownerReferences);
  return `${kind} ${namespace} ${stringOf(owner?.kind)} ${stringOf(owner?.name)}`;
};
const families = memoize(({ all }: ClusterState) =>
  Map.groupBy(
    all.filter(({ kind, status }) => kind !== 'Pod' && status.conditions),
    familyOf,
  ),
);

const createdAt = ({ metadata }: ListedObject): number => timeOf(metadata.creationTimestamp);
const hasSucceeded = (object: ListedObject): boolean =>
  conditionsOf(object).some(({ type, status }) => /^(?:Complete|Succeeded)$/.test(stringOf(type)) && status === 'True');

/** Why an unhealthy condition that the object did not have before does not block. */
function excuseOf(
  object: ListedObject,
  condition: Condition,
  earlier: ListedObject | undefined,
  { before, now, next }: Comparison,
): Excuse | undefined {
  const { metadata, status } = object;
  // Add-ons keep an object for each node, under its name or with the name in its status.
  const name = stringOf(status.nodeName) || object.name;
  const isRecent = (time: number): boolean => now.time - time < START_ALLOWANCE;
  const node = now.nodes.get(name);
  if (node?.isLeaving || (metadata.deletionTimestamp != null && condition.meaning === 'good')) return node ? 'node-leaving' : 'scaled-down';
  if (node?.isCordoned && name === next) return 'next-node';
  if (condition.status === 'Unknown' && isRecent(timeOf(condition.lastTransitionTime))) return 'reconciling';
  const isOwned = recordsOf(metadata.ownerReferences).length > 0;
  if (
    isOwned &&
    families(now)
      .get(familyOf(object))
      ?.some((other) => createdAt(other) > createdAt(object) && hasSucceeded(other))
  )
    return 'superseded';
  if (earlier) return undefined;
  const failedAlike = (other: ListedObject): boolean => conditionsOf(other).some((one) => one.type === condition.type && isUnhealthy(one));
  if (families(before).get(familyOf(object))?.some(failedAlike)) return 'recurring';
  const isFailure = condition.meaning === 'bad' || namesFailure(stringOf(condition.reason));
  return !isFailure && isRecent(createdAt(object)) ? 'starting' : undefined;
}

/** Whether the earlier state caught a condition during an update, which has had a result since. */
const wasUpdating = (was: Json, { status }: Json, { time }: ClusterState): boolean =>
  was.status === 'Unknown' && status !== 'Unknown' && time - timeOf(was.lastTransitionTime) < START_ALLOWANCE;

/** `readiness` is what another check has said about the object. If there is any, only its other conditions count. */
function statusDifferences(object: ListedObject, readiness: readonly Difference[] | undefined, comparison: Comparison): Difference[] {
  const { before } = comparison;
  const earlier = before.find(object);
  const former = new Map(earlier && conditionsOf(earlier).map((condition) => [condition.type, condition]));
  const current = conditionsOf(object);
  const hasSameSpec = earlier !== undefined && earlier.metadata.generation === object.metadata.generation;
  const wasAlreadyStuck = hasSameSpec && readiness?.every(({ outcome }) => outcome === 'there-before');
  // The absence of a condition means Unknown.
  const vanished = ['Ready', 'Available'].filter(
    (type) => former.get(type)?.status === 'True' && !current.some((one) => one.type === type || isUnhealthy(one)),
  );
  return [...current, ...vanished.map((type): Condition => ({ type, meaning: 'good' }))].flatMap((condition) => {
    const type = stringOf(condition.type);
    const was = former.get(type);
    const difference = (outcome: Difference['outcome'], more = ''): Difference =>
      differenceOf('condition', object, type, describe(condition) + more, outcome);
    if (!isUnhealthy(condition)) {
      // A condition that reports a problem is often absent until it is true.
      const hasAppeared = condition.status === 'True' && ['Ready', 'Available'].some((one) => former.get(one)?.status === 'True');
      const hasChanged = was ? was.status !== condition.status && !isUnhealthy(was) : hasAppeared && before.has('health');
      if (!hasChanged || condition.meaning !== NOT_UNDERSTOOD) return [];
      const change = `, which was ${was ? stringOf(was.status) : 'absent'}; whether that is healthy is unknown`;
      return { ...difference(excuseOf(object, condition, earlier, comparison) ?? 'blocks', change), mayBeHealthy: true };
    }
    if (readiness && meaningOf(type) === 'good') return [];
    // The deadline of a rollout that was already stuck expires without a new fault.
    if (type === 'Progressing' && wasAlreadyStuck) return difference('there-before');
    // Where the earlier snapshot lacks the condition, its own time shows whether it is new.
    const isOld = was
      ? isUnhealthy(was) && !wasUpdating(was, condition, before)
      : timeOf(condition.lastTransitionTime ?? (earlier ? undefined : object.metadata.creationTimestamp)) < before.time;
    return difference(isOld ? 'there-before' : (excuseOf(object, condition, earlier, comparison) ?? 'blocks'));
  });
}

const lags = ({ metadata: { generation, deletionTimestamp }, status: { observedGeneration } }: ListedObject): boolean =>
  deletionTimestamp == null &&
  typeof generation === 'number' &&
  typeof observedGeneration === 'number' &&
  observedGeneration >= 0 &&
  observedGeneration < generation;

function generationDifferences(object: ListedObject, { before, now }: Comparison): Difference[] {
  if (!lags(object)) return [];
  const earlier = before.find(object);
  const predicate = `is at generation ${String(object.metadata.generation)}, but its controller has observed only ${String(object.status.observedGeneration)}`;
  const isUnknown = !before.has('health') && earlier?.metadata.generation === undefined && earlier !== undefined;
  const isOld = earlier && lags(earlier) && earlier.status.observedGeneration === object.status.observedGeneration;
  const isReconciling = conditionsOf(object).some(
    ({ type, status, lastTransitionTime }) =>
      type === 'Reconciling' && status === 'True' && now.time - timeOf(lastTransitionTime) < START_ALLOWANCE,
  );
  const outcome = isOld ? 'there-before' : isUnknown ? 'listed' : isReconciling ? 'reconciling' : 'blocks';
  return [differenceOf('condition', object, `generation ${String(object.status.observedGeneration)}`, predicate, outcome)];
}

/** `judged` has the results of other checks by object. Nodes and pods have checks of their own. */
export const conditionDifferences = (comparison: Comparison, judged: ReadonlyMap<string, readonly Difference[]>): Difference[] =>
  comparison.now.all.flatMap((object) =>
    object.kind === 'Pod' || object.kind === 'Node'
      ? []
      : [...statusDifferences(object, judged.get(object.id), comparison), ...generationDifferences(object, comparison)],
  );
