/** A managed cluster and its node pools, as two types of resource. */
import { isSince } from '../../../kubernetes/versions.js';
import { listAt, scalarAt, textAt } from '../../../model/values.js';
import { mayBeManagedBy } from '../../../kubernetes/platforms/rollouts.js';
import { passive, type ResourceChange } from './plan.js';
import type { PoolSchema } from './pool-schema.js';
import { UNKNOWN_VERSION, versionAt } from './pool-updates.js';
import { readPool } from './pools.js';
import {
  changesAny,
  has,
  matchesNoNode,
  type Outcome,
  type Problem,
  type ResourceModel,
  SUPPRESS,
  type Surroundings,
  unknownChanges,
} from './resource.js';
import { changedPaths, isAmong } from './values.js';

interface ServiceSchema {
  readonly cluster: {
    readonly type: string;
    readonly version: string;
    /** The version that runs, if automatic upgrades can move it past the configured one. */
    readonly running?: string;
    /** The block of the pools that are declared inside it. */
    readonly pools?: string;
    /** The space-separated attributes whose change may recreate nodes. */
    readonly reachesNodes?: string;
    /** The pools inside the cluster are updated before the control plane. */
    readonly updatesPoolsFirst?: true;
  };
  readonly isMinimumVersion?: true | undefined;
  readonly pool: PoolSchema & { readonly type: string; readonly cluster: string };
}

const withProblem = (problem: Problem): Outcome => ({ problems: [problem] });

/** The changes of the pools inside a cluster, as if each were a resource. They are paired by position, as in Terraform. */
function inlinePools(change: ResourceChange, block: string): ResourceChange[] {
  const [old, next] = [listAt(change.before, block), listAt(change.after, block)];
  const own = change.changed.flatMap((path) => (path.startsWith(`${block}.`) ? path.slice(block.length + 1) : []));
  return old.map((before, index) => ({
    ...change,
    before,
    after: next[index],
    changed: change.changed.includes(block) ? changedPaths(before, next[index], undefined) : own,
    isUnknown: (path) => change.isUnknown(`${block}.${path}`),
  }));
}

function controlPlaneUpgrade(
  change: ResourceChange,
  { cluster, pool, isMinimumVersion }: ServiceSchema,
  { inventory }: Surroundings,
): Outcome {
  if (!changesAny(change, cluster.version)) return {};
  const to = versionAt(change.after, cluster.version);
  if (to === undefined)
    return change.isUnknown(cluster.version) || scalarAt(change.after, cluster.version) ? withProblem(UNKNOWN_VERSION) : {};
  if (isMinimumVersion && isSince(textAt(change.before, cluster.running ?? cluster.version), to)) return {};
  if (!mayBeManagedBy(pool.platform, inventory)) return withProblem(matchesNoNode(change, 'the nodes are not those of such a cluster'));
  return { controlPlane: { id: 'control-plane', action: 'upgrade', component: 'control-plane', to } };
}

export function managedModels(schema: ServiceSchema): ResourceModel[] {
  const { cluster, pool } = schema;
  const { pools: block = '', reachesNodes = '' } = cluster;
  const isOnlyPool = ({ resources }: Surroundings): boolean =>
    resources.flatMap(({ type, before }) => (type === pool.type ? [type] : type === cluster.type ? listAt(before, block) : [])).length ===
    1;
  const clusterOf = (values: unknown): string | undefined => textAt(values, pool.cluster)?.split('/').at(-1);

  function readCluster(change: ResourceChange, surroundings: Surroundings): Outcome {
    if (has(change, 'delete'))
      return withProblem({
        severity: 'error',
        message: `${passive(change)}, which deletes the cluster with all its nodes and workloads`,
        advice: SUPPRESS,
      });
    if (!has(change, 'update')) return {};
    const isRegrouped = listAt(change.before, block).length !== listAt(change.after, block).length;
    const pools = isRegrouped
      ? []
      : inlinePools(change, block).map((one) => readPool(one, pool, surroundings.inventory, isOnlyPool(surroundings), change));
    const upgrade = controlPlaneUpgrade(change, schema, surroundings);
    const risky = change.changed.filter((path) => isAmong(path, isRegrouped ? `${reachesNodes} ${block}` : reachesNodes));
    return {
      ...upgrade,
      upgradesLast: cluster.updatesPoolsFirst === true && upgrade.controlPlane !== undefined,
      steps: pools.flatMap(({ steps = [] }) => steps),
      problems: [...[upgrade, ...pools].flatMap(({ problems = [] }) => problems), ...unknownChanges({ ...change, changed: risky }, '')],
      unread: change.changed.filter(
        (path) =>
          !isAmong(
            path,
            `${cluster.version} ${cluster.running} ${block} ${reachesNodes} ${pool.inherited?.block ?? ''} tags tags_all timeouts`,
          ),
      ),
    };
  }

  const parentOf = ({ after }: ResourceChange, { resources }: Surroundings): ResourceChange | undefined =>
    resources.find((other) => other.type === cluster.type && other.after && textAt(other.after, 'name') === clusterOf(after));

  /** The pools of a cluster that the plan creates take no pods of an existing one. */
  const isInNewCluster = (change: ResourceChange, surroundings: Surroundings): boolean =>
    change.actions.join() === 'create' &&
    (change.isUnknown(pool.cluster) || parentOf(change, surroundings)?.actions.includes('create') === true);

  return [
    { types: cluster.type, clusterOf: (values) => textAt(values, 'name'), read: readCluster },
    {
      types: pool.type,
      clusterOf,
      read: (change, surroundings) =>
        isInNewCluster(change, surroundings)
          ? {}
          : readPool(change, pool, surroundings.inventory, isOnlyPool(surroundings), parentOf(change, surroundings)),
    },
  ];
}
