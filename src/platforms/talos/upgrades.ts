/** talhelper's talconfig.yaml and talenv.yaml, and Talos machine configuration. */
import type { Node } from '../../model/inventory.js';
import { type Json, textAt } from '../../model/values.js';
import { imageOf } from '../../read/kubectl/image.js';
import type { Declaration, ObservedCluster, Rollout, SourceDocument, VersionSource } from '../../gitops/versions/declaration.js';
import { namesOf, NO_NODES } from '../../gitops/versions/steps.js';

/** What `talosctl upgrade-k8s` does. */
export const upgradeKubernetes = (to: string): Rollout => ({ steps: [{ id: 'upgrade-k8s', action: 'upgrade', component: 'cluster', to }] });

/** `talosctl upgrade` for each batch, after any steps of the controller that calls it. */
export function upgradeTalos(nodes: readonly Node[], batch = 1, preparation: readonly Json[] = [], command = 'talosctl upgrade'): Rollout {
  if (nodes.length === 0) return NO_NODES;
  const steps = [...preparation, { id: 'upgrade-talos', action: 'run', command, gate: 'node-ready' }];
  return { steps: [{ id: 'talos', each: { nodes: namesOf(nodes), batch: Math.max(1, Math.floor(batch)) }, steps }] };
}

const fits = ({ inventory }: ObservedCluster): boolean => inventory.nodes.some(({ osImage }) => osImage?.startsWith('Talos') ?? true);
const KUBERNETES = { scope: 'cluster', fits, rollout: upgradeKubernetes } as const;
const TALOS: Pick<Declaration, 'scope' | 'fits' | 'rollout'> = {
  scope: 'talos',
  fits,
  rollout: (_, { inventory }) => upgradeTalos(inventory.nodes),
};

const folderOf = (file: string): string => file.slice(0, file.lastIndexOf('/') + 1);
const isTalconfig = ({ file, value }: SourceDocument): boolean =>
  /(?:^|\/)talconfig\.ya?ml$/.test(file) || ('clusterName' in value && 'endpoint' in value && 'nodes' in value);

export const talconfig: VersionSource = (document) => {
  const isEnvironment = /(?:^|\/)talenv\.ya?ml$/.test(document.file);
  const candidates = isEnvironment ? document.others().filter(({ file }) => folderOf(file) === folderOf(document.file)) : [document];
  const config = candidates.find(isTalconfig)?.value;
  if (!config) return [];
  return Object.entries({ kubernetesVersion: KUBERNETES, talosVersion: TALOS }).flatMap(([key, details]) => {
    const variable = /^\$\{(\w+)\}$/.exec(textAt(config, key) ?? '')?.[1];
    if (isEnvironment !== (variable !== undefined)) return [];
    return [{ ...details, tool: 'talhelper', subject: key, field: variable ?? key, cluster: textAt(config, 'clusterName') }];
  });
};

export const machineConfig: VersionSource = ({ value }) => {
  const kubernetes = textAt(value, 'cluster.apiServer.image') === undefined ? 'machine.kubelet.image' : 'cluster.apiServer.image';
  return Object.entries({ [kubernetes]: KUBERNETES, 'machine.install.image': TALOS }).flatMap(([field, details]) => {
    const { version } = imageOf(textAt(value, field) ?? '');
    return version === undefined
      ? []
      : [{ ...details, tool: 'Talos', subject: field, field, version, cluster: textAt(value, 'cluster.clusterName') }];
  });
};
