/** Expands each node pool operation into the cordons, drains and replacements that the platform performs. */
import type { Inventory, Node } from '../../../model/inventory.js';
import { type ActionStep, actionsOf, everyStep, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';
import type { RolloutOptions, RolloutSettings } from '../../../model/rollout.js';
import type { PoolTraits } from '../../../kubernetes/platforms/platform.js';
import { describedPoolOf, managedPools, poolTraitsOf, UNKNOWN_PROVIDER } from '../../../kubernetes/platforms/rollouts.js';
import { POOL_CREATION } from '../../runbooks/commands/resolve/pool-sizes.js';
import { rewriteActions } from '../../runbooks/commands/resolve/rewrite.js';
import { rolloutsAwaitedBy, type BackgroundRollout, waitFor } from '../../runbooks/plan/background-rollouts.js';
import { groupsOf, poolOf, scaled, selectNodes, sizedGroup, sizeOf } from '../../read/pools/groups.js';
import { backgroundSequence, deletionSteps, derivedStep, blueGreenSoakSteps, updateSteps } from '../../runbooks/plan/pool-steps.js';

interface Rollout {
  readonly platform: PoolTraits;
  readonly settings: RolloutOptions;
  readonly nodes: readonly Node[];
  readonly inventory: Inventory;
  /** The rollout settings that earlier `configure` steps of the plan have saved on node pools. */
  readonly stored: readonly RolloutSettings[];
}

export function withPoolRollouts(plan: Plan, inventory: Inventory): Plan {
  const provider = managedPoolsOf(inventory);
  const manual = manuallyDrained(plan);
  const stored: RolloutSettings[] = [];
  const running: BackgroundRollout[] = [];

  function expand({ rollout: given, ...step }: ActionStep, platform: PoolTraits, target: NodeTarget): Step[] {
    const settings: RolloutOptions = given ?? {};
    const nodes = selectNodes(inventory, target).filter((node) => settings.pools?.includes(poolOf(platform, node) ?? '') ?? true);
    const rollout = { platform, settings, nodes, inventory, stored };
    const pools = settings.pools ?? [...new Set(nodes.flatMap((node) => poolOf(platform, node) ?? []))];
    // A pool accepts one operation at a time.
    const earlier = running.filter((other) => other.pools.some((pool) => pools.includes(pool)));
    const queued = waitFor(step, 'queue', earlier);
    const { async = returnsImmediately(step, settings), ...blocking } = step;
    if (!async && step.at.fields?.['action'] !== 'command') return [...queued, ...rolloutSteps(blocking, rollout)];

    // The health checks of a step run once its command returns, and not between the batches of the rollout.
    const { gates, wait, ...command } = blocking;
    const steps = rolloutSteps({ ...command, gates: [] }, rollout);
    const after = gates.length > 0 || wait ? [derivedStep(step, 'gate', { gates, ...(wait && { wait }) })] : [];
    if (!async) return [...queued, ...steps, ...after];
    const background = backgroundSequence(step, steps);
    running.push({ id: background.id, pools });
    return [...queued, background, ...after];
  }

  return rewriteActions(plan, (step, batch) => {
    if (step.action === 'configure' && step.rollout) stored.push(step.rollout);
    const target = step.nodes ?? batch;
    const implied = upgradesNodes(step) && !manual.has(step) ? provider : undefined;
    const platform = step.rollout ? poolTraitsOf(step.rollout.platform) : implied;
    const steps = platform && target && step.action !== 'configure' ? expand(step, platform, target) : undefined;
    const awaited = waitFor(step, 'await', rolloutsAwaitedBy(step, running));
    return awaited.length > 0 ? [...(steps ?? [step]), ...awaited] : steps;
  });
}

/** How a managed cluster's provider rolls out node pools. This applies to any node upgrade, as providers upgrade no kubelet in place. */
function managedPoolsOf({ controlPlane, nodes }: Inventory): PoolTraits | undefined {
  if (controlPlane?.managed !== true) return undefined;
  return managedPools().find((platform) => nodes.some((node) => poolOf(platform, node) !== undefined)) ?? UNKNOWN_PROVIDER;
}

const upgradesNodes = ({ action, component = 'cluster' }: ActionStep): boolean =>
  action === 'upgrade' && ['kubelet', 'kubernetes', 'cluster'].includes(component);

/** The steps of all loops and sequences that contain an explicit drain or replacement, and so need none from the provider. */
function manuallyDrained({ steps }: Plan): ReadonlySet<ActionStep> {
  const groups = everyStep(steps).flatMap((step) => (step.kind === 'each' || step.kind === 'sequence' ? [actionsOf(step.steps)] : []));
  return new Set(groups.filter((group) => group.some(({ action }) => action === 'drain' || action === 'replace')).flat());
}

/** Whether the plan continues during a rollout. A duration, or a gate on new nodes, shows that the operator waits instead. */
const returnsImmediately = ({ action, duration, gates }: ActionStep, settings: RolloutOptions): boolean =>
  settings.returnsImmediately === true && duration === undefined && !(action === 'add' && gates.length > 0);

function rolloutSteps(step: ActionStep, rollout: Rollout): Step[] {
  if (step.action === 'add') return [step.newNodes ? { duration: POOL_CREATION, ...step } : step];
  if (step.action === 'start') return [step];
  const narrowed = rollout.settings.pools && step.nodes ? { ...step, nodes: toNodeTarget(rollout.nodes) } : step;
  if (['remove', 'shutdown', 'drain'].includes(step.action)) return expandDeletion(narrowed, rollout);
  const includesControlPlane = step.component === 'cluster' && step.nodes && rollout.inventory.controlPlane?.managed;
  return [...(includesControlPlane ? [controlPlaneUpgrade(step)] : []), ...expandUpdate(narrowed, rollout)];
}

const toNodeTarget = (nodes: readonly Node[]): NodeTarget => ({ names: nodes.map(({ name }) => name) });

function controlPlaneUpgrade({ id, nodes: _nodes, wait: _wait, ...step }: ActionStep): ActionStep {
  return { ...step, id: `${id}/control-plane`, component: 'control-plane', gates: [], unwritten: true };
}

function rolloutOptionsFor({ platform, settings, inventory, stored }: Rollout, node: Node | undefined): RolloutOptions {
  const pool = node && poolOf(platform, node);
  const earlier = stored.filter(({ pools }) => pools?.includes(pool ?? '') ?? true);
  const described = node && describedPoolOf(inventory, node)?.settings;
  return Object.assign({}, platform.configured?.(inventory, pool), described, ...earlier, settings);
}

const asVersionUpgrade = (step: ActionStep, { version }: RolloutOptions): ActionStep =>
  version === undefined || step.action !== 'replace'
    ? step
    : { ...step, action: 'upgrade', component: 'cluster', ...(version && { to: version }) };

function expandUpdate(written: ActionStep, rollout: Rollout): Step[] {
  const { platform, inventory } = rollout;
  // A step that names its nodes, such as `kops delete instance`, replaces them even if their pool has rolling updates disabled.
  const isWholeCluster = rollout.nodes.length === inventory.nodes.length;
  const isExplicit = !written.nodes || (written.nodes.names.length > 0 && !isWholeCluster && !rollout.settings.pools);
  const nodes = rollout.nodes.filter((node) => isExplicit || !platform.isUpdateDisabled?.(inventory, poolOf(platform, node)));
  if (nodes.length === 0 && rollout.nodes.length > 0) return [derivedStep(written, 'gate')];
  const options = rolloutOptionsFor(rollout, nodes[0]);
  const step = asVersionUpgrade(written, options);
  // A step without its own nodes is inside an `each` loop, which already splits the nodes into batches.
  if (!step.nodes) return updateSteps(step, platform, { ...sizedGroup(platform, nodes, options, sizeOf(nodes)), batch: 1 });
  const isOneGroup = step.batch !== undefined || nodes.length === 0;
  const groups = isOneGroup
    ? [sizedGroup(platform, nodes, options, step.batch)]
    : groupsOf(platform, nodes, (node) => rolloutOptionsFor(rollout, node));
  return groups.flatMap((group): Step[] => {
    const id = groups.length === 1 ? step.id : `${step.id}/${group.name}`;
    const keepsTarget =
      groups.length === 1 && nodes.length === rollout.nodes.length && group.nodes.every((node, index) => node === nodes[index]);
    const target = keepsTarget ? step.nodes! : toNodeTarget(group.nodes);
    const steps = updateSteps({ ...step, id }, platform, group);
    const each: Step = { kind: 'each', id, at: step.at, gates: [], nodes: target, batch: group.batch, unwritten: true, steps };
    // The whole pool is cordoned first only without surge nodes. With them, that cordon only affects add-ons (`PoolRollout.cordonsBy`).
    const cordon = group.cordonsFirst && group.surge === 0 ? [derivedStep({ id, at: step.at }, 'cordon', { nodes: target })] : [];
    return [...cordon, each, ...blueGreenSoakSteps(each, group.options)];
  });
}

function expandDeletion(step: ActionStep, rollout: Rollout): Step[] {
  const { platform, nodes, settings } = rollout;
  const { respectBudgetsOnDeletion } = rolloutOptionsFor(rollout, nodes[0]);
  const options = { ...platform.deletion, ...(respectBudgetsOnDeletion && { respectBudgets: true }), ...settings };
  const batch = step.batch ?? Math.max(1, scaled(options.maxUnavailable ?? '100%', sizeOf(nodes), Math.floor));
  return deletionSteps(step, platform, { name: step.id, nodes, options, batch, surge: 0, usesDefaults: false });
}
