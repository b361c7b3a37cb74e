import { check } from '../../../../src/check.js';
import { actionsOf } from '../../../../src/model/plan.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';

const input = (kind: string, spec: object) =>
  parseInput({
    file: `${kind}.json`,
    text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec }),
  });

const deployment = (namespace: string, name: string, node: string) => ({
  namespace,
  name,
  kind: 'Deployment',
  replicas: 1,
  labels: { app: name, tier: 'front' },
  pods: [{ name: `${name}-0`, node, ready: true }],
});

const inventory = input('ClusterInventory', {
  kubernetesVersion: 'v1.31.4',
  nodes: [
    { name: 'cp', count: 3, roles: ['control-plane'] },
    { name: 'w-1' },
    { name: 'w-2' },
    { name: 'pool', count: 4, labels: { pool: 'a' } },
  ],
  etcd: { topology: 'stacked' },
  services: [{ name: 'web', namespace: 'shop', selector: { app: 'web' } }],
  workloads: [deployment('shop', 'web', 'w-1'), deployment('shop', 'api', 'w-2'), deployment('blog', 'web', 'w-2')],
});

export const run = (command: string, more = {}) => ({ action: 'run', command, ...more });

/** The resolved steps, one line each, and the input findings. */
export function readSteps(...steps: object[]) {
  const { pairs, findings } = read([inventory, input('ChangePlan', { steps })]);
  const lines = actionsOf(pairs[0]!.plan.steps).map((step) =>
    [step.action, step.component, step.operation, step.to, step.workload, step.replicas, step.pods, step.nodes?.names, step.gates]
      .flat()
      .filter((value) => value !== undefined)
      .join(' '),
  );
  return { lines, findings: findings.map(({ severity, message }) => `${severity}: ${message}`) };
}

export const simulateSteps = (...steps: object[]) =>
  check([inventory, input('ChangePlan', { steps })], [], { changes: false }).report.timelines[0]!;
