/** A health check between two members of the control plane protects them only if its failure stops the plan. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Cluster, filesOf } from '../../procedures/files.js';
import { lint } from '../../procedures/judge.js';
import { loop, mistakesOf, SERVERS, WORKERS } from './cluster.js';
import { long } from '../../long.js';

const test = suite('an ignored health check');

const RULE = 'plan/check-ignored';
const strict = (cluster: Cluster, files) => lint({ ...files, ...filesOf(cluster) }, ['--fail-on', 'review-first']);
const isReported = (cluster: Cluster, script: string) => strict(cluster, { 'plan.sh': script }).harms.includes(RULE);

const UPGRADE = 'talosctl -n "$node" upgrade --image ghcr.io/siderolabs/installer:v1.13.7';
const HEALTH = 'talosctl -n "$node" health';
const RESTART = 'ssh "$node" sudo systemctl restart etcd';
const ETCD_HEALTH = 'etcdctl --endpoints=https://10.0.0.31:2379 endpoint health --cluster';
const POLL = `for _ in $(seq 60); do ${ETCD_HEALTH} && break; sleep 5; done`;
const MEMBERS = 'etcd-1 etcd-2 etcd-3';

long(test)('a script without set -e fails, and passes with it', () => {
  const careful = loop(SERVERS, UPGRADE, HEALTH);
  assert.is(strict('talos', { 'plan.sh': careful }).status, 0);
  const { status, harms } = strict('talos', { 'plan.sh': careful.replace('set -e\n', '') });
  assert.is(status, 1);
  assert.ok(harms.includes(RULE));
});

test('a poll that gives up is reported, unless a later check stops the plan', () => {
  assert.ok(isReported('external-etcd', loop(MEMBERS, RESTART, POLL)));
  assert.not.ok(isReported('external-etcd', loop(MEMBERS, RESTART, POLL, ETCD_HEALTH)));
});

long(test)('a check is not reported if no other member follows', () => {
  assert.not.ok(isReported('external-etcd', loop('etcd-1', RESTART, POLL, RESTART, POLL)));
  assert.not.ok(isReported('talos', loop(`cp-1 ${WORKERS.replaceAll('w-', 'worker-')}`, UPGRADE, `${HEALTH} || true`)));
});

test('a playbook that ignores the check of a k3s server is reported', () => {
  const playbook = (more: object) => {
    const restart = { service: { name: 'k3s', state: 'restarted' } };
    const check = { command: 'k3s kubectl get --raw=/readyz', register: 'ready', until: 'ready.rc == 0', retries: 60, delay: 5, ...more };
    return { 'plan.yml': `- hosts: cp-1,cp-2,cp-3\n  serial: 1\n  tasks: ${JSON.stringify([restart, check])}\n` };
  };
  assert.ok(strict('k3s', playbook({ ignore_errors: true })).harms.includes(RULE));
  assert.not.ok(strict('k3s', playbook({})).harms.includes(RULE));
});

test('the gate of a group holds the plan', () => {
  const plan = (gate: string) => ({
    'plan.yaml': `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: restart }
spec:
  steps:
    - each: { role: control-plane }
      ${gate}
      steps: [{ action: restart, component: etcd }, { action: gate, gate: etcd-healthy, continueAfter: 10m }]
`,
  });
  assert.ok(strict('kubeadm', plan('')).harms.includes(RULE));
  assert.not.ok(strict('kubeadm', plan('gate: etcd-healthy')).harms.includes(RULE));
});

long(test)('the mistake is at the line of the check', () => {
  const files = { 'plan.sh': loop(SERVERS, UPGRADE, `${HEALTH} || true`), 'cluster.json': filesOf('talos')['cluster.yaml'] };
  assert.equal(mistakesOf(files), ['plan/wrong-wait:5']);
});

test.run();
