/** Manifests with the verdict of the API server, which `test/lab/rejections.test.ts` confirms. */
import { load } from 'js-yaml';
import { definition, pet } from './pets.js';

const kindOf = (apiVersion: string, kind: string) => (fields: object) => ({ apiVersion, kind, metadata: { name: 'a' }, ...fields });
const specOf = (apiVersion: string, kind: string, defaults: object) => (spec: object) =>
  kindOf(apiVersion, kind)({ spec: { ...defaults, ...spec } });

const MAIN = { name: 'main', image: 'main:1' };
const TEMPLATE = { metadata: { labels: { app: 'a' } }, spec: { containers: [MAIN] } };
const JOB = { template: { spec: { containers: [MAIN], restartPolicy: 'Never' } } };
const deployment = specOf('apps/v1', 'Deployment', { selector: { matchLabels: { app: 'a' } }, template: TEMPLATE });
const pod = (spec: object) => deployment({ template: { ...TEMPLATE, spec: { containers: [MAIN], ...spec } } });
const container = (fields: object) => pod({ containers: [{ ...MAIN, ...fields }], volumes: [{ name: 'v', emptyDir: {} }] });
const service = specOf('v1', 'Service', { ports: [{ port: 80 }] });
const job = specOf('batch/v1', 'Job', JOB);
const withFinalizers = (value: object) => (finalizers: string[]) => ({ ...value, metadata: { name: 'a', finalizers } });
const cronJob = specOf('batch/v1', 'CronJob', { schedule: '@daily', jobTemplate: { spec: JOB } });
const networkPolicy = specOf('networking.k8s.io/v1', 'NetworkPolicy', { podSelector: {} });
const autoscaler = specOf('autoscaling/v2', 'HorizontalPodAutoscaler', {
  maxReplicas: 2,
  scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' },
});
const WEBHOOK = { name: 'a.example.com', sideEffects: 'None', admissionReviewVersions: ['v1'] };

/** Each line is a verdict and, in YAML, the argument of the function. */
type Rows = [(value) => object, string];

const TABLE: Rows[] = [
  [
    kindOf('v1', 'ConfigMap'),
    `
    accepted { data: { a: x }, binaryData: { b: eA== } }
    refused { data: { a: x }, binaryData: { a: eA== } }
    accepted { metadata: { name: a, finalizers: [example.com/a, orphan] } }
    refused { metadata: { name: a, finalizers: [cleanup] } }`,
  ],
  ...[kindOf('v1', 'Secret')({}), service({}), deployment({}), job({}), cronJob({}), networkPolicy({})].map(
    (value): Rows => [withFinalizers(value), 'refused [cleanup]'],
  ),
  [withFinalizers(pet({ name: 'rex' })), 'warned [cleanup]'],
  [
    kindOf('v1', 'Secret'),
    `
    refused { type: kubernetes.io/tls, data: { tls.crt: eA== } }
    accepted { type: kubernetes.io/basic-auth, stringData: { password: x } }
    refused { type: kubernetes.io/basic-auth, stringData: { user: x } }
    accepted { type: kubernetes.io/ssh-auth, data: { ssh-privatekey: eA== } }
    refused { type: kubernetes.io/ssh-auth, stringData: { ssh-privatekey: '' } }
    accepted { type: kubernetes.io/dockerconfigjson, data: { .dockerconfigjson: e30= } }
    refused { type: kubernetes.io/dockerconfigjson, data: { .dockerconfigjson: eA== } }
    refused { type: kubernetes.io/dockercfg, stringData: { .dockercfg: '[]' } }
    refused { type: kubernetes.io/service-account-token }
    accepted { type: kubernetes.io/service-account-token, metadata: { name: a, annotations: { kubernetes.io/service-account.name: a } } }`,
  ],
  [
    (hard) => kindOf('v1', 'ResourceQuota')({ spec: { hard } }),
    `
    accepted { requests.cpu: 500m, pods: 3, count/jobs.batch: 1 }
    refused { pod: 3 }
    refused { pods: 500m }
    refused { count/jobs.batch: 500m }
    refused { replicationcontrollers: 500m }
    refused { resourcequotas: 500m }`,
  ],
  [
    (limit) => kindOf('v1', 'LimitRange')({ spec: { limits: [limit] } }),
    `
    accepted { type: Container, min: { cpu: 500m }, max: { cpu: 1, memory: 1Gi } }
    refused { type: Container, min: { cpu: 2 }, max: { cpu: 1 } }
    refused { type: Pod, default: { cpu: 1 } }`,
  ],
  [
    container,
    `
    refused { volumeMounts: [{ name: v, mountPath: /v, mountPropagation: Bidirectional }] }
    accepted { volumeMounts: [{ name: v, mountPath: /v, mountPropagation: HostToContainer }] }
    refused { securityContext: { allowPrivilegeEscalation: false, capabilities: { add: [CAP_SYS_ADMIN] } } }
    accepted { securityContext: { allowPrivilegeEscalation: false, capabilities: { add: [SYS_ADMIN] } } }
    accepted { securityContext: { seccompProfile: { type: Localhost, localhostProfile: a.json } } }
    refused { securityContext: { seccompProfile: { type: Localhost } } }
    refused { securityContext: { seccompProfile: { type: RuntimeDefault, localhostProfile: a.json } } }`,
  ],
  [
    (valueFrom) => container({ env: [{ name: 'A', valueFrom }] }),
    `
    accepted { fieldRef: { fieldPath: status.podIP } }
    refused { fieldRef: { fieldPath: metadata.labels } }
    accepted { resourceFieldRef: { resource: limits.memory, divisor: 1Mi } }
    accepted { resourceFieldRef: { resource: limits.cpu, divisor: 1m } }
    refused { resourceFieldRef: { resource: limits.cpu, divisor: 1Mi } }
    refused { resourceFieldRef: { resource: limits.memory, divisor: 2Mi } }`,
  ],
  [
    pod,
    `
    accepted { securityContext: { sysctls: [{ name: net.ipv4/ip_forward, value: '1' }] } }
    refused { securityContext: { sysctls: [{ name: net..ipv4, value: '1' }] } }
    accepted { dnsConfig: { searches: [., _a.example.com.], nameservers: [192.0.2.1, 192.0.2.2, 192.0.2.3] } }
    refused { dnsConfig: { searches: [Example.com] } }
    refused { dnsConfig: { nameservers: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4] } }
    accepted { tolerations: [{ key: a, effect: NoExecute, tolerationSeconds: 1 }] }
    refused { tolerations: [{ key: a, tolerationSeconds: 1 }] }
    refused { tolerations: [{ effect: NoSchedule }] }`,
  ],
  [
    (volume) => pod({ volumes: [{ name: 'v', ...volume }] }),
    `
    accepted { downwardAPI: { items: [{ path: a, fieldRef: { fieldPath: metadata.labels } }] } }
    refused { downwardAPI: { items: [{ path: a, fieldRef: { fieldPath: status.podIP } }] } }
    warned { cephfs: { monitors: [a] } }
    warned { projected: { sources: [{}] } }`,
  ],
  [
    (values) => {
      const preference = { matchExpressions: [{ key: 'a', operator: 'Gt', values }] };
      return pod({ affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference }] } } });
    },
    `
    accepted ['1']
    refused ['1', '2']`,
  ],
  [
    (requirement) => deployment({ selector: { matchExpressions: [requirement] } }),
    `
    accepted { key: app, operator: In, values: [a, b] }
    refused { key: app, operator: NotIn, values: [a] }
    accepted { key: tier, operator: NotIn, values: [a] }
    accepted { key: tier, operator: DoesNotExist }
    refused { key: tier, operator: Exists }`,
  ],
  [
    service,
    `
    warned { externalName: example.com }
    accepted { type: ExternalName, externalName: example.com. }
    refused { type: ExternalName, externalName: 'https://example.com' }
    accepted { type: NodePort, ports: [{ port: 80, nodePort: 30080 }] }
    accepted { type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0/24] }
    refused { type: LoadBalancer, loadBalancerSourceRanges: [192.0.2.0] }
    accepted { trafficDistribution: PreferSameZone }
    refused { trafficDistribution: Close }
    refused { allocateLoadBalancerNodePorts: false }`,
  ],
  [kindOf('v1', 'Endpoints'), 'warned {}'],
  [
    specOf('networking.k8s.io/v1', 'IngressClass', {}),
    `
    accepted { controller: example.com/ingress }
    refused { controller: nginx }`,
  ],
  [
    (rule) => networkPolicy({ ingress: [rule] }),
    `
    refused { from: [{}] }
    accepted { from: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.128/25] } }], ports: [{ port: 80, endPort: 80 }] }
    refused { from: [{ ipBlock: { cidr: 192.0.2.0/24, except: [192.0.2.0/24] } }] }
    refused { from: [{ ipBlock: { cidr: 192.0.2.0/24, except: [198.51.100.0/25] } }] }
    refused { ports: [{ port: 80, endPort: 79 }] }
    refused { ports: [{ port: http, endPort: 90 }] }`,
  ],
  [
    cronJob,
    `
    accepted { schedule: '*/5 0-23/2 ?,1 JAN-mar sun', timeZone: Europe/Berlin }
    accepted { schedule: '@every 1h30m', timeZone: Etc/UTC }
    refused { schedule: '@every 1d' }
    refused { schedule: '@reboot' }
    refused { schedule: '0 0 * * 7' }
    refused { schedule: '0 5-1 * * *' }
    refused { schedule: '*/0 * * * *' }
    refused { schedule: '0 0 0 * * *' }
    refused { schedule: 'TZ=UTC 0 0 * * *' }
    refused { timeZone: europe/berlin }
    refused { timeZone: Europe/Bonn }
    refused { timeZone: '+01:00' }`,
  ],
  [
    (values) => job({ podFailurePolicy: { rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values } }] } }),
    `
    accepted [1, 2]
    refused [0, 1]`,
  ],
  [
    (averageValue) =>
      autoscaler({ metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'AverageValue', averageValue } } }] }),
    `
    accepted 1m
    refused 0`,
  ],
  [
    (zones) => {
      const allowedTopologies = zones.map((zone) => ({ matchLabelExpressions: [{ key: 'zone', values: [zone] }] }));
      return kindOf('storage.k8s.io/v1', 'StorageClass')({ provisioner: 'example.com/a', allowedTopologies });
    },
    `
    accepted [a, b]
    refused [a, a]`,
  ],
  [
    (path) => {
      const webhooks = [{ ...WEBHOOK, clientConfig: { service: { namespace: 'a', name: 'a', path } } }];
      return kindOf('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration')({ webhooks });
    },
    `
    accepted /validate/v1/
    refused validate
    refused /Validate`,
  ],
  [
    (spec) => ({ ...pet(spec), metadata: { name: 'rex' } }),
    `
    accepted { name: rex, legs: 4, toys: [ball, rope], pet-id: 1 }
    refused { legs: 2 }
    refused { name: Rex }
    refused { name: rex, pet-id: 0 }
    refused { name: rex, legs: 3 }
    refused { name: rex, toys: [ball, bone] }
    refused { name: rex, toys: [ball, ox] }
    refused { name: rex, legs: 6 }`,
  ],
];

export const PETS = definition({
  properties: {
    name: { type: 'string', maxLength: 9 },
    'pet-id': { type: 'integer' },
    legs: { type: 'integer' },
    toys: { type: 'array', maxItems: 9, items: { type: 'string', maxLength: 9 } },
  },
  allOf: [{ required: ['name'] }, { properties: { legs: { maximum: 4 } } }],
  'x-kubernetes-validations': [
    '!has(self.name) || self.name.matches("^[a-z]+$")',
    'has(self.pet__dash__id) ? self.pet__dash__id != 0 : true',
    '!has(self.legs) || self.legs != 3',
    '!has(self.toys) || self.toys.exists_one(toy, toy.startsWith("b"))',
    '!has(self.toys) || !(2 in self.toys.map(toy, size(toy)))',
  ].map((rule) => ({ rule })),
});

export const VERDICTS = TABLE.flatMap(([manifestOf, lines]) =>
  lines
    .trim()
    .split(/\n */)
    .map((line) => {
      const [, verdict, argument] = /^(\w+) (.*)/.exec(line)!;
      const value = manifestOf(load(argument));
      return { title: `${value.kind} ${argument}`, verdict, value };
    }),
);
