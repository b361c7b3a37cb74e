import { CONFIG_MAP_DATA } from '../read/kubectl/allow-lists/config-maps.js';
import { type FieldMap, whole } from '../read/kubectl/allow-lists/fields.js';
import { REDACTED, withoutUrlCredentials } from '../read/kubectl/allow-lists/flags.js';
import { GRAPH_RESOURCES, JOB_SPEC } from './graph-resources.js';
import { TEMPLATE_METADATA } from '../read/kubectl/allow-lists/metadata.js';
import { CLAIM_SPEC, POD_SPEC } from '../read/kubectl/allow-lists/pod-spec.js';
import type { ResourceRequest } from '../model/resource.js';
import { REQUESTED_KINDS } from '../read/kubectl/requested-kinds.js';
import { UPGRADE_PLAN_FIELDS } from '../addons/fields/nodes.js';
import { mergeFields, unreadFieldNames, withRequests } from './requests.js';

/** One resource type that is collected. */
export interface Resource {
  /** As kubectl takes it: `plural` or `plural.group`. */
  readonly name: string;
  readonly kind: string;
  /** What is kept besides metadata. Without it, only objects that were written through a removed API version are kept. */
  readonly fields?: FieldMap;
  /** Not every cluster serves it: a custom resource, or an API that was added or removed. */
  readonly optional?: true;
  /** Only these objects are kept. */
  readonly when?: ResourceRequest['when'] | undefined;
}

const CONDITIONS = whole('type status reason');
const NODE: FieldMap = {
  spec: whole('providerID taints unschedulable'),
  status: {
    ...whole('addresses allocatable capacity'),
    conditions: { ...CONDITIONS, ...whole('lastHeartbeatTime lastTransitionTime') },
    nodeInfo: whole('architecture bootID containerRuntimeVersion kernelVersion kubeletVersion operatingSystem osImage swap'),
  },
};
const POD: FieldMap = {
  spec: POD_SPEC,
  status: { ...whole('phase podIP nominatedNodeName'), conditions: CONDITIONS },
};
const WORKLOAD: FieldMap = {
  spec: {
    ...whole('replicas selector strategy updateStrategy podManagementPolicy minReadySeconds ordinals paused'),
    template: { metadata: TEMPLATE_METADATA, spec: POD_SPEC },
    volumeClaimTemplates: { metadata: whole('name'), spec: CLAIM_SPEC },
  },
  status: whole('replicas readyReplicas desiredNumberScheduled numberReady updateRevision'),
};
const SERVICE: FieldMap = {
  spec: whole(`type selector ports clusterIP externalIPs externalTrafficPolicy internalTrafficPolicy trafficDistribution
    publishNotReadyAddresses sessionAffinity externalName`),
  status: { loadBalancer: { ingress: whole('ip hostname') } },
};
const BACKEND: FieldMap = { service: whole('name port') };
const INGRESS: FieldMap = {
  spec: { ingressClassName: true, defaultBackend: BACKEND, tls: whole('secretName'), rules: { http: { paths: { backend: BACKEND } } } },
};
const TARGET = whole('kind name');
const ADDRESS: FieldMap = { ...whole('ip nodeName'), targetRef: TARGET };
const ENDPOINTS: FieldMap = { subsets: { addresses: ADDRESS, notReadyAddresses: ADDRESS, ports: true } };
const ENDPOINT_SLICE: FieldMap = {
  ...whole('addressType ports'),
  endpoints: { ...whole('addresses conditions nodeName zone hints'), targetRef: TARGET },
};
const VOLUME: FieldMap = {
  spec: {
    ...whole('accessModes capacity nodeAffinity local hostPath storageClassName persistentVolumeReclaimPolicy'),
    claimRef: whole('namespace name'),
    csi: whole('driver'),
  },
  status: whole('phase'),
};
const WEBHOOKS: FieldMap = {
  webhooks: {
    ...whole('name failurePolicy matchPolicy timeoutSeconds rules namespaceSelector objectSelector'),
    matchConditions: { name: true, expression: () => REDACTED },
    clientConfig: { service: whole('namespace name port'), url: () => REDACTED },
  },
};
const HEALTH_CHECK: FieldMap = {
  spec: whole('selector checks unhealthyConditions nodeStartupTimeout maxUnhealthy unhealthyRange remediation'),
};
const UPGRADE_PLAN: FieldMap = {
  spec: {
    ...whole('version concurrency cordon drain nodeSelector tolerations jobActiveDeadlineSecs postCompleteDelay window'),
    channel: withoutUrlCredentials,
    upgrade: whole('image'),
    // `prepare NAME` waits for another Plan.
    prepare: { args: (args) => (Array.isArray(args) && args[0] === 'prepare' ? args.slice(0, 2) : undefined) },
  },
};

/** ConfigMaps are not listed; `configMapsFor` names them. */
export const CONFIG_MAPS: Resource = { name: 'configmaps', kind: 'ConfigMap', fields: { data: CONFIG_MAP_DATA } };

/** A new row also needs an entry in the role in docs/collect.md. */
const BUILT_IN: readonly Resource[] = [
  { name: 'nodes', kind: 'Node', fields: NODE },
  { name: 'namespaces', kind: 'Namespace', fields: {} },
  { name: 'pods', kind: 'Pod', fields: POD },
  { name: 'deployments.apps', kind: 'Deployment', fields: WORKLOAD },
  { name: 'daemonsets.apps', kind: 'DaemonSet', fields: WORKLOAD },
  { name: 'statefulsets.apps', kind: 'StatefulSet', fields: WORKLOAD },
  { name: 'replicasets.apps', kind: 'ReplicaSet', fields: WORKLOAD },
  { name: 'poddisruptionbudgets.policy', kind: 'PodDisruptionBudget', fields: whole('spec status') },
  { name: 'priorityclasses.scheduling.k8s.io', kind: 'PriorityClass', fields: whole('value globalDefault preemptionPolicy') },
  { name: 'services', kind: 'Service', fields: SERVICE },
  { name: 'endpoints', kind: 'Endpoints', fields: ENDPOINTS, optional: true },
  { name: 'endpointslices.discovery.k8s.io', kind: 'EndpointSlice', fields: ENDPOINT_SLICE, optional: true },
  { name: 'persistentvolumes', kind: 'PersistentVolume', fields: VOLUME },
  { name: 'persistentvolumeclaims', kind: 'PersistentVolumeClaim', fields: { spec: CLAIM_SPEC, status: whole('phase') } },
  { name: 'mutatingwebhookconfigurations.admissionregistration.k8s.io', kind: 'MutatingWebhookConfiguration', fields: WEBHOOKS },
  { name: 'validatingwebhookconfigurations.admissionregistration.k8s.io', kind: 'ValidatingWebhookConfiguration', fields: WEBHOOKS },
  { name: 'cronjobs.batch', kind: 'CronJob', fields: { spec: { jobTemplate: { spec: JOB_SPEC } } }, optional: true },
  { name: 'ingresses.networking.k8s.io', kind: 'Ingress', fields: INGRESS, optional: true },
  ...GRAPH_RESOURCES,

  // Custom resources
  { name: 'machinehealthchecks.cluster.x-k8s.io', kind: 'MachineHealthCheck', fields: HEALTH_CHECK, optional: true },
  { name: 'machinehealthchecks.machine.openshift.io', kind: 'MachineHealthCheck', fields: HEALTH_CHECK, optional: true },
  {
    name: 'plans.upgrade.cattle.io',
    kind: 'Plan',
    fields: mergeFields(UPGRADE_PLAN, unreadFieldNames(UPGRADE_PLAN_FIELDS)),
    optional: true,
  },

  // Evidence that a removed API version is in use
  { name: 'podsecuritypolicies.policy', kind: 'PodSecurityPolicy', fields: { spec: whole('privileged') }, optional: true },
  { name: 'horizontalpodautoscalers.autoscaling', kind: 'HorizontalPodAutoscaler', optional: true },
  { name: 'flowschemas.flowcontrol.apiserver.k8s.io', kind: 'FlowSchema', optional: true },
  { name: 'prioritylevelconfigurations.flowcontrol.apiserver.k8s.io', kind: 'PriorityLevelConfiguration', optional: true },
];

/** Everything that is listed without custom rules, in snapshot order. */
export const RESOURCES: readonly Resource[] = withRequests(
  BUILT_IN,
  REQUESTED_KINDS.filter(({ kind }) => kind !== CONFIG_MAPS.kind),
);
