/** Creates and changes workloads. A workload's name is unique in the cluster, and is the `app` label of its pods. */
import { type ApiObject, type Labels, nameOf, referenceTo, timestamp } from './api.js';
import type { Lab } from './lab.js';
import { FAILS_ONCE, RUNS_FOR } from './pods.js';

export interface Workload {
  readonly kind: 'Deployment' | 'DaemonSet' | 'StatefulSet';
  readonly id: string;
  readonly spec?: object;
  readonly pod?: object;
  readonly labels?: Labels;
  /** The specs of a Service and a PodDisruptionBudget with the same name, without selectors. */
  readonly service?: object | undefined;
  readonly budget?: object;
}

const imageOf = (app: string, version: number) => `registry.example.com/${app}:1.${version}.0`;

function templateOf(app: string, pod: object = {}, labels: Labels = {}, annotations: Labels = {}, version = 0) {
  const container = {
    name: app,
    image: imageOf(app, version),
    imagePullPolicy: 'Always',
    resources: { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '256Mi' } },
    ...(!annotations[RUNS_FOR] && { readinessProbe: { httpGet: { path: '/ready', port: 8080 }, periodSeconds: 5 } }),
  };
  return { metadata: { labels: { app, ...labels }, annotations }, spec: { containers: [container], ...pod } };
}

export async function createWorkload({ api }: Lab, { kind, id, spec, pod, labels, service, budget }: Workload) {
  const app = nameOf(id);
  const selector = { matchLabels: { app } };
  const spread = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', whenUnsatisfiable: 'ScheduleAnyway', labelSelector: selector };
  const template = templateOf(app, { ...(kind !== 'DaemonSet' && { topologySpreadConstraints: [spread] }), ...pod }, labels);
  await api.create(kind, id, { spec: { selector, template, ...spec } });
  if (service) await api.create('Service', id, { spec: { selector: { app }, ports: [{ port: 80, targetPort: 8080 }], ...service } });
  if (budget) await api.create('PodDisruptionBudget', id, { spec: { selector, ...budget } });
}

export function jobSpec(app: string, seconds: number, { failsOnce = false, restartPolicy = 'Never' } = {}) {
  const annotations = { [RUNS_FOR]: `${Math.round(seconds)}`, ...(failsOnce && { [FAILS_ONCE]: 'true' }) };
  return { template: templateOf(app, { restartPolicy }, {}, annotations) };
}

/** As `kubectl create job --from`. `pod` is added to the spec of its pods. */
export function runCronJob({ api }: Lab, id: string, suffix: string, pod: object = {}) {
  const cronJob = api.get('CronJob', id)!;
  const ownerReferences = [{ ...referenceTo(cronJob), controller: true }];
  const metadata = { ownerReferences, annotations: { 'cronjob.kubernetes.io/instantiate': 'manual' } };
  const { template, ...spec } = cronJob.spec.jobTemplate!.spec;
  return api.create('Job', `${id}-${suffix}`, {
    metadata,
    spec: { ...spec, template: { ...template, spec: { ...template.spec, ...pod } } },
  });
}

export const scale = ({ api }: Lab, { kind, id }: Workload, replicas: number) => api.patch(kind, id, { spec: { replicas } });

export const restart = ({ api }: Lab, { kind, id }: Workload) =>
  api.patch(kind, id, { spec: { template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': timestamp() } } } } });

export function release({ api }: Lab, { kind, id }: Workload, version: number) {
  const { containers } = templateOf(nameOf(id), {}, {}, {}, version).spec;
  return api.patch(kind, id, { spec: { template: { spec: { containers } } } });
}

export function isRolledOut(object: ApiObject | undefined) {
  if (!object?.status || object.status.observedGeneration !== object.metadata.generation) return false;
  const { status, spec, kind } = object;
  const [wanted, ...counts] =
    kind === 'DaemonSet'
      ? [status.desiredNumberScheduled, status.updatedNumberScheduled, status.numberReady]
      : [spec.replicas, status.replicas, status.updatedReplicas, status.readyReplicas];
  return counts.every((count = 0) => count === wanted);
}
