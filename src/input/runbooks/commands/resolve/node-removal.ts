import { hasTrait } from '../../../../model/actions.js';
import { NO_TIME } from '../../../../model/duration.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import { type Action, type ActionStep, type NodeTarget, type Plan } from '../../../../model/plan.js';
import { reachesControlPlane } from '../../../../model/targets.js';
import { platformOf } from '../../../../kubernetes/platforms/detect.js';
import { hasUnknown } from '../../../../source/shell.js';
import { isNodeVariable } from '../parse.js';
import { soleEffect } from '../run-step.js';
import { isHostCleanup, resetsHost, stopsWorker, withoutEffect } from './host-cleanup.js';
import { inferredEffects, rewriteActions, simulatedAs, withCaveat } from './rewrite.js';

/** Actions that can still target a host after it has left the cluster. */
const AFTER_REMOVAL: ReadonlySet<Action> = new Set(['add', 'run', 'lb-member', 'etcd-member']);

/** Actions after which a kubelet may register its Node again. */
const REGISTERS: ReadonlySet<Action> = new Set(['add', 'start', 'reboot', 'upgrade', 'uncordon']);

function asRemoval(step: ActionStep, nodes?: NodeTarget): ActionStep {
  const at = { ...step.at, fields: { nodes: 'command', ...step.at.fields } };
  return simulatedAs({ ...step, at }, { action: 'remove', mode: 'graceful', ...(nodes && { nodes }) });
}

/** The removal of the etcd members that comes with the removal of their nodes. */
function withoutMember({ wait: _wait, caveats: _caveats, ...removal }: ActionStep): ActionStep {
  return {
    ...removal,
    id: `${removal.id}/etcd`,
    action: 'etcd-member',
    operation: 'remove',
    gates: [],
    duration: NO_TIME,
    unwritten: true,
  };
}

/**
 * `kubeadm reset` removes a host from etcd and stops its pods (https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-reset/).
 * The pods of a deleted Node are deleted too (kubernetes `pkg/controller/podgc`). A control plane keeps running without its Node
 * objects, so deleting only those stays a command, unless the distribution then removes the etcd member.
 */
export function withRemovedNodes(plan: Plan, inventory: Inventory): Plan {
  /** Each step with the nodes that it names, or those of its `each`. */
  const namesOf = new Map<ActionStep, readonly string[]>();
  rewriteActions(plan, (step, batch) => void namesOf.set(step, (step.nodes ?? (actsOnBatch(step) ? batch : undefined))?.names ?? []));
  const all = [...namesOf.keys()];
  const stopped = new Set(all.flatMap(({ action, nodes }) => (action === 'remove' || action === 'shutdown' ? (nodes?.names ?? []) : [])));
  /** Steps on a host after it has left the cluster. */
  const leftovers = new Set<ActionStep>();

  /** The later steps on these nodes, until they join again. */
  function usesAfter(step: ActionStep, names: readonly string[]): ActionStep[] {
    const absent = new Set(names);
    return all.slice(all.indexOf(step) + 1).filter((later) => {
      if (later.action === 'add') for (const name of namesOf.get(later)!) absent.delete(name);
      return namesOf.get(later)!.some((name) => absent.has(name));
    });
  }
  const isOnlyOn = (step: ActionStep, names: readonly string[]): boolean => namesOf.get(step)!.every((name) => names.includes(name));
  const needsNode = ({ action }: ActionStep): boolean => !AFTER_REMOVAL.has(action);

  /** The steps that only clean up these hosts once they are reset; undefined if another step still needs them in the cluster. */
  function cleanupAfter(step: ActionStep, names: readonly string[]): ActionStep[] | undefined {
    const uses = usesAfter(step, names);
    const cleanup = uses.filter((use) => isHostCleanup(use) && isOnlyOn(use, names));
    return uses.some((use) => needsNode(use) && !cleanup.includes(use)) ? undefined : cleanup;
  }

  /** Whether the plan deletes the Node of a host that it resets, or joins a node afterwards. */
  function isTakenCareOf(step: ActionStep, name: string): boolean {
    const deletesNode = (one: ActionStep): boolean => {
      const effect = soleEffect(inferredEffects(one));
      return effect?.kind === 'delete-nodes' && effect.nodes.names.some((own) => own === name || isNodeVariable(own));
    };
    return all.some(deletesNode) || all.slice(all.indexOf(step)).some(({ action }) => action === 'add');
  }

  function reset(step: ActionStep, batch: NodeTarget | undefined, leavesEtcd: boolean): ActionStep[] | undefined {
    const nodes = step.nodes ?? batch;
    const cleanup = nodes?.names.length ? cleanupAfter(step, nodes.names) : undefined;
    if (!nodes || !cleanup) return undefined;
    for (const use of cleanup) leftovers.add(use);
    for (const name of nodes.names) stopped.add(name);
    const servers = nodes.names.filter((name) => reachesControlPlane(inventory, { names: [name] }));
    const isAbandoned = servers.some((name) => !isTakenCareOf(step, name));
    const removal = isAbandoned ? withCaveat(asRemoval(step), ABANDONED_SERVER) : asRemoval(step);
    if (!leavesEtcd || !reachesControlPlane(inventory, nodes) || inventory.etcd?.topology === 'external') return [removal];
    const names = step.nodes?.names.filter((name) => reachesControlPlane(inventory, { names: [name] })) ?? [];
    return [withoutMember(names.length > 0 ? { ...removal, nodes: { names } } : removal), removal];
  }

  /** The steps from the deletion of a Node to the reset of its host and beyond; undefined unless the host does nothing else in between. */
  function resetAfter(step: ActionStep, names: readonly string[]): ActionStep[] | undefined {
    const uses = cleanupAfter(step, names) ?? [];
    const first = uses.find((use) => (use.action !== 'run' ? !stopsWorker(use) : resetsHost(use)));
    return first && resetsHost(first) && names.every((name) => namesOf.get(first)!.includes(name)) ? uses : undefined;
  }

  function deleteNodes(step: ActionStep, nodes: NodeTarget, batch: NodeTarget | undefined): ActionStep[] | undefined {
    const isCurrentNode = nodes.names.length === 1 && isNodeVariable(nodes.names[0]!);
    const target = isCurrentNode ? (step.nodes ?? batch) : nodes;
    if (!target || hasUnknown(JSON.stringify(target))) return undefined;
    const { names } = target;
    const onControlPlane = reachesControlPlane(inventory, target);
    const laterReset = resetAfter(step, names);
    if (names.length > 0 && (names.every((name) => stopped.has(name)) || (laterReset && onControlPlane))) {
      const leavesEtcd = names.every((name) => leavesEtcdWithNode(inventory, name));
      if (!leavesEtcd) return [{ ...step, affects: {} }];
      return [simulatedAs(step, { action: 'etcd-member', operation: 'remove', ...(!isCurrentNode && { nodes: target }) })];
    }
    const uses = usesAfter(step, names);
    const cleanup = laterReset ?? (uses.every((use) => stopsWorker(use) && isOnlyOn(use, names)) && !onControlPlane ? uses : undefined);
    if (!cleanup && uses.some(needsNode)) return [{ ...step, affects: {}, caveats: [REUSED_NODE] }];
    const isUnknown = !isCurrentNode && names.some((name) => findNode(inventory, name) === undefined);
    if (!isUnknown && !isCurrentNode && names.length > 0 && names.every((name) => leavesEtcdWithNode(inventory, name)))
      return [withoutMember(asRemoval(step, target)), { ...asRemoval(step, target), deregisters: true }];
    if (isUnknown || onControlPlane) return undefined;
    for (const use of cleanup ?? []) leftovers.add(use);
    return [{ ...asRemoval(step, isCurrentNode ? undefined : target), deregisters: true }];
  }

  /** Whether the plan deletes the Node objects of all these hosts, and does not bring them back before this step. */
  function areDeleted(step: ActionStep, names: readonly string[]): boolean {
    const returns = (one: ActionStep): boolean => REGISTERS.has(one.action) && namesOf.get(one)!.some((name) => names.includes(name));
    const since = all.slice(0, all.indexOf(step)).findLastIndex(returns) + 1;
    const effects = all.slice(since).map((one) => soleEffect(inferredEffects(one)));
    const deleted = new Set(effects.flatMap((effect) => (effect?.kind === 'delete-nodes' ? effect.nodes.names : [])));
    return names.length > 0 && names.every((name) => deleted.has(name));
  }

  return rewriteActions(plan, (step, batch) => {
    if (leftovers.has(step)) return [withoutEffect(step)];
    if (step.action === 'shutdown' && areDeleted(step, namesOf.get(step)!)) return [{ ...step, retires: true }];
    const effect = soleEffect(inferredEffects(step));
    if (resetsHost(step)) return reset(step, batch, effect?.kind === 'reset-node');
    return effect?.kind === 'delete-nodes' ? deleteNodes(step, effect.nodes, batch) : undefined;
  });
}

const actsOnBatch = ({ action }: ActionStep): boolean => action === 'run' || action === 'restart' || hasTrait(action, 'requiresNodes');

const leavesEtcdWithNode = (inventory: Inventory, name: string): boolean =>
  platformOf(inventory)?.etcdMemberOfLostNode === 'leaves-with-node' &&
  inventory.etcd?.topology === 'stacked' &&
  reachesControlPlane(inventory, { names: [name] });

const ABANDONED_SERVER = {
  key: 'abandoned-server',
  severity: 'warning',
  message: 'this deletes the certificates and the data of a control-plane node, and no step deletes its Node or joins a node',
  advice: 'if the node is to leave the cluster, drain it first and delete its Node afterwards. Otherwise, join it again',
  incomplete: true,
  isDestructive: true,
} as const;

const REUSED_NODE = {
  key: 'reused-node',
  severity: 'warning',
  message: 'the deletion of the Node is not simulated, because later steps still use the node',
  advice: 'drain the node first, or use a replace step',
} as const;
