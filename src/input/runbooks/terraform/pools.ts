/** The node pools of managed services. Their steps are those of the provider's own commands, and Terraform waits for each. */
import { sumOf } from '../../../model/collections.js';
import { countOf, type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { scalarAt } from '../../../model/values.js';
import { isInPool, poolLabelsOf, poolNameOf, poolTraitsOf, mayBeManagedBy } from '../../../kubernetes/platforms/rollouts.js';
import { attributeOf, readFields } from '../../read/pools/settings.js';
import { zonesOf } from '../../read/pools/templates.js';
import type { StepDocument } from '../../../model/step-document.js';
import type { ResourceChange } from './plan.js';
import { newPool, type PoolSchema, templateOf } from './pool-schema.js';
import { updatePool } from './pool-updates.js';
import { changesAny, forcedReplacement, has, matchesNoNode, type Outcome, unknownChanges, unsimulatedSettings } from './resource.js';
import { isAmong } from './values.js';

const GUARD_ADVICE = 'keep the pool, or change that setting in an earlier apply and lint the new plan';

/** The only pool of a plan has all workers if no node has a pool label, as in a handwritten inventory. */
function membersOf(name: string, platform: string, inventory: Inventory, isOnly: boolean): Node[] {
  const hasAll = isOnly && mayBeManagedBy(platform, inventory) && inventory.nodes.every((node) => poolNameOf(node) === undefined);
  return inventory.nodes.filter((node) => (hasAll ? !isControlPlane(node) : isInPool(node, { platform, name })));
}

/** `isOnly`: the plan has no other pool. */
export function readPool(
  change: ResourceChange,
  schema: PoolSchema,
  inventory: Inventory,
  isOnly: boolean,
  cluster: ResourceChange | undefined,
): Outcome {
  const { platform } = schema;
  const { before, after } = change;
  const actions = change.actions.filter((action) => action !== 'delete' || !schema.isAbandoned?.(before));
  if (actions.length === 0) return {};
  const guard = actions.includes('delete') && schema.deletionGuard?.(before);
  if (guard)
    return { problems: [{ severity: 'error', message: `fails to apply, because ${guard} forbids its deletion`, advice: GUARD_ADVICE }] };
  const name = scalarAt(before, schema.name);
  const members = name === undefined ? [] : membersOf(name, platform, inventory, isOnly);
  const nodes = members.map((node) => node.name);
  const count = sumOf(members, countOf) / (poolTraitsOf(platform).isPerZone ? Math.max(1, zonesOf(members).length) : 1);
  const creates = newPool(change, schema, Math.ceil(count) || 1, () => after);
  const template = templateOf(creates);
  const newName = scalarAt(after, schema.name) || `${name ?? 'pool'}-new`;
  const create = (pool: string): StepDocument => ({
    id: `create-${pool}`,
    action: 'add',
    role: 'worker',
    nodes: [`${pool}-1`],
    rollout: { platform, pools: [pool], creates },
  });
  const remove = (pool: string, target: NonNullable<StepDocument['nodes']>, more = {}): StepDocument => ({
    id: `delete-${pool}`,
    action: 'remove',
    mode: 'graceful',
    nodes: target,
    rollout: { platform, ...more },
  });
  const labelled = (pool: string, label = poolTraitsOf(platform).poolLabel!): { labels: Record<string, string> } => ({
    labels: { [label]: pool },
  });

  if (actions.join() === 'create') return mayBeManagedBy(platform, inventory) ? { steps: [create(newName)] } : {};
  const changed = change.changed.filter((path) => !isAmong(path, schema.harmless));
  if (!has(change, 'delete') && changed.length === 0) return {};
  if (name === undefined || nodes.length === 0)
    return {
      problems: [
        matchesNoNode(change, name === undefined ? 'the plan does not show the name of the pool' : `no node is in the pool ${name}`),
      ],
    };
  if (has(change, 'delete')) {
    const settings = poolTraitsOf(platform).settings?.filter(({ affectsDeletion }) => affectsDeletion) ?? [];
    const { options, unsimulated } = readFields({ settings }, attributeOf, () => before);
    const deletion = remove(name, nodes, {
      ...(has(change, 'create') && { template }),
      ...(options.respectBudgetsOnDeletion && { respectBudgets: true }),
    });
    return {
      steps: actions.map((action) => (action === 'create' ? create(newName) : deletion)),
      problems: unsimulatedSettings(unsimulated),
    };
  }

  const update = { ...change, changed };
  const { rotation, enforcedMaximum = '' } = schema;
  const readable = [schema.labels, schema.taints, schema.size, enforcedMaximum].filter((path) => !change.isUnknown(path)).join(' ');
  const problems = unknownChanges(update, `${readable} ${schema.version} ${schema.rolls} ${rotation?.attributes ?? ''}`);
  if (rotation && changesAny(update, rotation.attributes)) {
    const temporary = scalarAt(after, rotation.temporaryName);
    const attributes = changed.filter((path) => isAmong(path, rotation.attributes));
    const cause = forcedReplacement('cycled through a temporary pool', `the change of ${firstOf(attributes, 5)}`);
    if (!temporary)
      return {
        problems: [{ severity: 'error', message: `fails to apply, because it has no ${rotation.temporaryName}`, advice: 'set it' }, cause],
      };
    return {
      steps: [create(temporary), remove(name, nodes, { template }), create(newName), remove(temporary, labelled(temporary))],
      problems: [...problems, rotation.caveat, cause],
    };
  }

  const resizing: StepDocument[] = [];
  const sizeAt = (path: string): number => (changesAny(update, path) ? Number(scalarAt(after, path)) : Number.NaN);
  const [wanted, maximum] = [sizeAt(schema.size), sizeAt(enforcedMaximum)];
  const size = maximum < (wanted >= 0 ? wanted : count) ? maximum : wanted;
  if (size >= 0) {
    const label = poolLabelsOf(poolTraitsOf(platform)).find((key) => members[0]!.labels?.[key] === name);
    if (label === undefined) problems.push(matchesNoNode(change, `no node has the label of the pool ${name}`));
    else resizing.push({ ...remove(name, labelled(name, label), { size }), id: `scale-${name}` });
  }
  const updated = updatePool(update, schema, { name, nodes, cluster, resizing });
  return { steps: updated.steps, problems: [...problems, ...updated.problems] };
}
