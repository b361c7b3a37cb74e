/** talhelper's talconfig.yaml and talenv.yaml, and Talos machine configuration. */
import type { Declaration, ObservedCluster, SourceDocument, VersionSource, VersionSources } from '../../gitops/versions/declaration.js';
import { textAt } from '../../model/values.js';
import { imageOf } from '../../read/kubectl/image.js';
import { platformOfOs } from '../../kubernetes/platforms/detect.js';
import { planSource } from '../system-upgrade-controller/versions.js';
import { talos } from './platform.js';
import { tuppr } from './tuppr.js';
import { OS_VERSION, talosPlan, upgradeKubernetes, upgradeTalos } from './upgrades.js';
import { dirName } from '../../source/paths.js';

const fits = ({ inventory }: ObservedCluster): boolean =>
  inventory.nodes.some((node) => node.osImage === undefined || platformOfOs(node) === talos);
const KUBERNETES = { scope: 'cluster', fits, rollout: upgradeKubernetes } as const;
const TALOS: Pick<Declaration, 'scope' | 'product' | 'fits' | 'rollout'> = {
  ...OS_VERSION,
  fits,
  rollout: (_, { inventory }) => upgradeTalos(inventory.nodes),
};

const isTalconfig = ({ file, value }: SourceDocument): boolean =>
  /(?:^|\/)talconfig\.ya?ml$/.test(file) || ('clusterName' in value && 'endpoint' in value && 'nodes' in value);

const talconfig: VersionSource = (document) => {
  const isEnvironment = /(?:^|\/)talenv\.ya?ml$/.test(document.file);
  const candidates = isEnvironment ? document.others().filter(({ file }) => dirName(file) === dirName(document.file)) : [document];
  const config = candidates.find(isTalconfig)?.value;
  if (!config) return [];
  return Object.entries({ kubernetesVersion: KUBERNETES, talosVersion: TALOS }).flatMap(([key, details]) => {
    const variable = /^\$\{(\w+)\}$/.exec(textAt(config, key) ?? '')?.[1];
    if (isEnvironment !== (variable !== undefined)) return [];
    return [{ ...details, tool: 'talhelper', subject: key, field: variable ?? key, cluster: textAt(config, 'clusterName') }];
  });
};

const machineConfig: VersionSource = ({ value }) => {
  const kubernetes = textAt(value, 'cluster.apiServer.image') === undefined ? 'machine.kubelet.image' : 'cluster.apiServer.image';
  return Object.entries({ [kubernetes]: KUBERNETES, 'machine.install.image': TALOS }).flatMap(([field, details]) => {
    const { version } = imageOf(textAt(value, field) ?? '');
    return version === undefined
      ? []
      : [{ ...details, tool: 'Talos', subject: field, field, version, cluster: textAt(value, 'cluster.clusterName') }];
  });
};

export const versions: VersionSources = { objects: [planSource(talosPlan), tuppr], files: [talconfig, machineConfig] };
