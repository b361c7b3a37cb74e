/** Reports a change that leaves the nodes without the network plugin or without kube-proxy. */
import { posix } from 'node:path';
import { kindOf } from '../../input/read/desired-object.js';
import { problem } from '../../input/read/explain/problem.js';
import { workloadId } from '../../kubernetes/dependencies/entity.js';
import { networkPluginNamedIn, networkPlugins } from '../../kubernetes/network-plugins.js';
import { agentsOf, isSuperseded, NETWORK_PARTS, NETWORK_REMOVED, type NetworkPart, POD_NETWORK } from '../../kubernetes/node-network.js';
import type { Finding } from '../../model/finding.js';
import type { Workload } from '../../model/inventory.js';
import { identified } from '../../model/wording.js';
import type { ClusterChange } from '../clusters.js';
import type { Deployer } from '../delivery.js';
import { deletionsOf } from './deletions.js';
import { shortName, sidesOf } from './sides.js';

/** A local chart may only have the name of a plugin, so its rendered objects decide. */
function installsPlugin({ charts, rendering }: Deployer): boolean {
  const installed = charts.flatMap((one): readonly { chart: string }[] =>
    one.version === undefined && rendering === 'complete' ? one.wrapped : [one, ...one.wrapped],
  );
  const names = new Set(installed.map(({ chart }) => posix.basename(chart)));
  return networkPlugins().some(({ name, agents, chart = name }) => [name, chart, ...agents].some((one) => names.has(one)));
}

/** Whether a chart, an operator or a source that was not rendered may provide the pod network after the merge. */
function mayInstallPlugin(cluster: ClusterChange, cause: string): boolean {
  const { base, head, deployers, gaps } = cluster;
  const oldGaps = new Set(gaps.base.map(({ reason }) => reason));
  const added = cluster.changed.filter((key) => head.has(key) && !base.has(key));
  return (
    [...deployers.head.values()].some((deployer) => deployer.id !== base.get(cause)?.delivery.deployer.id && installsPlugin(deployer)) ||
    gaps.head.some(({ reason }) => !oldGaps.has(reason) && networkPluginNamedIn(reason)) ||
    added.some((key) => key.startsWith('Installation.') && networkPluginNamedIn(key))
  );
}

/** Whether a setting lets a network plugin serve Services. The schema in a definition only describes such settings. */
function mayReplaceProxy({ head, deployers, snapshot }: ClusterChange): boolean {
  const objects = [...head.values(), ...(snapshot?.objects ?? [])].filter((one) => kindOf(one) !== 'CustomResourceDefinition');
  const values = [...deployers.head.values()].flatMap(({ charts }) => charts.map((chart) => chart.values ?? {}));
  return [...objects.map(({ value }) => value), ...values].some((value) => {
    const text = JSON.stringify(value);
    return networkPlugins().some(({ proxySetting }) => proxySetting?.test(text));
  });
}

interface Removal {
  /** The key of the manifest that causes it. */
  readonly cause: string;
  readonly clause: string;
}

function removalOf(part: NetworkPart, cluster: ClusterChange): Removal | undefined {
  const { before, after } = sidesOf(cluster);
  const { gone } = deletionsOf(cluster);
  const running = ({ inventory }: typeof before): Workload[] =>
    inventory ? agentsOf(part, inventory).filter(({ pods }) => inventory.nodes.length === 0 || pods?.length) : [];
  if (running(after).some((agent) => !gone.has(workloadId(agent)))) return undefined;
  const id = running(before)
    .map(workloadId)
    .find((one) => gone.has(one) || cluster.changed.includes(one));
  if (id !== undefined) return { cause: gone.get(id)?.cause ?? id, clause: `${id} ${gone.has(id) ? 'is deleted' : 'leaves all nodes'}` };
  if (part !== POD_NETWORK) return undefined;
  const isUninstalled = ({ id: key, cascades }: Deployer): boolean => cascades && cluster.changed.includes(key) && !cluster.head.has(key);
  const release = [...cluster.deployers.base.values()].find((deployer) => isUninstalled(deployer) && installsPlugin(deployer));
  return release && { cause: release.id, clause: `${shortName(release.id)} is uninstalled` };
}

export const removedNetwork = (cluster: ClusterChange): Finding[] =>
  NETWORK_PARTS.flatMap((part) => {
    const removal = removalOf(part, cluster);
    if (!removal) return [];
    const { cause, clause } = removal;
    const { inventory } = sidesOf(cluster).after;
    const isEdit = cluster.head.has(cause);
    const mayBeReplaced = part === POD_NETWORK ? !isEdit && mayInstallPlugin(cluster, cause) : mayReplaceProxy(cluster);
    if (mayBeReplaced || (inventory && isSuperseded(part, inventory))) return [];
    const { place } = cluster.head.get(cause) ?? cluster.base.get(cause)!;
    const message = identified(`${clause}, and nothing is known to replace ${part.name}: ${part.loss}`, 'manifest/removed-network', cause);
    const at = isEdit ? place : { file: place.file, pointer: '' };
    return problem(NETWORK_REMOVED, at, message, `removes ${part.name}`, cluster.snapshot ? 'error' : 'warning');
  });
