/** Simulates the rollouts that a merge starts, all at the same time, as a plan on the snapshot. */
import type { Difference } from '../../report/compare/difference.js';
import type { Finding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import { placeOf } from '../../model/place.js';
import { workloadKey } from '../desired/workloads.js';
import type { Parsed } from '../../input/read/fragment.js';
import { API_VERSION } from '../../input/read/native/kind.js';
import { parseInput } from '../../input/read/parse.js';
import type { ClusterChange } from '../clusters.js';
import { mergeOf } from './merge.js';
import type { Restart } from './restarts.js';
import { sidesOf } from './sides.js';

const PLAN = 'merge-rollout';
const FILE = `drill:${PLAN}@`;

const stepId = ({ key }: Restart): string => key.toLowerCase().replace(/[^a-z0-9]+/g, '-');

/** A rollout that cannot be scheduled is left out, because it is reported already. */
const simulatedRestarts = memoize((cluster: ClusterChange): Restart[] => {
  const { restarts } = mergeOf(cluster);
  const rollouts = restarts.length > 0 ? sidesOf(cluster).after.applied.rollouts : [];
  const stalled = new Set(
    rollouts.flatMap(({ workload, stall, unschedulable }) => (stall || unschedulable?.length ? workloadKey(workload) : [])),
  );
  return restarts.filter(({ key, workload }) => workload.pods?.some(({ node }) => node) && !stalled.has(key));
});

function planOf(cluster: ClusterChange): Parsed[] {
  const restarts = cluster.snapshot ? simulatedRestarts(cluster) : [];
  if (restarts.length === 0) return [];
  const { name, files } = cluster.snapshot!.inventory;
  const rollouts = restarts.map((restart, index) => {
    const { namespace, kind, name: own } = restart.workload;
    const isRepeated = restarts.findIndex((other) => stepId(other) === stepId(restart)) < index;
    return { ...(!isRepeated && { id: stepId(restart) }), action: 'rollout', workload: `${namespace}/${kind}/${own}` };
  });
  const steps = rollouts.length > 1 ? [{ parallel: rollouts }] : rollouts;
  const text = JSON.stringify({ apiVersion: API_VERSION, kind: 'ChangePlan', metadata: { name: PLAN }, spec: { steps } }, undefined, 2);
  return [{ ...parseInput({ file: FILE + encodeURIComponent(name), text }), inventory: [...files], cluster: name }];
}

/**
 * Every deployment of a workload has the outage that its strategy implies. It fails a change only if that change edits the strategy, and
 * the gap of a single pod is only a note.
 */
function atWorkload(finding: Finding, restarts: readonly Restart[]): Finding {
  const named = restarts.filter((restart) => finding.steps?.includes(stepId(restart)));
  const causes = named.length > 0 ? named : restarts;
  const isEdited = causes.some(({ editsStrategy }) => editsStrategy);
  const isSingle = causes.every(({ replicas }) => replicas === 1);
  const limit = isSingle && !isEdited ? 'info' : isEdited && !isSingle ? finding.severity : 'warning';
  const facts = finding.evidence.filter(({ place }) => !place.file.startsWith(FILE));
  const origin = { place: placeOf(causes[0]!.workload, 'strategy'), label: 'is rolled out' };
  return { ...finding, severity: finding.severity === 'info' ? 'info' : limit, evidence: [origin, ...facts] };
}

/** The rollout plan of each cluster that has a snapshot. */
export const rolloutPlans = (clusters: readonly ClusterChange[]): Parsed[] => clusters.flatMap(planOf);

/** A finding about a rollout plan, moved to the workload that causes it. Undefined for other findings. */
export function atRestartedWorkload(finding: Finding, clusters: readonly ClusterChange[]): Finding | undefined {
  const cluster = finding.plan === PLAN ? clusters.find(({ name }) => name === finding.cluster) : undefined;
  const restarts = cluster ? simulatedRestarts(cluster) : [];
  return restarts.length > 0 ? atWorkload(finding, restarts) : undefined;
}

/**
 * Keeps the predicted outages of that plan. Advice on writing plans does not apply, since it is generated. Whether new pods fit is decided
 * by `manifest/pods-unschedulable` and `manifest/rollout-stalls`, which know that an old pod may make room.
 */
export function onlyRolloutOutages(differences: readonly Difference[]): Difference[] {
  const isOutage = ({ rule, severity }: Finding): boolean =>
    rule.startsWith('outage/') && rule !== 'outage/pods-pending' && severity !== 'info';
  return differences.flatMap((difference) => {
    if (difference.plan !== PLAN || difference.only !== 'after') return [difference];
    const { only: _, ...rest } = difference;
    const [fresh, accepted] = [rest.fresh.filter(isOutage), rest.accepted.filter(({ after }) => isOutage(after))];
    return fresh.length + accepted.length === 0 ? [] : [{ ...rest, fresh, accepted }];
  });
}
