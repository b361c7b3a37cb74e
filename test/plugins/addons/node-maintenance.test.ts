import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, lintScript, runOn, service, workers } from './cli-lint.js';
import { budget, type Json } from './helpers.js';
import { long } from '../../long.js';

const test = suite('NodeMaintenance');

const OPERATOR = { image: 'quay.io/medik8s/node-maintenance-operator:v0.20.1' };
const cluster = (minAvailable = 1, ...more: Json[]): Json[] => [
  ...workers(),
  ...deployment('web', ['n1', 'n2']),
  service('web', {}),
  budget('web', { app: 'web' }, { minAvailable }),
  ...more,
];
const manifest = (node: string, group = 'nodemaintenance.medik8s.io'): Json => ({
  apiVersion: `${group}/v1beta1`,
  kind: 'NodeMaintenance',
  metadata: { name: `nm-${node}` },
  spec: { nodeName: node },
});
const create = (node: string, group?: string): string => `kubectl apply -f - <<END\n${JSON.stringify(manifest(node, group))}\nEND`;
const wait = (phase: string): string => `kubectl wait nm/nm-n1 --for=jsonpath='{.status.phase}'=${phase} --timeout=15m`;
const POWER_OFF = 'ssh n1 sudo systemctl poweroff';
const DELETE = 'kubectl delete nodemaintenance nm-n1';
const lint = (items: readonly Json[], ...lines: string[]): string => lintScript(items, lines.join('\n')).lines;

long(test)('creating the object drains its node, and deleting it uncordons the node', () => {
  assert.is(lint(cluster(), create('n1'), 'sleep 600', DELETE), '');
  assert.match(lint(cluster(2), create('n1'), 'sleep 600', DELETE), /^error outage\/drain-blocked .* db\/web/);
  assert.match(lint(cluster(), create('n1'), 'sleep 600'), /plan\/left-cordoned/);
});

test('only a wait for the phase Succeeded holds the next command until the node is empty', () => {
  const phaseOf = (name: string): string => `"$(kubectl get nm ${name} -o jsonpath='{.status.phase}')"`;
  const poll = (loop: string, name = 'nm-n1'): string => `${loop} [ ${phaseOf(name)} = Succeeded ]; do sleep 5; done`;
  const isEarly = (hold: string): boolean =>
    /n1 is down, so its kubelet|what this loop waits for/.test(lint(cluster(), create('n1'), hold, POWER_OFF));
  assert.equal([wait('Succeeded'), `sleep 1\n${wait('Succeeded')}`, poll('until'), 'sleep 600'].filter(isEarly), []);
  const useless = ['', wait('Running'), poll('while'), poll('until', 'other')];
  assert.equal(useless.filter(isEarly), useless);
});

test('a reboot that begins during the drain is reported', () => {
  assert.match(lint(cluster(), create('n1'), 'ssh n1 sudo reboot', 'sleep 600', DELETE), /drain\/failure-ignored/);
});

test('the timeout of the wait is compared with the drain', () => {
  const short = wait('Succeeded').replace('15m', '5s');
  assert.match(lint(cluster(), create('n1'), short, DELETE), /outage\/drain-failed drain (?:may )?fails? at T\+5s/);
  assert.match(lint(cluster(2), create('n1'), wait('Succeeded'), DELETE), /blocked by PodDisruptionBudget db\/web for 15m/);
});

long(test)('the taint of the operator outlasts an uncordon, and ends with the object', () => {
  const all = (end: (node: string) => string): string =>
    lint(cluster(), ...['n1', 'n2', 'n3'].flatMap((node) => [create(node), 'sleep 600', end(node)]));
  assert.match(
    all((node) => `kubectl uncordon ${node}`),
    /outage\/drain-blocked/,
  );
  assert.is(
    all((node) => `kubectl delete nm nm-${node}`),
    '',
  );
});

long(test)('a loop maintains one node after another', () => {
  const body = [create('$node'), wait('Succeeded').replace('n1', '$node'), DELETE.replace('n1', '$node')];
  assert.is(lint(cluster(), 'for node in n1 n2 n3; do', ...body, 'done'), '');
  assert.match(lint(cluster(2), 'for node in n3 n2; do', ...body, 'done'), /drain.* is blocked by PodDisruptionBudget db\/web/);
});

test('a playbook may create the object', () => {
  const playbook = `- hosts: localhost\n  tasks:\n    - kubernetes.core.k8s:\n        definition: ${JSON.stringify(manifest('n1'))}\n`;
  const files = { 'playbook.yml': playbook, 'hosts.ini': 'n1\nn2\nn3\n' };
  assert.match(runOn(cluster(2), ['lint', '-f', 'concise', 'playbook.yml'], files).stdout, /error .*outage\/drain-blocked/);
});

test('an object of the input can be deleted, and an unknown one or one of another operator stays a question', () => {
  const cordoned = workers((name) => ({ spec: { unschedulable: name === 'n1' } }));
  assert.is(lint([...cordoned, manifest('n1')], DELETE), '');
  assert.match(lint(cluster(), DELETE), /input\/plan/);
  assert.match(lint(cluster(), create('n1').replace('"nodeName"', '"force":true,$&')), /input\/plan/);
  assert.match(lint(cluster(2), create('n1', 'maintenance.nvidia.com')), /^\w+ input\/plan [^\n]*$/);
});

test('the operator must run, and no other operator may hold the Lease of the node', () => {
  const lease = (name: string, holderIdentity: string): Json => ({
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name, namespace: 'medik8s-leases' },
    spec: { holderIdentity },
  });
  const lintWith = (...more: Json[]): string => lint(cluster(1, ...more), create('n1'), 'sleep 600', DELETE);
  assert.match(lintWith(...deployment('operator', [undefined], OPERATOR)), /^error plan\/controller-cannot-act .* db\/operator/);
  assert.match(lintWith(lease('node-n1', 'NodeHealthCheck-all')), /NodeHealthCheck-all holds the Lease medik8s-leases\/node-n1/);
  assert.is(lintWith(...deployment('operator', ['n1'], OPERATOR), lease('node-n1', 'node-maintenance'), lease('node-n2', 'other')), '');
});

test.run();
