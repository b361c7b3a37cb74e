import { fromAddons, installationsOf } from '../../../../kubernetes/addons/installations.js';
import { installationsCheckedBy } from '../../../../kubernetes/addons/recovery.js';
import { registered } from '../../../../model/registry.js';
import { callsOf, isReadOnlyCall } from '../../../../model/effects.js';
import { lazy } from '../../../../model/memoize.js';
import { qualifiedName } from '../../../../model/resource.js';
import { findNode, type Inventory } from '../../../../model/inventory.js';
import { everyStep, type Plan, type Step } from '../../../../model/plan.js';
import { withEdits } from '../../edits/resolve.js';
import type { PlanRewrite } from '../../subject-parts.js';
import { significantCalls } from '../parse.js';
import { withAwaitedRestarts } from './awaited-restarts.js';
import { withDistributions } from './distributions.js';
import { withMemberChanges } from './etcd-members.js';
import { withRestores } from './etcd-restores.js';
import { withReplacedBinaries, withRuntimePackages } from './installations.js';
import { withPackageRestarts } from './package-restarts.js';
import { withKubeletPackages } from './package-upgrades.js';
import { withRemovedNodes } from './node-removal.js';
import { withPolicyChanges } from './policies.js';
import { withPoolSizes } from './pool-sizes.js';
import { withPowerCommands } from './power.js';
import { rewriteActions, simulatedAs } from './rewrite.js';
import { withManifests, withUnsupervisedPods } from './static-pods.js';
import { withStrayManifests } from './stray-manifests.js';
import { withReleases, withSelectedWorkloads } from './workloads.js';
import { withClusterUpgrades, withRolloutTargets } from './rollout-targets.js';
import { withAddonWaits, withRollouts } from './rollouts.js';
import { withBalancerCommands } from './balancers.js';
import { withOwnResumptions } from './toggles.js';
import { withUncheckedVersions } from './unchecked-versions.js';
import { withJudgedFootprints } from './footprints.js';

/** Finds the installations whose setting a command changes. */
const withAddonSettings = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const [call, ...others] = step.effects?.flow === 'sequential' ? significantCalls(callsOf(step)) : [];
    if (!call?.addonSetting || others.length > 0) return undefined;
    const { addon, value, namespace, names } = call.addonSetting;
    const addonSettings = installationsOf(inventory)
      .filter((one) => one.settings === addon && (namespace ?? one.namespace) === one.namespace && (names?.includes(one.name) ?? true))
      .map((installation) => ({ installation: qualifiedName(installation), value }));
    return addonSettings.length === 0 ? undefined : [{ ...step, addonSettings, affects: step.affects ?? {} }];
  });

/** `sleep`, or `kubectl wait` for a node. */
function isWaitingCommand(step: Step | undefined): boolean {
  if (step?.kind !== 'action' || step.at.fields?.['action'] !== 'command') return false;
  return step.action === 'wait' || (step.action === 'gate' && (step.gates[0] === 'node-ready' || step.gates[0] === 'node-not-ready'));
}

/** A reboot command returns at once. If the next command waits, that is all the waiting that the plan does. */
function withScriptedReboots(plan: Plan): Plan {
  const groups = everyStep(plan.steps).filter((step) => step.kind === 'each' || step.kind === 'sequence');
  const scripted = new Set([plan, ...groups].flatMap(({ steps }) => steps.filter((_, index) => isWaitingCommand(steps[index + 1]))));
  return rewriteActions(plan, (step) => {
    const { unawaited, ...rest } = step;
    // The next command does not run between the batches of a step.
    const hasBatches = step.batch !== undefined || step.maxUnavailable !== undefined;
    return unawaited && scripted.has(step) && !hasBatches ? [{ ...rest, async: true }] : undefined;
  });
}

const apiClients = lazy(() => new Set(['kubectl', 'oc', 'curl', ...fromAddons(({ clients }) => clients)]));

/** Turns commands that wait for the recovery of an add-on into gates. */
function withRecoveryGates(plan: Plan, inventory: Inventory): Plan {
  return rewriteActions(plan, (step) => {
    const { action, command, affects, effects } = step;
    if (action !== 'run' || command === undefined || affects || effects?.flow === 'unchecked') return undefined;
    // A check that runs once only prints a state.
    if (!callsOf(step).some(({ waits }) => waits)) return undefined;
    // Only the check itself may be unrecognized, so that no other command is hidden.
    const [check, ...others] = callsOf(step).filter((call) => !isReadOnlyCall(call));
    const onlyChecks =
      !check ||
      (others.length === 0 &&
        check.effect.kind === 'unknown' &&
        !check.looksDisruptive &&
        !check.manifest &&
        apiClients().has(check.program));
    if (!onlyChecks || installationsCheckedBy(inventory, { command }).length === 0) return undefined;
    return [simulatedAs(step, { action: 'gate', gates: [{ command }, ...step.gates] })];
  });
}

/** A command that runs wholly on one node through ssh is a step on that node, as it is in a script. */
const withRemoteNodes = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    if (step.action !== 'run' || (step.nodes ?? batch ?? step.affects)) return undefined;
    const [host, ...others] = new Set(significantCalls(callsOf(step)).map((call) => call.host));
    if (host === undefined || others.length > 0 || !findNode(inventory, host)) return undefined;
    return [{ ...step, ...simulatedAs(step, { nodes: { names: [host] } }) }];
  });

const planRewrites = lazy((): readonly PlanRewrite[] => [
  withStrayManifests,
  ...registered('platformSteps'),
  withOwnResumptions,
  withPowerCommands,
  withPolicyChanges,
  withClusterUpgrades,
  withPoolSizes,
  withRolloutTargets,
  withRuntimePackages,
  withPackageRestarts,
  withReplacedBinaries,
  withDistributions,
  withManifests,
  withUnsupervisedPods,
  ...registered('addonSteps'),
  withRecoveryGates,
  withAddonSettings,
  withRestores,
  withMemberChanges,
  withRemovedNodes,
  withKubeletPackages,
  withUncheckedVersions,
  withSelectedWorkloads,
  withReleases,
  withScriptedReboots,
  withAddonWaits,
  withRollouts,
  withAwaitedRestarts,
  withEdits,
  withBalancerCommands,
  withRemoteNodes,
  withJudgedFootprints,
]);

/** Replaces the commands whose effect depends on the cluster or on other steps. */
export const resolveCommands = (plan: Plan, inventory: Inventory): Plan =>
  planRewrites().reduce((current, pass) => pass(current, inventory), plan);
