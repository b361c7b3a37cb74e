/** `fix --write` brings nothing into a runbook that its author has not used. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { longExcept } from '../../long.js';

const test = suite('edits with something that the runbook lacks');

/** The first of the files is the plan. */
function fixed(files: Record<string, string>, ...args: string[]) {
  const { folder, remove } = folderWith(files);
  try {
    const { status, stdout } = premortem(['fix', Object.keys(files)[0], '--write', ...args], { cwd: folder });
    const isWritten = Object.entries(files).some(([name, text]) => readFileSync(join(folder, name), 'utf8') !== text);
    return { status, isWritten, stdout, text: stdout.replaceAll(/\s+/g, ' ') };
  } finally {
    remove();
  }
}

const script = (...lines: string[]) => ({ 'plan.sh': `#!/bin/bash\nset -e\n${lines.join('\n')}\n` });
const around = (nodes: string, reboot: string, ...before: string[]) =>
  script(
    ...before,
    `for node in ${nodes}; do`,
    '  kubectl drain "$node" --ignore-daemonsets',
    `  ${reboot} || true`,
    '  kubectl uncordon "$node"',
    'done',
  );

const HOSTS = { 'hosts.ini': '[control_plane]\nalder\naspen\nacacia\n[workers]\nbirch\nbeech\n' };
const local = (command: string) => `    - command: ${command}\n      delegate_to: localhost\n`;
const play = (head: string, node = '{{ inventory_hostname }}', more = '') => ({
  'plan.yml': `- ${head}\n  serial: 1\n  tasks:\n${more}${local(`kubectl drain ${node} --ignore-daemonsets`)}    - reboot:\n${local(`kubectl uncordon ${node}`)}`,
  ...HOSTS,
});

const SUGGESTED: Record<string, [files: Record<string, string>, lacking: string]> = {
  kubectl: [script('ssh w-1 sudo reboot'), 'kubectl'],
  'sudo for root': [around('w-1 w-2', 'ssh "root@$node" reboot'), 'sudo'],
  'sudo that only a comment and a message name': [around('w-1 w-2', 'ssh "root@$node" reboot', '# sudo reboot', 'echo sudo'), 'sudo'],
  'sudo that only the own machine has': [around('w-1 w-2', 'ssh "root@$node" reboot', 'sudo ls'), 'sudo on this host'],
  'curl and an address': [around('cp-1 cp-2 cp-3', 'ssh "$node" sudo reboot'), 'curl and https://localhost:6443'],
  'an address as the name of a Node': [
    script(
      'name=$1 address=$2',
      'kubectl drain "$name" --ignore-daemonsets',
      'ssh "admin@$address" sudo reboot || true',
      'kubectl uncordon "$name"',
    ),
    '$address as the name of a Node',
  ],
  'the hosts of the inventory': [play('hosts: all\n  become: true'), 'alder'],
  become: [play('hosts: control_plane'), 'become'],
  'another expression for the node': [
    play('hosts: workers', '{{ inventory_hostname | lower }}'),
    '{{ inventory_hostname }} as the name of a Node',
  ],
};

for (const [name, [files, lacking]] of Object.entries(SUGGESTED))
  longExcept(test, ['another expression for'])(`${name} is only suggested, and the mistake stays open`, () => {
    const { status, isWritten, stdout, text } = fixed(files);
    assert.equal([status, isWritten], [1, false], stdout);
    assert.ok(/because the runbook does not use (.*?): /.exec(text)?.[1].includes(lacking), stdout);
    assert.match(stdout, /^ +\+ /m);
    assert.not.match(stdout, /^[-+@]/m);
  });

const WRITTEN = {
  'the same programs': around('w-1 w-2', 'ssh "$node" sudo reboot'),
  'a parameter that gets the name of the Node': around('w-1 w-2', 'bounce "$node"', 'bounce() {', '  ssh "$1" sudo reboot', '}'),
  'a playbook with its own kubectl': play('hosts: workers'),
};

for (const [name, files] of Object.entries(WRITTEN))
  test(`an edit with ${name} is written, and fix exits with 0`, () => {
    const { status, isWritten, stdout } = fixed(files);
    assert.equal([status, isWritten], [0, true], stdout);
    assert.match(stdout, /^FIXED: with these edits, /m);
  });

test('fix accepts --assume-cluster', () => {
  assert.match(fixed(WRITTEN['the same programs'], '--assume-cluster').stdout, 'FIXED: lint passes');
});

test('an invented name is neither written nor shown', () => {
  const lines = [
    'REMOTE="ssh -l deploy $1"',
    'kubectl drain "$1" --ignore-daemonsets',
    '$REMOTE sudo reboot || true',
    'kubectl uncordon "$1"',
  ];
  const { status, isWritten, stdout } = fixed(script(...lines));
  assert.equal([status, isWritten], [1, false]);
  assert.not.match(stdout, 'assumed-');
});

test('a play gets no serial while another one drains its nodes', () => {
  const plays = ['shell: kubectl drain "$(hostname)" --ignore-daemonsets', 'reboot:', 'shell: kubectl uncordon "$(hostname)"'];
  const { status, isWritten } = fixed({ 'plan.yml': plays.map((task) => `- hosts: all\n  tasks:\n    - ${task}\n`).join(''), ...HOSTS });
  assert.equal([status, isWritten], [1, false]);
});

test.run();
