/** How many replicas the topics of a Kafka cluster have and need. */
import type { Inventory } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { placeOfPath, type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { numberAt, numericAt, scalarAt } from '../../../model/values.js';

const setting = (name: string): string => `spec.kafka.config[${name}]`;
const REPLICATION = setting('default.replication.factor');
const MIN_IN_SYNC = setting('min.insync.replicas');
const OFFSETS = setting('offsets.topic.replication.factor');
const TRANSACTIONS = setting('transaction.state.log.replication.factor');
const TRANSACTIONS_IN_SYNC = setting('transaction.state.log.min.isr');
const TOPIC_MIN_IN_SYNC = 'spec.config[min.insync.replicas]';
export const RACK = 'spec.kafka.rack.topologyKey';

/** The defaults of apache/kafka, in GroupCoordinatorConfig and TransactionLogConfig. */
const INTERNAL_REPLICAS = 3;
const TRANSACTION_MIN_ISR = 2;

const group = 'kafka.strimzi.io';
export const KAFKA: ResourceRequest = {
  group,
  kind: 'Kafka',
  plural: 'kafkas',
  paths: [REPLICATION, MIN_IN_SYNC, OFFSETS, TRANSACTIONS, TRANSACTIONS_IN_SYNC, RACK],
  fields: {
    spec: {
      modelled: 'kafka zookeeper',
      irrelevant: 'clientsCa clusterCa cruiseControl entityOperator jmxTrans kafkaExporter maintenanceTimeWindows',
    },
    'spec.kafka': {
      modelled: 'config livenessProbe rack readinessProbe replicas resources storage template',
      irrelevant: `authorization brokerRackInitImage image jmxOptions jvmOptions listeners logging metadataVersion metricsConfig quotas
        tieredStorage version`,
    },
    'spec.kafka.rack': { modelled: 'topologyKey', irrelevant: 'type', unsimulated: 'envVarName' },
  },
};
export const TOPIC: ResourceRequest = {
  group,
  kind: 'KafkaTopic',
  plural: 'kafkatopics',
  paths: ['spec.replicas', TOPIC_MIN_IN_SYNC],
  fields: { spec: { modelled: 'config replicas', irrelevant: 'partitions topicName' } },
};

export interface Topic {
  /** As the subject of a sentence. */
  readonly label: string;
  readonly replicas: number;
  readonly needed: number;
  readonly place: Place;
  /** It may not exist, or have other settings. */
  readonly isAssumed: boolean;
}

/** Topics without a KafkaTopic take the settings of the brokers. Kafka creates none that has more replicas than there are brokers. */
function internalTopics(kafka: Resource, brokers: number): Topic[] {
  const value = (path: string): number | undefined => numericAt(kafka.content, path);
  const at = (...paths: string[]): Place => placeOfPath(kafka, paths.find((path) => value(path) !== undefined) ?? 'metadata.name');
  const offsets = { replicas: value(OFFSETS) ?? INTERNAL_REPLICAS, needed: value(MIN_IN_SYNC) ?? 1, place: at(OFFSETS, MIN_IN_SYNC) };
  const transactions = {
    replicas: value(TRANSACTIONS) ?? INTERNAL_REPLICAS,
    needed: value(TRANSACTIONS_IN_SYNC) ?? TRANSACTION_MIN_ISR,
    place: at(TRANSACTIONS_IN_SYNC, TRANSACTIONS),
  };
  return [
    { ...offsets, label: 'topic __consumer_offsets', isAssumed: false },
    { ...transactions, label: 'if transactions are used, topic __transaction_state', isAssumed: true },
  ].filter(({ replicas }) => replicas <= brokers);
}

/** One topic for each combination of settings. Without a KafkaTopic, the defaults of the brokers stand for the users' topics. */
export function topicsOf(kafka: Resource | undefined, brokers: number, place: Place, inventory: Inventory): Topic[] {
  const assumed: Topic = { label: 'with the usual settings, a partition', replicas: 3, needed: 2, place, isAssumed: true };
  if (!kafka) return [assumed];
  const listed = resourcesOf(inventory, TOPIC).filter(
    ({ namespace, content }) => namespace === kafka.namespace && scalarAt(content, 'metadata.labels[strimzi.io/cluster]') === kafka.name,
  );
  const own = (listed.length > 0 ? listed : [undefined]).map((topic): Topic => {
    const replicas = numberAt(topic?.content, 'spec.replicas') ?? numericAt(kafka.content, REPLICATION);
    if (replicas === undefined) return assumed;
    const needed = numericAt(topic?.content, TOPIC_MIN_IN_SYNC) ?? numericAt(kafka.content, MIN_IN_SYNC) ?? 1;
    const source = topic ? placeOf(topic) : placeOfPath(kafka, MIN_IN_SYNC);
    return { label: topic ? `topic ${topic.name}` : 'a partition', replicas, needed, place: source, isAssumed: false };
  });
  // Kafka needs at most the replicas that a partition has.
  const all = [...own, ...internalTopics(kafka, brokers)].map((topic) => ({ ...topic, needed: Math.min(topic.needed, topic.replicas) }));
  const distinct = new Map(all.toReversed().map((topic) => [`${topic.replicas} ${topic.needed} ${topic.isAssumed}`, topic]));
  return [...distinct.values()].sort((a, b) => a.replicas - a.needed - (b.replicas - b.needed) || all.indexOf(a) - all.indexOf(b));
}
