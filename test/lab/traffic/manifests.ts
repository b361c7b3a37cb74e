/** The Kubernetes objects of a workload. */
import { SERVER_IMAGE, SERVER_PORT } from './image.js';
import type { Workload } from './workloads.js';

const SERVICE_PORT = 80;

const STRATEGIES = {
  RollingUpdate: {},
  'maxSurge 0': { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } },
  Recreate: { strategy: { type: 'Recreate' } },
  OrderedReady: {},
  Parallel: { podManagementPolicy: 'Parallel' },
};

const POLICIES = {
  Cluster: {},
  'internal Local': { internalTrafficPolicy: 'Local' },
  'external Local': { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
};

const hookOf = ({ action, seconds }: NonNullable<Workload['preStop']>) =>
  action === 'exec' ? { exec: { command: ['sleep', `${seconds}`] } } : { sleep: { seconds } };

const containerOf = ({ startSeconds, stopSeconds, probe, preStop }: Workload) => ({
  name: 'server',
  env: [
    { name: 'START_SECONDS', value: `${startSeconds}` },
    { name: 'STOP_SECONDS', value: `${stopSeconds}` },
  ],
  ports: [{ containerPort: SERVER_PORT }],
  readinessProbe: probe && { httpGet: { port: SERVER_PORT }, ...probe },
  lifecycle: preStop && { preStop: hookOf(preStop) },
});

export function manifestsOf(workload: Workload, image = SERVER_IMAGE) {
  const { name, kind, replicas, strategy, budget, graceSeconds, policy } = workload;
  const [metadata, labels] = [{ name }, { app: name }];
  const selector = { matchLabels: labels };
  const template = {
    metadata: { labels },
    spec: { containers: [{ ...containerOf(workload), image }], terminationGracePeriodSeconds: graceSeconds },
  };
  const spec = { replicas, selector, template, ...STRATEGIES[strategy], ...(kind === 'StatefulSet' && { serviceName: name }) };
  const ports = [{ port: SERVICE_PORT, targetPort: SERVER_PORT }];
  return [
    { apiVersion: 'apps/v1', kind, metadata, spec },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports, ...POLICIES[policy] } },
    ...(budget ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { selector, ...budget } }] : []),
  ];
}
