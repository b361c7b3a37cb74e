/** A cluster with three control-plane nodes and two workers, and the findings of some rules for a plan on it. */
import { readFileSync } from 'node:fs';
import { check } from '../../../../src/check.js';
import { loadRules } from '../../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../../src/input/read/parse.js';
import { dump, node, object } from '../../../kubernetes/dependencies/objects.js';

export const rulesNamed = (...ids: string[]) =>
  loadRules(ids.map((id) => ({ id, file: id, text: readFileSync(new URL(`../../../../rules/${id}/rule.yaml`, import.meta.url), 'utf8') })))
    .rules;

const CONTROL_PLANE = { 'node-role.kubernetes.io/control-plane': '' };
export const NODES = [
  ...[1, 2, 3].map((n) => node(`cp-${n}`, `10.0.0.1${n}`, CONTROL_PLANE)),
  node('w-1', '10.0.0.21', { disk: 'ssd', pool: 'general' }),
  node('w-2', '10.0.0.22', { pool: 'general' }),
].map((one) => ({ ...one, status: { ...one.status, nodeInfo: { kubeletVersion: 'v1.32.4', kubeProxyVersion: 'v1.32.4' } } }));

export const kubeconfig = (host: string, user = 'default') =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'c', cluster: { server: `https://${host}:6443` } }],
    contexts: [{ name: 'c', context: { cluster: 'c', user } }],
    'current-context': 'c',
  });

const configMap = (namespace: string, name: string, data: object) => object('v1', 'ConfigMap', name, { data }, { namespace });
export const kubeProxyAt = (host: string) => configMap('kube-system', 'kube-proxy', { 'kubeconfig.conf': kubeconfig(host) });
export const clusterInfoAt = (host: string) => configMap('kube-public', 'cluster-info', { kubeconfig: kubeconfig(host) });
export const kubeadmAt = (host: string) =>
  configMap('kube-system', 'kubeadm-config', {
    ClusterConfiguration: `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: ${host}:6443\n`,
  });

const document = (kind: string, spec: object) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'c' }, spec });

export const inventory = (spec: object) => ({ 'inventory.json': document('ClusterInventory', spec) });
export const BALANCER = {
  loadBalancers: [{ name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', address: '10.0.0.100', members: ['cp-1', 'cp-2', 'cp-3'] }],
};

export const reboot = (name: string) => ({ action: 'reboot', node: name, mode: 'graceful', duration: '4m', downtime: '1m' });
export const remove = (name: string) => ({ action: 'remove', node: name, mode: 'graceful', duration: '30s' });
export const join = (name: string, role = 'control-plane') => ({ action: 'add', node: name, role, duration: '3m' });

/** Each finding of the rules, and each contradiction between inputs, as `severity rule: message`. */
export function findingsOf(rules: ReturnType<typeof rulesNamed>, items: object[], steps: object[], files: Record<string, string> = {}) {
  const all = { 'dump.json': dump([...NODES, ...items]), 'plan.json': document('ChangePlan', { steps }), ...files };
  const { report } = check(
    Object.entries(all).map(([file, text]) => parseInput({ file, text })),
    rules,
  );
  return report.findings
    .filter(({ rule, severity }) => !rule.startsWith('input/') || severity === 'error' || rule === 'input/contradiction')
    .map(({ severity, rule, message, evidence }) => ({ text: `${severity} ${rule}: ${message}`, severity, evidence }));
}
