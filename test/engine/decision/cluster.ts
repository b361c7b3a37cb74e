/** Snapshots of four workers with DNS, and the decision of each command about one drain. */
import { type Item, node, pod, snapshot, workload } from '../../maintenance/gate/cluster.js';
import { onFiles } from '../../maintenance/shop.js';

export const WORKERS = ['worker-1', 'worker-2', 'worker-3', 'worker-4'];

export interface App {
  readonly kind?: string;
  readonly service?: false;
  readonly budget?: object;
  readonly labels?: object;
  readonly annotations?: object;
  readonly podAnnotations?: object;
  /** Merged into the pod spec of the template and of each pod. */
  readonly spec?: object;
}

export const DATA = {
  volumes: [{ name: 'data', emptyDir: {} }],
  containers: [{ name: 'main', image: 'db:1', readinessProbe: { exec: {} }, volumeMounts: [{ name: 'data', mountPath: '/var/lib/db' }] }],
};

/** A workload `namespace/name` with one pod on each of the numbered workers. */
export function app(id: string, workers: readonly number[], options: App = {}): Item[] {
  const { kind = 'Deployment', service, budget, annotations, podAnnotations, spec } = options;
  const [namespace, name] = id.split('/');
  const labels = { app: name, ...options.labels };
  const nodes = workers.map((number) => `worker-${number}`);
  const [owner, ...pods] = kind === 'Pod' ? [undefined, pod(id, nodes[0], '', labels)] : workload(kind, id, nodes, labels);
  if (kind === 'Job') Object.assign(owner, { apiVersion: 'batch/v1', status: { active: 1, startTime: '2026-11-23T18:00:00Z' } });
  if (owner) owner.metadata.annotations = annotations;
  for (const one of [...pods, ...(owner ? [owner.spec.template] : [])]) {
    Object.assign(one.spec, spec);
    one.metadata.annotations = podAnnotations;
  }
  const metadata = { name, namespace };
  return [
    ...(owner ? [owner] : []),
    ...pods,
    ...(service === false || kind === 'Job'
      ? []
      : [{ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: { app: name }, ports: [{ name: 'http', port: 80 }] } }]),
    ...(budget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { ...budget, selector: { matchLabels: { app: name } } } }]
      : []),
  ];
}

export const namespace = (name: string, annotations: object): Item[] => [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name, annotations } },
];

const systemItems = () => [
  ...WORKERS.map((name) => node(name)),
  ...workload('DaemonSet', 'kube-system/kube-proxy', WORKERS, { 'k8s-app': 'kube-proxy' }, 'registry.k8s.io/kube-proxy:v1.34.0'),
  ...app('kube-system/keeper', [3, 4], { budget: { maxUnavailable: 1 } }),
];

export const snapshotOf = (apps: readonly Item[][], sources?: Record<string, string>) =>
  JSON.stringify(snapshot([...systemItems(), ...apps.flat()], 0, sources), undefined, 1);

export type Files = Record<string, string>;

/** `config` is the content of premortem.yaml. */
export const filesOf = (apps: readonly Item[][], config?: object): Files => ({
  'cluster.json': snapshotOf(apps),
  ...(config && { 'premortem.yaml': JSON.stringify(config) }),
});

export const run = (files: Files, ...args: string[]) => onFiles(files, ...args, '--today', '2026-11-24');

export function json(files: Files, ...args: string[]) {
  const { status, stdout, stderr } = run(files, ...args, '-f', 'json');
  if (stdout === '') throw new Error(stderr);
  return { status, ...JSON.parse(stdout) };
}

export const drainCommand = (name: string) => `kubectl drain ${name} --ignore-daemonsets --delete-emptydir-data`;

/** The row of `drainable`, with the exit status. */
export function drainable(files: Files, name: string, ...args: string[]) {
  const { status, nodes } = json(files, 'drainable', name, 'cluster.json', ...args);
  return { status, ...nodes[0] };
}

export const lintDrain = (files: Files, name: string, ...args: string[]) =>
  json(files, 'lint', 'cluster.json', '--run', drainCommand(name), ...args);

export const gateDrain = (files: Files, name: string, ...args: string[]) =>
  json(files, 'gate', name, '--current', 'cluster.json', '--run', drainCommand(name), ...args);
