/** Objects that refer to each other, with a credential wherever one can be. Nothing in them is ever called. */
import { SECRET } from './cluster.js';

const object = (apiVersion: string, kind: string, name: string, rest: object, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'default', ...metadata },
  ...rest,
});
const clusterScoped = { namespace: undefined };
const service = (name: string, port: number) => object('v1', 'Service', name, { spec: { selector: { app: name }, ports: [{ port }] } });

const web = {
  name: 'web',
  image: 'web:1',
  command: ['serve', `--token=${SECRET}`, '--password', SECRET],
  env: [
    { name: 'DB_URL', value: `postgres://web:${SECRET}@db:5432/shop?password=${SECRET}` },
    { name: 'HOOK_URL', value: `https://${SECRET}.example.org/${SECRET}` },
    { name: 'CACHE_HOST', value: SECRET },
    { name: 'DB_PASSWORD', value: 'db:5432' },
    { name: 'KEY', valueFrom: { secretKeyRef: { name: 'password', key: 'password' } } },
  ],
  envFrom: [{ configMapRef: { name: 'settings' } }],
  lifecycle: { preStop: { exec: { command: ['logout', SECRET] } } },
  volumeMounts: [{ name: 'cache', mountPath: '/cache', subPath: SECRET }],
};
const annotations = {
  'meta.helm.sh/release-name': 'shop',
  'meta.helm.sh/release-namespace': 'default',
  'premortem.dev/depends-on': `configmap/settings to start, ${SECRET}`,
};
const template = {
  metadata: { labels: { app: 'web' }, annotations: { 'vault.example.org/token': SECRET } },
  spec: { containers: [web], volumes: [{ name: 'cache', emptyDir: {} }] },
};
const migrate = { name: 'migrate', image: 'migrate:1', args: ['--host', 'db', SECRET] };
const backend = { service: { name: 'web', port: { number: 80 } } };

export const APPLICATION = [
  service('db', 5432),
  service('web', 80),
  object('v1', 'Secret', 'password', { stringData: { password: SECRET } }),
  object('v1', 'ConfigMap', 'settings', { data: { password: SECRET } }),
  object('v1', 'ServiceAccount', 'web', {}, { annotations: { token: SECRET } }),
  object('apps/v1', 'Deployment', 'web', { spec: { selector: { matchLabels: { app: 'web' } }, template } }, { annotations }),
  object('batch/v1', 'Job', 'migrate', {
    spec: { backoffLimit: 0, template: { spec: { restartPolicy: 'Never', containers: [migrate] } } },
  }),
  object('networking.k8s.io/v1', 'NetworkPolicy', 'web', { spec: { podSelector: { matchLabels: { app: 'web' } }, ingress: [{}] } }),
  object(
    'networking.k8s.io/v1',
    'Ingress',
    'web',
    { spec: { rules: [{ host: 'shop.example.org', http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }] } },
    { annotations: { 'nginx.ingress.kubernetes.io/configuration-snippet': `proxy_set_header X-Key ${SECRET};` } },
  ),
];

const absent = { namespace: 'default', name: 'absent' };
const webhook = {
  name: 'unused.example.org',
  admissionReviewVersions: ['v1'],
  sideEffects: 'None',
  clientConfig: { url: `https://127.0.0.1:1/${SECRET}`, caBundle: btoa(SECRET) },
  rules: [{ apiGroups: ['unused.example.org'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['things'] }],
  matchConditions: [{ name: 'bypass', expression: `object.metadata.name != "${SECRET}"` }],
};
const kubelet = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
shutdownGracePeriod: 30s
staticPodURL: https://user:${SECRET}@127.0.0.1/pods
staticPodURLHeader: { Authorization: [${SECRET}] }
`;
const schema = { openAPIV3Schema: { type: 'object', description: SECRET } };
const definition = {
  group: 'example.org',
  scope: 'Namespaced',
  names: { plural: 'widgets', kind: 'Widget' },
  versions: [{ name: 'v1', served: true, storage: true, schema }],
  conversion: {
    strategy: 'Webhook',
    webhook: { conversionReviewVersions: ['v1'], clientConfig: { service: { ...absent, path: `/${SECRET}` } } },
  },
};
const aggregated = { group: 'metrics.example.org', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1, service: absent };

export const EXTENSIONS = [
  object('v1', 'ConfigMap', 'kubelet-config', { data: { kubelet } }, { namespace: 'kube-system' }),
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'unused', { webhooks: [webhook] }, clusterScoped),
  object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'widgets.example.org', { spec: definition }, clusterScoped),
  object(
    'apiregistration.k8s.io/v1',
    'APIService',
    'v1.metrics.example.org',
    { spec: { ...aggregated, caBundle: btoa(SECRET) } },
    clusterScoped,
  ),
];
