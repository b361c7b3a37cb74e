/** What is read from the custom resources of Rook. */
import { findNode, type Inventory, labelOf } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import { type DeclaredFields, type FieldDeclarations, placeOfPath, type Resource, type ResourceRequest } from '../../../model/resource.js';
import { numberAt, numericAt, textAt, valuesAt } from '../../../model/values.js';
import type { Member } from '../../../kubernetes/addons/addon.js';
import { resourcesIn } from '../../../kubernetes/addons/members.js';

const group = 'ceph.rook.io';
export const UNCLEAN = ['PG_DEGRADED', 'PG_AVAILABILITY'].map((check) => `status.ceph.details.${check}.severity`);
export const HEALTH = 'status.ceph.health';
export const FLAGS_WARNING = 'status.ceph.details.OSDMAP_FLAGS.message';
export const FLAGS_POLICY = 'spec.healthCheck.muteHealthWarning.OSDMAP_FLAGS.policy';
export const MAINTENANCE_TIMEOUT = 'spec.disruptionManagement.osdMaintenanceTimeout';
export const MONITOR_CHECK = 'spec.healthCheck.daemonHealth.mon';
export const DATA_DIRECTORY = 'spec.dataDirHostPath';
const DEFAULT_MIN_SIZE = 'spec.cephConfig.global.osd_pool_default_min_size';

export const CLUSTER: ResourceRequest = {
  group,
  kind: 'CephCluster',
  plural: 'cephclusters',
  paths: [
    ...[...UNCLEAN, HEALTH, FLAGS_WARNING, FLAGS_POLICY, MAINTENANCE_TIMEOUT, DATA_DIRECTORY, DEFAULT_MIN_SIZE],
    ...[`${MONITOR_CHECK}.disabled`, `${MONITOR_CHECK}.timeout`],
  ],
  fields: {
    spec: {
      modelled: 'cephConfig dataDirHostPath disruptionManagement healthCheck mgr mon placement priorityClassNames resources storage',
      irrelevant: `annotations cephVersion cleanupPolicy continueUpgradeAfterChecksEvenIfNotHealthy crashCollector csi dashboard external labels
        logCollector monitoring network security skipUpgradeChecks upgradeOSDRequiresHealthyPGs waitTimeoutForHealthyOSDInMinutes`,
      unsimulated: 'cephConfigFromSecret removeOSDsIfOutAndSafeToRemove',
    },
    'spec.disruptionManagement': {
      modelled: 'managePodBudgets osdMaintenanceTimeout',
      irrelevant: 'machineDisruptionBudgetNamespace manageMachineDisruptionBudgets pgHealthCheckTimeout',
      unsimulated: 'pgHealthyRegex',
    },
    'spec.mon': {
      modelled: 'count volumeClaimTemplate',
      irrelevant: 'allowMultiplePerNode failureDomainLabel',
      unsimulated: 'externalMonIDs floatingMon stretchCluster zones',
    },
  },
};

const POOL_PATHS = `failureDomain deviceClass replicated.size replicated.replicasPerFailureDomain erasureCoded.dataChunks
  erasureCoded.codingChunks parameters.min_size`.split(/\s+/);

const poolFields = (path: string): FieldDeclarations => ({
  [path]: {
    modelled: 'deviceClass erasureCoded failureDomain parameters replicated',
    irrelevant: 'application compressionMode enableCrushUpdates enableRBDStats mirroring name quotas statusCheck',
    unsimulated: 'crushRoot',
  },
  [`${path}.replicated`]: {
    modelled: 'replicasPerFailureDomain size',
    irrelevant: 'requireSafeReplicaSize subFailureDomain targetSizeRatio',
    unsimulated: 'hybridStorage',
  },
  [`${path}.erasureCoded`]: {
    modelled: 'codingChunks dataChunks',
    irrelevant: 'algorithm stripeUnit',
    unsimulated: 'crushNumFailureDomains crushOSDsPerFailureDomain',
  },
});

const FILESYSTEM: DeclaredFields = {
  modelled: 'dataPools metadataPool metadataServer',
  irrelevant: 'mirroring preserveFilesystemOnDelete preservePoolNames preservePoolsOnDelete statusCheck',
};
const OBJECT_STORE: DeclaredFields = {
  modelled: 'dataPool gateway healthCheck metadataPool',
  irrelevant: 'allowUsersInNamespaces auth defaultRealm hosting preservePoolsOnDelete protocols security sharedPools',
  unsimulated: 'zone',
};

export const POOL_KINDS = [
  { kind: 'CephBlockPool', specs: ['spec'], own: {} },
  { kind: 'CephFilesystem', specs: ['spec.metadataPool', 'spec.dataPools'], own: { spec: FILESYSTEM } },
  { kind: 'CephObjectStore', specs: ['spec.metadataPool', 'spec.dataPool'], own: { spec: OBJECT_STORE } },
].map(({ kind, specs, own }): ResourceRequest & { readonly specs: readonly string[] } => ({
  group,
  kind,
  specs,
  plural: `${kind.toLowerCase()}s`,
  paths: specs.flatMap((spec) => POOL_PATHS.map((field) => `${spec}.${field}`)),
  fields: Object.assign({}, own, ...specs.map(poolFields)),
}));

export interface Pool {
  readonly name: string;
  readonly place: Place;
  /** Undefined if the pool leaves it to Ceph, which uses hosts. */
  readonly failureDomain: string | undefined;
  readonly deviceClass: string | undefined;
  readonly size: number;
  readonly minSize: number;
  readonly copiesPerDomain: number;
}

/**
 * min_size defaults to size - size / 2 (ceph/ceph#20555). For erasure coding, the recommended k + 1 is assumed
 * (https://docs.redhat.com/en/documentation/red_hat_ceph_storage/8/html/edge_guide/erasure-code-pools-overview_edge).
 */
export function poolOf(spec: unknown, name: string, place: Place, cluster: Resource | undefined): Pool {
  const data = numberAt(spec, 'erasureCoded.dataChunks') ?? 0;
  const size = numberAt(spec, 'replicated.size') || data + (numberAt(spec, 'erasureCoded.codingChunks') ?? 0);
  const usual =
    data > 0 ? Math.min(data + 1, size - 1) : Math.min(size, numericAt(cluster?.content, DEFAULT_MIN_SIZE) || Math.ceil(size / 2));
  return {
    name,
    place,
    size,
    minSize: numericAt(spec, 'parameters.min_size') ?? usual,
    copiesPerDomain: numberAt(spec, 'replicated.replicasPerFailureDomain') || 1,
    failureDomain: textAt(spec, 'failureDomain'),
    deviceClass: textAt(spec, 'deviceClass'),
  };
}

export const poolsIn = (inventory: Inventory, namespace: string | undefined, cluster: Resource | undefined): Pool[] =>
  POOL_KINDS.flatMap((kind) =>
    resourcesIn(inventory, kind, namespace).flatMap((resource) =>
      kind.specs.flatMap((path) =>
        valuesAt(resource.content, path).map((spec) => poolOf(spec, resource.name, placeOfPath(resource, path), cluster)),
      ),
    ),
  ).filter(({ size }) => size > 0);

const CRUSH_LEVELS = ['host', 'chassis', 'rack', 'row', 'pdu', 'pod', 'room', 'datacenter', 'zone', 'region'];

/** The level at which Rook lets OSDs be drained together. Pools that name no such level do not count (getMinimumFailureDomain). */
export const drainLevelOf = (pools: readonly Pool[]): string =>
  CRUSH_LEVELS.find((level) => pools.some(({ failureDomain }) => failureDomain === level)) ?? 'host';

export function domainOf(osd: Member, level: string, inventory: Inventory): string {
  if (level === 'osd') return osd.pod;
  const node = findNode(inventory, osd.node ?? '');
  const ofNode = node && (labelOf(node, `topology.kubernetes.io/${level}`) ?? labelOf(node, `topology.rook.io/${level}`));
  return osd.workload.labels?.[`topology-location-${level}`] ?? ofNode ?? osd.node ?? osd.pod;
}

/** An OSD whose class is unknown may hold any pool. */
export const holds = ({ workload }: Member, { deviceClass }: Pool): boolean =>
  deviceClass === undefined || (workload.labels?.['device-class'] ?? deviceClass) === deviceClass;
