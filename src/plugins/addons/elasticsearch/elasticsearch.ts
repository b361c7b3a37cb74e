/**
 * Follows elastic/cloud-on-k8s v3.5.0, `pkg/controller/elasticsearch/pdb`: allowedDisruptionsForSinglePDB, and allowedDisruptionsForRole
 * for the budgets of an Enterprise license.
 */
import { findNode, type Inventory, labelOf } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { placeOfPath, qualifiedName, type ResourceRequest } from '../../../model/resource.js';
import { scalarAt, valuesAt } from '../../../model/values.js';
import type { Addon, ClusterView, EvictionVerdict, Installation, Member, Operator } from '../../../kubernetes/addons/addon.js';
import {
  resyncTimeAfterDelay,
  findResource,
  statusFieldSymptom,
  groupWorkloads,
  majorityOf,
  membersOf,
  mostCertainOutage,
  quorumOutages,
  type Redundancy,
  redundancyOutages,
  type WorkloadGroup,
} from '../../../kubernetes/addons/members.js';
import { shellWord, kubectlIn } from '../../../model/shell-words.js';

const group = 'elasticsearch.k8s.elastic.co';
const CLUSTER_LABEL = `${group}/cluster-name`;
const CUSTOM_BUDGET = ['spec.podDisruptionBudget.spec.minAvailable', 'spec.podDisruptionBudget.spec.maxUnavailable'];
const ZONE_AWARENESS = 'spec.nodeSets.zoneAwareness';
const CLUSTER: ResourceRequest = {
  group,
  kind: 'Elasticsearch',
  plural: 'elasticsearches',
  paths: ['status.health', `${ZONE_AWARENESS}.topologyKey`, ...CUSTOM_BUDGET],
  fields: {
    spec: {
      modelled: 'nodeSets podDisruptionBudget',
      irrelevant: `auth http image monitoring remoteClusterServer remoteClusters revisionHistoryLimit secureSettings serviceAccountName transport
        updateStrategy version volumeClaimDeletePolicy`,
    },
    'spec.nodeSets': { modelled: 'config count podTemplate resources volumeClaimTemplates zoneAwareness', irrelevant: 'name' },
  },
};
/** index.unassigned.node_left.delayed_timeout: https://www.elastic.co/guide/en/elasticsearch/reference/current/delayed-allocation.html */
const REALLOCATION = resyncTimeAfterDelay(60_000);

const hasRole = ({ workload }: Member, role: string): boolean => workload.labels?.[`${group}/node-${role}`] === 'true';

function holdsData({ workload: { labels = {} } }: Member): boolean {
  const roles = Object.keys(labels).filter((key) => key.startsWith(`${group}/node-data`));
  return roles.length === 0 || roles.some((key) => labels[key] === 'true');
}

export const elasticsearch: Addon = {
  name: 'Elasticsearch',
  // 1.0.0 makes the budget depend on the health of the cluster (allowedDisruptions).
  modelled: { table: 'ECK', version: '3.5', since: '1.0' },
  requests: [CLUSTER],
  health: {
    addon: 'Elasticsearch',
    group: 'elasticsearch.k8s.elastic.co',
    kind: 'Elasticsearch',
    plural: 'elasticsearches',
    paths: ['status.health'],
    // ElasticsearchHealth in the API types of elastic/cloud-on-k8s.
    symptoms: (cluster) => statusFieldSymptom(cluster, 'status.health', ['yellow', 'red', 'unknown'], 'has the health'),
  },
  waitingUrl: /[?&]wait_for_status=/,
  detect: (inventory) =>
    groupWorkloads(inventory, ({ kind, labels }) => (kind === 'StatefulSet' ? labels?.[CLUSTER_LABEL] : undefined)).map((cluster) =>
      installation(cluster, inventory),
    ),
};

/** The zone of a member, if every node set keeps the copies of a shard in different zones. */
function awareZoneOf(member: Member, cluster: unknown, inventory: Inventory): string | undefined {
  const aware = valuesAt(cluster, ZONE_AWARENESS);
  const node = aware.length > 0 && aware.length === valuesAt(cluster, 'spec.nodeSets').length && findNode(inventory, member.node ?? '');
  return node ? labelOf(node, scalarAt(aware[0], 'topologyKey') ?? 'topology.kubernetes.io/zone') : undefined;
}

function installation({ name, namespace, workloads }: WorkloadGroup, inventory: Inventory): Installation {
  const cluster = findResource(inventory, CLUSTER, namespace, name);
  const place = placeOf(cluster ?? workloads[0]!);
  const members = membersOf(workloads);
  const health = scalarAt(cluster?.content, 'status.health') ?? 'green';
  const target = `Elasticsearch cluster ${qualifiedName({ namespace, name })}`;
  const hasCustomBudget = CUSTOM_BUDGET.some((path) => scalarAt(cluster?.content, path) !== undefined);
  const defaultBudget = `${name}-es-default`;
  const data = members.filter(holdsData);
  // A single node is reported through its Services.
  const masters = members.length > 1 ? members.filter((member) => hasRole(member, 'master')) : [];
  const soleRole = ['master', 'data', 'ingest'].find((role) => members.filter((member) => hasRole(member, role)).length === 1);
  const zones = new Map(data.map((member) => [member, awareZoneOf(member, cluster?.content, inventory)]));
  const usesZones = new Set(zones.values()).size > 1;
  const weakness = data.length === 1 ? 'it has one data node' : health === 'green' ? undefined : `its health is already ${health}`;
  const redundancy: Omit<Redundancy, 'domainOf'> = {
    target,
    tolerates: weakness === undefined || members.length === 1 ? 1 : 0,
    reason: { text: weakness ?? 'both copies of a shard with one replica can be missing', place },
    isAssumed: data.length > 1,
  };
  const election = { text: `the election of a master needs ${majorityOf(masters.length)} of ${masters.length} eligible nodes`, place };

  function simulate(view: ClusterView): Operator {
    /** Members that are down, and whose shards a health check has seen on other nodes. */
    const reallocated = new Set<Member>();
    const missing = (): Member[] => data.filter((member) => view.outOfSync.has(member) && !reallocated.has(member));
    const domainOf = (member: Member): string | undefined =>
      zones.has(member) && !reallocated.has(member) ? (usesZones && zones.get(member)) || member.pod : undefined;

    function mayEvict(member: Member): EvictionVerdict {
      const budget = member.workload.budget?.name ?? '';
      if (hasCustomBudget || !view.hasBudget(member) || !budget.startsWith(defaultBudget)) return 'budget';
      const isByRole = budget !== defaultBudget;
      const needsGreen = members.length > 1 && (!isByRole || budget === `${defaultBudget}-data`);
      if (needsGreen ? health !== 'green' : isByRole && !['green', 'yellow'].includes(health))
        return { text: `ECK allows no evictions while the health of ${name} is ${health}`, place: placeOfPath(cluster!, 'status.health') };
      if (!needsGreen) return 'budget';
      if (!isByRole && soleRole) return { text: `ECK allows no evictions while ${name} has only one ${soleRole} node`, place };
      const [behind] = missing();
      return behind ? { text: `ECK allows no evictions until ${behind.pod} has recovered its shards`, place, isTemporary: true } : 'budget';
    }

    return {
      mayEvict,
      update() {
        for (const member of reallocated) if (!view.outOfSync.has(member)) reallocated.delete(member);
        const quorum = quorumOutages(view, masters, majorityOf(masters.length), target, election);
        return mostCertainOutage([...quorum, ...redundancyOutages(view, { ...redundancy, domainOf })]);
      },
      isRecovered() {
        const hasRoom = data.filter((member) => !view.outOfSync.has(member)).length >= 2;
        for (const member of hasRoom ? missing() : [])
          if (view.outOfSync.get(member) === 'down' && view.hasElapsed(member, 'the reallocation of shards', REALLOCATION))
            reallocated.add(member);
        return missing().length === 0;
      },
      obstacleTo: () => (health === 'green' ? undefined : `its health was ${health} before the plan`),
    };
  }

  return {
    addon: 'Elasticsearch',
    name,
    namespace,
    place,
    members,
    resyncs: true,
    remedy: `Keep the default PodDisruptionBudget of ECK, and restore green health. Drain one node at a time.${soleRole && members.length > 1 ? ` Add nodes with the ${soleRole} role first.` : ''}`,
    recovery: {
      command: `${kubectlIn(namespace)} wait elasticsearch/${shellWord(name)} --for=jsonpath='{.status.health}'=green --timeout=30m`,
      patterns: [/elasticsearch|\bes\b|_(?:cluster|cat)\/health/, /^(?!.*yellow).*\bgreen\b/s],
    },
    simulate,
  };
}
