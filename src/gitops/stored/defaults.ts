/**
 * The values that a field of a built-in object has if a manifest leaves it out: the defaults in kubernetes/kubernetes
 * `pkg/apis/{core,apps,batch}/v1/defaults.go`, and the zero values of fields that are not pointers. test/lab/merges checks them against an
 * API server. A field that is missing here counts as changed when its default is spelled out.
 */
import { type Json, listAt, textAt } from '../../model/values.js';

type Defaults = Json | ((parent: Json) => Json);

const POD = String.raw`(?:^Pod|\.template)\.spec`;
const CONTAINER = String.raw`${POD}\.(?:initC|c)ontainers\[\]`;
const CLAIM = String.raw`(?:^PersistentVolumeClaim|\.volumeClaimTemplates\[\]|\.volumeClaimTemplate)`;

/** An image without a tag or a digest has the tag `latest`. */
export const pullPolicy = (image = ''): string => (/:latest(?:@|$)|(?:^|\/)[^/:@]*$/.test(image) ? 'Always' : 'IfNotPresent');

/** A pattern for the end of a mapping's path, which starts with the kind and has `[]` for a list item, and the defaults of its fields. */
const TABLE: readonly (readonly [string, Defaults])[] = [
  [String.raw`\.template`, { metadata: {} }],
  [String.raw`\.(?:job|volumeClaim)Template`, { metadata: {} }],
  [
    POD,
    {
      dnsPolicy: 'ClusterFirst',
      restartPolicy: 'Always',
      schedulerName: 'default-scheduler',
      terminationGracePeriodSeconds: 30,
      securityContext: {},
      nodeSelector: {},
      hostNetwork: false,
      hostPID: false,
      hostIPC: false,
      priorityClassName: '',
      serviceAccountName: '',
    },
  ],
  [
    CONTAINER,
    (container) => ({
      imagePullPolicy: pullPolicy(textAt(container, 'image')),
      terminationMessagePath: '/dev/termination-log',
      terminationMessagePolicy: 'File',
      resources: {},
      stdin: false,
      tty: false,
    }),
  ],
  [String.raw`^Pod\.spec`, { enableServiceLinks: true }],
  [String.raw`\.resources`, { limits: {}, requests: {} }],
  [String.raw`\.env\[\]`, { value: '' }],
  [String.raw`\.fieldRef`, { apiVersion: 'v1' }],
  [String.raw`\.ports\[\]`, { protocol: 'TCP' }],
  [String.raw`\.volumeMounts\[\]`, { readOnly: false, subPath: '' }],
  [String.raw`\.\w+Probe`, { initialDelaySeconds: 0, timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3 }],
  [String.raw`\.httpGet`, { path: '/', scheme: 'HTTP' }],
  [String.raw`\.volumes\[\]\.(?:configMap|secret|projected|downwardAPI)`, { defaultMode: 0o644 }],
  [String.raw`\.volumes\[\]\.hostPath`, { type: '' }],
  [String.raw`\.volumes\[\]\.persistentVolumeClaim`, { readOnly: false }],
  [String.raw`\.serviceAccountToken`, { expirationSeconds: 3600 }],
  [String.raw`^(?:Deployment|StatefulSet|ReplicaSet)\.spec`, { replicas: 1 }],
  [String.raw`^(?:Deployment|StatefulSet|DaemonSet)\.spec`, { revisionHistoryLimit: 10, minReadySeconds: 0 }],
  [String.raw`^Deployment\.spec`, { progressDeadlineSeconds: 600, paused: false, strategy: {} }],
  [String.raw`^(?:StatefulSet|DaemonSet)\.spec`, { updateStrategy: {} }],
  [String.raw`\.spec\.(?:s|updateS)trategy`, { type: 'RollingUpdate', rollingUpdate: {} }],
  [String.raw`^Deployment\.spec\.strategy\.rollingUpdate`, { maxSurge: '25%', maxUnavailable: '25%' }],
  [String.raw`^DaemonSet\.spec\.updateStrategy\.rollingUpdate`, { maxSurge: 0, maxUnavailable: 1 }],
  [String.raw`^StatefulSet\.spec\.updateStrategy\.rollingUpdate`, { partition: 0 }],
  [String.raw`^StatefulSet\.spec`, { podManagementPolicy: 'OrderedReady', persistentVolumeClaimRetentionPolicy: {} }],
  [String.raw`\.persistentVolumeClaimRetentionPolicy`, { whenDeleted: 'Retain', whenScaled: 'Retain' }],
  [String.raw`\.volumeClaimTemplates\[\]`, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' }],
  [String.raw`(?:${CLAIM}|^PersistentVolume)\.spec`, { volumeMode: 'Filesystem' }],
  [String.raw`^PersistentVolume\.spec`, { persistentVolumeReclaimPolicy: 'Retain' }],
  [String.raw`^Job\.spec`, { completionMode: 'NonIndexed', suspend: false }],
  [String.raw`^CronJob\.spec`, { concurrencyPolicy: 'Allow', suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1 }],
  [
    String.raw`^Service\.spec`,
    { type: 'ClusterIP', sessionAffinity: 'None', externalTrafficPolicy: 'Cluster', internalTrafficPolicy: 'Cluster' },
  ],
  [String.raw`^Service\.spec\.ports\[\]`, ({ port }) => ({ targetPort: port })],
  ['^(?:ConfigMap|Secret)', { data: {}, binaryData: {} }],
  ['^Secret', { type: 'Opaque' }],
  // kubernetes/api: `PolicyTypes` in `networking/v1/types.go`, and `Subject` in `rbac/v1/types.go`.
  [String.raw`^NetworkPolicy\.spec`, (spec) => ({ policyTypes: listAt(spec, 'egress').length > 0 ? ['Ingress', 'Egress'] : ['Ingress'] })],
  [String.raw`RoleBinding\.subjects\[\]`, ({ kind }) => ({ apiGroup: kind === 'ServiceAccount' ? '' : 'rbac.authorization.k8s.io' })],
];

const PATTERNS = TABLE.map(([pattern, defaults]) => ({ pattern: new RegExp(`${pattern}$`), defaults }));

/** The defaults of the fields of the mapping at a path such as `Deployment.spec.template.spec.containers[]`. */
export const defaultsAt = (path: string, mapping: Json): Json =>
  Object.fromEntries(
    PATTERNS.filter(({ pattern }) => pattern.test(path)).flatMap(({ defaults }) =>
      Object.entries(typeof defaults === 'function' ? defaults(mapping) : defaults),
    ),
  );
