/** Reduces a Kubernetes object to what the dependency graph needs. */
import { entityId, entityKind, isCustomGroup } from '../../../kubernetes/dependencies/entity.js';
import { electsLeader } from '../../../kubernetes/leader-election.js';
import type { LabelMap } from '../../../kubernetes/selector.js';
import type { ClusterObject } from '../../../model/cluster-object.js';
import type { Place } from '../../../model/place.js';
import { type Json, recordsOf, valueAt } from '../../../model/values.js';
import { apiServiceDetails, definitionDetails } from './api-extensions.js';
import type { DetailReader, Details } from './details.js';
import { annotationMentions, configMapMentions, podMentions, STORED_MENTIONS, storedMentions } from './mentions.js';
import { policyDetails } from './network-policy.js';
import {
  ARGO_APPLICATION,
  certificateDetails,
  externalSecretDetails,
  helmReleaseDetails,
  ownerReferences,
  sealedSecretDetails,
} from './owners.js';
import { containerPorts, podReferences } from './pod-spec.js';
import { gatewayDetails, gatewayRouteDetails, ingressDetails, nodeDetails, serviceDetails } from './routes.js';
import { claimDetails, claimTemplateReferences, volumeDetails } from './storage.js';
import { workloadState } from './workload-state.js';
import { child, childAt, children, type Cursor, quietCursor, text } from '../cursor.js';
import { isOwnedByDeployment, type Owner } from '../owner.js';

export const DEPENDS_ON = 'premortem.dev/depends-on';

function podDetails(kind: string, object: Cursor | undefined, template: Cursor | undefined, namespace: string): Details {
  const spec = child(template, 'spec');
  if (!spec) return {};
  const state = workloadState(kind, object, spec);
  const { hostNetwork, dnsPolicy } = spec.value;
  const usesDns = hostNetwork === true ? dnsPolicy === 'ClusterFirstWithHostNet' : dnsPolicy !== 'Default' && dnsPolicy !== 'None';
  return {
    references: [...podReferences(spec, namespace), ...claimTemplateReferences(object)],
    mentions: [...podMentions(spec), ...annotationMentions(child(template, 'metadata'))],
    ports: containerPorts(spec),
    ...(state && { state }),
    ...(hostNetwork === true && { hostNetwork }),
    ...(!usesDns && { withoutClusterDns: true }),
    ...(children(spec, 'containers').some(({ value }) => electsLeader(value)) && { electsLeader: true }),
  };
}

const workload =
  (kind: string, template = 'spec.template'): DetailReader =>
  (object, namespace) =>
    podDetails(kind, object, childAt(object, template), namespace);
const nameOnly: DetailReader = () => ({});
const withAnnotations =
  (read: DetailReader): DetailReader =>
  (object, namespace, name) => {
    const details = read(object, namespace, name);
    return { ...details, mentions: [...(details.mentions ?? []), ...annotationMentions(child(object, 'metadata'))] };
  };

const NAMESPACED: Readonly<Record<string, DetailReader>> = {
  ...Object.fromEntries(['Deployment', 'DaemonSet', 'StatefulSet', 'ReplicaSet', 'Job'].map((kind) => [kind, workload(kind)])),
  ...Object.fromEntries(['HTTP', 'GRPC', 'TLS', 'TCP', 'UDP'].map((protocol) => [`${protocol}Route`, gatewayRouteDetails])),
  CronJob: workload('CronJob', 'spec.jobTemplate.spec.template'),
  Service: serviceDetails,
  Ingress: withAnnotations(ingressDetails),
  Gateway: gatewayDetails,
  ConfigMap: (object) => ({ mentions: configMapMentions(object) }),
  Secret: nameOnly,
  ServiceAccount: nameOnly,
  PersistentVolumeClaim: claimDetails,
  NetworkPolicy: policyDetails,
  'HelmRelease.helm.toolkit.fluxcd.io': helmReleaseDetails,
  'ExternalSecret.external-secrets.io': externalSecretDetails,
  'SealedSecret.bitnami.com': sealedSecretDetails,
  'Certificate.cert-manager.io': certificateDetails,
};

const CLUSTER_SCOPED: Readonly<Record<string, DetailReader>> = {
  Node: nodeDetails,
  Namespace: (object) => ({ labels: (childAt(object, 'metadata.labels')?.value ?? {}) as LabelMap }),
  PersistentVolume: volumeDetails,
  APIService: apiServiceDetails,
  CustomResourceDefinition: definitionDetails,
  ...Object.fromEntries(
    ['StorageClass', 'PriorityClass', 'RuntimeClass', 'IngressClass', ARGO_APPLICATION].map((kind) => [kind, nameOnly]),
  ),
};

const READERS = new Map(Object.entries({ ...NAMESPACED, ...CLUSTER_SCOPED }));

/** Whether more than the name of such objects is read. */
export const hasDetails = (group: string, kind: string): boolean => (READERS.get(entityKind(group, kind)) ?? nameOnly) !== nameOnly;

/** Undefined for objects that nothing relies on, and for pods. Of a Secret, only the metadata is looked at. */
export function clusterObjectOf(value: Json, group: string, plainKind: string, at: () => Place): ClusterObject | undefined {
  const kind = entityKind(group, plainKind);
  const read = READERS.get(kind) ?? (isCustomGroup(group) ? nameOnly : undefined);
  const object = quietCursor(value);
  const metadata = read && child(object, 'metadata');
  const name = text(metadata, 'name');
  if (!read || !metadata || name === undefined || isHistory(value, kind)) return undefined;
  const namespace = Object.hasOwn(CLUSTER_SCOPED, kind)
    ? undefined
    : (text(metadata, 'namespace') ?? (Object.hasOwn(NAMESPACED, kind) ? 'default' : undefined));
  const details = read(object, namespace ?? 'default', name);
  const owners = ownerReferences(metadata, plainKind, namespace, name);
  return complete(object, { kind, group, namespace, name }, details, owners, at());
}

/** A pod stands for its owner, or for itself if it has none or is a static Pod. */
export function podObjectOf(value: Json, owner: Owner, at: Place): ClusterObject {
  const object = quietCursor(value);
  const metadata = child(object, 'metadata')!;
  const namespace = text(metadata, 'namespace') ?? 'default';
  const details = podDetails(owner.kind, undefined, object, namespace);
  if (owner.kind === 'Pod') {
    const node = text(child(object, 'spec'), 'nodeName');
    const owners = ownerReferences(metadata, 'Pod', namespace, owner.name);
    return complete(object, { ...owner, group: '', namespace }, { ...details, ...(node && { node }) }, owners, at);
  }
  // Each pod has its own claims: they are read from the pods.
  const references = details.references?.filter(({ type }) => type !== 'storage') ?? [];
  return complete(object, { ...owner, group: '', namespace }, { ...details, references, fromPod: true }, [], at);
}

type Identity = Pick<ClusterObject, 'kind' | 'group' | 'name'> & { readonly namespace: string | undefined };

function complete(object: Cursor, identity: Identity, details: Details, owners: ClusterObject['references'], at: Place): ClusterObject {
  const { kind, group, namespace, name } = identity;
  const declared = text(childAt(object, 'metadata.annotations'), DEPENDS_ON);
  return {
    id: entityId(kind, namespace, name),
    kind,
    group,
    ...(namespace !== undefined && { namespace }),
    name,
    ...details,
    references: details.references ? [...details.references, ...owners] : owners,
    ...(STORED_MENTIONS in object.value && { mentions: storedMentions(object) }),
    ...(declared && { dependsOn: declared.split(/[,\n]/).flatMap((item) => item.trim() || []) }),
    at,
  };
}

/** The ReplicaSets of a Deployment, and Jobs that have finished. */
export function isHistory(object: Json, kind: string): boolean {
  if (kind === 'ReplicaSet') return isOwnedByDeployment(object.metadata);
  const isFinal = ({ type, status }: Json): boolean => (type === 'Complete' || type === 'Failed') && status === 'True';
  return kind === 'Job' && recordsOf(valueAt(object, 'status.conditions')).some(isFinal);
}
