/** Follows reconcilePDBsForOSDs and updateNoout of rook/rook v1.20.6 (`pkg/operator/ceph/disruption/clusterdisruption/osd.go`). */
import { runsImage } from '../../../kubernetes/pod-templates.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { placeOfPath, qualifiedName } from '../../../model/resource.js';
import { numberAt, scalarAt } from '../../../model/values.js';
import type { Addon, ClusterView, EvictionVerdict, Installation, Member, Operator, Outage } from '../../../kubernetes/addons/addon.js';
import {
  resyncTimeAfterDelay,
  groupWorkloads,
  membersOf,
  redundancyOutages,
  resourcesIn,
  mostCertainOutage,
  type WorkloadGroup,
} from '../../../kubernetes/addons/members.js';
import { kubectlIn } from '../../../model/shell-words.js';
import { CEPH_HEALTH, standingWarning } from './health.js';
import { monitorDirectories, monitors } from './monitors.js';
import {
  CLUSTER,
  domainOf,
  drainLevelOf,
  holds,
  MAINTENANCE_TIMEOUT,
  type Pool,
  POOL_KINDS,
  poolOf,
  poolsIn,
  UNCLEAN,
} from './resources.js';
import { VOLUMES, type VolumeUser, volumeUsers } from './volumes.js';

const DEFAULT_MAINTENANCE_MINUTES = 30;

export const rookCeph: Addon = {
  name: 'Rook-Ceph',
  // v1.6.0 has one default budget and a blocking one for each failure domain, where v1.5.0 has one for each OSD.
  modelled: { table: 'Rook', version: '1.20', since: '1.6' },
  requests: [CLUSTER, ...POOL_KINDS, VOLUMES],
  health: CEPH_HEALTH,
  apiClient: { image: /rook\/ceph$/, role: 'storage' },
  clients: ['ceph'],
  toolbox: { program: 'ceph', plugin: 'rook-ceph' },
  csiDriverPrefix: 'rook-ceph',
  hostDirectories: monitorDirectories,
  // When an OSD is down, Rook replaces its budget for all OSDs by one for each other failure domain, by default a node
  // (https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md).
  perNodeBudget: { name: 'rook-ceph-osd', ownerKind: 'CephCluster' },
  detect: (inventory) => [
    ...daemonsOf(inventory, 'rook-ceph-osd').map((osds) => installation(osds, inventory)),
    ...daemonsOf(inventory, 'rook-ceph-mon').map((mons) => monitors(mons, inventory)),
  ],
};

const daemonsOf = (inventory: Inventory, app: string): WorkloadGroup[] =>
  groupWorkloads(inventory, ({ labels }) => (labels?.['app'] === app ? app : undefined)).filter(
    ({ namespace, workloads }) => runsImage(workloads[0]!, /ceph/) || resourcesIn(inventory, CLUSTER, namespace).length > 0,
  );

function installation({ name, namespace, workloads }: WorkloadGroup, inventory: Inventory): Installation {
  const [cluster] = resourcesIn(inventory, CLUSTER, namespace);
  const place = placeOf(cluster ?? workloads[0]!);
  const unclean = UNCLEAN.find((path) => scalarAt(cluster?.content, path) !== undefined);
  // While placement groups are clean, an OSD that is already down holds no data.
  const members = membersOf(workloads, ({ ready }) => ready !== false || !cluster || unclean !== undefined);
  const listed = poolsIn(inventory, namespace, cluster);
  const pools = listed.length > 0 ? listed : [poolOf({ replicated: { size: 3 } }, 'with default settings', place, cluster)];
  const level = drainLevelOf(pools);
  const domainIn = (osd: Member, pool: Pool): string | undefined =>
    holds(osd, pool) ? domainOf(osd, pool.failureDomain ?? 'host', inventory) : undefined;
  const countDomains = (osds: readonly Member[], pool: Pool): number => new Set(osds.flatMap((osd) => domainIn(osd, pool) ?? [])).size;
  const spareDomains = new Map(pools.map((pool) => [pool, Math.max(0, countDomains(members, pool) - pool.size / pool.copiesPerDomain)]));
  const backfill = resyncTimeAfterDelay((numberAt(cluster?.content, MAINTENANCE_TIMEOUT) || DEFAULT_MAINTENANCE_MINUTES) * 60_000);
  const users = volumeUsers(inventory, namespace);
  const target = `Ceph cluster ${qualifiedName(cluster ?? { namespace, name })}`;

  function simulate(view: ClusterView): Operator {
    /** OSDs that stayed down for so long that their data was copied to spare failure domains. */
    const backfilled = new Set<Member>();
    /** Its failure domain stays the only one that may be drained, if placement groups never become clean. */
    let firstDown: Member | undefined;
    const missing = (): Member[] => [...view.outOfSync.keys()].filter((osd) => !backfilled.has(osd));
    const outagesOf = (pool: Pool): Outage[] =>
      redundancyOutages(view, {
        target,
        tolerates: Math.floor((pool.size - pool.minSize) / pool.copiesPerDomain),
        domainOf: (osd) => (backfilled.has(osd) ? undefined : domainIn(osd, pool)),
        reason: {
          text: `pool ${pool.name} needs ${pool.minSize} of its ${pool.size} copies (failure domain: ${pool.failureDomain ?? 'host'})`,
          place: pool.place,
        },
        isAssumed: listed.length === 0,
      });

    /** A volume whose pool is unknown stalls only if every pool does. */
    function stalledWorkloads(): Workload[] {
      const down = pools.filter((pool) => outagesOf(pool).some(({ isPossible }) => !isPossible));
      const isStalled = ({ pool }: VolumeUser): boolean => down.length === pools.length || down.some((one) => one.name === pool);
      return users.filter(isStalled).map(({ workload }) => workload);
    }

    function mayEvict(osd: Member): EvictionVerdict {
      if (!view.hasBudget(osd) || osd.workload.budget?.name !== 'rook-ceph-osd') return 'budget';
      const awaited = unclean !== undefined && firstDown ? [firstDown, ...missing()] : missing();
      const other = awaited.find((candidate) => domainOf(candidate, level, inventory) !== domainOf(osd, level, inventory));
      if (!other) return 'allow';
      const text = `Rook blocks other failure domains until Ceph has recovered on ${domainOf(other, level, inventory)}`;
      if (unclean !== undefined) return { text: `${text}, and placement groups are already degraded`, place };
      return { text, place, isTemporary: view.outOfSync.get(other) === 'syncing' || view.isStarting(other) };
    }

    function backfillFrom(down: readonly Member[]): void {
      if (view.settings.findLast((setting) => setting.endsWith('set noout')) === 'set noout') return;
      if (pools.some((pool) => countDomains([...backfilled, ...down], pool) > spareDomains.get(pool)!)) return;
      for (const osd of down) if (view.hasElapsed(osd, 'Ceph has copied the data of an OSD that stays down', backfill)) backfilled.add(osd);
    }

    return {
      mayEvict,
      onDown(osd) {
        firstDown ??= osd;
      },
      update() {
        for (const osd of backfilled) if (!view.outOfSync.has(osd)) backfilled.delete(osd);
        const outages = mostCertainOutage(pools.flatMap(outagesOf));
        if (outages.length > 0) return [{ ...outages[0]!, stalls: stalledWorkloads() }];
        const down = missing().filter((osd) => view.outOfSync.get(osd) === 'down');
        if (down.length > 0) backfillFrom(down);
        if (unclean === undefined || down.length === 0) return [];
        const reason = { text: 'placement groups are already degraded', place: placeOfPath(cluster!, unclean) };
        return [{ kind: 'data-unavailable', target, reason, members: down, isPossible: true }];
      },
      isRecovered: () => unclean === undefined && missing().length === 0,
      obstacleTo: (check) => (check.includes('HEALTH_OK') ? standingWarning(cluster, view.settings) : undefined),
    };
  }

  return {
    addon: 'Rook-Ceph',
    name,
    namespace,
    place,
    members,
    consumers: users.map(({ workload }) => workload),
    resyncs: true,
    settings: 'ceph',
    remedy:
      'Keep the PodDisruptionBudgets of Rook. Drain one failure domain at a time. Uncordon each batch before the next. Wait until all placement groups are active+clean. A flag such as noout keeps Ceph from HEALTH_OK.',
    recovery: {
      command: `health=$(${kubectlIn(namespace)} exec deploy/rook-ceph-tools -- ceph health detail) && ! echo "$health" | grep -E 'PG_AVAILABILITY|PG_DEGRADED|OSD_DOWN'`,
      patterns: [/ceph/i, /^(?!.*HEALTH_WARN).*HEALTH_OK|(?:!|\bwhile\b).*PG_DEGRADED/s],
    },
    simulate,
  };
}
