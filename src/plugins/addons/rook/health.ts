import type { Resource } from '../../../model/resource.js';
import { type Json, recordAt, recordOf, scalarAt } from '../../../model/values.js';
import { OTHER_FIELDS, pickFields } from '../../../kubernetes/kept-fields.js';
import type { HealthReport, Symptom } from '../../../kubernetes/addons/health.js';
import { statusFieldSymptom } from '../../../kubernetes/addons/members.js';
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

const CEPH_GRADES = ['HEALTH_WARN', 'HEALTH_ERR'];
/** `noout` is set for the whole maintenance. Every other health check is a fault (ceph/ceph `doc/rados/operations/health-checks.rst`). */
const CEPH_FLAGS = ['OSDMAP_FLAGS', 'OSD_FLAGS'];
/** The only other checks in a snapshot without the feature `health`. */
const CEPH_FORMER_CHECKS = ['MON_DOWN', 'MON_CLOCK_SKEW', 'MGR_DOWN', 'OSD_DOWN', 'PG_AVAILABILITY', 'PG_DEGRADED'];

const cephSeverities = (details: unknown): Json =>
  Object.fromEntries(Object.entries(recordOf(details)).map(([name, check]) => [name, pickFields(recordOf(check), { severity: true })]));

function cephSymptoms(cluster: Json): Symptom[] {
  const details = Object.entries(recordAt(cluster, 'status.ceph.details'));
  const checks = details
    .filter(([key]) => !CEPH_FLAGS.includes(key))
    .map(([key, check]) => ({
      key,
      degree: scalarAt(check, 'severity') === 'HEALTH_ERR' ? 2 : 1,
      text: `reports ${key}`,
      ...(!CEPH_FORMER_CHECKS.includes(key) && { formerKey: HEALTH }),
    }));
  const explained = Math.max(Number(details.length > 0), ...checks.map(({ degree }) => degree));
  return [...checks, ...statusFieldSymptom(cluster, HEALTH, CEPH_GRADES, 'reports').filter(({ degree }) => degree > explained)];
}

export const CEPH_HEALTH: HealthReport = {
  addon: 'Rook-Ceph',
  group: 'ceph.rook.io',
  kind: 'CephCluster',
  plural: 'cephclusters',
  paths: [HEALTH],
  kept: { status: { ceph: { details: { [OTHER_FIELDS]: cephSeverities } } } },
  isStorage: true,
  symptoms: cephSymptoms,
};
