/** A small cluster whose budget blocks the drain of worker-1, with a credential wherever one can be. */
export const SECRET = 'hunter2';
export const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets';

const ready = [{ type: 'Ready', status: 'True' }];
const labels = { app: 'db' };
const spec = {
  containers: [
    {
      name: 'db',
      image: 'postgres:17',
      args: [`--dsn=${SECRET}`],
      env: [{ name: 'DSN', value: SECRET }],
      resources: { requests: { cpu: '1' } },
      livenessProbe: { exec: { command: ['check', SECRET] } },
      readinessProbe: { httpGet: { port: 80, path: `/${SECRET}`, httpHeaders: [{ name: 'X', value: SECRET }] } },
    },
  ],
  volumes: [{ name: 'share', csi: { driver: 'smb', volumeAttributes: { options: SECRET } } }],
};
const metadata = { name: 'db', namespace: 'default', labels, annotations: { note: SECRET } };

/** Without addresses, so that an API server has no kubelet to connect to. */
const node = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name },
  status: { conditions: ready, allocatable: { cpu: '4', pods: '110' }, nodeInfo: { kubeletVersion: 'v1.34.0' } },
});

export const NODES = [node('worker-2'), node('worker-1')];
export const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    ...metadata,
    name: 'db-0',
    ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: '1', controller: true }],
  },
  spec: { ...spec, nodeName: 'worker-1' },
  status: { phase: 'Running', conditions: ready },
};
export const STATEFUL_SET = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata,
  spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
};
export const BUDGET = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata,
  spec: { minAvailable: 1, selector: { matchLabels: labels } },
};
export const COREDNS = {
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'coredns', namespace: 'kube-system' },
  data: {
    other: SECRET,
    Corefile: `.:53 { # ${SECRET}\n  health { lameduck 5s }\n  etcd {\n    credentials root "a\n${SECRET}"\n  }\n}\n`,
  },
};
