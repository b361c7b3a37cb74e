import { hasTrait } from '../../../model/actions.js';
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep } from '../../../model/plan.js';
import { parseVersion } from '../../../kubernetes/versions.js';
import { networkPlugins, type NetworkPlugin, networkPluginNamedIn } from '../../../kubernetes/network-plugins.js';

const pluginBy = (component: string | undefined) =>
  networkPlugins().find(({ name, agents }) => component !== undefined && (name === component || agents.includes(component)));

export const isNetworkPlugin = (component: string | undefined): boolean => pluginBy(component) !== undefined;

/** The image tag of the plugin's agent DaemonSet. Undefined if it is not in the inventory or the tag is not a version. */
export function versionOfPlugin(component: string, { workloads }: Inventory): string | undefined {
  const plugin = pluginBy(component);
  const images = workloads.find(({ kind, name }) => kind === 'DaemonSet' && plugin?.agents.includes(name) === true)?.images ?? [];
  const tags = images.flatMap((image) => (plugin?.word.test(image) ? [image.split('@')[0]!.split(':').at(-1)!] : []));
  return tags.find((tag) => parseVersion(tag) !== undefined);
}

/**
 * The network plugin whose agents a step changes, inferred from its DaemonSet, pods, component, manifest or command. Empty if there is
 * none, and `cni` if the plugin is unknown.
 */
export function networkPluginOf(
  { action, workload, pods, component, manifest, effects, set }: ActionStep,
  running: string | undefined,
): string {
  const agent = (path: string | undefined) =>
    networkPlugins().find(({ agents }) => path !== undefined && agents.includes(path.split('/').at(-1)!));
  const found = (): NetworkPlugin | undefined => {
    if (action === 'configure') return networkPlugins().find(({ name }) => name === set?.['networking/cni']);
    if (action === 'rollout') return agent(workload);
    if (action === 'apply')
      return agent(workload) ?? (workload === undefined ? networkPluginNamedIn(manifest?.split('/').at(-1)) : undefined);
    if (action === 'delete') return pods?.map(agent).find((one) => one !== undefined);
    if (hasTrait(action, 'restartsProcess')) return agent(component) ?? networkPlugins().find(({ name }) => name === component);
    return pluginBy(effects?.calls.find((call) => call.networkPlugin !== undefined)?.networkPlugin);
  };
  const isAny = component === 'cni' && hasTrait(action, 'restartsProcess');
  return isAny ? (running ?? 'cni') : (found()?.name ?? '');
}
