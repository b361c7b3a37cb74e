/** Runs plays that only print with the real ansible-playbook, and compares the order and the batches with ours. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../../../requires.js';
import { play, timelineOf } from './helpers.js';

const withAnsible = requires(
  test,
  'ansible-playbook',
  process.env.PATH.split(delimiter).some((folder) => existsSync(join(folder, 'ansible-playbook'))),
);

const EXPRESSIONS = [
  `groups.masters[1:] | map('upper') | join('-')`,
  `groups.masters | length // 2 + 1`,
  `('1.9.0' is version('1.10', '<')) | ternary('old', 'new')`,
  `absent.field | default('v1.2') | regex_replace('^v', '')`,
  `group_names | reject('match', 'cl') | first`,
  `'a' if disabled else 'b' if quoted else 'c'`,
  `hostvars['cp-3'].layer ~ groups.workers.0`,
  `({'a': 1} | ansible.builtin.combine({'a': 2}) | dict2items)[0].value`,
  `range(1, 6) | batch(2) | list | last | first`,
];

/** `mark(label)` is a task that shows its label and its hosts. */
const project = (mark) => ({
  'hosts.ini': '[cluster:children]\nmasters\nworkers\n[workers]\nworker-4\nworker-[1:3]\n[masters]\ncp-2\ncp-1\ncp-3 layer=host\n',
  'hosts.yml':
    'all: { children: { cluster: { children: { masters: { hosts: { cp-3: , "cp-[1:2]": } } } }, workers: { hosts: { "worker-[1:4:2]": } } } }',
  'group_vars/all.yml': 'layer: all\ndisabled: no\nquoted: "no"',
  'group_vars/masters.yml': 'layer: masters',
  'roles/base/tasks/main.yml': `- { ${mark('base')} }`,
  'roles/main/meta/main.yml': 'dependencies: [base]',
  'roles/main/defaults/main.yml': 'layer: default',
  'roles/main/tasks/main.yml': `- { ${mark('{{ layer }}')}, changed_when: true, notify: [second, topic] }`,
  'roles/main/handlers/main.yml': `- { name: first, listen: topic, ${mark('first')} }\n- { name: second, ${mark('second')} }`,
  'inner.yml': `- { ${mark('inner')} }`,
  'short.yml': play('all, serial: 2', mark('all'), `${mark('skipped')}, tags: x`),
  'site.yml': [
    play('all, serial: [1, 30%, 3]', mark('list'), `${mark('once')}, run_once: true`),
    play('"!cp-1:cluster:&masters"', mark('operators')),
    play('"workers[1:2],masters[-1],~cp-[12]", serial: 50%', mark('subscripts')),
    play('"w*", serial: 10%, order: reverse_sorted', mark('sorted')),
    play(`"cp-3:cp-1", serial: 1, roles: [base, main], pre_tasks: [{ ${mark('pre')} }], post_tasks: [{ ${mark('post')} }]`, mark('task')),
    play(
      'cp-1, roles: [{ role: main, layer: parameter }]',
      'meta: flush_handlers',
      `block: [{ ${mark('block')} }], rescue: [{ ${mark('rescue')} }], always: [{ ${mark('always')} }]`,
    ),
    play(
      'masters',
      'include_tasks: inner.yml, loop: "{{ groups.masters }}", when: item == inventory_hostname',
      'meta: end_host, when: layer == "host"',
      mark('rest'),
    ),
    play('masters, serial: 1', mark('ending'), 'meta: end_play'),
    play('cp-1', ...EXPRESSIONS.map((expression) => mark(`{{ ${expression} }}`))),
  ].join(''),
});

function realTimeline(playbook, args) {
  const folder = mkdtempSync(join(tmpdir(), 'premortem-ansible-'));
  try {
    for (const [file, text] of Object.entries(project((label) => `debug: { msg: "mark ${label} {{ inventory_hostname }}" }`))) {
      mkdirSync(dirname(join(folder, file)), { recursive: true });
      writeFileSync(join(folder, file), text);
    }
    // One fork prints the hosts of a batch in order.
    const { status, stdout, stderr } = spawnSync('ansible-playbook', [playbook, ...args, '--connection=local', '--forks=1'], {
      cwd: folder,
      encoding: 'utf8',
      env: { PATH: process.env.PATH, HOME: folder, LC_ALL: 'C.UTF-8', ANSIBLE_GATHERING: 'explicit' },
    });
    assert.is(status, 0, stdout + stderr);
    return stdout.split(/^(?:TASK|RUNNING HANDLER) /m).flatMap((task) => {
      const marks = [...task.matchAll(/"mark (\S+) (\S+)"/g)];
      return marks.length === 0 ? [] : [marks[0][1], ...marks.map((match) => match[2])].join(' ');
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

for (const [playbook, ...args] of [
  ['site.yml', '-i', 'hosts.ini'],
  ['short.yml', '-i', 'hosts.yml', '--limit', '!cp-1', '--skip-tags', 'x'],
])
  withAnsible(`${playbook}: tasks run in the same order as with ansible-playbook`, () => {
    const files = project((label) => `command: "mark ${label} --reboot"`);
    const expected = realTimeline(playbook, args);
    assert.ok(expected.length > 1);
    assert.equal(
      timelineOf(files[playbook], { files, args, file: playbook }).map((line) => line.replace(/^run mark (\S+) --reboot/, '$1')),
      expected,
    );
  });

test.run();
