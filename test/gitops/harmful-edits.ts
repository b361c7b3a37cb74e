/** For each entry of judged-fields.ts, an edit that must fail, or the reason why there is none. */
import { clusterScoped } from './merge/predict.js';
import { CONTAINER, configMap, edited, NAMESPACE, service, web } from './merge/repository.js';
import { budget, deployment, drill, type Files, object, running } from './pull-request.js';

export interface Harm {
  /** The object before the change, and after it. */
  old?: object;
  now?: object;
  /** The same edit without the field of the entry. It must pass. */
  twin?: object;
  fails: RegExp;
  /** The other manifests, the other objects of the snapshot, and the drill. */
  beside?: object[];
  observed?: object[];
  files?: Files;
}

const POD = 'spec.template.spec';
const edit = (old: object, fields: object, fails: RegExp, more: Partial<Harm> = {}): Harm => ({
  old,
  now: edited(old, fields),
  fails,
  ...more,
});
/** An edit that harms only with the next rollout. */
const withRollout = (old: object, fields: object, fails: RegExp, more: Partial<Harm> = {}): Harm => {
  const twin = edited(old, { [`${CONTAINER}.image`]: 'example.com/web:2' });
  return { old, now: edited(twin, fields), twin, fails, beside: [service()], ...more };
};

const SERVED = { beside: [service()] };
const OBSERVED = { observed: [] };
const STOPS_ALL = /rollout-outage.*stops all of its pods/;
const IMMUTABLE = /rejected.*is immutable/;
const RECREATED = web({ 'spec.strategy.type': 'Recreate' });
const SET = { ...web({ 'spec.serviceName': 'web' }), kind: 'StatefulSet' };
const claimSpec = (storage: string) => ({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } });
const claims = (storage: string) => ({ 'spec.volumeClaimTemplates': [{ metadata: { name: 'data' }, spec: claimSpec(storage) }] });
const secret = (name: string) => ({ ...object('v1', 'Secret', name), stringData: { MODE: 'a' } });
const PAIR = web({}, 2);

export const AGENT = {
  ...edited(deployment(undefined, { tolerations: [{ operator: 'Exists' }] }, 'calico-node', 'kube-system'), {
    [`${CONTAINER}.image`]: 'calico/node:v3.30.3',
  }),
  kind: 'DaemonSet',
};
const nginx = (version: string) => ({ [`${CONTAINER}.image`]: `registry.k8s.io/ingress-nginx/controller:v${version}` });
const backend = { service: { name: 'web', port: { number: 80 } } };
const INGRESS = object('networking.k8s.io/v1', 'Ingress', 'web', {
  defaultBackend: backend,
  rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }],
});
const ROUTE = object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'web', { rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] });
const ROUTED = { beside: [web(), service()] };
const target = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
const AUTOSCALER = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', { scaleTargetRef: target, minReplicas: 3, maxReplicas: 5 });
const SCALED = object('keda.sh/v1alpha1', 'ScaledObject', 'web', {
  scaleTargetRef: target,
  minReplicaCount: 3,
  maxReplicaCount: 5,
  triggers: [],
});
const AUTOSCALED = { beside: [web({ 'spec.replicas': undefined }), budget({ minAvailable: 2 })] };
const BUDGETED = { beside: [web(), budget({ minAvailable: 2 })] };
const BLOCKS = /budget-blocks-eviction/;
const onHosts = (topologyKey = 'kubernetes.io/hostname') => ({ topologyKey, labelSelector: { matchLabels: { app: 'web' } } });

export const exempting = (...values: string[]) => ({
  matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values }],
});
const creating = (resource: string) => [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: [resource] }];
export const webhook = (fields: object = {}, kind = 'ValidatingWebhookConfiguration') =>
  clusterScoped('admissionregistration.k8s.io/v1', kind, 'guard', {
    webhooks: [
      {
        name: 'guard.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { service: { name: 'web', namespace: 'shop', port: 80 } },
        rules: creating('pods'),
        namespaceSelector: exempting('kube-system', 'shop'),
        ...fields,
      },
    ],
  });
export const GUARDED = { beside: [PAIR, service()], observed: [] };
const OWN_NAMESPACE = { namespaceSelector: exempting('kube-system') };
const CYCLE = /may now refuse its own pods/;

const healthCheck = (version: string, spec: object) =>
  object(`cluster.x-k8s.io/${version}`, 'MachineHealthCheck', 'workers', { clusterName: 'prod', ...spec });
const CHECK_V1 = healthCheck('v1beta1', {
  unhealthyConditions: [{ type: 'Ready', status: 'Unknown', timeout: '2h' }],
  nodeStartupTimeout: '2h',
});
const CHECK_V2 = healthCheck('v1beta2', {
  checks: { unhealthyNodeConditions: [{ type: 'Ready', status: 'Unknown', timeoutSeconds: 7200 }], nodeStartupTimeoutSeconds: 7200 },
});
const maintaining = (action: string) => ({ observed: [], files: drill({ action, nodes: 'w-1' }) });
const TIMES_OUT = /health-check-times-out/;

const [, ...UNREADY] = running('cart', 'shop', ['w-1', 'w-2']).map((pod) =>
  edited(pod, { 'status.conditions': [{ type: 'Ready', status: 'False' }] }),
);

const NO_READER = 'no controller of Kubernetes reads it';
const CHART_LABEL = 'a chart sets it, and nothing but a selector could read it';
const chartLabels = (prefix: string) =>
  Object.fromEntries(
    ['helm.sh/chart', 'chart', 'app.kubernetes.io/version', 'app.kubernetes.io/managed-by', 'app.kubernetes.io/part-of'].map((name) => [
      `${prefix}.labels.${name}`,
      CHART_LABEL,
    ]),
  );

/** By the first kind of the row, and the path. */
export const OF_FIELDS: Record<string, Harm | string> = {
  '* apiVersion': edit(budget({ minAvailable: 1 }), { apiVersion: 'policy/v1beta1' }, /api-removed/, { beside: [web()] }),
  '* status': 'an apply does not write it',
  '* metadata.creationTimestamp': 'the API server sets it',
  '* metadata.annotations.kubernetes.io/description': NO_READER,
  '* metadata.annotations.kubernetes.io/change-cause': 'only the history of a rollout shows it',
  ...chartLabels('* metadata'),
  ...chartLabels('Job spec.template.metadata'),
  ...chartLabels('CronJob spec.jobTemplate.metadata'),
  ...chartLabels('CronJob spec.jobTemplate.spec.template.metadata'),

  'Deployment spec.replicas': edit(web(), { 'spec.replicas': 0 }, /service-without-pods/, SERVED),
  'Deployment spec.selector': edit(
    web({ 'spec.template.metadata.labels.tier': 'a' }),
    { 'spec.selector.matchLabels.tier': 'a' },
    IMMUTABLE,
  ),
  'Deployment spec.strategy.type': withRollout(web(), { 'spec.strategy.type': 'Recreate' }, STOPS_ALL),
  'Deployment spec.strategy.rollingUpdate': withRollout(
    web(),
    { 'spec.strategy.rollingUpdate': { maxUnavailable: '100%', maxSurge: 0 } },
    STOPS_ALL,
  ),
  'Deployment spec.updateStrategy': withRollout(AGENT, { 'spec.updateStrategy.rollingUpdate.maxUnavailable': '100%' }, STOPS_ALL),
  'Deployment spec.paused': edit(edited(RECREATED, { 'spec.paused': true }), { 'spec.paused': false }, STOPS_ALL, SERVED),
  'Deployment spec.serviceName': edit(SET, { 'spec.serviceName': 'other' }, IMMUTABLE),
  'Deployment spec.podManagementPolicy': edit(SET, { 'spec.podManagementPolicy': 'Parallel' }, IMMUTABLE),
  'Deployment spec.volumeClaimTemplates': edit(edited(SET, claims('1Gi')), claims('2Gi'), IMMUTABLE),
  'Deployment spec.template.metadata.labels': edit(
    web({ 'spec.template.metadata.labels.tier': 'a' }),
    { 'spec.template.metadata.labels.tier': 'b' },
    /service-without-pods/,
    { beside: [edited(service(), { 'spec.selector.tier': 'a' })] },
  ),
  'Deployment spec.template.metadata.annotations.checksum*': edit(
    RECREATED,
    { 'spec.template.metadata.annotations': { 'checksum/config': 'a' } },
    STOPS_ALL,
    SERVED,
  ),
  'Deployment spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt': edit(
    RECREATED,
    { 'spec.template.metadata.annotations': { 'kubectl.kubernetes.io/restartedAt': 'now' } },
    STOPS_ALL,
    SERVED,
  ),
  'Deployment CONTAINER.ports[].name': edit(web(), { [`${CONTAINER}.ports[0].name`]: 'www' }, /dependency-broken.*http/, SERVED),
  'Deployment CONTAINER.ports[].containerPort': edit(web(), { [`${CONTAINER}.ports[0].containerPort`]: 9090 }, /no container port 8080/, {
    beside: [service(8080)],
  }),
  'Deployment CONTAINER.ports[].protocol': edit(web(), { [`${CONTAINER}.ports[0].protocol`]: 'UDP' }, /dependency-broken/, SERVED),
  'Deployment CONTAINER.name': edit(web(), { [`${CONTAINER}.name`]: 'Web_1' }, /rejected.*name/),
  'Deployment CONTAINER.image': edit(web(nginx('1.11.8')), nginx('1.12.1'), /published-change/, {
    beside: [service(), edited(INGRESS, { 'metadata.annotations': { 'nginx.ingress.kubernetes.io/configuration-snippet': 'x' } })],
  }),
  'Deployment CONTAINER.envFrom[].*Ref': edit(
    web({ [`${CONTAINER}.envFrom`]: [{ configMapRef: { name: 'web' } }] }),
    { [`${CONTAINER}.envFrom[0].configMapRef.name`]: 'wbe' },
    /ConfigMap shop\/wbe is not in the repository/,
    { beside: [configMap('web')] },
  ),
  'Deployment CONTAINER.env[].valueFrom.*KeyRef': edit(
    web({ [`${CONTAINER}.env`]: [{ name: 'MODE', valueFrom: { secretKeyRef: { name: 'web', key: 'MODE' } } }] }),
    { [`${CONTAINER}.env[0].valueFrom.secretKeyRef.key`]: 'MOOD' },
    /has no key MOOD/,
    { beside: [secret('web')] },
  ),
  'Deployment POD.imagePullSecrets': edit(
    edited(AGENT, { [`${POD}.imagePullSecrets`]: [{ name: 'registry' }] }),
    { [`${POD}.imagePullSecrets`]: null },
    /without a former ConfigMap or Secret/,
  ),
  'Deployment POD.volumes[].name': edit(
    web({ [`${POD}.volumes`]: [{ name: 'cache' }], [`${CONTAINER}.volumeMounts`]: [{ name: 'cache', mountPath: '/cache' }] }),
    { [`${POD}.volumes[0].name`]: 'other' },
    /rejected.*cache/,
  ),
  'Deployment POD.volumes[].configMap.name': edit(
    web({ [`${POD}.volumes`]: [{ name: 'a', configMap: { name: 'web' } }] }),
    { [`${POD}.volumes[0].configMap.name`]: 'wbe' },
    /ConfigMap shop\/wbe is not in the repository/,
    { beside: [configMap('web')] },
  ),
  'Deployment POD.volumes[].secret.secretName': edit(
    web({ [`${POD}.volumes`]: [{ name: 'a', secret: { secretName: 'web' } }] }),
    { [`${POD}.volumes[0].secret.secretName`]: 'wbe' },
    /Secret shop\/wbe is not in the repository/,
    { beside: [secret('web')] },
  ),
  'Deployment CONTAINER.resources.requests': edit(PAIR, { [`${CONTAINER}.resources.requests.cpu`]: '64' }, /pods-unschedulable/, OBSERVED),
  'Deployment CONTAINER.ports[].hostPort': edit(web(), { [`${CONTAINER}.ports[0].hostPort`]: 80 }, /pods-unschedulable/, OBSERVED),
  'Deployment POD.nodeSelector': edit(
    AGENT,
    { [`${POD}.nodeSelector`]: { 'kubernetes.io/hostname': 'w-1' } },
    /it leaves cp-1 and w-2/,
    OBSERVED,
  ),
  'Deployment POD.affinity': edit(
    web(),
    { [`${POD}.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution`]: [onHosts()] },
    /pods-unschedulable/,
    OBSERVED,
  ),
  'Deployment POD.tolerations': edit(AGENT, { [`${POD}.tolerations`]: null }, /it leaves cp-1/, OBSERVED),
  'Deployment POD.topologySpreadConstraints': edit(
    web(),
    { [`${POD}.topologySpreadConstraints`]: [{ ...onHosts('example.com/rack'), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] },
    /pods-unschedulable/,
    OBSERVED,
  ),
  'Deployment POD.terminationGracePeriodSeconds': edit(
    AGENT,
    { [`${POD}.terminationGracePeriodSeconds`]: 0 },
    /shorter grace period/,
    OBSERVED,
  ),
  'Deployment metadata.labels': 'selectors match the labels of pods, and not those of their workload',
  'Deployment spec.revisionHistoryLimit': 'it limits only the revisions that have no pods',
  'Deployment spec.progressDeadlineSeconds': 'it decides only when the status reports a stalled rollout',
  'Deployment spec.template.metadata.creationTimestamp': 'kubectl prints it as null',
  'CronJob metadata.labels': 'its Jobs and pods do not inherit them',
  'CronJob spec.successfulJobsHistoryLimit': 'it limits only the Jobs that have ended',
  'CronJob spec.failedJobsHistoryLimit': 'it limits only the Jobs that have ended',

  'Service spec.selector': edit(service(), { 'spec.selector.app': 'wbe' }, /service-without-pods/, { beside: [web()] }),
  'Service spec.clusterIP': edit(service(), { 'spec.clusterIP': 'None' }, IMMUTABLE),
  'Service spec.ports[].name': edit(
    edited(service(), { 'spec.ports[0].name': 'www' }),
    { 'spec.ports[0].name': 'http' },
    /dependency-broken.*www/,
    {
      beside: [web(), edited(INGRESS, { 'spec.defaultBackend.service.port': { name: 'www' } })],
    },
  ),
  'Service spec.ports[].port': edit(service(), { 'spec.ports[0].port': 81 }, /dependency-broken.*80/, { beside: [web(), INGRESS] }),
  'Service spec.ports[].targetPort': edit(service(), { 'spec.ports[0].targetPort': 'www' }, /dependency-broken.*www/, { beside: [web()] }),
  'Service spec.ports[].protocol': edit(service(), { 'spec.ports[0].protocol': 'UDP' }, /dependency-broken/, { beside: [web(), INGRESS] }),

  'PodDisruptionBudget spec.selector': edit(budget({ minAvailable: 1 }), { 'spec.selector.matchLabels.app': 'wbe' }, /budget-removed/, {
    beside: [web()],
  }),
  'PodDisruptionBudget spec.minAvailable': edit(budget({ minAvailable: 1 }), { 'spec.minAvailable': 3 }, BLOCKS, { beside: [web()] }),
  'PodDisruptionBudget spec.maxUnavailable': edit(budget({ maxUnavailable: 1 }), { 'spec.maxUnavailable': 0 }, BLOCKS, { beside: [web()] }),
  'PodDisruptionBudget spec.unhealthyPodEvictionPolicy': edit(
    budget({ minAvailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }, 'cart'),
    { 'spec.unhealthyPodEvictionPolicy': 'IfHealthyBudget' },
    /drain/,
    { ...maintaining('drain'), observed: [deployment(2, {}, 'cart'), ...UNREADY] },
  ),
  'PodDisruptionBudget metadata.labels': NO_READER,
  'HorizontalPodAutoscaler spec.scaleTargetRef': edit(
    AUTOSCALER,
    { 'spec.scaleTargetRef.name': 'wbe' },
    /dependency-broken.*wbe/,
    AUTOSCALED,
  ),
  'HorizontalPodAutoscaler spec.minReplicas': edit(AUTOSCALER, { 'spec.minReplicas': 2 }, BLOCKS, AUTOSCALED),
  'HorizontalPodAutoscaler spec.maxReplicas': edit(AUTOSCALER, { 'spec.maxReplicas': 2 }, /rejected.*maxReplicas/, AUTOSCALED),
  'ScaledObject.keda.sh spec.scaleTargetRef': edit(SCALED, { 'spec.scaleTargetRef.name': 'wbe' }, /dependency-broken.*wbe/, AUTOSCALED),
  'ScaledObject.keda.sh spec.minReplicaCount': edit(SCALED, { 'spec.minReplicaCount': 2 }, BLOCKS, AUTOSCALED),
  'ScaledObject.keda.sh spec.maxReplicaCount': edit(
    edited(SCALED, { 'spec.minReplicaCount': 1 }),
    { 'spec.maxReplicaCount': 1 },
    /eviction|drain/,
    {
      beside: [web({ 'spec.replicas': undefined })],
      ...maintaining('drain'),
    },
  ),

  'Ingress spec.rules[].http.paths[].backend.service': edit(
    INGRESS,
    { 'spec.rules[0].http.paths[0].backend.service.name': 'wbe' },
    /dependency-broken.*wbe/,
    ROUTED,
  ),
  'Ingress spec.defaultBackend.service': edit(INGRESS, { 'spec.defaultBackend.service.port.number': 81 }, /dependency-broken.*81/, ROUTED),
  'HTTPRoute spec.rules[].backendRefs[].name': edit(
    ROUTE,
    { 'spec.rules[0].backendRefs[0].name': 'wbe' },
    /dependency-broken.*wbe/,
    ROUTED,
  ),
  'HTTPRoute spec.rules[].backendRefs[].port': edit(ROUTE, { 'spec.rules[0].backendRefs[0].port': 81 }, /dependency-broken.*81/, ROUTED),

  'ValidatingWebhookConfiguration webhooks[].name': edit(webhook(), { 'webhooks[0].name': 'guard' }, /rejected.*name/, GUARDED),
  'ValidatingWebhookConfiguration webhooks[].failurePolicy': edit(
    webhook({ ...OWN_NAMESPACE, failurePolicy: 'Ignore' }),
    { 'webhooks[0].failurePolicy': 'Fail' },
    CYCLE,
    ROUTED,
  ),
  'ValidatingWebhookConfiguration webhooks[].clientConfig.service.name': edit(
    webhook(),
    { 'webhooks[0].clientConfig.service.name': 'wbe' },
    /has a backend/,
    ROUTED,
  ),
  'ValidatingWebhookConfiguration webhooks[].rules': edit(
    webhook({ ...OWN_NAMESPACE, rules: creating('secrets') }),
    { 'webhooks[0].rules': creating('pods') },
    CYCLE,
    GUARDED,
  ),
  'ValidatingWebhookConfiguration webhooks[].namespaceSelector': edit(
    webhook(),
    { 'webhooks[0].namespaceSelector': exempting('kube-system') },
    CYCLE,
    GUARDED,
  ),
  'ValidatingWebhookConfiguration webhooks[].objectSelector': edit(
    webhook({ ...OWN_NAMESPACE, objectSelector: { matchLabels: { guarded: 'true' } } }),
    { 'webhooks[0].objectSelector': null },
    CYCLE,
    GUARDED,
  ),

  'MachineHealthCheck.cluster.x-k8s.io spec.unhealthyConditions[].timeout': edit(
    CHECK_V1,
    { 'spec.unhealthyConditions[0].timeout': '10s' },
    TIMES_OUT,
    maintaining('reboot'),
  ),
  'MachineHealthCheck.cluster.x-k8s.io spec.nodeStartupTimeout': edit(
    CHECK_V1,
    { 'spec.nodeStartupTimeout': '30s' },
    TIMES_OUT,
    maintaining('replace'),
  ),
  'MachineHealthCheck.cluster.x-k8s.io spec.checks.unhealthyNodeConditions[].timeoutSeconds': edit(
    CHECK_V2,
    { 'spec.checks.unhealthyNodeConditions[0].timeoutSeconds': 10 },
    TIMES_OUT,
    maintaining('reboot'),
  ),
  'MachineHealthCheck.cluster.x-k8s.io spec.checks.nodeStartupTimeoutSeconds': edit(
    CHECK_V2,
    { 'spec.checks.nodeStartupTimeoutSeconds': 30 },
    TIMES_OUT,
    maintaining('replace'),
  ),
};

const deleted = (old: object, fails: RegExp, ...beside: object[]): Harm => ({ old, fails, beside });
const using = (old: object, pod: object): Harm => deleted(old, /dependency-broken.*is deleted|no longer updated/, deployment(2, pod));
const mounting = (old: object): Harm => using(old, { volumes: [{ name: 'a', secret: { secretName: 'web' } }] });
const ofKind = (kind: string): Harm =>
  deleted({ ...web(kind === 'DaemonSet' ? { 'spec.replicas': undefined } : {}), kind }, /service-without-pods/, service());

/** For each kind that is judged as a whole, a creation or a deletion. */
export const OF_KINDS: Record<string, Harm> = {
  ...Object.fromEntries(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'].map((kind) => [kind, ofKind(kind)])),
  Service: deleted(service(), /dependency-broken.*is deleted/, web(), INGRESS),
  PodDisruptionBudget: { now: budget({ minAvailable: 3 }), fails: BLOCKS, beside: [web()] },
  HorizontalPodAutoscaler: { now: edited(AUTOSCALER, { 'spec.minReplicas': 2, 'spec.maxReplicas': 2 }), fails: BLOCKS, ...BUDGETED },
  'ScaledObject.keda.sh': { now: edited(SCALED, { 'spec.minReplicaCount': 2, 'spec.maxReplicaCount': 2 }), fails: BLOCKS, ...BUDGETED },
  ValidatingWebhookConfiguration: { now: webhook(OWN_NAMESPACE), fails: CYCLE, ...GUARDED },
  MutatingWebhookConfiguration: { now: webhook(OWN_NAMESPACE, 'MutatingWebhookConfiguration'), fails: CYCLE, ...GUARDED },
  Namespace: deleted(NAMESPACE, /Namespace shop is deleted, and with it/, web()),
  ServiceAccount: using(object('v1', 'ServiceAccount', 'web'), { serviceAccountName: 'web' }),
  PersistentVolumeClaim: deleted(object('v1', 'PersistentVolumeClaim', 'data', claimSpec('1Gi')), /data-deleted/),
  CustomResourceDefinition: deleted(
    clusterScoped('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'carts.example.com', {
      spec: { group: 'example.com', scope: 'Namespaced', names: { kind: 'Cart', plural: 'carts' } },
    }),
    /is deleted, and with it Cart/,
    object('example.com/v1', 'Cart', 'main'),
  ),
  'MachineHealthCheck.cluster.x-k8s.io': {
    now: edited(CHECK_V1, { 'spec.unhealthyConditions[0].timeout': '10s' }),
    fails: TIMES_OUT,
    ...maintaining('reboot'),
  },
  ConfigMap: using(configMap('web'), { volumes: [{ name: 'a', configMap: { name: 'web' } }] }),
  Secret: mounting(secret('web')),
  'ExternalSecret.external-secrets.io': mounting(object('external-secrets.io/v1', 'ExternalSecret', 'web', { target: { name: 'web' } })),
  'SopsSecret.isindir.github.com': mounting(
    object('isindir.github.com/v1alpha3', 'SopsSecret', 'all', { secretTemplates: [{ name: 'web' }] }),
  ),
  'Certificate.cert-manager.io': {
    ...mounting(object('cert-manager.io/v1', 'Certificate', 'site', { secretName: 'web' })),
    fails: /no longer updated/,
  },
  'SealedSecret.bitnami.com': mounting(object('bitnami.com/v1alpha1', 'SealedSecret', 'web', { encryptedData: { a: 'a' } })),
  PriorityClass: using(clusterScoped('scheduling.k8s.io/v1', 'PriorityClass', 'high', { value: 1 }), { priorityClassName: 'high' }),
  RuntimeClass: using(clusterScoped('node.k8s.io/v1', 'RuntimeClass', 'safe', { handler: 'safe' }), { runtimeClassName: 'safe' }),
};
