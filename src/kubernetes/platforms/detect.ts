/** The only place that decides which platform a cluster or a node runs. */
import type { ControlPlane, Inventory, Node } from '../../model/inventory.js';
import { lazy, memoize } from '../../model/memoize.js';
import type { ActionStep } from '../../model/plan.js';
import { registered } from '../../model/registry.js';
import { compareVersions, parseVersion } from '../versions.js';
import type { Platform } from './platform.js';

/** The fallback for an installer that premortem does not know. It has no platform-specific behavior. */
const UNKNOWN: Platform = { name: 'other', title: 'your installer' };

const installers = lazy(() => registered('platforms').filter(({ isManaged }) => !isManaged));
const providers = lazy(() => registered('platforms').filter(({ isManaged }) => isManaged));

export const platformNamed = (name: string): Platform =>
  registered('platforms').find((platform) => platform.name === name.toLowerCase()) ?? UNKNOWN;

const createVersionDetector =
  (platforms: () => readonly Platform[]) =>
  (version = ''): Platform | undefined =>
    platforms().find(({ signs }) => signs?.version !== undefined && version.includes(signs.version));

/** The distribution with its name in a version, as in `v1.31.1+k3s1`. */
export const platformOfVersion = createVersionDetector(installers);
export const providerOfVersion = createVersionDetector(providers);

/** The platform that a node's OS image identifies, such as Talos. */
export const platformOfOs = ({ osImage = '' }: Pick<Node, 'osImage'>): Platform | undefined =>
  installers().find(({ signs }) => signs?.osImage !== undefined && osImage.startsWith(signs.osImage));

/** The oldest release of such a platform among some nodes, from an OS image like `Talos (v1.11.2)`. */
export const osReleaseOf = ({ nodes }: Pick<Inventory, 'nodes'>): string | undefined =>
  nodes
    .filter(platformOfOs)
    .flatMap(({ osImage = '' }) => parseVersion(/\((v[^)]+)\)/.exec(osImage)?.[1] ?? '') ?? [])
    .sort(compareVersions)[0]?.text;

export const platformOfService = (service = ''): Platform | undefined =>
  installers().find(({ services = {} }) => Object.hasOwn(services, service));

/** The managed service of a node, and the label that reveals the service, unless only the kubelet's version does. */
export function providerOf({
  labels = {},
  kubeletVersion,
}: Pick<Node, 'labels' | 'kubeletVersion'>): { provider: Platform; label?: string } | undefined {
  for (const provider of providers()) {
    const label = provider.signs?.labels?.find((key) => Object.hasOwn(labels, key));
    if (label !== undefined) return { provider, label };
  }
  const provider = providerOfVersion(kubeletVersion);
  return provider && { provider };
}

type ClusterFacts = Pick<Inventory, 'nodes'> & {
  readonly controlPlane?: ControlPlane | undefined;
  readonly kubernetesVersion?: string | undefined;
};

const platformOfAnyOs = memoize((nodes: readonly Node[]) => nodes.map(platformOfOs).find(Boolean));
const platformOfAnyLabel = memoize((nodes: readonly Node[]) =>
  installers().find(({ signs }) => signs?.labels?.some((key) => nodes.some(({ labels }) => labels?.[key] !== undefined))),
);

/**
 * The installer or distribution of a cluster; undefined if nothing shows it. The operating system decides first, because the configuration
 * of a former installer may be left in the cluster.
 */
export function platformOf({ controlPlane, kubernetesVersion, nodes }: ClusterFacts): Platform | undefined {
  const declared = controlPlane?.installer === undefined ? undefined : platformNamed(controlPlane.installer);
  return (
    platformOfAnyOs(nodes) ??
    declared ??
    platformOfVersion(kubernetesVersion) ??
    platformOfVersion(nodes[0]?.kubeletVersion) ??
    platformOfAnyLabel(nodes)
  );
}

/** The distribution, such as k3s, that runs a node. The node's own version takes precedence, since a cluster may be migrating. */
export function distributionOf(inventory: ClusterFacts, node = inventory.nodes[0]): Platform | undefined {
  const platform = platformOfVersion(node?.kubeletVersion ?? inventory.kubernetesVersion) ?? platformOf(inventory);
  return platform?.services && platform;
}

/** The platform of a cluster, or else the one that the command, version or service of an upgrade step reveals. */
export function platformInPlan(inventory: Inventory, executions: readonly { readonly step: ActionStep }[]): Platform | undefined {
  const shownBy = ({ installer, to, component }: ActionStep): Platform | undefined =>
    installer === undefined ? (platformOfVersion(to) ?? platformOfService(component)) : platformNamed(installer);
  return platformOf(inventory) ?? executions.map(({ step }) => (step.action === 'upgrade' ? shownBy(step) : undefined)).find(Boolean);
}

/** The name of a cluster's installer, in the user's own spelling if the input declares it. */
export const installerOf = (inventory: Inventory): string | undefined => inventory.controlPlane?.installer ?? platformOf(inventory)?.name;

export const isSystemNamespace = (namespace: string): boolean =>
  namespace === 'kube-system' || registered('platforms').some(({ systemNamespaces }) => systemNamespaces?.test(namespace));

/** Whether a platform sets a node condition of this type to True to report a problem. */
export const isNodeProblem = (type: string): boolean => registered('platforms').some(({ nodeProblems }) => nodeProblems?.includes(type));
