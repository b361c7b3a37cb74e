/** The resources that only the dependency graph uses. The role of earlier versions does not cover them, so none is required. */
import { isHistory } from '../read/kubectl/references/object.js';
import { type FieldMap, whole } from '../read/kubectl/allow-lists/fields.js';
import { recordOf } from '../model/values.js';
import { TEMPLATE_METADATA } from '../read/kubectl/allow-lists/metadata.js';
import { POD_SPEC } from '../read/kubectl/allow-lists/pod-spec.js';
import type { Resource } from './resources.js';

const SERVICE_REFERENCE = whole('namespace name port');
const OBJECT_REFERENCE = whole('kind namespace name port weight');

export const JOB_SPEC: FieldMap = {
  ...whole('backoffLimit backoffLimitPerIndex podFailurePolicy activeDeadlineSeconds'),
  template: { metadata: TEMPLATE_METADATA, spec: POD_SPEC },
};
const JOB: FieldMap = { spec: JOB_SPEC, status: whole('active failed startTime') };
const DEFINITION: FieldMap = {
  spec: {
    group: true,
    names: whole('kind'),
    conversion: { strategy: true, webhook: { clientConfig: { service: SERVICE_REFERENCE } } },
  },
};
/** Matches and filters are left out: headers can hold credentials. */
const ROUTE: FieldMap = { spec: { hostnames: true, parentRefs: OBJECT_REFERENCE, rules: { backendRefs: OBJECT_REFERENCE } } };
const GATEWAY: FieldMap = { spec: { listeners: { tls: { certificateRefs: OBJECT_REFERENCE } } } };

const ROWS: readonly Resource[] = [
  { name: 'jobs.batch', kind: 'Job', fields: JOB, when: (value) => !isHistory(value, 'Job') },
  { name: 'serviceaccounts', kind: 'ServiceAccount', fields: {} },
  { name: 'networkpolicies.networking.k8s.io', kind: 'NetworkPolicy', fields: { spec: whole('podSelector policyTypes ingress egress') } },
  { name: 'ingressclasses.networking.k8s.io', kind: 'IngressClass', fields: {} },
  { name: 'storageclasses.storage.k8s.io', kind: 'StorageClass', fields: {} },
  { name: 'runtimeclasses.node.k8s.io', kind: 'RuntimeClass', fields: {} },
  {
    name: 'apiservices.apiregistration.k8s.io',
    kind: 'APIService',
    fields: { spec: { service: SERVICE_REFERENCE } },
    when: ({ spec }) => recordOf(spec).service != null,
  },
  { name: 'customresourcedefinitions.apiextensions.k8s.io', kind: 'CustomResourceDefinition', fields: DEFINITION },
  { name: 'gateways.gateway.networking.k8s.io', kind: 'Gateway', fields: GATEWAY },
  ...['HTTP', 'GRPC', 'TLS', 'TCP', 'UDP'].map((protocol) => ({
    name: `${protocol.toLowerCase()}routes.gateway.networking.k8s.io`,
    kind: `${protocol}Route`,
    fields: ROUTE,
  })),
  { name: 'helmreleases.helm.toolkit.fluxcd.io', kind: 'HelmRelease', fields: { spec: whole('releaseName targetNamespace') } },
];

export const GRAPH_RESOURCES: readonly Resource[] = ROWS.map((row) => ({ ...row, optional: true }));
