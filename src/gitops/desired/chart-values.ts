import { type ChartComponent, KNOWN_CHARTS } from './known-charts.js';
import { type Json, pick, recordAt, textAt, valueAt } from '../../model/values.js';

export interface ReleaseValues {
  readonly name: string;
  readonly namespace: string;
  readonly values: Json;
  /** Some values come from a source that cannot be read, so the chart's defaults may not apply. */
  readonly hasUnknownValues?: boolean;
}

const PLACEMENT = ['nodeSelector', 'affinity', 'tolerations', 'topologySpreadConstraints', 'priorityClassName'];

/** The workloads, budgets and autoscalers that a well-known chart makes of its values. Empty for any other chart. */
export const objectsFromValues = (chart: string, release: ReleaseValues): Json[] =>
  (KNOWN_CHARTS.get(chart) ?? []).flatMap((component) => componentObjects(chart, component, release));

/** Whether `objectsFromValues` reads the value at this path. */
export const isUnderstoodValue = (path: readonly string[]): boolean =>
  path.some((key) => PLACEMENT.includes(key) || /^(?:replica(?:s|Count)|podDisruptionBudget|minAvailable|maxUnavailable)$/.test(key));

function componentObjects(chart: string, component: ChartComponent, release: ReleaseValues): Json[] {
  const values = recordAt(release.values, component.key);
  if (values.enabled === false || valueAt(values, 'deployment.enabled') === false) return [];
  const chartName = textAt(release.values, 'nameOverride') ?? chart;
  const defaultName = release.name.includes(chartName) ? release.name : `${release.name}-${chartName}`;
  const name = [textAt(release.values, 'fullnameOverride') ?? defaultName, component.key].filter(Boolean).join('-');
  const metadata = { name, namespace: release.namespace };
  const labels = { 'app.kubernetes.io/name': chartName, 'app.kubernetes.io/instance': release.name };
  const podLabels = { ...labels, ...component.labels?.(values) };
  const matchLabels = Object.fromEntries(Object.entries(podLabels).filter(([key]) => key.startsWith('app.kubernetes.io/')));
  const kind = values.kind === 'DaemonSet' ? 'DaemonSet' : 'Deployment';
  const autoscaler = component.autoscalers?.map((key) => recordAt(values, key)).find(({ enabled }) => enabled === true);
  const replicas = autoscaler ? undefined : (values[component.replicas] ?? (release.hasUnknownValues ? undefined : 1));
  const template = { metadata: { labels: { ...recordAt(values, 'podLabels'), ...podLabels } }, spec: pick(values, PLACEMENT) };
  const objects: Json[] = [{ apiVersion: 'apps/v1', kind, metadata, spec: { replicas, template } }];
  const budget = component.budget(values);
  if (budget)
    objects.push({ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector: { matchLabels }, ...budget } });
  if (autoscaler?.minReplicas !== undefined) {
    const spec = { scaleTargetRef: { kind, name }, ...pick(autoscaler, ['minReplicas', 'maxReplicas']) };
    objects.push({ apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata, spec });
  }
  return objects;
}
