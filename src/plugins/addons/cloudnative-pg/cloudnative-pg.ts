/**
 * Follows cloudnative-pg/cloudnative-pg v1.30.0: reconcilePodDisruptionBudget (`internal/controller/cluster_create.go`),
 * setPrimaryOnSchedulableNode and enforceFailoverDelay (`replicas.go`), `pkg/postgres/replication/explicit.go`, and "Shutdown control"
 * in `docs/src/instance_manager.md`.
 */
import { type ConditionMeaning, PHASE } from '../../../model/condition.js';
import { exactDuration } from '../../../model/duration.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName, type ResourceRequest } from '../../../model/resource.js';
import { type Json, numberAt, scalarAt } from '../../../model/values.js';
import type {
  Addon,
  ClusterView,
  EvictionVerdict,
  Installation,
  Member,
  Operator,
  Outage,
  DisruptionReason,
} from '../../../kubernetes/addons/addon.js';
import type { Symptom } from '../../../kubernetes/addons/health.js';
import { findResource, membersOf, quorumOutages, redundancyOutages } from '../../../kubernetes/addons/members.js';
import { shellWord, kubectlIn } from '../../../model/shell-words.js';

const WINDOW = 'spec.nodeMaintenanceWindow';
const SYNCHRONOUS = 'spec.postgresql.synchronous';
const CLUSTER: ResourceRequest = {
  group: 'postgresql.cnpg.io',
  kind: 'Cluster',
  plural: 'clusters',
  paths: [
    ...['enablePDB', 'failoverDelay', 'smartShutdownTimeout', 'stopDelay'].map((field) => `spec.${field}`),
    ...[`${WINDOW}.inProgress`, `${WINDOW}.reusePVC`, `${SYNCHRONOUS}.number`, `${SYNCHRONOUS}.dataDurability`, 'status.currentPrimary'],
  ],
  fields: {
    spec: {
      modelled: `affinity enablePDB ephemeralVolumeSource failoverDelay instances nodeMaintenanceWindow postgresql priorityClassName probes
        resources schedulerName smartShutdownTimeout stopDelay storage tablespaces topologySpreadConstraints walStorage`,
      // The operator lowers minSyncReplicas and maxSyncReplicas to the replicas that are Ready (getSyncReplicasData).
      irrelevant: `backup bootstrap certificates description enableSuperuserAccess env envFrom ephemeralVolumesSizeLimit externalClusters
        imageCatalogRef imageName imagePullPolicy imagePullSecrets inheritedMetadata livenessProbeTimeout logLevel managed maxSyncReplicas
        minSyncReplicas monitoring plugins podSecurityContext podSelectorRefs postgresGID postgresUID primaryLease primaryUpdateMethod
        primaryUpdateStrategy projectedVolumeTemplate replica replicationSlots seccompProfile securityContext serviceAccountName
        serviceAccountTemplate startDelay superuserSecret switchoverDelay`,
    },
    'spec.postgresql': {
      modelled: 'synchronous',
      irrelevant: `enableAlterSystem extensions ldap parameters pg_hba pg_ident promotionTimeout shared_preload_libraries
        syncReplicaElectionConstraint`,
    },
    'spec.postgresql.synchronous': {
      modelled: 'dataDurability number',
      irrelevant: 'method',
      unsimulated: 'failoverQuorum maxStandbyNamesFromCluster standbyNamesPost standbyNamesPre',
    },
  },
};
const SMART_SHUTDOWN_SECONDS = 180;
/** For the fast shutdown that follows. The project's own estimate. */
const FAST_SHUTDOWN_SECONDS = 30;

function shutdownSecondsOf(cluster: Json | undefined): number {
  const smart = numberAt(cluster, 'spec.smartShutdownTimeout') ?? SMART_SHUTDOWN_SECONDS;
  // TryShuttingDownSmartFast skips a smart shutdown that does not fit into stopDelay.
  const fits = smart < (numberAt(cluster, 'spec.stopDelay') || Infinity);
  return (fits ? smart : 0) + FAST_SHUTDOWN_SECONDS;
}

/** The `AddonSetting` of `kubectl cnpg promote`. */
export const promotionOf = (pod: string): string => `promote ${pod}`;

const isDatabase = ({ kind, labels }: Workload): boolean => kind === 'Cluster' && labels?.['cnpg.io/cluster'] !== undefined;

/** `readyInstances` is omitted at zero (cloudnative-pg/cloudnative-pg `api/v1/cluster_types.go`). */
function postgresSymptoms(cluster: Json): Symptom[] {
  const [wanted = 0, ready = 0] = ['spec.instances', 'status.readyInstances'].map((path) => numberAt(cluster, path));
  return ready < wanted ? [{ key: 'instances', degree: wanted - ready, text: `has ${ready} of ${wanted} instances ready` }] : [];
}

/** The phases that the operator does not leave by itself (`api/v1/cluster_types.go`). */
const STUCK_PHASE = /^(?:Cluster (?:cannot|is unrecoverable|has incomplete)|Unable to|Invalid)/;

/** From `api/v1/cluster_types.go`, `api/v1/cluster_conditions.go` and `pkg/reconciler/hibernation/status.go`. */
function conditionMeaning(type: string, reason: string): ConditionMeaning | undefined {
  if (type === PHASE) return STUCK_PHASE.test(reason) ? 'bad' : undefined;
  // LastBackupSucceeded is False while each backup runs.
  if (type === 'cnpg.io/hibernation' || (type === 'LastBackupSucceeded' && reason === 'BackupStarted')) return 'activity';
  return ['ContinuousArchiving', 'ConsistentSystemID', 'SyncReplicationTopologySatisfied'].includes(type) ? 'good' : undefined;
}

export const cloudNativePg: Addon = {
  name: 'CloudNativePG',
  // v1.15.0 has BuildPrimaryPodDisruptionBudget and setPrimaryOnSchedulableNode.
  modelled: { table: 'CloudNativePG', version: '1.30', since: '1.15' },
  requests: [CLUSTER],
  health: {
    addon: 'CloudNativePG',
    group: 'postgresql.cnpg.io',
    kind: 'Cluster',
    plural: 'clusters',
    paths: ['spec.instances', 'status.readyInstances'],
    symptoms: postgresSymptoms,
  },
  conditions: { kind: 'Cluster.postgresql.cnpg.io', meaningOf: conditionMeaning },
  refine(workload, inventory) {
    if (!isDatabase(workload)) return undefined;
    return { shutdownSeconds: shutdownSecondsOf(findResource(inventory, CLUSTER, workload.namespace, workload.name)?.content) };
  },
  detect: (inventory) => inventory.workloads.filter(isDatabase).map((workload) => installation(workload, inventory)),
};

function remedyFor(instances: number, synchronous: number): string {
  if (instances === 1)
    return 'Set spec.instances of the Cluster to 2, so that CloudNativePG can switch over. If downtime is acceptable, set spec.nodeMaintenanceWindow to inProgress: true and reusePVC: true instead.';
  const more =
    synchronous > instances - 2 ? ` Set spec.instances to ${synchronous + 2}, or ${SYNCHRONOUS}.dataDurability to preferred.` : '';
  return `Drain one node at a time. Keep a replica on a schedulable node so that CloudNativePG can switch over. If a platform cordons all their nodes, spread the instances over several node pools.${more}`;
}

function installation(workload: Workload, inventory: Inventory): Installation {
  const { name, namespace, budget, roleBudgets = [] } = workload;
  const cluster = findResource(inventory, CLUSTER, namespace, name);
  const place = placeOf(cluster ?? workload);
  const members = membersOf([workload]);
  const primaryBudget = [budget, ...roleBudgets].find((candidate) => candidate?.name === `${name}-primary`);
  const primaryName = primaryBudget?.pods?.[0] ?? scalarAt(cluster?.content, 'status.currentPrimary');
  const refusal = (text: string): DisruptionReason => ({ text, place });

  const field = (path: string): string | undefined => scalarAt(cluster?.content, path);
  const target = `PostgreSQL cluster ${qualifiedName(workload)}`;
  const firstPrimary = members.find(({ pod }) => pod === primaryName) ?? members[0];
  const startsInWindow = field(`${WINDOW}.inProgress`) === 'true' && field(`${WINDOW}.reusePVC`) !== 'false';
  const startsWithBudgets = field('spec.enablePDB') === undefined ? primaryBudget !== undefined : field('spec.enablePDB') === 'true';
  const synchronous = field(`${SYNCHRONOUS}.dataDurability`) === 'preferred' ? 0 : Number(field(`${SYNCHRONOUS}.number`) ?? 0);
  const failoverDelay = Number(field('spec.failoverDelay') ?? 0) * 1000;
  const unready = (workload.pods ?? []).filter(({ ready }) => ready === false);
  // The operator waits for a running instance to become Ready, but not if another one is Pending.
  const awaited = unready.some(({ phase }) => phase === 'Pending')
    ? []
    : members.filter(({ pod }) => unready.some((one) => one.name === pod));

  function simulate(view: ClusterView): Operator {
    let primary = firstPrimary;
    /** A primary that was evicted without a switchover, until it has shut down. */
    let evicted: Member | undefined;
    let settingsRead = 0;
    const isDown = (member: Member): boolean => view.outOfSync.get(member) === 'down';
    const standbys = (): Member[] => members.filter((member) => member !== primary && !isDown(member));
    const isOn = (on: string, off: string): boolean | undefined => {
      const last = view.settings.findLast((value) => value === on || value === off);
      return last === undefined ? undefined : last === on;
    };

    function switchOver({ pod }: Member): DisruptionReason | undefined {
      const lagging = awaited.find(isDown);
      if (lagging) return refusal(`CloudNativePG does not switch over from ${pod} while ${lagging.pod} is not Ready`);
      const successor = standbys().find((standby) => !view.isCordoned(view.nodeOf(standby)));
      primary = successor ?? primary;
      return successor ? undefined : refusal(`CloudNativePG has no Ready replica on a schedulable node to take over from ${pod}`);
    }

    function followPromotions(): void {
      for (const value of view.settings.slice(settingsRead)) primary = standbys().find(({ pod }) => value === promotionOf(pod)) ?? primary;
      settingsRead = view.settings.length;
    }

    function mayEvict(member: Member): EvictionVerdict {
      followPromotions();
      const isEnabled = isOn('budgets', 'no-budgets') ?? startsWithBudgets;
      const isInWindow = isOn('window', 'no-window') ?? startsInWindow;
      if (!isEnabled && member === primary && standbys().length > 0) evicted = member;
      if (!isEnabled || (isInWindow && members.length === 1)) return primaryBudget ? 'allow' : 'budget';
      if (primaryBudget && !view.hasBudget(member)) return 'budget';
      const refused = member === primary && switchOver(member);
      if (refused) return refused;
      const down = members.length >= 3 && !isInWindow && members.find((other) => other !== member && other !== primary && isDown(other));
      if (down) return refusal(`CloudNativePG allows one replica to be down, and ${down.pod} is`);
      return primaryBudget ? 'allow' : 'budget';
    }

    /** A switchover hands over all writes; a failover needs a replica that already has them. */
    function failOver(): void {
      primary = standbys().find((standby) => !view.outOfSync.has(standby)) ?? primary;
    }

    function primaryOutages(lost: Member): Outage[] {
      if (failoverDelay > 0 && !view.hasElapsed(lost, `the failover of ${name}`, exactDuration(failoverDelay))) {
        const reason = refusal('the primary is down, and spec.failoverDelay postpones the failover');
        return [{ kind: 'data-unavailable', target, reason, members: [lost], isPossible: false }];
      }
      if (failoverDelay > 0) failOver();
      if (primary !== lost || ![...view.outOfSync.values()].includes('syncing')) return [];
      const reason = refusal('the primary is down and no replica has caught up');
      return redundancyOutages(view, { target, tolerates: members.length - 1, domainOf: ({ pod }) => pod, reason });
    }

    /** The operator's own switchover after the cordon races with the eviction, and idle clients decide how long the shutdown takes. */
    function shutdownOutages(): Outage[] {
      if (!evicted || !isDown(evicted)) return [];
      const members = [evicted];
      if (view.hasElapsed(evicted, `the shutdown of ${name}`, exactDuration(shutdownSecondsOf(cluster?.content) * 1000)))
        evicted = undefined;
      const reason = refusal('no budget makes the drain wait for a switchover, and the evicted primary refuses new connections');
      return evicted ? [{ kind: 'data-unavailable', target, reason, members, isPossible: true }] : [];
    }

    return {
      mayEvict,
      onDown(member) {
        followPromotions();
        // A cordon starts a switchover, which does not wait for the delay.
        if (member === primary && (failoverDelay === 0 || view.isCordoned(member.node))) failOver();
      },
      update() {
        // A database that is down altogether is reported through its Services.
        if (!primary || members.every(isDown)) return [];
        const reason = refusal(`writes wait for ${synchronous} synchronous ${synchronous === 1 ? 'replica' : 'replicas'}`);
        const lost = isDown(primary) ? primaryOutages(primary) : [];
        return [...lost, ...quorumOutages(view, members, synchronous + 1, target, reason), ...shutdownOutages()].slice(0, 1);
      },
    };
  }

  const wait = `${kubectlIn(namespace)} wait clusters.postgresql.cnpg.io/${shellWord(name)}`;
  const recovery = `${wait} --for=jsonpath='{.status.readyInstances}'=${members.length} --timeout=30m`;

  /** The successor is a Ready instance whose node has had its turn, or else has it last. */
  function switchover(groups: readonly (readonly string[])[]): string[][] {
    const turnOf = ({ node }: Member): number => groups.findIndex((nodes) => nodes.includes(node!));
    const ready = members.filter(({ pod }) => !unready.some((one) => one.name === pod)).sort((a, b) => turnOf(a) - turnOf(b));
    let primary = firstPrimary;
    return groups.map((_, turn) => {
      const successor = ready.find((one) => turnOf(one) < turn) ?? ready.findLast((one) => turnOf(one) > turn);
      if (!primary || turnOf(primary) !== turn || !successor) return [];
      primary = successor;
      const pod = shellWord(successor.pod);
      return [
        `kubectl cnpg promote ${shellWord(name)} ${pod} -n ${shellWord(namespace ?? 'default')}`,
        `${wait} --for=jsonpath='{.status.currentPrimary}'=${pod} --timeout=30m`,
      ];
    });
  }

  return {
    addon: 'CloudNativePG',
    name,
    namespace,
    place,
    members,
    ...(members.length > 1 && { resyncs: true }),
    settings: 'cloudnative-pg',
    awaitingCordon: primaryBudget && firstPrimary ? [firstPrimary] : [],
    remedy: remedyFor(members.length, synchronous),
    ...(members.length > 1 && { switchover }),
    recovery: {
      command: recovery,
      patterns: [/\bcnpg\b|\bclusters?[/ ]/, /readyInstances.*\d|condition=Ready(?!=false)|healthy state/i],
    },
    simulate,
  };
}
