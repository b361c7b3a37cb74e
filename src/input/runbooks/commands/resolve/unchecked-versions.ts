/** Reports the versions that commands bring to nodes, and that no simulated upgrade checks. It follows the passes that make upgrades. */
import { distributionOn, isAllOfKubernetes } from '../../../../kubernetes/platforms/components.js';
import { type Call, callsOf, risksOf } from '../../../../model/effects.js';
import { isRoutine } from '../../../../model/footprint.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import type { ActionStep, Caveat, Plan } from '../../../../model/plan.js';
import { differsInMinor } from '../versions.js';
import { upgradesOfUnheldKubelets } from './package-holds.js';
import { UNKNOWN_VERSION } from './installations.js';
import { hostsOf, rewriteActions, withCaveat } from './rewrite.js';

const notStarted = (version: string): Caveat => ({
  key: 'not started',
  severity: 'warning',
  message: `this installs ${version}, but no later step is simulated as its start, so the changes in that version are not checked`,
  advice: 'install it in a command of its own, and then restart its service',
  incomplete: true,
});

interface Installation {
  readonly step: ActionStep;
  readonly version: string;
}

/** The version of the kubelet that a call installs. */
function installedVersion({ effect, installs }: Call): string | undefined {
  if (effect.kind === 'install') return effect.version;
  if (effect.kind === 'install-packages') return effect.kubelet;
  return installs?.components.find(({ component }) => component === 'kubelet' || distributionOn(component) !== undefined)?.version;
}

/** Routine work may pass with a note, which says nothing about a version. */
const replacesUnknownBinary = (call: Call): boolean =>
  isRoutine(risksOf([call])) && (call.installs?.components ?? []).some(({ source, version }) => source !== undefined && !version);

export function withUncheckedVersions(plan: Plan, inventory: Inventory): Plan {
  const caveats = new Map<ActionStep, Caveat>();
  /** By host. */
  const unstarted = new Map<string, Installation>();
  /** The versions that upgrades have given to hosts. */
  const upgraded = new Map<string, string>();
  const unheld = upgradesOfUnheldKubelets(plan, inventory);
  let clusterVersion = inventory.kubernetesVersion;
  const versionOf = (host: string): string | undefined =>
    upgraded.get(host) ?? findNode(inventory, host)?.kubeletVersion ?? inventory.kubernetesVersion;

  function recordCommand(step: ActionStep, hosts: () => string[]): void {
    if (step.affects === undefined && callsOf(step).some(replacesUnknownBinary)) caveats.set(step, UNKNOWN_VERSION);
    const version = callsOf(step).map(installedVersion).findLast(Boolean);
    const isDeclared = step.affects !== undefined && Object.keys(step.affects).length > 0;
    if (version === undefined || isDeclared) return;
    for (const host of hosts().filter((name) => findNode(inventory, name))) unstarted.set(host, { step, version });
  }

  function recordUpgrade(step: ActionStep, hosts: readonly string[]): void {
    const { component, to, rollout } = step;
    if (component === 'control-plane' || component === 'cluster') clusterVersion = to ?? clusterVersion;
    if (component !== 'kubelet' && !isAllOfKubernetes(component) && distributionOn(component) === undefined) return;
    if (to !== undefined) for (const host of hosts) upgraded.set(host, to);
    // A pool that is given no version may get that of the control plane.
    const isOpen = to === undefined && rollout !== undefined && step.at.fields?.['action'] === 'command' && !step.caveats?.length;
    if (isOpen && hosts.some((host) => differsInMinor(clusterVersion ?? '', versionOf(host)))) caveats.set(step, UNKNOWN_VERSION);
  }

  rewriteActions(plan, (step, batch) => {
    const hosts = (): string[] => hostsOf(step.nodes ?? batch, inventory);
    if (unheld.has(step)) caveats.set(step, UNKNOWN_VERSION);
    if (step.action === 'run') recordCommand(step, hosts);
    if (step.action === 'upgrade') recordUpgrade(step, hosts());
    if (step.action === 'remove' || step.action === 'add') for (const host of hosts()) unstarted.delete(host);
    return undefined;
  });
  for (const [host, { step, version }] of unstarted) if (differsInMinor(version, versionOf(host))) caveats.set(step, notStarted(version));
  return rewriteActions(plan, (step) => (caveats.has(step) ? [withCaveat(step, caveats.get(step)!)] : undefined));
}
