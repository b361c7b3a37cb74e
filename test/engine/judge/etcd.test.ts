/** Rules about etcd membership and restores. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from './rules.js';
import { long } from '../../long.js';

const test = suite('etcd after a plan');

const versions = { kubeletVersion: 'v1.31.4', kubeProxyVersion: 'v1.31.4' };

/** The severity and message by rule, for a cluster with this many control-plane nodes. */
function findingsByRule(masters: number, steps: readonly object[]): Map<string, string> {
  const head = (kind: string) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'case' } });
  const nodes = [
    ...Array.from({ length: masters }, (_, index) => ({ name: `cp-${index + 1}`, roles: ['control-plane'], ...versions })),
    { name: 'worker', count: 3, ...versions },
  ];
  const spec = { kubernetesVersion: 'v1.31.4', nodes, etcd: { topology: 'stacked' } };
  const text = [
    { ...head('ClusterInventory'), spec },
    { ...head('ChangePlan'), spec: { steps } },
  ]
    .map((one) => JSON.stringify(one))
    .join('\n---\n');
  const { findings } = check([parseInput({ file: 'case.yaml', text })], catalogueRules, { changes: false }).report;
  return new Map(findings.map(({ rule, severity, message }) => [rule, `${severity}: ${message}`]));
}

const add = (node: string) => ({ action: 'add', node, role: 'control-plane', duration: '5m' });
const remove = (node: string) => ({ action: 'remove', node, mode: 'graceful' });

long(test)('warns about an even number of etcd members after the plan', () => {
  const even = (masters: number, ...steps: readonly object[]) => findingsByRule(masters, steps).get('etcd/even-members');
  const two = 'warning: the plan leaves etcd with 2 members: quorum is 2, so it tolerates no more failures than with 1';
  assert.is(even(1, add('cp-2')), two);
  assert.is(even(3, remove('cp-3')), two);
  assert.is(even(3, { action: 'etcd-member', operation: 'remove', node: 'cp-3' }, remove('cp-3')), two);
  assert.match(even(3, add('cp-4'))!, /^info: .* 4 members: quorum is 3, so it tolerates no more failures than with 3$/);
  assert.is(even(1, add('cp-2'), add('cp-3')), undefined, 'even on its way');
  assert.is(even(4, remove('cp-4')), undefined);
  assert.is(even(2, { action: 'reboot', node: 'worker-1' }), undefined, 'nothing is done to the control plane');
  assert.match(even(2, { action: 'reboot', node: 'cp-1' })!, /^warning: the plan disrupts etcd, which has 2 members: quorum is 2/);
});

test('API downtime during an etcd restore is a warning, unless it is endless', () => {
  const restore = { action: 'restore', duration: '10m' };
  const api = (...steps: readonly object[]) => findingsByRule(3, steps).get('outage/api-unavailable') ?? '';
  assert.match(api(restore), /^warning: .* while etcd is restored$/);
  assert.match(api({ ...restore, node: 'cp-1' }, { ...restore, node: 'cp-2' }), /^error: /, 'one is left behind');
  const [stop, start] = ['mv /etc/kubernetes/manifests /root/off', 'mv /root/off /etc/kubernetes/manifests'].map((command) => ({
    action: 'run',
    command,
    nodes: { role: 'control-plane' },
  }));
  assert.match(api(stop!, restore, start!), /^warning: /);
  assert.match(api({ action: 'reboot', role: 'control-plane', duration: '3m' }, restore), /^error: /, 'what a better plan would spare');
});

test.run();
