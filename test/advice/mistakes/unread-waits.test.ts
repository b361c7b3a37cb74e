/** A wait that is not understood is a question, and any check of a host's service contains the work on that host. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { ceph } from '../../plugins/addons/clusters.js';
import { NODES, nodes } from '../../plugins/addons/helpers.js';
import { clusterWith, deployment, DRAIN, imported, lint, loop, READY, REBOOT, run, SERVERS, UNCORDON } from './cluster.js';
import { long } from '../../long.js';

const test = suite('a wait that is not understood');

const PROMPT = 'read -rp "Press Enter to go on: " _';
const strict = (files) => lint(files, '--no-mitigations', '--fail-on', 'review-first');
const openRules = (files) => strict(files).findings.flatMap(({ rule, severity }) => (severity === 'info' ? [] : rule));
const oneLine = (files) => run(files, 'lint').stdout.replaceAll(/\s+/g, ' ');
const answered = (files, line: string, answer: string) => ({
  ...files,
  'plan.sh': files['plan.sh'].replace(line, () => `${answer}\n  ${line}`),
});

/** Checks that the report asks about a line, and that its own answer settles the question. */
function settles(files, line: string, expected: string) {
  assert.equal(openRules(files), ['input/plan']);
  const [, answer] = /write `(# premortem: [^`]+)`/.exec(oneLine(files));
  assert.is(answer, `# premortem: ${expected}`);
  assert.is(strict(answered(files, line, answer)).status, 0);
}

const NO_BUDGET = { 'cluster.json': clusterWith([deployment('cart', [1, 2], { budget: undefined })]).replace(/"budget": \{[^}]*\},/, '') };
const DRAINS = { 'plan.sh': `${loop('w-1 w-2', DRAIN, PROMPT)}kubectl uncordon w-1 w-2\n`, ...NO_BUDGET };

long(test)('a prompt between two drains is asked about, even if the harm is only possible', () => {
  settles(DRAINS, PROMPT, 'waits for the pods');
});

long(test)('a prompt before both drains, or one that waits for nothing, leaves the harm', () => {
  const before = { ...DRAINS, 'plan.sh': DRAINS['plan.sh'].replace(`  ${PROMPT}\n`, '').replace('set -e', `set -e; ${PROMPT}`) };
  assert.ok(openRules(before).includes('outage/service-unreachable'));
  assert.ok(openRules(answered(DRAINS, PROMPT, '# premortem: waits for nothing')).includes('outage/service-unreachable'));
});

long(test)('a poll after a reboot is asked about', () => {
  const poll = 'until [ -e "/tmp/$node.up" ]; do sleep 5; done';
  settles({ 'plan.sh': loop(SERVERS, DRAIN, REBOOT, poll, UNCORDON) }, poll, 'waits for the reboot and etcd');
});

long(test)('a poll of Ceph in other words is asked about', () => {
  const poll = 'until ceph pg stat | grep -q "active+clean;"; do sleep 10; done';
  const plan = loop(NODES.join(' '), REBOOT, 'sleep 60', READY, poll);
  const cluster = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...nodes(), ...ceph()] });
  const files = { 'plan.sh': plan, 'cluster.json': cluster };
  assert.match(oneLine(files), /does this line wait for the recovery of Rook-Ceph.*write `# premortem: waits for Rook-Ceph`/);
  assert.not.ok(openRules(files).includes('outage/data-unavailable'));
  const { findings } = strict(answered(files, poll, '# premortem: waits for Ceph'));
  assert.not.ok(findings.some(({ rule, question }) => question || rule === 'outage/data-unavailable'));
});

test('a comment may name the node, a duration or several things', () => {
  const plan = `ssh cp-1 reboot\n# premortem: waits for the reboot of cp-1, the API server of cp-1 and 90s\n./wait.sh\n`;
  assert.match(imported({ 'plan.sh': plan }).replaceAll(/\s+/g, ' '), /node-ready.*apiserver-ready.*wait: 90s/);
});

test('a comment with unknown words is an error that lists the known ones', () => {
  for (const words of ['luck', 'Ceph', 'etcd of cp-1']) {
    const { status, stdout } = run(answered(DRAINS, PROMPT, `# premortem: waits for ${words}`), 'lint');
    assert.is(status, 2);
    assert.match(stdout.replaceAll(/\s+/g, ' '), /expected one of these after "waits for": the reboot, .* plan\.sh:5:/);
  }
});

const UPGRADE = 'ssh "$node" sudo dnf -y upgrade';

long(test)('any check of a load balancer on its host contains the work there', () => {
  const document = JSON.parse(clusterWith());
  const monitor = { type: 'https', path: '/readyz', interval: '2s', fall: 3, rise: 2 };
  const balancer = { name: 'front', vendor: 'haproxy', fronts: 'kube-apiserver', port: 8443, hosts: ['lb-1', 'lb-2'], failover: '3s' };
  const loadBalancers = [{ ...balancer, members: SERVERS.split(' '), onMarkedDown: 'shutdown-sessions', redispatch: true, monitor }];
  const cluster = JSON.stringify({ ...document, spec: { ...document.spec, loadBalancers } });
  const unit = (verb: string) => `ssh "$node" sudo systemctl ${verb}`;
  const work = [unit('stop keepalived'), UPGRADE, unit('restart haproxy'), 'sleep 90', unit('start keepalived'), 'sleep 90'];
  const isContained = (check: string) =>
    !openRules({ 'plan.sh': loop('lb-1 lb-2', ...work, `until ${check}; do sleep 5; done`), 'cluster.json': cluster }).includes(
      'input/plan',
    );
  const checks = ['curl -fsk "https://$node:8443/readyz"', 'nc -z "$node" 8443', unit('is-active haproxy')];
  assert.equal(checks.map(isContained), [true, true, true]);
  assert.equal(['curl -fsk https://lb-9:8443/readyz', 'ping -c 1 "$node"'].map(isContained), [false, false]);
});

long(test)('the API server of a rebooted node contains the work there, and SSH does not', () => {
  const isContained = (...steps: string[]) =>
    !openRules({ 'plan.sh': loop(SERVERS, DRAIN, UPGRADE, ...steps, UNCORDON) }).includes('input/plan');
  const readyz = 'until curl -fsk "https://$node:6443/readyz"; do sleep 5; done';
  assert.ok(isContained(REBOOT, 'sleep 60', readyz));
  assert.not.ok(isContained('sleep 60', readyz));
  assert.not.ok(isContained(REBOOT, 'sleep 60', 'until ssh "$node" true; do sleep 5; done'));
});

test('an uncordon is no contradiction if its drain may be a line that was not read', () => {
  const isContradiction = (...lines: string[]) => openRules({ 'plan.sh': lines.join('\n') }).includes('input/contradiction');
  const unread = 'kubectl drain "$(cat /run/target)" --ignore-daemonsets';
  assert.not.ok(isContradiction(unread, 'kubectl uncordon w-1'));
  assert.ok(isContradiction('kubectl uncordon w-1', unread));
  assert.ok(isContradiction(unread, 'kubectl cordon w-2', 'kubectl uncordon w-1'));
});

test.run();
