/** Updates that the API server refuses, and similar ones that it accepts. */
import { mergeValues, setValue } from '../../../src/gitops/desired/values.js';

const labels = { app: 'web', tier: 'front' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'example.com/web:1' }] } };
const workload = { selector: { matchLabels: { app: 'web' } }, template };
const claim = { accessModes: ['ReadWriteOnce'], storageClassName: 'fast', resources: { requests: { storage: '2Gi' } } };
const role = { roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' } };
const version = { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } };

/** The API version, the resource (with a leading slash if it has no namespace) and a valid body of each kind. */
const KINDS: Record<string, [string, string, object]> = {
  Deployment: ['apps/v1', 'deployments', { spec: workload }],
  DaemonSet: ['apps/v1', 'daemonsets', { spec: workload }],
  ReplicaSet: ['apps/v1', 'replicasets', { spec: workload }],
  StatefulSet: [
    'apps/v1',
    'statefulsets',
    { spec: { ...workload, serviceName: 'web', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claim }] } },
  ],
  Job: ['batch/v1', 'jobs', { spec: { completions: 1, template: { spec: { ...template.spec, restartPolicy: 'Never' } } } }],
  Pod: ['v1', 'pods', { spec: template.spec }],
  Service: ['v1', 'services', { spec: { ports: [{ port: 80 }] } }],
  PersistentVolumeClaim: ['v1', 'persistentvolumeclaims', { spec: { ...claim, volumeName: 'disk' } }],
  PersistentVolume: ['v1', '/persistentvolumes', { spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '2Gi' } } }],
  Secret: ['v1', 'secrets', { data: { a: btoa('one') } }],
  ConfigMap: ['v1', 'configmaps', { data: { a: 'one' } }],
  RoleBinding: ['rbac.authorization.k8s.io/v1', 'rolebindings', role],
  ClusterRoleBinding: ['rbac.authorization.k8s.io/v1', '/clusterrolebindings', role],
  StorageClass: ['storage.k8s.io/v1', '/storageclasses', { provisioner: 'example.com/disk', allowVolumeExpansion: true }],
  CSIDriver: ['storage.k8s.io/v1', '/csidrivers', { spec: { podInfoOnMount: true } }],
  PriorityClass: ['scheduling.k8s.io/v1', '/priorityclasses', { value: 10 }],
  IngressClass: ['networking.k8s.io/v1', '/ingressclasses', { spec: { controller: 'example.com/a' } }],
  RuntimeClass: ['node.k8s.io/v1', '/runtimeclasses', { handler: 'runc' }],
  PodDisruptionBudget: ['policy/v1', 'poddisruptionbudgets', { spec: { minAvailable: 1, selector: workload.selector } }],
  HorizontalPodAutoscaler: [
    'autoscaling/v2',
    'horizontalpodautoscalers',
    { spec: { maxReplicas: 3, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' } } },
  ],
  CustomResourceDefinition: [
    'apiextensions.k8s.io/v1',
    '/customresourcedefinitions',
    {
      metadata: { name: 'pets.example.com' },
      spec: { group: 'example.com', scope: 'Namespaced', names: { kind: 'Pet', plural: 'pets' }, versions: [version] },
    },
  ],
};

const CONTAINER = 'spec.template.spec.containers[0]';
const NFS = { 'spec.nfs': { server: 'a.example.com', path: '/a' } };
const CSI = { 'spec.csi': { driver: 'a.example.com', volumeHandle: 'a' } };
const hostname = { key: 'kubernetes.io/hostname', operator: 'In', values: ['a'] };
const LOCAL = { 'spec.local.path': '/a', 'spec.nodeAffinity.required.nodeSelectorTerms': [{ matchExpressions: [hostname] }] };
const POD = 'spec.template.spec';
const INDEXED = { 'spec.completionMode': 'Indexed' };
const SUSPENDED = { 'spec.suspend': true };
const tolerations = [{ key: 'dedicated', operator: 'Exists' }];
const IMMUTABLE = { immutable: true };
const BALANCER = { 'spec.type': 'LoadBalancer', 'spec.loadBalancerClass': 'example.com/a' };

/** Kinds, the fields that the update sets, and those that the object had before besides its usual ones. */
type Row = [kinds: string, update: object, before?: object];

const REFUSED: Row[] = [
  ['Deployment DaemonSet ReplicaSet StatefulSet', { 'spec.selector.matchLabels': labels }],
  ['Deployment DaemonSet ReplicaSet StatefulSet', { 'spec.template.metadata.labels.app': 'other' }],
  ['Deployment DaemonSet ReplicaSet', { [`${CONTAINER}.volumeMounts`]: [{ name: 'missing', mountPath: '/a' }] }],
  ['Deployment DaemonSet ReplicaSet', { [`${CONTAINER}.resources`]: { requests: { memory: '1Gi' }, limits: { memory: '1G' } } }],
  ['Deployment DaemonSet ReplicaSet', { [`${CONTAINER}.ports`]: [{ name: 'prometheus-metrics', containerPort: 80 }] }],
  ['Deployment', { 'spec.strategy': { type: 'Recreate', rollingUpdate: { maxSurge: 1 } } }],
  ['Deployment', { 'spec.strategy.rollingUpdate': { maxSurge: 0, maxUnavailable: '0%' } }],
  ['DaemonSet', { 'spec.updateStrategy.rollingUpdate': { maxSurge: 1 } }],
  ['DaemonSet', { 'spec.updateStrategy.rollingUpdate': { maxUnavailable: 0 } }],
  ['StatefulSet', { 'spec.serviceName': 'other' }],
  ['StatefulSet', { 'spec.podManagementPolicy': 'Parallel' }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].spec.resources.requests.storage': '3Gi' }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].metadata.labels': labels }],
  ['Job', { [`${CONTAINER}.image`]: 'example.com/web:2' }],
  ['Job', { 'spec.completionMode': 'Indexed' }],
  ['Job', { 'spec.podFailurePolicy.rules': [{ action: 'Ignore', onExitCodes: { operator: 'In', values: [3] } }] }],
  ['Job', { [`${POD}.tolerations`]: tolerations }],
  ['Job', { [`${POD}.nodeSelector.pool`]: '' }],
  ['Job', { [`${POD}.serviceAccount`]: 'other' }],
  ['Job', { [`${CONTAINER}.securityContext`]: {} }],
  ['Job', { [`${CONTAINER}.securityContext.privileged`]: false }, SUSPENDED],
  ['Job', { 'spec.completions': 2 }],
  ['Job', { 'spec.completions': 2 }, INDEXED],
  ['Job', { 'spec.backoffLimitPerIndex': 0 }, INDEXED],
  ['Job', { 'spec.successPolicy.rules': [{ succeededCount: 1 }] }, INDEXED],
  ['Job', { 'spec.managedBy': 'example.com/queue' }],
  ['Pod', { 'spec.containers[0].image': 'example.com/web:2', 'spec.containers[0].imagePullPolicy': 'Never' }],
  ['Pod', { 'spec.containers[0].workingDir': '/a' }],
  ['Pod', { 'spec.tolerations': [] }, { 'spec.tolerations': tolerations }],
  ['Pod', { 'spec.activeDeadlineSeconds': 90 }, { 'spec.activeDeadlineSeconds': 60 }],
  ['Pod', { 'spec.schedulingGates': [{ name: 'quota' }] }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].spec.volumeAttributesClassName': 'gold' }],
  ['PersistentVolume', { 'spec.csi.fsType': 'xfs' }, CSI],
  ['PersistentVolumeClaim', { 'spec.storageClassName': '' }],
  ['PersistentVolumeClaim', { 'spec.storageClassName': undefined }],
  ['PersistentVolumeClaim', { 'spec.resources.limits.storage': '9Gi' }],
  [
    'PersistentVolumeClaim',
    { 'spec.dataSource.kind': 'VolumeSnapshot', 'spec.dataSource.apiGroup': 'snapshot.storage.k8s.io' },
    { 'spec.dataSource': { kind: 'PersistentVolumeClaim', name: 'a' } },
  ],
  ['Pod', { 'spec.containers[0].args': ['--fast'] }],
  ['Service', { 'spec.clusterIP': 'None' }],
  ['Service', { 'spec.clusterIP': '10.96.0.12' }, { 'spec.clusterIP': '10.96.0.11' }],
  ['Service', { 'spec.loadBalancerClass': 'example.com/b' }, BALANCER],
  ['Service', { 'spec.ports[1]': { name: 'admin', port: 81 } }],
  ['PersistentVolumeClaim', { 'spec.accessModes': ['ReadWriteMany'] }],
  ['PersistentVolumeClaim', { 'spec.selector': workload.selector }],
  ['PersistentVolumeClaim', { 'spec.storageClassName': 'slow' }],
  ['PersistentVolumeClaim', { 'spec.volumeName': 'other' }],
  ['PersistentVolumeClaim', { 'spec.dataSourceRef.name': 'b' }, { 'spec.dataSourceRef': { kind: 'PersistentVolumeClaim', name: 'a' } }],
  ['PersistentVolumeClaim', { 'spec.resources.requests.storage': '1Gi' }],
  ['PersistentVolumeClaim', { 'spec.dataSource.name': 'b' }, { 'spec.dataSource': { kind: 'PersistentVolumeClaim', name: 'a' } }],
  ['PersistentVolumeClaim', { 'spec.volumeMode': 'Block' }],
  ['PersistentVolume', { 'spec.csi.nodeStageSecretRef': { name: 'a', namespace: 'default' } }, CSI],
  ['PersistentVolume', { 'spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values': ['b'] }, LOCAL],
  ['PersistentVolume', { 'spec.volumeMode': 'Block' }, CSI],
  ['PersistentVolume', { 'spec.nfs.server': 'b.example.com' }, NFS],
  ['PersistentVolume', { 'spec.nfs.path': '/b' }, NFS],
  ['PersistentVolume', { 'spec.hostPath.path': '/b' }, { 'spec.hostPath.path': '/a' }],
  ['PersistentVolume', { 'spec.local.path': '/b' }, LOCAL],
  ['PersistentVolume', { 'spec.csi.driver': 'b.example.com' }, CSI],
  ['PersistentVolume', { 'spec.csi.volumeHandle': 'b' }, CSI],
  ['PersistentVolume', { 'spec.csi.volumeAttributes.share': 'b' }, CSI],
  ['Secret', { type: 'example.com/token' }],
  ['Secret ConfigMap', { 'data.a': btoa('two') }, IMMUTABLE],
  ['ConfigMap', { 'binaryData.b': btoa('two') }, IMMUTABLE],
  ['Secret ConfigMap', { immutable: false }, IMMUTABLE],
  ['RoleBinding', { 'roleRef.kind': 'Role' }],
  ['RoleBinding ClusterRoleBinding', { 'roleRef.name': 'edit' }],
  ['StorageClass', { provisioner: 'example.com/other' }],
  ['StorageClass', { 'parameters.type': 'ssd' }],
  ['StorageClass', { reclaimPolicy: 'Retain' }],
  ['StorageClass', { volumeBindingMode: 'WaitForFirstConsumer' }],
  ['CSIDriver', { 'spec.attachRequired': false }],
  ['PriorityClass', { value: 20 }],
  ['PriorityClass', { preemptionPolicy: 'Never' }],
  ['IngressClass', { 'spec.controller': 'example.com/b' }],
  ['RuntimeClass', { handler: 'kata' }],
  ['PodDisruptionBudget', { 'spec.maxUnavailable': 1 }],
  ['HorizontalPodAutoscaler', { 'spec.minReplicas': 4 }],
  ['CustomResourceDefinition', { 'spec.scope': 'Cluster' }],
];

const ACCEPTED: Row[] = [
  ['DaemonSet', { 'spec.updateStrategy.rollingUpdate': { maxSurge: '10%', maxUnavailable: 0 } }],
  ['DaemonSet', { 'spec.updateStrategy': { type: 'OnDelete', rollingUpdate: { maxSurge: 1 } } }],
  [
    'Deployment DaemonSet ReplicaSet StatefulSet',
    { 'spec.template.metadata.labels.tier': 'back', [`${CONTAINER}.image`]: 'example.com/web:2' },
  ],
  ['Deployment', { 'spec.selector.matchExpressions': [] }],
  ['Deployment', { [`${CONTAINER}.resources`]: { requests: { cpu: '1000m' }, limits: { cpu: 1 } } }],
  ['StatefulSet', { 'spec.podManagementPolicy': 'OrderedReady' }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].spec.volumeMode': 'Filesystem' }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].spec.resources.requests.storage': '2048Mi' }],
  ['StatefulSet', { 'spec.volumeClaimTemplates[0].apiVersion': 'v1', 'spec.volumeClaimTemplates[0].kind': 'PersistentVolumeClaim' }],
  ['Job', { 'spec.backoffLimit': 1, [`${CONTAINER}.imagePullPolicy`]: 'IfNotPresent' }],
  [
    'Job',
    { [`${CONTAINER}.resources.requests`]: { cpu: 0.5, memory: 2 ** 30 } },
    { [`${CONTAINER}.resources.requests`]: { cpu: '500m', memory: '1Gi' } },
  ],
  ['Job', { [`${POD}.volumes[0].secret.defaultMode`]: 0o644 }, { [`${POD}.volumes`]: [{ name: 'a', secret: { secretName: 'a' } }] }],
  ['Job', { [`${POD}.volumes[0].emptyDir`]: {} }, { [`${POD}.volumes`]: [{ name: 'a' }] }],
  ['Job', { [`${CONTAINER}.workingDir`]: '', [`${CONTAINER}.stdinOnce`]: false }],
  ['Job', { [`${POD}.tolerations`]: tolerations, [`${POD}.nodeSelector.pool`]: 'a' }, SUSPENDED],
  ['Job', { 'spec.completions': 2, 'spec.parallelism': 2 }, INDEXED],
  ['Job', { 'spec.parallelism': 2 }, { 'spec.completions': undefined }],
  ['Pod', { 'spec.tolerations': tolerations, 'spec.activeDeadlineSeconds': 60, 'spec.enableServiceLinks': true }],
  ['Pod', { 'spec.containers[0].resources.requests.cpu': 1 }, { 'spec.containers[0].resources.limits.cpu': 1 }],
  ['Pod', { 'spec.containers[0].image': 'example.com/web:latest' }, { 'spec.containers[0].imagePullPolicy': 'Always' }],
  ['Pod', { 'spec.schedulingGates': undefined, 'spec.nodeSelector.pool': 'a' }, { 'spec.schedulingGates': [{ name: 'quota' }] }],
  ['PersistentVolume', { 'spec.csi.controllerExpandSecretRef': { name: 'a', namespace: 'default' }, 'spec.csi.readOnly': false }, CSI],
  ['Pod', { 'spec.containers[0].image': 'example.com/web:2', 'spec.restartPolicy': 'Always' }],
  ['Service', { 'spec.type': 'NodePort' }],
  ['Service', { 'spec.clusterIP': undefined }, { 'spec.clusterIP': '10.96.0.13' }],
  ['Service', { 'spec.type': 'ClusterIP', 'spec.loadBalancerClass': undefined }, BALANCER],
  ['PersistentVolumeClaim', { 'spec.resources.requests.storage': '3Gi', 'spec.volumeMode': 'Filesystem' }],
  ['PersistentVolume', { 'spec.capacity.storage': '3Gi', 'spec.persistentVolumeReclaimPolicy': 'Delete' }, CSI],
  ['Secret', { type: 'Opaque' }],
  ['Secret', { data: undefined, 'stringData.a': 'one' }, IMMUTABLE],
  ['Secret ConfigMap', { 'data.a': btoa('two'), immutable: true }],
  ['RoleBinding', { subjects: [{ kind: 'ServiceAccount', name: 'web' }] }],
  ['StorageClass', { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate', allowVolumeExpansion: false }],
  ['PodDisruptionBudget', { 'spec.selector.matchLabels': labels }],
];

const withFields = (object: Record<string, unknown>, fields: object = {}) =>
  JSON.parse(JSON.stringify(Object.entries(fields).reduce((all, [path, value]) => setValue(all, path, value), object)));

export function manifest(kind: string, name: string, fields?: object) {
  const [apiVersion, resource, body] = KINDS[kind]!;
  const value = withFields(mergeValues({ apiVersion, kind, metadata: { name } }, { ...body }), fields);
  const scope = resource.startsWith('/') ? '' : '/namespaces/default/';
  return { value, url: `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}${resource}/${value.metadata.name}` };
}

export const UPDATES = [...REFUSED, ...ACCEPTED].flatMap(([kinds, update, before], index) =>
  kinds.split(' ').map((kind) => {
    const { value: old, url } = manifest(kind, `case-${index}`, before);
    return { title: `${kind} ${JSON.stringify(update)}`, url, old, now: withFields(old, update), isRefused: index < REFUSED.length };
  }),
);
