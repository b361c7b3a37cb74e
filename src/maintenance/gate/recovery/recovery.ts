import { healthReports } from '../../../kubernetes/addons/health.js';
import { amountOf } from '../../../kubernetes/quantity.js';
import { qualifiedKind } from '../../../model/resource.js';
import { recordAt, recordOf } from '../../../model/values.js';
import type { ListedObject } from '../state.js';
import { addressDifferences } from './addresses.js';
import { apiServiceDifferences } from './api-service.js';
import { conditionDifferences } from './conditions.js';
import { failedPods, restartDifferences, stuckTerminating } from './containers.js';
import { blocks, type Comparison, type Difference, differenceOf } from './difference.js';
import { endpointDifferences, portDifferences } from './endpoints.js';
import { eventDifferences, withExplanations } from './events.js';
import { lostSources } from '../sources.js';
import { clockDifferences, leaderChanges, leaseDifferences } from './leases.js';
import { deviceDifferences } from './devices.js';
import { drainedWithoutRestart, leavingNodes, rebootedWithoutDrain } from './node-steps.js';
import { controlPlaneDifferences, flappingNodes, missingNodes, nodeDifferences } from './nodes.js';
import { otherChanges } from './other-changes.js';
import { deletedButNeeded, webhookDifferences } from './references.js';
import { settingDifferences } from './settings.js';
import { deletedServices, stoppedWorkloads } from './stopped-workloads.js';
import { attachmentDifferences, driverDifferences } from './storage.js';
import { missingPods, workloadDifferences } from './workloads.js';

function usageOf(quota: ListedObject | undefined, resource: string): { used: number; hard: number } {
  const amount = (mapping: unknown): number | undefined =>
    amountOf(resource.replace(/^(?:requests|limits)\./, ''), recordOf(mapping)[resource]);
  return { used: amount(quota?.status.used) ?? 0, hard: amount(quota?.spec.hard ?? quota?.status.hard) ?? Number.POSITIVE_INFINITY };
}

/** A quota that is lowered stops nothing that runs, but it refuses the pods that replace evicted ones. */
export const quotaDifferences = ({ before, now }: Comparison): Difference[] =>
  now.objects('ResourceQuota').flatMap((quota) =>
    Object.entries(recordOf(quota.spec.hard ?? quota.status.hard)).flatMap(([resource, limit]) => {
      const [current, earlier] = [usageOf(quota, resource), usageOf(before.find(quota), resource)];
      const isLowered = before.lists(quota.kind) && current.hard < earlier.hard;
      if (current.used === 0 || current.used < current.hard || (current.used === current.hard && !isLowered)) return [];
      const predicate = `refuses new objects: ${String(recordAt(quota.status, 'used')[resource])} of ${resource} are used, and the limit is ${String(limit)}`;
      const outcome = !before.lists(quota.kind) ? 'listed' : earlier.used > earlier.hard ? 'there-before' : 'blocks';
      return differenceOf('quota', quota, resource, predicate, outcome);
    }),
  );

/** From the likeliest cause to its effects. */
const CHECKS: readonly ((comparison: Comparison) => Difference[])[] = [
  lostSources,
  drainedWithoutRestart,
  nodeDifferences,
  rebootedWithoutDrain,
  deviceDifferences,
  flappingNodes,
  leavingNodes,
  missingNodes,
  controlPlaneDifferences,
  settingDifferences,
  leaseDifferences,
  clockDifferences,
  leaderChanges,
  addonDifferences,
  driverDifferences,
  attachmentDifferences,
  deletedButNeeded,
  stoppedWorkloads,
  deletedServices,
  webhookDifferences,
  quotaDifferences,
  missingPods,
  workloadDifferences,
  restartDifferences,
  stuckTerminating,
  failedPods,
  apiServiceDifferences,
  endpointDifferences,
  portDifferences,
  addressDifferences,
];

/** What the checks say about two states. */
export function checkedDifferences(comparison: Comparison): Difference[] {
  const specific = CHECKS.flatMap((check) => check(comparison));
  const ofReadiness = specific.filter(({ check }) => check === 'workload' || check === 'addon');
  const judged = Map.groupBy(ofReadiness, ({ object }) => object);
  const faults = [...specific, ...conditionDifferences(comparison, judged)];
  const explained = new Set(
    faults.filter((one) => blocks(one) && one.check !== 'node').flatMap(({ object, related = [] }) => [object, ...related]),
  );
  return [...withExplanations(faults, comparison), ...eventDifferences(comparison, explained)];
}

/** Every difference between two states, and what is unhealthy in both. */
export const differencesOf = (comparison: Comparison): Difference[] => [...checkedDifferences(comparison), ...otherChanges(comparison)];

function addonDifferences({ before, now }: Comparison): Difference[] {
  return healthReports().flatMap((report) =>
    now.objects(qualifiedKind(report)).flatMap((object) => {
      const earlier = before.find(object);
      const known = earlier ? report.symptoms(earlier.content) : [];
      const id = `${report.addon === report.kind ? '' : `${report.addon} `}${object.id}`;
      return report.symptoms(object.content).map(({ key, formerKey, degree, text }) => {
        const isOld = known.some((old) => old.degree >= degree && (old.key === key || (old.key === formerKey && !before.has('health'))));
        return differenceOf('addon', { id, place: object.place }, key, text, isOld ? 'there-before' : 'blocks');
      });
    }),
  );
}
