/** Breaking changes of platforms and of Kubernetes that the objects of a cluster reveal. */
import { lazy } from '../../model/memoize.js';
import { claimedVolumes } from '../in-tree-volumes.js';
import { registered } from '../../model/registry.js';
import { removedVolumeTypes } from '../versions/removals.js';
import { BUILT_IN_TABLES } from '../versions/tables.js';
import type { PlatformChange } from './change.js';

export const breakingChanges = lazy((): readonly PlatformChange[] => [
  ...registered('platformChanges'),
  ...removedVolumeTypes(BUILT_IN_TABLES)
    .filter(({ name }) => ['cephfs', 'glusterfs', 'rbd'].includes(name))
    .map(
      ({ name, in: kubernetes, source }): PlatformChange => ({
        id: `${name}-removed`,
        isPlatform: () => true,
        trigger: { kubernetes },
        severity: 'error',
        affected: (inventory) => claimedVolumes(inventory, name),
        resolvedBy: 'volume-migration',
        effect: `its PersistentVolume uses the ${name} plugin, which Kubernetes ${kubernetes} has removed`,
        remedy: 'Migrate the data to a volume of a CSI driver',
        source,
      }),
    ),
]);
