/** The lines of `fix` reach the cluster and the hosts as the runbook's own lines do. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { cure } from './cure.js';
import { long, longExcept } from '../../long.js';

const script = (...lines: string[]) => ['#!/bin/bash', 'set -e', ...lines, ''].join('\n');
const REBOOT = 'ssh worker-4 sudo reboot || true';
const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');

/** Every call of a program in the new lines begins like this. */
function expectCalls(file: string, text: string, word: RegExp, start: string) {
  const { added, printed } = cure(file, text);
  const lines = (added.length > 0 ? added : printed.split('\n')).filter((line) => word.test(line));
  assert.ok(lines.length > 0, printed);
  for (const line of lines) assert.ok(line.includes(start), `${line} lacks ${start}`);
}

const ON_CLUSTER = /(?:drain|uncordon) \S*worker-4|wait --for|get pods/;

for (const [before, after, client] of [
  [[], 'kubectl --context prod get nodes', 'kubectl --context prod '],
  [[], 'kubectl get nodes --kubeconfig=prod.conf -o wide', 'kubectl --kubeconfig=prod.conf '],
  [[], 'KUBECONFIG=prod.conf kubectl -n shop get pods', 'KUBECONFIG=prod.conf kubectl '],
  [[], 'timeout 60 sudo kubectl get nodes', 'sudo kubectl '],
  [['CTX=prod'], 'kubectl --context "$CTX" get nodes', 'kubectl --context "$CTX" '],
  [['K="kubectl --context prod"'], '$K get nodes', '$K '],
  [['ARGS=(--context prod)'], 'kubectl "${ARGS[@]}" get nodes', 'kubectl "${ARGS[@]}" '],
  [['k() { kubectl --context prod "$@"; }'], 'k get nodes', 'k '],
] as const)
  longExcept(test, ['sudo kubectl '])(`new lines call ${client}`, () =>
    expectCalls('plan.sh', script(...before, REBOOT, after), ON_CLUSTER, client),
  );

const DRAIN = 'kubectl drain "$n" --ignore-daemonsets --timeout=5m';
const loop = (reboot: string) => ['for n in worker-3 worker-4; do', DRAIN, `${reboot} || true`, 'kubectl uncordon "$n"', 'done'];

for (const [before, reboot, login] of [
  [[], 'ssh -J bastion -i key "ops@$n" sudo reboot', '-J bastion -i key "ops@$n" '],
  [[], 'ssh -l ops "$n" sudo reboot', '-l ops "$n" '],
  [['OPTS="-J bastion"'], 'ssh $OPTS ops@$n sudo reboot', '$OPTS "ops@$n" '],
] as const)
  longExcept(test, ['$OPTS "ops@$n" '])(`new lines log in with ${login}`, () =>
    expectCalls('plan.sh', script(...before, ...loop(reboot)), /\/boot_id/, login),
  );

long(test)('a line for another host keeps the user and the jump host', () =>
  expectCalls(
    'plan.sh',
    script(
      'for n in cp-1 cp-2 cp-3; do',
      'ssh -J bastion ops@$n sudo systemctl restart kubelet',
      'ssh -J bastion ops@$n sudo reboot || true',
      'done',
    ),
    /\bssh -n/,
    '-J bastion "ops@',
  ),
);

long(test)('the lines for a document keep its context and its user', () => {
  const text =
    '# Reboot\n\n```sh\nkubectl --context prod get nodes\nssh ops@worker-4 sudo reboot\n```\n\nWe use kubectl get for checks.\n\n```sh\nuptime\n```\n';
  expectCalls('plan.md', text, /kubectl (?!--context prod get nodes)/, 'kubectl --context prod ');
});

for (const [name, lines, reason] of [
  ['two contexts', ['kubectl --context a get nodes', REBOOT, 'kubectl --context b get nodes'], /calls both `kubectl --context a` and/],
  ['a later kubeconfig', [REBOOT, 'export KUBECONFIG=prod.conf', 'kubectl get nodes'], /selects its cluster later/],
  ['a later variable', [REBOOT, 'CTX=prod', 'kubectl --context "$CTX" get nodes'], /may mean something else/],
  ['kubectl on another host', [REBOOT, "ssh cp-1 'sudo kubectl get nodes'"], /only through another host/],
  ['the context of Helm', [REBOOT, 'helm --kube-context prod list'], /not for kubectl/],
] as const)
  longExcept(test, ['a later kubeconfig', 'a later variable'])(`nothing is added with ${name}`, () => {
    const { added, printed } = cure('plan.sh', script(...lines));
    assert.equal(added, []);
    assert.match(oneLine(printed), reason);
    assert.not.match(printed, /kubectl drain/);
  });

const playbook = (...tasks: string[]) =>
  ['- hosts: workers', '  serial: 1', '  vars: { ctx: prod }', '  tasks:', '    - reboot:', ...tasks, ''].join('\n');

long(test)('new tasks run where those of the playbook run, with their environment and context', () => {
  const task = [
    '    - command: kubectl --context {{ ctx }} get nodes',
    '      delegate_to: cp-1',
    '      become: true',
    '      environment: { KUBECONFIG: prod.conf }',
  ];
  const added = oneLine(cure('site.yml', playbook(...task)).added.join('\n'));
  assert.match(added, /kubectl --context \{\{ ctx \}\} drain .*? delegate_to: cp-1 become: true environment:.{1,4}KUBECONFIG: prod.conf/);
  assert.not.match(added, /delegate_to: localhost/);
});

long(test)('new tasks take the context of a module', () => {
  const task = ['    - kubernetes.core.k8s_info: { kind: Node, context: prod }', '      delegate_to: localhost'];
  expectCalls('site.yml', playbook(...task), /kubectl (?!un)/, 'kubectl --context prod ');
});

long(test)('no task is added if kubectl runs only on the host that is rebooted', () => {
  const { added, printed } = cure('site.yml', playbook('    - command: kubectl get nodes'));
  assert.equal(added, []);
  assert.match(oneLine(printed), /only on the hosts of its plays/);
});

test.run();
