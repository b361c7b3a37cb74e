import type { Resource } from '../../model/resource.js';
import { scalarAt } from '../../model/values.js';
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
