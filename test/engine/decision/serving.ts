/** Workloads whose pods say how they start and stop. */
import type { Item } from '../../maintenance/gate/cluster.js';
import { type App, app } from './cluster.js';

export interface Served extends App {
  /** Seconds from scheduling to readiness in the dump. */
  readonly start?: number;
  readonly probe?: false;
  readonly sleep?: number;
  readonly sidecar?: object;
  /** Merged into the spec of the workload, and into that of its Service. */
  readonly owner?: object;
  readonly exposed?: object;
}

const second = (seconds: number) => new Date(Date.UTC(2026, 10, 23, 12, 0, seconds)).toISOString().replace('.000', '');

/** The Deployment shop/web, or another `id`, with one pod on each of the numbered workers. */
export function served(workers: readonly number[], options: Served = {}, id = 'shop/web'): Item[] {
  const { start = 4, probe, sleep, sidecar, owner, exposed } = options;
  const main = {
    name: 'main',
    image: 'app:1',
    ports: [{ containerPort: 80 }],
    ...(probe !== false && { readinessProbe: { httpGet: { port: 80 } } }),
    ...(sleep && { lifecycle: { preStop: { sleep: { seconds: sleep } } } }),
  };
  const items = app(id, workers, { ...options, spec: { containers: [main, ...(sidecar ? [sidecar] : [])], ...options.spec } });
  for (const item of items) {
    if (item.kind === 'Service') Object.assign(item.spec, exposed);
    else if (item.spec.template) Object.assign(item.spec, owner);
    if (item.kind !== 'Pod') continue;
    item.status.conditions = [
      { type: 'PodScheduled', status: 'True', lastTransitionTime: second(0) },
      { type: 'Ready', status: 'True', lastTransitionTime: second(start) },
    ];
    item.status.containerStatuses = [{ restartCount: 0, state: { running: { startedAt: second(1) } } }];
  }
  return items;
}
