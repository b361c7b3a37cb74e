import type { Resource } from '../../model/resource.js';
import { type Json, scalarAt } from '../../model/values.js';
import type { HealthReport, Symptom } from '../health.js';
import { graded } from '../members.js';
import { FLAGS_POLICY, FLAGS_WARNING, HEALTH } from './resources.js';

/**
 * Why Ceph does not report HEALTH_OK although all data is in place. Every flag that pauses its work raises the warning OSDMAP_FLAGS
 * (ceph/ceph `doc/rados/operations/health-checks.rst`).
 * `settings` are the commands so far: `set FLAG`, `unset FLAG`, `mute CHECK` and `unmute CHECK`.
 */
export function standingWarning(cluster: Resource | undefined, settings: readonly string[]): string | undefined {
  const initial = scalarAt(cluster?.content, FLAGS_WARNING);
  const flags = new Set(initial?.split(' ')[0]!.split(','));
  const muted = new Set(scalarAt(cluster?.content, FLAGS_POLICY) === 'mute' ? ['OSDMAP_FLAGS'] : []);
  for (const setting of settings) {
    const [verb = '', name = ''] = setting.split(' ');
    (verb.endsWith('mute') ? muted : flags)[verb.startsWith('un') ? 'delete' : 'add'](name);
  }
  if (flags.size > 0 && !muted.delete('OSDMAP_FLAGS'))
    return `Ceph reports HEALTH_WARN instead of HEALTH_OK while ${[...flags].join(', ')} is set`;
  // The cause of another warning is not collected, so muting any other check is taken to end it.
  muted.delete('OSDMAP_FLAGS');
  const health = scalarAt(cluster?.content, HEALTH) ?? 'HEALTH_OK';
  return health === 'HEALTH_OK' || initial !== undefined || muted.size > 0 ? undefined : `Ceph reported ${health} before the plan`;
}

/** The health checks that follow the loss of a host (ceph/ceph `doc/rados/operations/health-checks.rst`). */
const CEPH_CHECKS = ['MON_DOWN', 'MON_CLOCK_SKEW', 'MGR_DOWN', 'OSD_DOWN', 'PG_AVAILABILITY', 'PG_DEGRADED'];
const cephCheck = (name: string): string => `status.ceph.details.${name}.severity`;
/** `noout` is set for the whole maintenance, so a warning counts only without such flags, or with one of the checks above. */
const CEPH_FLAGS = [FLAGS_WARNING, cephCheck('OSD_FLAGS')];

function cephSymptoms(cluster: Json): Symptom[] {
  const has = (path: string): boolean => scalarAt(cluster, path) !== undefined;
  const checks = CEPH_CHECKS.filter((name) => has(cephCheck(name))).map((key) => ({ key, degree: 1, text: `reports ${key}` }));
  const overall = graded(cluster, HEALTH, ['HEALTH_WARN', 'HEALTH_ERR'], 'reports');
  return [...checks, ...overall.filter(({ degree }) => degree > 1 || !CEPH_FLAGS.some(has))];
}

export const CEPH_HEALTH: HealthReport = {
  addon: 'Rook-Ceph',
  group: 'ceph.rook.io',
  kind: 'CephCluster',
  plural: 'cephclusters',
  paths: [HEALTH, ...CEPH_FLAGS, ...CEPH_CHECKS.map(cephCheck)],
  symptoms: cephSymptoms,
};
