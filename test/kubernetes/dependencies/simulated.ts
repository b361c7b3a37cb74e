/** Runs commands against small dumps, and gives the findings of the rules that rest on dependencies. */
import { readFileSync } from 'node:fs';
import { check } from '../../../src/check.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { dump, NODES, node, object, pod, template } from './objects.js';

const IDS = ['service-unreachable', 'dependency-down', 'dependency-unavailable', 'irreversible-loss', 'pods-pending']
  .map((kind) => `outage/${kind}`)
  .concat('workload/untried-revision');
const textOf = (id: string) => readFileSync(new URL(`../../../rules/${id}/rule.yaml`, import.meta.url), 'utf8');
const { rules } = loadRules(IDS.map((id) => ({ id, file: id, text: textOf(id) })));

const CONTROL_PLANE_TAINT = { spec: { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] } };
const CLUSTER = [{ ...NODES[0], ...CONTROL_PLANE_TAINT }, ...NODES.slice(1), node('w-3', '10.0.0.23'), node('nfs-1', '10.0.0.30')];

export const drain = (name: string, flags = '') => `kubectl drain ${name} --ignore-daemonsets --delete-emptydir-data ${flags}`.trim();
export const reboot = (name: string) => ({ action: 'reboot', node: name, mode: 'graceful', duration: '3m' });
export const WAIT = { action: 'wait', duration: '5m' };

/** A workload with one pod on each of the nodes. */
export function workload(kind: string, name: string, nodes: readonly string[], { container = {}, spec = {}, own = {}, needs = '' } = {}) {
  const pods = template(name, container, spec);
  const metadata = needs ? { annotations: { 'premortem.dev/depends-on': needs } } : {};
  const controller = { spec: { replicas: nodes.length, selector: { matchLabels: { app: name } }, template: pods, ...own } };
  return [
    object(kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, name, controller, metadata),
    ...nodes.map((host, index) => pod(`${name}-${index}`, kind, host, {}, pods.spec)),
  ];
}

export function reportOf(items: readonly object[], steps: readonly (string | object)[]) {
  const spec = { steps: steps.map((step) => (typeof step === 'string' ? { action: 'run', command: step } : step)) };
  const plan = JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'change' }, spec });
  const inputs = Object.entries({ 'dump.json': dump([...CLUSTER, ...items]), 'plan.json': plan });
  const { report } = check(
    inputs.map(([file, text]) => parseInput({ file, text })),
    rules,
    { changes: false },
  );
  if (report.timelines.length === 0) throw new Error(report.findings.map(({ message }) => message).join('; '));
  return report;
}

/** Errors and warnings, one on each line. */
export const findingsOf = (items: readonly object[], ...steps: (string | object)[]) =>
  reportOf(items, steps)
    .findings.filter(({ rule, severity }) => severity !== 'info' && !rule.startsWith('input/'))
    .map(({ severity, rule, message }) => `${severity} ${rule.replace(/.*\//, '')}: ${message}`)
    .join('\n');
