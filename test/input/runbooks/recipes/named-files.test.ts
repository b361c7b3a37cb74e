/** A Taskfile, justfile or Makefile that is named as the plan, and a playbook that cannot be parsed. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lint, oneLine } from '../../assumed/helpers.js';

const test = suite('a named file of recipes');

const FILES = {
  'Taskfile.yml': 'version: "3"\ntasks:\n  reboot: ssh worker-1 sudo reboot\n  check: kubectl get nodes\n  hidden: { internal: true }\n',
  justfile: 'host := "worker-1"\nreboot:\n    ssh {{host}} sudo reboot\ncheck:\n    kubectl get nodes\n_hidden:\n    true\n',
  Makefile: 'HOST := worker-1\nreboot:\n\tssh $(HOST) sudo reboot\ncheck:\n\tkubectl get nodes\n.PHONY: reboot check\n',
};

for (const [file, text] of Object.entries(FILES)) {
  test(`${file} lists its recipes unless one of them is asked for`, () => {
    for (const args of [[], ['--', 'rebot']]) {
      assert.is(lint({ [file]: text }, ...args).status, 2);
      assert.match(oneLine({ [file]: text }, ...args), 'name one of these after --: reboot and check ');
    }
  });

  test(`${file} is linted for the recipe that is asked for`, () => {
    assert.equal(lint({ [file]: text }, '--', 'reboot').items, ['plan/no-drain:3']);
    assert.not.ok(lint({ [file]: text }, '--', 'check').open.some(({ mistake }) => mistake));
  });
}

test('a comment in a Taskfile or a justfile accepts a finding', () => {
  for (const file of ['Taskfile.yml', 'justfile']) {
    const text = FILES[file].replace('sudo reboot', '$& # premortem-ignore: plan/no-drain -- it runs no pods');
    assert.not.ok(lint({ [file]: text }, '--', 'reboot').items.includes('plan/no-drain:3'), file);
  }
});

test('the list of recipes has a pattern for each module or included Taskfile', () => {
  assert.match(oneLine({ justfile: 'mod nodes\n' }), 'name one of these after --: nodes::*');
  assert.match(oneLine({ 'Taskfile.yml': 'version: "3"\nincludes: { nodes: nodes.yml }\n' }), 'name one of these after --: nodes:*');
});

test('a recipe that lacks its argument gets the question at its own line', () => {
  const { open } = lint({ justfile: 'set quiet\nreboot node:\n    ssh {{node}} sudo reboot\n' }, '--', 'reboot');
  assert.equal([...new Set(open.map(({ location }) => location.line))], [2]);
});

test('a playbook with a syntax error gets that error, also with arguments', () => {
  const { status, items } = lint({ 'plan.yml': '- hosts: all\n  tasks:\n    - name: a: b\n' }, '--', '-i', 'hosts.ini');
  assert.equal([status, items], [2, ['input/syntax:3']]);
});

test.run();
