import type { NodeApiCall } from '../../../model/effects.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { type Action, type ActionStep, type Gate, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';
import { workOf } from '../../../model/stand-ins.js';
import { reachesControlPlane } from '../../../model/targets.js';
import { osReleaseOf } from '../../../kubernetes/platforms/detect.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import { canonical } from '../../../input/read/join/addresses.js';
import { hasUnknown } from '../../../source/shell.js';
import { isNodeVariable } from '../../../input/runbooks/commands/parse.js';
import { soleEffect } from '../../../input/runbooks/commands/run-step.js';
import { inferredEffects, rewriteActions } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { selectNodes } from '../../../input/read/pools/groups.js';
import { backgroundSequence, derivedStep, platformDrain } from '../../../input/runbooks/plan/pool-steps.js';
import { TALOS_SERVICES } from './commands.js';
import { DRAIN_TIMEOUT } from './platform.js';
import { withSharedAddresses } from './shared-address.js';

/**
 * Before this version, Talos drains the node itself, and refuses to upgrade a control-plane node while an etcd member is unhealthy
 * (siderolabs/talos `internal/pkg/etcd/etcd.go`, ValidateForUpgrade). From it on, talosctl drains, fails if the drain fails, and does not
 * check etcd (`cmd/talosctl/cmd/talos/upgrade.go`, upgradeViaLifecycleService).
 */
const UPGRADED_BY_CLIENT = parseVersion('1.13.0')!;
/** Older installers wipe the EPHEMERAL partition without `--preserve` (siderolabs/talos v1.8.0 `hack/release.toml`). */
const ALWAYS_PRESERVES = parseVersion('1.8.0')!;

/**
 * Expands `talosctl` commands into what Talos does (siderolabs/talos `internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer.go`). A
 * reboot stops pods without evicting them. An upgrade and a shutdown drain first, and an upgrade uncordons afterwards. A reset drains the
 * node, removes it from etcd and wipes it. Nodes are usually named by address.
 */
export function steps(plan: Plan, inventory: Inventory): Plan {
  const nameOf = (node: string): string => {
    if (findNode(inventory, node)) return node;
    const known = inventory.nodes.find(({ internalIP }) => internalIP !== undefined && canonical(internalIP) === canonical(node));
    return known?.name ?? node;
  };
  return rewriteActions(withSharedAddresses(plan, inventory), (step, batch) => {
    const call = soleEffect(inferredEffects(step));
    if (call?.kind !== 'node-api') return undefined;
    const isCurrentNode = call.nodes.length === 1 && isNodeVariable(call.nodes[0]!);
    const names = isCurrentNode ? [] : call.nodes.map(nameOf);
    const nodes = names.length > 0 ? { names } : (step.nodes ?? (batch || isCurrentNode ? undefined : soleNode(inventory)));
    const target = nodes ?? batch;
    if ((target === undefined && !call.isClusterWide) || names.some(hasUnknown)) return undefined;
    const talos = talosFacts(call, inventory, target);
    if (RETURNS_BEFORE_REBOOT.has(call.words[0]!)) return stepsFor(call, { ...step, unawaited: true }, nodes, talos);
    if (waitsForNode(call, talos)) return stepsFor(call, awaitingMachine(call, step), nodes, talos);
    if (call.words[0] === 'reboot') return stepsFor(call, { ...step, async: true }, nodes, talos);
    const { gates, wait, ...command } = step;
    const own = stepsFor(call, { ...command, gates: [] }, nodes, talos);
    const after = derivedStep(step, 'gate', { id: `${step.id}/return`, gates, ...(wait && { wait }), ...(nodes && { nodes }) });
    return own && [backgroundSequence(step, own), after];
  });
}

/** Without `--nodes`, talosctl uses those of its configuration, which leaves no doubt in a cluster of one node. */
const soleNode = ({ nodes: [node, ...others] }: Inventory): NodeTarget | undefined =>
  node && others.length === 0 && (node.count ?? 1) === 1 ? { names: [node.name] } : undefined;

function talosFacts({ flags }: NodeApiCall, inventory: Inventory, target: NodeTarget | undefined): TalosFacts {
  const node = (target && selectNodes(inventory, target).find(({ osImage }) => osImage)) ?? inventory.nodes[0];
  const version = parseVersion(osReleaseOf({ nodes: node ? [node] : [] }) ?? '');
  const upgradesItself = flags['legacy'] === 'true' || (version !== undefined && compareVersions(version, UPGRADED_BY_CLIENT) < 0);
  return {
    onControlPlane: target !== undefined && reachesControlPlane(inventory, target),
    upgradesItself,
    upgradedByClient: version !== undefined && !upgradesItself,
  };
}

/** `--debug` and a drain by the client override `--wait=false`. */
function waitsForNode({ words: [verb], flags }: NodeApiCall, { upgradedByClient }: TalosFacts): boolean {
  const clientDrains = flags['drain'] === 'true' || (verb === 'upgrade' && upgradedByClient && flags['drain'] !== 'false');
  return flags['wait'] !== 'false' || flags['debug'] === 'true' || clientDrains;
}

/**
 * talosctl waits until the machine is ready (siderolabs/talos, MachineReadyEventFn). That includes the health of its etcd member
 * (`internal/app/machined/pkg/controllers/runtime/machine_status.go`). Work without a command may be done in another way.
 */
const awaitingMachine = ({ disruptions }: NodeApiCall, step: ActionStep): ActionStep =>
  disruptions.includes('reboot') && workOf(step.command ?? '') === undefined ? { ...step, awaitsEtcdMember: true } : step;

/** Subcommands without `--wait`. */
const RETURNS_BEFORE_REBOOT: ReadonlySet<string> = new Set(['apply-config', 'rollback']);

/** The facts that decide which steps Talos performs. */
interface TalosFacts {
  /** Whether a node is of the control plane, where etcd runs. */
  readonly onControlPlane: boolean;
  /** Whether Talos carries an upgrade out by itself, not its client. */
  readonly upgradesItself: boolean;
  /** Both are false if the version is unknown. */
  readonly upgradedByClient: boolean;
}

/** What Talos does; undefined if it cannot be simulated. */
function stepsFor(
  { words, flags }: NodeApiCall,
  step: ActionStep,
  nodes: NodeTarget | undefined,
  { onControlPlane, upgradesItself, upgradedByClient }: TalosFacts,
): Step[] | undefined {
  const { id, at, gates, wait, command: _, effects: _effects, nodes: __, ...rest } = step;
  const isOn = (...names: readonly string[]) => names.some((name) => flags[name] === 'true');
  const fields = Object.fromEntries(
    'action nodes component to mode flags flags/timeout operation'.split(' ').map((field) => [field, 'command']),
  );
  const origin = { ...at, fields: { ...at.fields, ...fields } };
  const target = nodes && { nodes };
  const waits = { gates, ...(wait && { wait }) };
  const own = (action: Action, more: Partial<ActionStep>): ActionStep => ({
    ...rest,
    ...target,
    ...waits,
    id,
    at: origin,
    action,
    ...more,
  });
  const beside = (action: Action, more: Partial<ActionStep>): ActionStep => derivedStep({ id, at: origin }, action, { ...target, ...more });
  const clientTimeout = /^(?:\d+[hms])+$/.exec(flags['drain-timeout'] ?? '')?.[0] ?? DRAIN_TIMEOUT;
  const drain = (byNode: boolean): ActionStep => ({
    ...platformDrain(
      { ...step, at: origin },
      byNode ? { drainTimeout: DRAIN_TIMEOUT, onDrainTimeout: 'continue' } : { drainTimeout: clientTimeout, onDrainTimeout: 'fail' },
    ),
    ...target,
  });
  /** The gates and the wait of the original step move to the end, when the node accepts pods again. */
  const drainedReboot = (mode: 'graceful' | 'abrupt', insists: boolean): ActionStep[] => {
    const { wait: _wait, ...reboot } = own('reboot', { mode, gates: [] });
    return [drain(insists), reboot, beside('uncordon', waits)];
  };
  const mode = flags['mode'] === 'force' ? 'abrupt' : 'graceful';
  switch (words[0]!) {
    case 'reboot':
      return isOn('drain') ? drainedReboot(mode, false) : [own('reboot', { mode })];
    case 'apply-config':
    case 'rollback':
      return [own('reboot', { mode: 'graceful' })];
    case 'join':
      return [own('add', { role: words[1] === 'worker' ? 'worker' : 'control-plane', async: true })];
    case 'defrag':
      return [own('defrag', {})];
    case 'leave':
      return [own('etcd-member', { operation: 'remove' })];
    case 'upgrade': {
      if (isOn('no-reboot')) return undefined;
      const healthCheck = upgradesItself && onControlPlane && !isOn('force') ? [beside('gate', { gates: ['etcd-healthy'] })] : [];
      const drains = (upgradedByClient || !isOn('stage')) && (upgradesItself || flags['drain'] !== 'false');
      const installer = parseVersion(/:(v\d[\d.]*)[^:/]*(?:@.*)?$/.exec(flags['image'] ?? '')?.[1] ?? '');
      const wipes = installer !== undefined && compareVersions(installer, ALWAYS_PRESERVES) < 0 && !isOn('preserve');
      const reboot = drains ? drainedReboot(mode, upgradesItself) : [own('reboot', { mode })];
      // A controller or a person chooses the image for work that has no command.
      const image = workOf(step.command ?? '') === undefined && { installerImage: flags['image'] ?? '' };
      const installs = { ...image, ...(installer && { osRelease: installer.text }), ...(wipes && { wipesEphemeral: true as const }) };
      return [...healthCheck, ...reboot.map((one) => (one.action === 'reboot' ? { ...one, ...installs } : one))];
    }
    case 'shutdown':
      return [...(isOn('force') ? [] : [drain(true)]), own('shutdown', { mode: 'graceful' })];
    case 'reset': {
      const parts = flags['system-labels-to-wipe'];
      // With its configuration left, the node joins again once it has booted.
      const goes = parts === undefined || parts.includes('STATE') || !isOn('reboot') ? 'remove' : 'replace';
      const leaves = onControlPlane ? [beside('etcd-member', { operation: 'remove', duration: { least: 0, likely: 0, most: 0 } })] : [];
      return [...(flags['graceful'] === 'false' ? [] : [drain(true), ...leaves]), own(goes, { mode: 'graceful' })];
    }
    case 'upgrade-k8s': {
      const to = flags['to'];
      const component = flags['upgrade-kubelet'] === 'false' ? 'control-plane' : 'cluster';
      const { nodes: _nodes, ...all } = own('upgrade', { component, ...(to !== undefined && !hasUnknown(to) && { to }) });
      return [all];
    }
    case 'health': {
      const healthy: readonly Gate[] = ['etcd-healthy', 'apiserver-ready', 'node-ready'];
      return [own('gate', { gates: [...new Set([...healthy, ...gates])] })];
    }
    case 'service': {
      const [, component = '', does = ''] = words;
      if (!TALOS_SERVICES.has(component) || !/^(?:restart|stop|start)$/.test(does)) return undefined;
      return [own('restart', { component, ...(does !== 'restart' && { operation: does }) })];
    }
    default:
      return undefined;
  }
}
