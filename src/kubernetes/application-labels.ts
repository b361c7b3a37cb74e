/** What the standard labels say about a workload (https://helm.sh/docs/chart_best_practices/labels/). */
import type { Inventory, Workload } from '../model/inventory.js';
import { workloadId } from './dependencies/entity.js';

export interface Application {
  readonly name: string | undefined;
  readonly version: string | undefined;
  readonly component: string | undefined;
  readonly partOf: string | undefined;
  readonly chart: string | undefined;
  readonly chartVersion: string | undefined;
}

/** From the labels of the workload and of its pods. Older charts write `chart` without a prefix. */
export function applicationOf({ objects }: Inventory, workload: Workload): Application {
  const labels = { ...objects?.get(workloadId(workload))?.labels, ...workload.labels };
  const [, chart, chartVersion] = /^(.+?)-(v?\d+\.\d+.*)$/.exec(labels['helm.sh/chart'] ?? labels['chart'] ?? '') ?? [];
  return {
    name: labels['app.kubernetes.io/name'],
    version: labels['app.kubernetes.io/version'],
    component: labels['app.kubernetes.io/component'],
    partOf: labels['app.kubernetes.io/part-of'],
    chart,
    chartVersion,
  };
}
