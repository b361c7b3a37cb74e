import { check } from '../../../../src/check.js';
import { actionsOf } from '../../../../src/model/plan.js';
import { read } from '../../../../src/input/load/read.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { coverageOf } from '../../../../src/input/runbooks/plan/unrecognized.js';
import { runbook } from '../helpers.js';
import { catalogueRules } from '../../../engine/judge/rules.js';

const input = (kind: string, spec: object) =>
  parseInput({
    file: `${kind}.json`,
    text: JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec }),
  });

const workload = (namespace: string, name: string, instance: string, more = {}) => ({
  namespace,
  name,
  kind: 'Deployment',
  replicas: 1,
  labels: { app: name, 'app.kubernetes.io/instance': instance },
  pods: [{ name: `${name}-0`, node: 'w-1', ready: true }],
  ...more,
});

const kubelet = { shutdownGracePeriod: '0s', failSwapOn: true };

const cluster = input('ClusterInventory', {
  kubernetesVersion: 'v1.31.4',
  nodes: [
    ...[1, 2, 3].map((n) => ({ name: `cp-${n}`, roles: ['control-plane'], internalIP: `10.0.0.1${n}`, kubelet })),
    { name: 'w-1', kubelet },
  ],
  etcd: { topology: 'stacked' },
  controlPlane: {
    apiserver: {
      flags: {
        'authorization-mode': 'Node,RBAC',
        'client-ca-file': '/pki/ca.crt',
        'encryption-provider-config': '/pki/encryption.yaml',
        'secure-port': '6443',
        'service-account-issuer': 'api',
        'service-account-key-file': '/pki/sa.pub',
        'service-cluster-ip-range': '10.96.0.0/16',
      },
    },
  },
  apiClients: ['kubelet', 'kube-proxy', 'kubeadm', 'cluster-info'].map((name) => ({ name, endpoint: '10.0.0.11:6443' })),
  dns: { corefile: '.:53 {\n    health {\n       lameduck 5s\n    }\n    forward . /etc/resolv.conf\n}\n' },
  services: [{ name: 'registry', namespace: 'images', selector: { app: 'registry' }, clusterIP: '10.96.0.20' }],
  workloads: [
    workload('images', 'registry', 'store', {
      kind: 'DaemonSet',
      images: ['10.96.0.20:5000/registry:2'],
    }),
    workload('shop', 'web', 'shop'),
    workload('shop', 'api', 'shop'),
    workload('kube-system', 'aws-node', 'cni', { kind: 'DaemonSet' }),
  ],
});

export const script = (text: string, files = {}) => runbook('a.sh', `#!/bin/bash\nset -e\n${text}\n`, { files });
export const playbook = (tasks: string, files = {}) =>
  runbook('a.yml', `- hosts: cp-1\n  tasks:\n${tasks}\n`, { files: { 'inventory.ini': 'cp-1\n', ...files } });
export const plan = (...steps: object[]) => input('ChangePlan', { steps });

/** The resolved steps other than commands, one line each, the warnings and errors, and whether the verdict is incomplete. */
export function resolve(file) {
  const { pairs, findings } = read([cluster, file]);
  const steps = actionsOf(pairs[0]!.plan.steps);
  const lines = steps
    .filter(({ action }) => action !== 'run')
    .map(({ action, set, component, workload, newImages }) =>
      set
        ? Object.entries(set)
            .map(([path, value]) => `${path}=${typeof value === 'object' ? JSON.stringify(value) : String(value)}`)
            .join(' ')
        : [action, component ?? workload, newImages && 'new'].filter(Boolean).join(' '),
    );
  const problems = findings.filter(({ severity }) => severity !== 'info').map(({ severity, message }) => `${severity}: ${message}`);
  return { steps, lines, problems, isIncomplete: coverageOf(pairs[0]!.plan, []).unrecognized.length > 0 };
}

/** The findings of the rules whose ids match. */
export const lint = (file, ids: RegExp) =>
  check(
    [cluster, file],
    catalogueRules.filter(({ id }) => ids.test(id)),
    { changes: false },
  ).report.findings.filter(({ rule }) => ids.test(rule));

export const impactsOf = (file) => check([cluster, file], [], { changes: false }).report.timelines[0]!.impacts;
