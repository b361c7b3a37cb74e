/** The objects in which kubeadm stores its configuration, and those that it writes from them. */
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Place } from '../../../model/place.js';
import { placeOfPath, type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { isRecord, type Json, textAt } from '../../../model/values.js';
import { openText } from '../../../source/open.js';
import { ADDONS, SECTIONS } from './pod-specs.js';
import { KUBEADM_CONFIG_MAP } from './platform.js';
import { compareNumbersIn } from '../../../model/compare-text.js';

const isSystem = (object: Json): boolean => textAt(object, 'metadata.namespace') === 'kube-system';

const named = (group: string, kind: string, name: RegExp): ResourceRequest => ({
  group,
  kind,
  paths: [],
  when: (object) => isSystem(object) && name.test(textAt(object, 'metadata.name') ?? ''),
});

export const componentOf = (pod: Json): string => textAt(pod, 'metadata.labels.component') ?? '';

const STATIC_PODS: ResourceRequest = {
  group: '',
  kind: 'Pod',
  paths: [],
  // A mirror pod is named after its manifest and its node.
  when: (pod) =>
    isSystem(pod) &&
    Object.hasOwn(SECTIONS, componentOf(pod)) &&
    textAt(pod, 'metadata.name') === `${componentOf(pod)}-${textAt(pod, 'spec.nodeName')}`,
};
const CLUSTER_CONFIG = named('', 'ConfigMap', new RegExp(`^${KUBEADM_CONFIG_MAP}$`));
const KUBELET_CONFIG = named('', 'ConfigMap', /^kubelet-config(?:-\d+\.\d+)?$/);
const WORKLOADS = new Map(ADDONS.map(({ kind, name }) => [name as string, named('apps', kind, new RegExp(`^${name}$`))]));

export const KEPT_OBJECTS = [STATIC_PODS, CLUSTER_CONFIG, KUBELET_CONFIG, ...WORKLOADS.values()];

const matching = (inventory: Inventory, request: ResourceRequest): Resource[] =>
  resourcesOf(inventory, request).filter(({ content }) => request.when!(content));

export const staticPodsOf = (inventory: Inventory): Resource[] => matching(inventory, STATIC_PODS);
export const addonOf = (inventory: Inventory, name: string): Resource | undefined => matching(inventory, WORKLOADS.get(name)!)[0];

export interface StoredDocument {
  readonly content: Json;
  readonly place: Place;
}

/** The reader of ConfigMaps reports a document that cannot be parsed. */
function documentIn(configMap: Resource | undefined, key: string): StoredDocument | undefined {
  if (!configMap) return undefined;
  const { documents, problems } = openText('embedded.yaml', textAt(configMap.content, `data.${key}`) ?? '');
  const content = problems.length === 0 ? documents.find(isRecord) : undefined;
  return content && { content, place: placeOfPath(configMap, `data.${key}`) };
}

export const clusterConfigurationOf = memoize((inventory: Inventory) =>
  documentIn(matching(inventory, CLUSTER_CONFIG)[0], 'ClusterConfiguration'),
);

/** Up to 1.23, each minor version has a ConfigMap of its own, and kubeadm leaves the earlier ones behind. */
export function kubeletConfigurationOf(inventory: Inventory): StoredDocument | undefined {
  const all = matching(inventory, KUBELET_CONFIG);
  const newest = all.toSorted((a, b) => compareNumbersIn(b.name, a.name))[0];
  return documentIn(all.find(({ name }) => name === 'kubelet-config') ?? newest, 'kubelet');
}
