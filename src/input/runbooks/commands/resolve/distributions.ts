import { distributionOn } from '../../../../kubernetes/platforms/components.js';
import { registered } from '../../../../model/registry.js';
import { namesInventedObject } from '../../../../model/assumed-cluster.js';
import { NO_TIME } from '../../../../model/duration.js';
import { callsOf, type CommandEffects, type Install } from '../../../../model/effects.js';
import { findNode, type Inventory, isControlPlane } from '../../../../model/inventory.js';
import { type Place, placeOf } from '../../../../model/place.js';
import { type ActionStep, actionsOf, type Caveat, type NodeTarget, type Plan } from '../../../../model/plan.js';
import { targetMatchesNode } from '../../../../model/targets.js';
import { hostStepOf } from '../idioms.js';
import { significantCalls } from '../parse.js';
import { soleEffect } from '../run-step.js';
import { differsInMinor } from '../versions.js';
import { hostsOf, inferredEffects, rewriteActions, simulatedAs, withCaveat } from './rewrite.js';
import { hasTrait } from '../../../../model/actions.js';

/** Undefined if a command installs neither k3s nor RKE2, or does more than that. */
export function installOf({ calls, flow }: CommandEffects): Install | undefined {
  let install: Install | undefined;
  for (const call of flow === 'sequential' ? significantCalls(calls) : []) {
    const { effect, program } = call;
    const { component, operation } = hostStepOf(call);
    const isPreparation =
      effect.kind === 'download-installer' ||
      (effect.kind === 'inert' && program === 'systemctl') ||
      program === 'chmod' ||
      program === 'export';
    if (effect.kind === 'install') install = effect;
    else if (install && distributionOn(String(component)) && operation !== 'stop') install = { ...install, starts: true };
    else if (!isPreparation) return undefined;
  }
  return install;
}

/** The default duration of a `restart` step. */
export const SERVICE_START = { least: 5000, likely: 15_000, most: 60_000 };

/** The installer of k3s sets up a server unless it is given `K3S_URL` or `agent` (k3s-io/k3s `install.sh`, setup_env). */
const installsServer = (step: ActionStep): boolean =>
  callsOf(step).some(({ effect }) => effect.kind === 'install' && effect.starts && effect.role === 'control-plane');

const reachesWorker = (inventory: Inventory, target: NodeTarget): boolean =>
  inventory.nodes.some(
    (node) => !isControlPlane(node) && (target.names.some((name) => findNode(inventory, name) === node) || targetMatchesNode(target, node)),
  );

/** A step for all nodes may be meant for a cluster that has only servers, so invented workers only raise a question. */
function serverOnAgentCaveats(inventory: Inventory, target: NodeTarget): Caveat[] {
  const caveats = registered('platformInstaller').flatMap(({ serverOnAgent }) => serverOnAgent ?? []);
  const isForAllNodes = inventory.assumed !== undefined && hostsOf(target, inventory).length === inventory.nodes.length;
  if (!isForAllNodes || !inventory.nodes.every((node) => isControlPlane(node) || namesInventedObject(node.name))) return caveats;
  return caveats.map(({ isMistake: _isMistake, ...caveat }) => ({
    ...caveat,
    message: `if the cluster has workers: ${caveat.message}`,
    isDestructive: true,
  }));
}

/** Whether a plan drains, and then only starts a service that it has not stopped. For a script or a playbook, the checker finds that. */
function loadsNothing({ steps, procedure }: Plan, step: ActionStep): boolean {
  if (procedure || step.operation !== 'start') return false;
  const actions = actionsOf(steps);
  const isDrained = actions.slice(0, actions.indexOf(step)).some(({ action }) => action === 'drain');
  const mayEndService = (other: ActionStep): boolean =>
    hasTrait(other.action, 'bootsHost') ||
    other.action === 'shutdown' ||
    (other.action === 'restart' && other.operation !== 'start') ||
    callsOf(other).some(({ effect }) => ['kill-all', 'uninstall-node', 'unknown'].includes(effect.kind));
  return isDrained && !actions.some(mayEndService);
}

interface Installed {
  readonly version: string | undefined;
  readonly place: Place;
  readonly foundsCluster: boolean;
}

/**
 * After an installation, the next start of a distribution or reboot of its host is an upgrade. A host that is not in the inventory, or was
 * uninstalled, joins the cluster.
 */
export function withDistributions(plan: Plan, inventory: Inventory): Plan {
  const uninstalled = new Set<string>();
  const isNew = (nodes: NodeTarget | undefined): boolean =>
    nodes !== undefined &&
    nodes.names.length > 0 &&
    nodes.names.every((name) => uninstalled.has(name) || findNode(inventory, name) === undefined);
  const join = (written: ActionStep, target: NodeTarget, role: Install['role'], { version, foundsCluster }: Installed): ActionStep => {
    const hasServer = inventory.nodes.some((node) => isControlPlane(node) && !uninstalled.has(node.name));
    const step = foundsCluster && hasServer && !inventory.assumed ? withCaveat(written, FOUNDS_CLUSTER) : written;
    for (const name of target.names) uninstalled.delete(name);
    const differs = version !== undefined && differsInMinor(version, inventory.kubernetesVersion);
    return asJoin(differs ? withCaveat(step, joinsWithVersion(version)) : step, role);
  };
  /** By host: the installation that no start has applied yet. */
  const pending = new Map<string, Installed>();

  /** Removes the installation that all these hosts have, and returns it. */
  function take(target: NodeTarget | undefined): Installed | undefined {
    const hosts = pending.size > 0 ? hostsOf(target, inventory) : [];
    const installed = pending.get(hosts[0]!);
    if (!installed || !hosts.every((host) => pending.has(host) && pending.get(host)!.version === installed.version)) return undefined;
    for (const host of hosts) pending.delete(host);
    return installed;
  }

  return rewriteActions(plan, (step, batch) => {
    const target = step.nodes ?? batch;
    const effect = soleEffect(inferredEffects(step));
    if (effect?.kind === 'uninstall-node') for (const name of target?.names ?? []) uninstalled.add(name);
    if (effect?.kind === 'kill-all' && target)
      return [{ ...simulatedAs(step, { action: 'restart', component: effect.component, operation: 'stop' }), stopsContainers: true }];
    const install = installOf(inferredEffects(step));
    if (install && target) {
      const installed = { version: install.version, place: placeOf(step, 'command'), foundsCluster: install.foundsCluster === true };
      if (install.starts && isNew(target)) return [join(step, target, install.role, installed)];
      const caveats = [...(step.caveats ?? []), ...serverOnAgentCaveats(inventory, target)];
      for (const host of hostsOf(target, inventory))
        if (install.starts) pending.delete(host);
        else pending.set(host, installed);
      if (install.starts)
        return [asUpgrade(installsServer(step) && reachesWorker(inventory, target) ? { ...step, caveats } : step, installed)];
      return [{ ...step, affects: {} }];
    }
    const booted = step.action === 'reboot' && !isNew(target) ? take(target) : undefined;
    // The upgrade comes first, so that the gates and the wait stay with the reboot.
    if (booted) return [asUpgrade(restartAtBoot(step, 'upgrade'), booted), step];
    const runsOn = step.action === 'restart' && step.operation !== 'stop' ? distributionOn(step.component) : undefined;
    const started = runsOn === undefined ? undefined : take(target);
    if (!started) return undefined;
    if (isNew(target)) return [join(step, target!, runsOn === 'agents' ? 'worker' : 'control-plane', started)];
    const upgrade = asUpgrade(loadsNothing(plan, step) ? withCaveat(step, LOADS_NOTHING) : step, started);
    return [{ ...upgrade, onlyRestarts: true }];
  });
}

/** The start of a service during a reboot, which takes no time of its own. */
export const restartAtBoot = ({ id, at, nodes }: ActionStep, name: string): ActionStep => ({
  kind: 'action',
  action: 'restart',
  id: `${id}/${name}`,
  at,
  gates: [],
  unwritten: true,
  onlyRestarts: true,
  duration: NO_TIME,
  ...(nodes && { nodes }),
});

const FOUNDS_CLUSTER: Caveat = {
  key: 'founds a cluster',
  severity: 'error',
  isMistake: true,
  message: 'a server without data that starts with --cluster-init founds a new cluster, and never joins this one',
  advice: 'replace --cluster-init by --server with the URL of a running server',
};

const LOADS_NOTHING: Caveat = {
  key: 'start of a running service',
  severity: 'warning',
  isMistake: true,
  message: 'a start does nothing to a service that runs, so nothing loads the release that was installed',
  advice: 'restart the service',
};

const joinsWithVersion = (version: string): Caveat => ({
  key: 'version of a new node',
  severity: 'warning',
  message: `the node joins with ${version}, but is simulated with the version of the cluster`,
  advice: 'install the minor version that the cluster runs',
  incomplete: true,
});

function asUpgrade({ operation, ...step }: ActionStep, { version, place }: Installed): ActionStep {
  // A stopped service stays down for the whole step, and the new version is already installed.
  const duration = step.duration ?? (operation === 'start' ? SERVICE_START : undefined);
  const upgrade = simulatedAs(
    { ...step, ...(duration && { duration }) },
    { action: 'upgrade', ...(version !== undefined && { to: version }) },
  );
  return { ...upgrade, at: { ...upgrade.at, fields: { ...upgrade.at.fields, component: 'command', to: place } } };
}

const asJoin = ({ component: _component, operation: _operation, ...step }: ActionStep, role: Install['role']): ActionStep =>
  simulatedAs(step, { action: 'add', role });
