/** Runs the built command on a dump and a script. */
import { NO_BUDGETS } from '../../input/read/no-budgets.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import type { Json } from './helpers.js';

export interface Outcome {
  readonly status: number | null;
  /** The warnings and errors that count for the verdict, each as `severity rule message`. */
  readonly lines: string;
}

const MINOR = /^(?:info |warning plan\/no-gate|\S+ \S+ .*only the namespace)/;

export function runOn(items: readonly Json[], args: readonly string[], files: Record<string, string> = {}, gitVersion = 'v1.33.6') {
  const cluster = {
    'cluster/objects.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    'cluster/budgets.json': NO_BUDGETS,
    'cluster/version.json': JSON.stringify({ serverVersion: { gitVersion } }),
  };
  const { folder, remove } = folderWith({ ...cluster, ...files });
  try {
    return premortem([...args, 'cluster'], { cwd: folder });
  } finally {
    remove();
  }
}

export function lintFile(items: readonly Json[], name: string, text: string, gitVersion?: string): Outcome {
  const { status, stdout } = runOn(items, ['lint', '-f', 'json', name], { [name]: text }, gitVersion);
  const { findings } = JSON.parse(stdout) as { findings: { severity: string; rule: string; message: string }[] };
  const lines = findings.map(({ severity, rule, message }) => `${severity} ${rule} ${message}`).filter((line) => !MINOR.test(line));
  return { status, lines: lines.join('\n') };
}

export const lintScript = (items: readonly Json[], script: string, gitVersion?: string): Outcome =>
  lintFile(items, 'plan.sh', `#!/usr/bin/env bash\nset -euo pipefail\n${script}\n`, gitVersion);

export const drainOf = (node: string): string => `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --timeout=15m`;

export interface NodeParts {
  readonly labels?: Json;
  readonly spec?: Json;
  readonly conditions?: readonly Json[];
  readonly version?: string;
}

export const node = (name: string, { labels, spec = {}, conditions = [], version = 'v1.33.6' }: NodeParts = {}): Json => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
  spec,
  status: { conditions: [{ type: 'Ready', status: 'True' }, ...conditions], nodeInfo: { kubeletVersion: version } },
});

export const workers = (parts: (name: string) => NodeParts = () => ({})): Json[] =>
  ['n1', 'n2', 'n3'].map((name) => node(name, parts(name)));

interface DeploymentParts {
  readonly image?: string;
  readonly labels?: Json;
  /** The labels that only the pods have. */
  readonly podLabels?: Json;
  readonly spec?: Json;
}

/** A Deployment in the namespace db, with a pod on each of these nodes. A pod without a node is Pending. */
export function deployment(name: string, hosts: readonly (string | undefined)[], parts: DeploymentParts = {}): Json[] {
  const labels = { app: name, ...parts.labels };
  const container = { name: 'main', image: parts.image ?? `example.com/${name}:1`, readinessProbe: { tcpSocket: { port: 80 } } };
  const spec = { containers: [container], ...parts.spec };
  const owner = { kind: 'ReplicaSet', name: `${name}-5d9c7b`, controller: true };
  const pods = hosts.map((nodeName, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-5d9c7b-${index}`,
      namespace: 'db',
      labels: { ...labels, ...parts.podLabels, 'pod-template-hash': '5d9c7b' },
      ownerReferences: [owner],
    },
    spec: { ...spec, nodeName },
    status: nodeName
      ? { phase: 'Running', podIP: `10.244.${name.length}.${index + 1}`, conditions: [{ type: 'Ready', status: 'True' }] }
      : { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False' }] },
  }));
  const template = { metadata: { labels }, spec };
  const own = { replicas: hosts.length, selector: { matchLabels: labels }, template };
  return [{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name, namespace: 'db' }, spec: own }, ...pods];
}

export const service = (name: string, spec: Json): Json => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'db' },
  spec: { selector: { app: name }, ports: [{ port: 80 }], ...spec },
});
