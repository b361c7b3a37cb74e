import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { simulateLazily } from '../../engine/simulate/unaided.js';
import { WEB_SERVICE } from '../../engine/simulate/small.js';

const LABELS = [
  'eks.amazonaws.com/nodegroup',
  'kubernetes.azure.com/agentpool',
  'cloud.google.com/gke-nodepool',
  'kops.k8s.io/instancegroup',
];
const VERSIONS = { kubeletVersion: 'v1.33.4', kubeProxyVersion: 'v1.33.4' };
const native = (kind, spec) => JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec });

/** The nodes NAME-1, NAME-2 and so on, in a pool of every platform. */
export const pool = (name, length, fields = {}) =>
  Array.from({ length }, (_, index) => ({
    name: `${name}-${index + 1}`,
    labels: Object.fromEntries(LABELS.map((label) => [label, name])),
    ...VERSIONS,
    ...fields,
  }));

export const run = (command) => ({ action: 'run', command });

/** A string among the steps is a command. `objects` are stored in objects.yaml. */
export function load(spec, steps, objects = []) {
  const files = {
    'inventory.json': native('ClusterInventory', { kubernetesVersion: 'v1.33.4', services: [WEB_SERVICE], ...spec }),
    'plan.json': native('ChangePlan', { steps: steps.map((step) => (typeof step === 'string' ? run(step) : step)) }),
    ...(objects.length > 0 && { 'objects.yaml': objects.map((object) => JSON.stringify(object)).join('\n---\n') }),
  };
  const { pairs, findings } = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
  assert.equal(
    findings.filter(({ severity }) => severity === 'error').map(({ message }) => message),
    [],
  );
  return { ...pairs[0], warnings: findings.filter(({ severity }) => severity === 'warning').map(({ message }) => message) };
}

export function timeline(spec, steps, objects = []) {
  const { inventory, plan, warnings } = load(spec, steps, objects);
  assert.equal(warnings, []);
  return simulateLazily(inventory, plan);
}

export const impactKinds = (spec, steps, objects = []) =>
  [...new Set(timeline(spec, steps, objects).impacts.map(({ kind }) => kind))].sort();
