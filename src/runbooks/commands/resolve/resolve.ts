import { ADDON_STEPS } from '../../../registry/addons/steps.js';
import { PLATFORM_STEPS } from '../../../registry/platforms/steps.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { withEdits } from '../../edits/resolve.js';
import { withAddonSettings } from './addon-commands.js';
import { withClusterUpgrades } from './cluster-upgrades.js';
import { withReleases } from './helm.js';
import { withDistributions } from './distributions.js';
import { withReplacedBinaries, withRuntimePackages } from './installations.js';
import { withKubeletPackages } from './package-upgrades.js';
import { withRemovedNodes } from './node-removal.js';
import { withPoolSizes } from './pool-sizes.js';
import { withPowerCommands } from './power.js';
import { withScriptedReboots } from './reboots.js';
import { withManifests, withUnsupervisedPods } from './static-pods.js';
import { withSelectedWorkloads } from './workloads.js';
import { withRecoveryGates } from './recovery.js';
import { withRolloutTargets } from './rollout-targets.js';
import { withRollouts } from './rollouts.js';
import { withUnknownUpgrades } from './unknown-upgrades.js';

const PASSES: readonly ((plan: Plan, inventory: Inventory) => Plan)[] = [
  ...PLATFORM_STEPS,
  withPowerCommands,
  withClusterUpgrades,
  withPoolSizes,
  withRolloutTargets,
  withRuntimePackages,
  withReplacedBinaries,
  withDistributions,
  withManifests,
  withUnsupervisedPods,
  ...ADDON_STEPS,
  withRecoveryGates,
  withAddonSettings,
  withRemovedNodes,
  withKubeletPackages,
  withSelectedWorkloads,
  withReleases,
  withScriptedReboots,
  withRollouts,
  withEdits,
  withUnknownUpgrades,
];

/** Replaces the commands whose effect depends on the cluster or on other steps. */
export const resolveCommands = (plan: Plan, inventory: Inventory): Plan => PASSES.reduce((current, pass) => pass(current, inventory), plan);
