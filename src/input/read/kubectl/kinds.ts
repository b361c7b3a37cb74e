import { registered } from '../../../model/registry.js';
import type { LabelMap } from '../../../model/cluster-object.js';
import { child, placeAt, strings, text } from '../../../model/cursor.js';
import { lazy } from '../../../model/memoize.js';
import { recordAt } from '../../../model/values.js';
import { ADMISSION_KINDS } from './admission.js';
import { BUDGETS } from './budgets.js';
import { configMapKind } from './configmaps.js';
import { type Draft, given } from './draft.js';
import { healthCheckKinds } from './health-checks.js';
import { readKubeconfig } from './kubeconfig.js';
import { readKubeletConfiguration } from './kubelet-config.js';
import { readKubeProxyConfiguration } from './kube-proxy-config.js';
import { NODES } from './nodes.js';
import type { KubeObject } from './objects.js';
import { PODS } from './pods.js';
import { ENDPOINT_SLICES, ENDPOINTS, SERVICES } from './services.js';
import { CLAIMS, VOLUMES } from './volumes.js';
import { WEBHOOKS } from './webhooks.js';
import { cronJobKind, jobKind, workloadKinds } from './workloads.js';
import type { Kind } from './kind.js';
import { whole } from '../../../kubernetes/kept-fields.js';
import { nameOnly } from './references/details.js';
import { customRoute, GATEWAYS, INGRESSES, ROUTES } from './references/routes.js';
import { NETWORK_POLICIES } from './references/network-policy.js';
import { API_SERVICES, DEFINITIONS } from './references/api-extensions.js';
import { generatorKinds } from './references/owners.js';
import { qualifiedKind } from '../../../model/resource.js';
import { customRouteKinds } from '../../../kubernetes/custom-routes.js';

/** A kind that pods refer to by name, and that only has to exist. */
const REFERENCED = { fields: {}, details: nameOnly, provesAbsence: true } as const;
const CLASS = { ...REFERENCED, clusterScoped: true } as const;

/** The kube-system namespace is never recreated, so its uid identifies the cluster. */
function readNamespace(object: KubeObject, draft: Draft): void {
  const metadata = child(object.cursor, 'metadata');
  const name = text(metadata, 'name');
  if (name !== undefined) draft.namespaceLabels.set(name, strings(metadata, 'labels') ?? {});
  const uid = text(metadata, 'uid');
  if (uid !== undefined && metadata!.value.name === 'kube-system') draft.once.systemUid.push(given(uid, placeAt(metadata!, 'uid')));
}

const NAMESPACES: Kind = {
  group: '',
  kind: 'Namespace',
  plural: 'namespaces',
  fields: {},
  read: readNamespace,
  details: ({ value }) => ({ labels: recordAt(value, 'metadata.labels') as LabelMap }),
  clusterScoped: true,
  provesAbsence: true,
};

/** Every kind that is collected or read, in the order of a snapshot. */
export const builtInKinds = lazy((): readonly Kind[] => [
  NODES,
  NAMESPACES,
  PODS,
  ...workloadKinds(),
  BUDGETS,
  {
    ...CLASS,
    group: 'scheduling.k8s.io',
    kind: 'PriorityClass',
    plural: 'priorityclasses',
    fields: whole('value globalDefault preemptionPolicy'),
  },
  SERVICES,
  ENDPOINTS,
  ENDPOINT_SLICES,
  VOLUMES,
  CLAIMS,
  ...WEBHOOKS,
  cronJobKind(),
  INGRESSES,
  jobKind(),
  { ...REFERENCED, group: '', kind: 'ServiceAccount', plural: 'serviceaccounts', supplementary: true },
  ...ADMISSION_KINDS,
  NETWORK_POLICIES,
  { ...CLASS, group: 'networking.k8s.io', kind: 'IngressClass', plural: 'ingressclasses', supplementary: true },
  { ...CLASS, group: 'storage.k8s.io', kind: 'StorageClass', plural: 'storageclasses', supplementary: true },
  { ...CLASS, group: 'node.k8s.io', kind: 'RuntimeClass', plural: 'runtimeclasses', fields: whole('overhead'), supplementary: true },
  API_SERVICES,
  DEFINITIONS,
  GATEWAYS,
  ...ROUTES,
  ...[...customRouteKinds().values()].map(customRoute),
  ...generatorKinds(),
  ...healthCheckKinds(),
  ...registered('platformReader').flatMap(({ kinds = [] }) => kinds),

  // Evidence that a removed API version is in use
  { group: 'policy', kind: 'PodSecurityPolicy', plural: 'podsecuritypolicies', fields: { spec: whole('privileged') }, optional: true },
  { group: 'autoscaling', kind: 'HorizontalPodAutoscaler', plural: 'horizontalpodautoscalers', optional: true },
  { group: 'flowcontrol.apiserver.k8s.io', kind: 'FlowSchema', plural: 'flowschemas', optional: true },
  { group: 'flowcontrol.apiserver.k8s.io', kind: 'PriorityLevelConfiguration', plural: 'prioritylevelconfigurations', optional: true },

  // Read, but not listed
  configMapKind(),
  { group: '', kind: 'Secret', details: nameOnly },
  { group: 'kubelet.config.k8s.io', kind: 'KubeletConfiguration', read: readKubeletConfiguration },
  { group: 'kubeproxy.config.k8s.io', kind: 'KubeProxyConfiguration', read: readKubeProxyConfiguration },
  { group: '', kind: 'Config', read: readKubeconfig },
]);

/** The kinds that `collect` lists, by the name of their source in a snapshot: `plural` or `plural.group`, as kubectl takes it. */
export const listableKinds = lazy(() =>
  builtInKinds().flatMap((kind) => (kind.plural ? { ...kind, name: qualifiedKind({ ...kind, kind: kind.plural }) } : [])),
);
