/** The Kubernetes objects of a store. Only the store's signs show its software. */
import { IMAGES } from './store-images.js';
import type { Store } from './workloads.js';

const SIZE = { storage: '1Gi' };

const signsOf = ({ software, port, password }: Store) =>
  software === 'Redis'
    ? {
        variables: { REDIS_PASSWORD: password },
        command: { command: ['redis-server', '--port', `${port}`, '--requirepass', password] },
        probe: ['redis-cli', '-p', `${port}`, '-a', password, 'ping'],
      }
    : {
        variables: { POSTGRES_PASSWORD: password, PGDATA: '/data/pgdata' },
        command: { args: ['postgres', '-c', 'max_connections=50'] },
        probe: ['pg_isready', '-h', '127.0.0.1', '-p', `${port}`, '-U', 'postgres'],
      };

function containerOf(store: Store) {
  const { software, volume, signs, port, password } = store;
  const { variables, command, probe } = signsOf(store);
  const env = { LISTEN_PORT: `${port}`, ...(signs.includes('variables') ? variables : { ADMIN_PASSWORD: password }) };
  const handler = signs.includes('probe') ? { exec: { command: probe } } : { tcpSocket: { port } };
  return {
    name: 'server',
    image: IMAGES[software],
    ...(signs.includes('command') && command),
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
    ports: [{ containerPort: port }],
    readinessProbe: { ...handler, periodSeconds: 3, timeoutSeconds: 3 },
    volumeMounts: volume === 'no volume' ? [] : [{ name: 'files', mountPath: '/data' }],
  };
}

function claimOf(name: string, node: string, path: string) {
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: '' };
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }];
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  return [
    { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name }, spec: { ...common, capacity: SIZE, local: { path }, nodeAffinity } },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name },
      spec: { ...common, volumeName: name, resources: { requests: SIZE } },
    },
  ];
}

/** A claim is bound to a local volume at `path` on `node`. */
export function storeManifestsOf(store: Store, node: string, path: string) {
  const { name, volume, port } = store;
  const [metadata, labels] = [{ name }, { app: name }];
  const source = volume === 'claim' ? { persistentVolumeClaim: { claimName: name } } : { emptyDir: {} };
  const volumes = volume === 'no volume' ? [] : [{ name: 'files', ...source }];
  const template = { metadata: { labels }, spec: { containers: [containerOf(store)], volumes } };
  return [
    ...(volume === 'claim' ? claimOf(name, node, path) : []),
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: 1, selector: { matchLabels: labels }, template } },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port }] } },
  ];
}
