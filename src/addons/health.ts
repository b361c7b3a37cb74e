/** What each add-on reports about its own health in the status of its custom resources. */
import type { ResourceRequest } from '../model/resource.js';
import { type Json, numberAt, scalarAt, valuesAt } from '../model/values.js';
import { FLAGS_WARNING, HEALTH } from './rook/resources.js';

/** One way in which an object is unhealthy. */
export interface Symptom {
  /** Identifies the symptom among those of its object. */
  readonly key: string;
  /** A higher degree of the same symptom is worse. */
  readonly degree: number;
  /** A predicate for the object: `is degraded`. */
  readonly text: string;
}

interface HealthReport extends ResourceRequest {
  readonly plural: string;
  /** As in `Installation.addon`. */
  readonly addon: string;
  /** Set if it is healthy while members still catch up. Selects their pods by label. */
  readonly omitsResync?: (labels: Readonly<Record<string, string>>) => boolean;
  readonly symptoms: (object: Json) => readonly Symptom[];
}

/** A status field whose bad values are listed from the mildest to the worst. */
const graded = (object: Json, path: string, bad: readonly string[], verb: string): Symptom[] => {
  const value = scalarAt(object, path) ?? '';
  return bad.includes(value) ? [{ key: path, degree: bad.indexOf(value) + 1, text: `${verb} ${value}` }] : [];
};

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

/** `readyInstances` is omitted at zero (cloudnative-pg/cloudnative-pg `api/v1/cluster_types.go`). */
function postgresSymptoms(cluster: Json): Symptom[] {
  const [wanted = 0, ready = 0] = ['spec.instances', 'status.readyInstances'].map((path) => numberAt(cluster, path));
  return ready < wanted ? [{ key: 'instances', degree: wanted - ready, text: `has ${ready} of ${wanted} instances ready` }] : [];
}

/** Vault and MetalLB have no such status: the readiness of their pods shows their health. */
export const HEALTH_REPORTS: readonly HealthReport[] = [
  {
    addon: 'CloudNativePG',
    group: 'postgresql.cnpg.io',
    kind: 'Cluster',
    plural: 'clusters',
    paths: ['spec.instances', 'status.readyInstances'],
    symptoms: postgresSymptoms,
  },
  {
    addon: 'Elasticsearch',
    group: 'elasticsearch.k8s.elastic.co',
    kind: 'Elasticsearch',
    plural: 'elasticsearches',
    paths: ['status.health'],
    // ElasticsearchHealth in the API types of elastic/cloud-on-k8s.
    symptoms: (cluster) => graded(cluster, 'status.health', ['yellow', 'red', 'unknown'], 'has the health'),
  },
  {
    addon: 'Longhorn',
    group: 'longhorn.io',
    kind: 'Volume',
    plural: 'volumes',
    paths: ['status.robustness'],
    // A detached volume is `unknown` (VolumeRobustness in the API types of longhorn/longhorn-manager).
    symptoms: (volume) => graded(volume, 'status.robustness', ['degraded', 'faulted'], 'is'),
  },
  {
    addon: 'Rook-Ceph',
    group: 'ceph.rook.io',
    kind: 'CephCluster',
    plural: 'cephclusters',
    paths: [HEALTH, ...CEPH_FLAGS, ...CEPH_CHECKS.map(cephCheck)],
    symptoms: cephSymptoms,
  },
  {
    addon: 'Strimzi',
    group: 'kafka.strimzi.io',
    kind: 'Kafka',
    plural: 'kafkas',
    paths: ['status.conditions.type'],
    omitsResync: (labels) => labels['strimzi.io/name']?.endsWith('-kafka') === true,
    // setStatusConditionAndObservedGeneration in `StatusUtils.java` of strimzi/strimzi-kafka-operator.
    symptoms: (kafka) =>
      valuesAt(kafka, 'status.conditions.type').includes('NotReady') ? [{ key: 'ready', degree: 1, text: 'is NotReady' }] : [],
  },
];
