/** The fields of a system-upgrade-controller Plan that decide whether and when its Jobs run. */
import { milliseconds } from '../../../model/duration.js';
import type { Workload } from '../../../model/inventory.js';
import { type FieldDeclarations, unreadFields } from '../../../model/resource.js';
import { type Cursor, integer, text } from '../../../model/cursor.js';
import { tolerationsOf } from '../../../input/read/kubectl/podspec.js';
import { JOB_DEADLINE } from './platform.js';

export const UPGRADE_PLAN_FIELDS: FieldDeclarations = {
  spec: {
    modelled: 'channel concurrency cordon drain jobActiveDeadlineSecs nodeSelector postCompleteDelay prepare tolerations upgrade version',
    irrelevant: 'exclusive imagePullSecrets priorityClassName secrets serviceAccountName',
    unsimulated: 'postCompleteLabels window',
  },
  'spec.drain': {
    modelled:
      'deleteEmptydirData deleteLocalData disableEviction force gracePeriod ignoreDaemonSets podSelector skipWaitForDeleteTimeout timeout',
  },
};

export interface UpgradeJobs {
  readonly tolerations?: Workload['tolerations'];
  readonly postCompleteDelay?: string | undefined;
  /** The paths of the fields that are set and not simulated. */
  readonly unsimulated?: readonly string[];
}

export function upgradeJobsOf(spec: Cursor): UpgradeJobs {
  return {
    tolerations: tolerationsOf(spec),
    postCompleteDelay: text(spec, 'postCompleteDelay'),
    unsimulated: unreadFields({ spec: spec.value }, UPGRADE_PLAN_FIELDS).map(({ path }) => path),
  };
}

/** A drain ends at its own timeout or with its Job, whichever is first. Zero means no limit. */
export function drainLimit(spec: Cursor, drain: Cursor): string | undefined {
  const { timeout } = drain.value;
  const deadline = integer(spec, 'jobActiveDeadlineSecs');
  const limits = [
    // A number is nanoseconds.
    typeof timeout === 'number' ? `${Math.ceil(timeout / 1e9)}s` : (text(drain, 'timeout') ?? '0s'),
    deadline === undefined ? JOB_DEADLINE : `${deadline}s`,
  ];
  return limits.filter((limit) => milliseconds(limit)).sort((a, b) => milliseconds(a)! - milliseconds(b)!)[0];
}
