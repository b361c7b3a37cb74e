/** Workloads as a real cluster reports them, and `fix` on their snapshot. */
import { type App, app, type Files, filesOf, json } from '../../engine/decision/cluster.js';
import type { Item } from '../../maintenance/gate/cluster.js';

export const PROBE = { readinessProbe: { httpGet: { path: '/ready', port: 8080 } } };
export const SLEEP = { lifecycle: { preStop: { sleep: { seconds: 1 } } } };

export interface Server extends App {
  /** Merged into the container. By default, it has a probe and a preStop sleep. */
  readonly container?: object;
  /** Merged into the spec of the workload. */
  readonly workload?: object;
  /** By default, the owner of a Deployment has declared it scalable. */
  readonly isUndeclared?: true;
}

export function server(id: string, workers: readonly number[], options: Server = {}): Item[] {
  const { container = { ...PROBE, ...SLEEP }, workload, spec } = options;
  const containers = [{ name: 'main', image: 'app:1', ports: [{ name: 'web', containerPort: 8080 }], ...container }];
  const isDeclared = !options.isUndeclared && (options.kind ?? 'Deployment') === 'Deployment';
  const annotations = { ...(isDeclared && { 'premortem.dev/scalable': 'true' }), ...options.annotations };
  const items = app(id, workers, { ...options, annotations, spec: { containers, ...spec } });
  Object.assign(items[0].spec, workload);
  for (const { kind, spec: own } of items) if (kind === 'Service') own.ports[0].targetPort = 'web';
  return items;
}

export const fix = (files: Files, ...args: string[]) => json(files, 'fix', 'cluster.json', ...args);

export const fixOf = (...apps: Item[][]) => fix(filesOf(apps));

export const autoscaler = (id: string, spec: object, metadata: object = {}): Item[] => {
  const [namespace, name] = id.split('/');
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name };
  return [
    {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name, namespace, ...metadata },
      spec: { scaleTargetRef, ...spec },
    },
  ];
};

export const APART = (name: string) => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: name } } },
      ],
    },
  },
});
