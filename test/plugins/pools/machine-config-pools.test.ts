import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { web, WEB_SERVICE } from '../../engine/simulate/small.js';
import { simulateLazily } from '../../engine/simulate/unaided.js';
import { long } from '../../long.js';

const test = suite('node pools: MachineConfigPools');

const REBOOT = 'oc adm reboot-machine-config-pool mcp/worker';
const own = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'test' }, spec });
const pool = (name: string, spec: object = {}) => ({
  apiVersion: 'machineconfiguration.openshift.io/v1',
  kind: 'MachineConfigPool',
  metadata: { name, uid: name, resourceVersion: '1' },
  spec: { nodeSelector: { matchLabels: { [`node-role.kubernetes.io/${name}`]: '' } }, ...spec },
});
const INVENTORY = own('ClusterInventory', {
  kubernetesVersion: 'v1.31.6',
  nodes: [
    { name: 'cp', count: 3, roles: ['control-plane'] },
    ...['w-1', 'w-2'].map((name) => ({ name, roles: ['worker'] })),
    ...['w-3', 'w-4'].map((name) => ({ name, roles: ['worker', 'infra'] })),
  ],
  etcd: { topology: 'stacked' },
  services: [WEB_SERVICE],
  workloads: [web({}, ['w-1', 'w-2'])],
});

function readWith(command: string, ...pools: object[]) {
  const documents = [INVENTORY, own('ChangePlan', { steps: [{ action: 'run', command }] }), ...pools];
  const { pairs, findings } = read(documents.map((one, index) => parseInput({ file: `${index}.json`, text: JSON.stringify(one) })));
  return { ...pairs[0]!, notes: findings.map(({ message }) => message).join('\n') };
}

/** The nodes and the batch size of each rollout. */
const rollouts = (...given: Parameters<typeof readWith>): string[] =>
  readWith(...given)
    .plan.steps.flatMap((step) => (step.kind === 'sequence' ? step.steps : []))
    .flatMap((step) => (step.kind === 'each' ? `${step.nodes.role ?? step.nodes.names.join()} by ${step.batch}` : []));

function impactKinds(...given: Parameters<typeof readWith>): string[] {
  const { inventory, plan } = readWith(...given);
  return simulateLazily(inventory, plan).impacts.map(({ kind }) => kind);
}

long(test)('maxUnavailable sets the batch: a percentage is rounded down, and zero counts as one', () => {
  const batches = [undefined, 0, 3, '10%', '70%', '100%'].flatMap((maxUnavailable) => rollouts(REBOOT, pool('worker', { maxUnavailable })));
  assert.equal(
    batches,
    [1, 1, 3, 1, 2, 4].map((batch) => `worker by ${batch}`),
  );
  assert.ok(impactKinds(REBOOT, pool('worker', { maxUnavailable: '100%' })).includes('service-unreachable'));
});

test('a custom pool takes its nodes from the worker pool, and reboots with it', () => {
  assert.equal(rollouts(REBOOT, pool('worker'), pool('infra', { maxUnavailable: 2 })), ['w-1,w-2 by 1', 'w-3,w-4 by 2']);
  assert.equal(rollouts(REBOOT, pool('worker'), pool('infra', { nodeSelector: {} })), ['worker by 1']);
});

test('a paused pool is left out with a note, and only a missing pool gets the defaults', () => {
  const paused = [pool('worker', { paused: true }), pool('infra')];
  assert.equal(rollouts(REBOOT, ...paused), ['w-3,w-4 by 1']);
  assert.match(readWith(REBOOT, ...paused).notes, /the worker pool is paused/);
  assert.not.match(readWith(REBOOT, ...paused).notes, /assumed to reboot/);
  assert.match(readWith(REBOOT).notes, /assumed to reboot one node at a time/);
});

long(test)('an update keeps the quorum of a healthy etcd', () => {
  assert.not.ok(impactKinds('oc adm upgrade --to=4.18.9', pool('master'), pool('worker')).includes('etcd-no-quorum'));
});

test.run();
