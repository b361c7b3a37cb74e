/** A cluster on which the careful plans of these tests pass, and a lint of one plan on it. */
import { onFiles } from '../../maintenance/shop.js';

const TAINTS = [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }];

/** A Deployment with a Service, and one pod on each of the numbered workers. */
export const deployment = (name: string, workers: readonly number[], more = {}) => ({
  name,
  namespace: 'shop',
  kind: 'Deployment',
  replicas: workers.length,
  labels: { app: name },
  preStopSeconds: 5,
  ...(workers.length > 1 && { budget: { maxUnavailable: 1 } }),
  pods: workers.map((worker) => ({ name: `${name}-${worker}`, node: `w-${worker}` })),
  ...more,
});

export function clusterWith(others = [], kubernetesVersion = 'v1.34.3', kubeletVersion = kubernetesVersion) {
  const workloads = [deployment('web', [1, 2]), ...others];
  const nodes = [
    ...[1, 2, 3].map((n) => ({ name: `cp-${n}`, roles: ['control-plane'], kubeletVersion: kubernetesVersion, taints: TAINTS })),
    ...[1, 2, 3, 4].map((n) => ({ name: `w-${n}`, roles: ['worker'], kubeletVersion })),
  ];
  const services = workloads.map(({ name }) => ({ name, namespace: 'shop', selector: { app: name } }));
  const spec = { kubernetesVersion, nodes, etcd: { topology: 'stacked' }, workloads, services };
  return JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'shop' }, spec }, undefined, 1);
}

export const DRAIN = 'kubectl drain "$node" --ignore-daemonsets --timeout=10m';
export const REBOOT = 'ssh "$node" sudo reboot';
export const PAUSE = 'sleep 90';
export const READY = 'kubectl wait --for=condition=Ready "node/$node" --timeout=20m';
export const UNCORDON = 'kubectl uncordon "$node"';
export const WORKERS = 'w-1 w-2 w-3 w-4';
export const SERVERS = 'cp-1 cp-2 cp-3';

/** The body starts at line 4. */
export const loop = (nodes: string, ...body: string[]) =>
  ['#!/bin/bash', 'set -e', `for node in ${nodes}; do`, ...body.map((line) => `  ${line}`), 'done', ''].join('\n');

export type Files = Record<string, string>;

/** The first of the files is the plan. */
export const run = (files: Files, command: string, ...args: string[]) =>
  onFiles({ 'cluster.json': clusterWith(), ...files }, command, Object.keys(files)[0], 'cluster.json', '--today', '2026-11-24', ...args);

export const imported = (files: Files): string =>
  onFiles({ 'cluster.json': clusterWith(), ...files }, 'import', Object.keys(files)[0], 'cluster.json').stdout;

export function lint(files: Files, ...args: string[]) {
  const { status, stdout, stderr } = run(files, 'lint', '-f', 'json', ...args);
  if (stdout === '') throw new Error(stderr);
  return { status, ...JSON.parse(stdout) };
}

/** As `rule:line`. */
export const mistakesOf = (files: Files): string[] =>
  lint(files, '--no-mitigations')
    .findings.filter(({ mistake, severity }) => mistake && severity !== 'info')
    .map(({ rule, location }) => `${rule}:${location.line}`);
