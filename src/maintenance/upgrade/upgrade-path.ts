/** The versions through which a cluster reaches a target. No minor may be skipped (https://kubernetes.io/releases/version-skew-policy/). */
import { compareMinors, parseVersion, type Version } from '../../kubernetes/versions.js';
import { newestPatch } from '../../kubernetes/versions/releases.js';
import { versionTablesOf } from '../../kubernetes/versions/tables.js';
import type { Inventory } from '../../model/inventory.js';
import { platformOf, providerOf, providerOfVersion } from '../../kubernetes/platforms/detect.js';
import type { StepDocument } from '../plans.js';

export const clusterVersion = ({ controlPlane, kubernetesVersion }: Inventory): Version | undefined =>
  parseVersion(controlPlane?.apiserver?.version ?? kubernetesVersion ?? '');

export const isManaged = (inventory: Inventory): boolean =>
  inventory.controlPlane?.managed === true || platformOf(inventory)?.isManaged === true;

export const hasPatchVersion = ({ text }: Version): boolean => /^v?\d+\.\d+\.\d/.test(text);

/** The version to install for a minor release: its newest known patch, or only the minor if a provider chooses the patch. */
const recommendedPatch = (inventory: Inventory, minor: string): string =>
  (isManaged(inventory) ? undefined : newestPatch(versionTablesOf(inventory), 'kubernetes', minor)) ?? minor;

/** The Kubernetes versions to install in turn to reach `target`: one for each minor release after `from`, ending with the target. */
export function upgradePath(inventory: Inventory, from: Version, target: Version): string[] {
  const between = Array.from({ length: Math.max(0, target.minor - from.minor - 1) }, (_, index) => from.minor + index + 1);
  return [
    ...between.map((minor) => recommendedPatch(inventory, `${from.major}.${minor}`)),
    hasPatchVersion(target) ? target.text.replace(/^v/, '') : recommendedPatch(inventory, `${target.major}.${target.minor}`),
  ];
}

/** Matches the id of a generated upgrade step in a message, and captures the index of its version in the upgrade path. */
export const UPGRADE_STEP_ID = /(?:step )?upgrade-(\d+)-(?:control-plane|kubelets|kube-proxy)(?:#\d+)?/g;

/** Whether the new kubelets come with a new node image, or with a distribution that has its own container runtime. */
export function replacesRuntime(inventory: Inventory): boolean {
  const { bundlesKubelet = false, pools = {} } = platformOf(inventory) ?? {};
  return isManaged(inventory) || bundlesKubelet || Object.values(pools).some(({ inPlace }) => !inPlace);
}

export function leavesKubeProxy(inventory: Inventory): boolean {
  const { kubernetesVersion, nodes } = inventory;
  const platform = platformOf(inventory) ?? providerOfVersion(kubernetesVersion);
  return [platform, ...nodes.map((node) => providerOf(node)?.provider)].some((one) => one?.upgradesKubeProxy?.() === false);
}

/** Whether kube-proxy gets a new version with the control plane. A kube-proxy that lags already does not. */
export const autoUpgradesKubeProxy = (inventory: Inventory, from: Version): boolean =>
  !leavesKubeProxy(inventory) &&
  inventory.nodes.every(({ kubeProxyVersion = '' }) => compareMinors(parseVersion(kubeProxyVersion) ?? from, from) >= 0);

/** The upgrade steps for each version in `path`: the control plane, all kubelets, then kube-proxy unless the first step upgrades it. */
export const upgradePathSteps = (path: readonly string[], hasProxyFollowed: boolean): StepDocument[] =>
  path.flatMap((to, index) => [
    { id: `upgrade-${index}-control-plane`, action: 'upgrade', component: hasProxyFollowed ? 'cluster' : 'control-plane', to },
    { id: `upgrade-${index}-kubelets`, action: 'upgrade', component: 'kubelet', to, nodes: { labels: {} } },
    ...(hasProxyFollowed ? [] : [{ id: `upgrade-${index}-kube-proxy`, action: 'upgrade', component: 'kube-proxy', to }]),
  ]);

/** Extracts from the id of a generated upgrade step the index of its version in the upgrade path. */
export const pathIndexOf = (step: string): number => Number(step.replace(UPGRADE_STEP_ID, '$1'));
