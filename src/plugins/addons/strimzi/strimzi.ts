/** Follows KafkaAvailability.wouldAffectAvailability and KafkaQuorumCheck of strimzi/strimzi-kafka-operator 1.2.0. */
import type { Range } from '../../../model/duration.js';
import { findNode, type Inventory, labelOf, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { scalarAt, valuesAt } from '../../../model/values.js';
import type { Addon, ClusterView, EvictionVerdict, Installation, Member } from '../../../kubernetes/addons/addon.js';
import {
  findResource,
  groupWorkloads,
  majorityOf,
  membersOf,
  quorumOutages,
  type Redundancy,
  redundancyOutages,
  mostCertainOutage,
  type WorkloadGroup,
} from '../../../kubernetes/addons/members.js';
import { shellWord, kubectlIn } from '../../../model/shell-words.js';
import { DRAIN_CLEANER, drainCleanerMode, type DrainCleanerMode, drainCleanerSettings } from './drain-cleaner.js';
import { KAFKA, RACK, TOPIC, topicsOf } from './topics.js';

/** The operator rolls a pod at its next reconciliation. STRIMZI_FULL_RECONCILIATION_INTERVAL_MS defaults to 120000. */
const RECONCILIATION: Range = { least: 5000, likely: 60_000, most: 120_000 };

/** `CLUSTER-kafka` for brokers and controllers of every node pool, or `CLUSTER-zookeeper`. */
function componentOf({ labels }: Workload): string | undefined {
  const name = labels?.['strimzi.io/name'];
  return name !== undefined && /-(?:kafka|zookeeper)$/.test(name) ? name : undefined;
}

const isBroker = ({ workload }: Pick<Member, 'workload'>): boolean =>
  componentOf(workload)!.endsWith('-kafka') && workload.labels?.['strimzi.io/broker-role'] !== 'false';

const isVoter = ({ workload }: Member): boolean =>
  componentOf(workload)!.endsWith('-zookeeper') || workload.labels?.['strimzi.io/controller-role'] === 'true';

export const strimzi: Addon = {
  name: 'Strimzi',
  // StrimziPodSets are the default from 0.30 on (`documentation/modules/operators/ref-operator-cluster-feature-gate-releases.adoc`).
  modelled: { table: 'Strimzi', version: '1.2', since: '0.30' },
  requests: [KAFKA, TOPIC, DRAIN_CLEANER],
  health: {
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
  apiClient: { image: /strimzi.*operator$/, role: 'operator' },
  clients: ['kafka-topics', 'kafka-topics.sh'],
  evictionAdmission: {
    // Drain Cleaner acts only on the pods of Strimzi, for which it is simulated.
    isOwn: (name, inventory) => name.includes('drain-cleaner') && groupWorkloads(inventory, componentOf).length > 0,
    guarded: () => [],
  },
  containerSettings: drainCleanerSettings,
  detect: (inventory) => groupWorkloads(inventory, componentOf).map((component) => installation(component, inventory)),
};

const INSTALL =
  'Install Strimzi Drain Cleaner and drain nodes before they stop, so that the operator moves each pod when its partitions allow it.';
const REMEDIES: Readonly<Record<DrainCleanerMode, string>> = {
  absent: INSTALL,
  unknown: INSTALL,
  denies:
    'Drain Cleaner makes kubectl drain fail: repeat the drain until it succeeds (an until loop, or repeats: true). Or set STRIMZI_DENY_EVICTION to false and template.podDisruptionBudget.maxUnavailable to 0, so that the drain waits.',
  legacy:
    'Drain nodes before they stop, with template.podDisruptionBudget.maxUnavailable set to 0, so that the operator moves each pod when its partitions allow it.',
};

function installation(component: WorkloadGroup, inventory: Inventory): Installation {
  const { name, namespace, workloads } = component;
  const kafka = findResource(inventory, KAFKA, namespace, name.replace(/-kafka$/, ''));
  const place = placeOf(kafka ?? workloads[0]!);
  const members = membersOf(workloads);
  const brokers = members.filter(isBroker);
  const [broker] = brokers;
  const voters = members.filter(isVoter);
  const target = `Kafka cluster ${qualifiedName(component)}`;
  const rackOf = (member: Member): string | undefined => {
    const [node, key] = [findNode(inventory, member.node ?? ''), scalarAt(kafka?.content, RACK)];
    return node && key ? labelOf(node, key) : undefined;
  };
  const racks = new Set(brokers.map(rackOf)).size;
  const topics = (broker ? topicsOf(kafka, brokers.length, place, inventory) : []).map(
    ({ label, replicas, needed, place: source, isAssumed }): Redundancy => ({
      target,
      // With fewer racks than replicas, one rack holds two replicas of a partition.
      domainOf: (member) => (isBroker(member) ? (racks >= replicas && rackOf(member)) || member.pod : undefined),
      tolerates: replicas - needed,
      reason: { text: `${label} needs ${needed} of ${replicas} replicas in sync`, place: source },
      isAssumed,
    }),
  );
  const quorum = { text: `the metadata quorum needs ${majorityOf(voters.length)} of its ${voters.length} members`, place };
  const { maxUnavailable, minAvailable } = workloads[0]!.budget ?? {};
  const forbidsEvictions = maxUnavailable === 0 || minAvailable === members.length;
  const cleaner = drainCleanerMode(component, forbidsEvictions, inventory);
  const rollsPods = cleaner === 'denies' || (cleaner === 'legacy' && forbidsEvictions);

  /** The operator waits for each pod that it has rolled, and for partitions. It does not wait for those that can never spare a replica. */
  function awaitedBefore(member: Member, { outOfSync }: ClusterView): Member | undefined {
    const others = [...outOfSync.keys()].filter((other) => other !== member);
    const isAtRisk = ({ tolerates, domainOf }: Redundancy): boolean =>
      tolerates > 0 && new Set([member, ...others].flatMap((one) => domainOf(one) ?? [])).size > tolerates;
    const down = others.find((other) => outOfSync.get(other) === 'down');
    return down ?? (isBroker(member) && topics.some(isAtRisk) ? others.find(isBroker) : undefined);
  }

  function mayEvict(member: Member, view: ClusterView): EvictionVerdict {
    if (!rollsPods) return cleaner === 'unknown' && forbidsEvictions ? 'unknown' : 'budget';
    const isDue = view.hasElapsed(member, 'the next Strimzi reconciliation', RECONCILIATION);
    const behind = awaitedBefore(member, view);
    if (behind) return { text: `Strimzi does not roll ${member.pod} until ${behind.pod} is in sync`, place, isTemporary: true };
    return isDue ? 'allow' : { text: `Strimzi rolls ${member.pod} at its next reconciliation`, place, isTemporary: true };
  }

  const kubectl = kubectlIn(namespace);
  return {
    addon: 'Strimzi',
    name,
    namespace,
    place,
    members,
    ...(broker && { resyncs: true }),
    budgetsOnlyHoldDrains: rollsPods && forbidsEvictions && workloads.every((workload) => isBroker({ workload })),
    awaitingCordon: forbidsEvictions ? members : [],
    remedy: `${REMEDIES[cleaner]} Keep min.insync.replicas below the replication factor, also that of the internal topics.`,
    recovery: broker
      ? {
          command: `behind=$(${kubectl} exec ${shellWord(broker.pod)} -- bin/kafka-topics.sh --bootstrap-server localhost:9092 --describe --under-replicated-partitions) && test -z "$behind"`,
          patterns: [/--under-replicated-partitions/, /(?:test|\[) -[zn] |\bwc -l|\bgrep\b/],
        }
      : {
          command: `${kubectl} wait pod -l strimzi.io/name=${shellWord(name)} --for=condition=Ready --timeout=30m`,
          patterns: [/-zookeeper\b/, /condition=Ready/i],
        },
    simulate: (view) => ({
      mayEvict: (member) => mayEvict(member, view),
      denial: cleaner === 'denies' ? { text: 'Strimzi Drain Cleaner denies it with status 500', place } : undefined,
      update: () =>
        mostCertainOutage([
          ...topics.flatMap((topic) => redundancyOutages(view, topic)),
          ...quorumOutages(view, voters, majorityOf(voters.length), target, quorum),
        ]),
    }),
  };
}
