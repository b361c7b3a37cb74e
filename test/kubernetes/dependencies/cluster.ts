import { readdirSync, readFileSync } from 'node:fs';
import { check } from '../../../src/check.js';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';

export type Json = Readonly<Record<string, unknown>>;

const folder = new URL('../../../rules/', import.meta.url);
const ids = ['outage', 'upgrade', 'etcd'].flatMap((area) => readdirSync(new URL(area, folder)).map((name) => `${area}/${name}`));
const { rules } = loadRules(ids.map((id) => ({ id, file: id, text: readFileSync(new URL(`${id}/rule.yaml`, folder), 'utf8') })));

export const nodes = (kubeletVersion = 'v1.31.4', labels = {}) =>
  ['n1', 'n2'].map((name) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name, labels }, status: { nodeInfo: { kubeletVersion } } }));

export const object = (apiVersion: string, kind: string, name: string, rest: Json, metadata = {}) => ({
  apiVersion,
  kind,
  metadata: { name, namespace: 'kube-system', ...metadata },
  ...rest,
});

export const service = (name: string, spec = {}, metadata = {}) =>
  object('v1', 'Service', name, { spec: { selector: { 'k8s-app': name }, ports: [{ port: 80 }], ...spec } }, metadata);

export function workload(name: string, image: string, hosts = ['n1'], { kind = 'Deployment', container = {}, pod = {} } = {}): Json[] {
  const labels = { 'k8s-app': name };
  const spec = { containers: [{ name, image, ...container }], ...pod };
  const owner = kind === 'Deployment' ? { kind: 'ReplicaSet', name: `${name}-f6r59` } : { kind, name };
  const metadata = {
    labels: { ...labels, 'pod-template-hash': 'f6r59' },
    ownerReferences: [{ apiVersion: 'apps/v1', controller: true, ...owner }],
  };
  const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  return [
    object('apps/v1', kind, name, {
      spec: { replicas: hosts.length, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    }),
    ...hosts.map((nodeName, index) => object('v1', 'Pod', `${name}-${index}`, { spec: { ...spec, nodeName }, status }, metadata)),
  ];
}

export const run = (command: string) => ({ action: 'run', command });

/** Lints what `collect` keeps of the objects. */
export function findingsOf(rule: string, objects: readonly Json[], steps: readonly Json[], files: Record<string, string> = {}) {
  const items = objects.flatMap((item) => trimObject(item, collectedResources().find(({ kind }) => kind === item.kind)!) ?? []);
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } };
  const texts = { 'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }), 'plan.json': JSON.stringify(plan), ...files };
  const inputs = Object.entries(texts).map(([file, text]) => parseInput({ file, text }));
  const { report } = check(
    inputs,
    rules.filter(({ id }) => id === rule),
    { changes: false, runs: 12 },
  );
  if (report.invalid) throw new Error(report.findings.map(({ message }) => message).join('\n'));
  return report.findings.filter((finding) => finding.rule === rule);
}
