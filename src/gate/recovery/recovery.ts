import { HEALTH_REPORTS } from '../../kubernetes/addons/health.js';
import { qualifiedKind } from '../../model/resource.js';
import { addressDifferences } from './addresses.js';
import { conditionDifferences } from './conditions.js';
import { failedPods, restartDifferences, stuckTerminating } from './containers.js';
import { blocks, type Comparison, type Difference, differenceOf } from './difference.js';
import { endpointDifferences, portDifferences } from './endpoints.js';
import { eventDifferences, withExplanations } from './events.js';
import { lostSources } from '../sources.js';
import { clockDifferences, leaderChanges, leaseDifferences } from './leases.js';
import { controlPlaneDifferences, drainedWithoutRestart, flappingNodes, missingNodes, nodeDifferences } from './nodes.js';
import { otherChanges } from './other-changes.js';
import { quotaDifferences } from './quotas.js';
import { deletedButNeeded, webhookDifferences } from './references.js';
import { deletedServices, stoppedWorkloads } from './stopped-workloads.js';
import { attachmentDifferences, driverDifferences } from './storage.js';
import { missingPods, workloadDifferences } from './workloads.js';

/** From the likeliest cause to its effects. */
const CHECKS: readonly ((comparison: Comparison) => Difference[])[] = [
  lostSources,
  drainedWithoutRestart,
  nodeDifferences,
  flappingNodes,
  missingNodes,
  controlPlaneDifferences,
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
  endpointDifferences,
  portDifferences,
  addressDifferences,
];

/** What the checks say about two states. */
export function checkedDifferences(comparison: Comparison): Difference[] {
  const specific = CHECKS.flatMap((check) => check(comparison));
  const judged = new Set(specific.filter(({ check }) => check === 'workload' || check === 'addon').map(({ object }) => object));
  const faults = [...specific, ...conditionDifferences(comparison, judged)];
  const explained = new Set(
    faults.filter((one) => blocks(one) && one.check !== 'node').flatMap(({ object, related = [] }) => [object, ...related]),
  );
  return [...withExplanations(faults, comparison), ...eventDifferences(comparison, explained)];
}

/** Every difference between two states, and what is unhealthy in both. */
export const differencesOf = (comparison: Comparison): Difference[] => [...checkedDifferences(comparison), ...otherChanges(comparison)];

function addonDifferences({ before, now }: Comparison): Difference[] {
  return HEALTH_REPORTS.flatMap((report) =>
    now.objects(qualifiedKind(report)).flatMap((object) => {
      const earlier = before.find(object);
      const known = earlier ? report.symptoms(earlier.content) : [];
      const id = `${report.addon === report.kind ? '' : `${report.addon} `}${object.id}`;
      return report.symptoms(object.content).map(({ key, formerKey, degree, text }) => {
        const isOld = known.some((old) => old.degree >= degree && (old.key === key || (old.key === formerKey && !before.hasHealth)));
        return differenceOf('addon', { id, place: object.place }, key, text, isOld ? 'there-before' : 'blocks');
      });
    }),
  );
}
