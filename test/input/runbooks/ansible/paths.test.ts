/** The reading of all paths of a playbook, as the checker judges it. Nothing is simulated. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { checkProcedure } from '../../../../src/engine/checker/check.js';
import { readProcedure } from '../../../../src/input/runbooks/paths/read.js';
import { ansibleCase } from '../../../pairs/paths/ansible.js';
import { runbook } from '../helpers.js';
import { play } from './helpers.js';

const test = suite('all paths of a playbook');

function outcomesOf(text, options = {}) {
  const procedure = readProcedure({ file: 'site.yml', text }, runbook('site.yml', text, options).runbook!, () => undefined)!;
  const { outcomes, unread } = checkProcedure(procedure);
  assert.is(unread, undefined);
  return outcomes;
}

const faultsOf = (text, options = {}) =>
  [...new Set(outcomesOf(text, options).flatMap(({ fault, undecidedAt }) => (undecidedAt ? [] : fault)))].sort();

const ROLLING = 'workers, serial: 1';
const HOST = '{{ inventory_hostname }}';
const kubectl = (words) => `command: 'kubectl ${words}', delegate_to: localhost`;
const [DRAIN, UNCORDON] = [kubectl(`drain ${HOST} --ignore-daemonsets`), kubectl(`uncordon ${HOST}`)];
const READY = kubectl(`wait --for=condition=Ready node/${HOST}`);
const REBOOT = 'reboot: {}';
const SOUND = [DRAIN, REBOOT, READY, UNCORDON];
const list = (...tasks) => `[${tasks.map((task) => `{ ${task} }`).join(', ')}]`;
const ofItem = (task) => (task === REBOOT ? `${REBOOT}, delegate_to: '{{ item }}'` : task.replaceAll(HOST, '{{ item }}'));
const NODE_TASKS = { files: { 'node.yml': list(...SOUND.map(ofItem)), 'host.yml': list(...SOUND) } };
const PROBE = 'stat: { path: /run/reboot-required }, register: probe';
const inventory = (hosts) => ({ files: { 'hosts.ini': `[workers]\n${hosts}\n` } });

const CASES: Record<string, [string, string[], object?]> = {
  'a rolling play': [play(ROLLING, ...SOUND), []],
  'a play without serial': [play('workers', ...SOUND), ['concurrent']],
  'a drain of all hosts before reboots in turn': [play('workers', DRAIN, `${REBOOT}, throttle: 1`, READY, UNCORDON), ['concurrent']],
  'a throttle on all work': [play('workers', `block: ${list(...SOUND)}, throttle: 1`), []],
  'a node name that each host reads from its files': [
    play(
      'workers',
      "command: 'cat /etc/node-name', register: own",
      ...SOUND.map((task) => task.replace(HOST, '{{ own.stdout }}').replace(', delegate_to: localhost', '')),
    ),
    ['concurrent'],
  ],
  'a group of unknown name': [play('rack_b', ...SOUND), ['concurrent']],
  'a name that is that of a host': [play('pve1', ...SOUND), []],
  'a list that the operator names': [play("'{{ target_hosts }}'", ...SOUND), ['concurrent']],
  'a group that a loop fills': [
    play('localhost', "add_host: { name: '{{ item }}', groups: due }, loop: '{{ names }}'") + play('due', ...SOUND),
    ['concurrent'],
  ],
  'a group with one added host': [play('localhost', "add_host: { name: '{{ name }}', groups: due }") + play('due', ...SOUND), []],
  'a test for a group': [play('all', `block: ${list(...SOUND)}, when: "inventory_hostname in groups['workers']"`), ['concurrent']],
  'a test for one of two groups': [
    play('all', `block: ${list(...SOUND)}, when: "'a' in group_names or 'b' in group_names"`),
    ['concurrent'],
  ],
  'a test that excludes one host': [play('workers', `block: ${list(...SOUND)}, when: inventory_hostname != spare`), ['concurrent']],
  'a test for the first host of a group': [
    play('all', `block: ${list(...SOUND)}, when: "inventory_hostname in groups['workers'][:1]"`),
    [],
  ],
  'hosts that are shut down and started together': [
    play('workers', DRAIN, ...['shutdown', 'start'].map((verb) => `command: 'virsh ${verb} ${HOST}', delegate_to: localhost`), UNCORDON),
    ['concurrent'],
  ],
  'hosts that are drained together for good': [play('workers', DRAIN), []],
  'a play for other hosts after work that may be skipped': [
    play(ROLLING, DRAIN, PROBE, `${REBOOT}, when: probe.stat.exists`, READY, UNCORDON) + play('masters, serial: 1', REBOOT, READY),
    [],
  ],
  'an assertion of the next host about itself': [
    play(ROLLING, PROBE, 'assert: { that: probe.stat.size < limit }', DRAIN, REBOOT, UNCORDON),
    ['no-check'],
  ],
  'a query of the API about the next node': [
    play(ROLLING, `${kubectl(`get node ${HOST} -o jsonpath={.status.nodeInfo}`)}, register: info`, DRAIN, REBOOT, UNCORDON),
    ['no-check'],
  ],
  'a query about all nodes, which may check the previous one': [
    play(ROLLING, `${kubectl('get nodes')}, register: info, failed_when: "'NotReady' in info.stdout"`, DRAIN, REBOOT, UNCORDON),
    [],
  ],
  'a query about the node after its work, which may be its check': [
    play(ROLLING, DRAIN, REBOOT, UNCORDON, `${kubectl(`get node ${HOST}`)}, register: info, failed_when: info.stdout is not healthy`),
    [],
  ],
  'no uncordon after a missing role': [play(ROLLING, DRAIN, 'include_role: { name: acme.firmware }', 'pause: {}'), ['never-uncordoned']],
  'a group of one host': [play('workers', ...SOUND), [], inventory('w1')],
  'a group of three hosts': [play('workers', ...SOUND), ['concurrent'], inventory('w[1:3]')],
  'a limit of one host': [play('workers', ...SOUND), [], { ...inventory('w[1:3]'), args: ['--limit', 'w2'] }],
  'the first host of a group': [play("'workers[0]'", DRAIN, REBOOT, UNCORDON), []],
  'hosts that the operator names': [play("'{{ target }}'", DRAIN, REBOOT, UNCORDON), []],
  'a condition that selects one host': [play('workers', `block: ${list(DRAIN, REBOOT, UNCORDON)}, when: inventory_hostname == target`), []],
  'hosts that take turns': [
    play('workers', "include_tasks: host.yml, loop: '{{ ansible_play_hosts }}', when: inventory_hostname == item"),
    [],
    NODE_TASKS,
  ],
  'a loop over a group': [play('localhost', "include_tasks: node.yml, loop: '{{ groups.workers }}'"), [], NODE_TASKS],
  'a loop for each task': [play('localhost', ...SOUND.map((task) => `${ofItem(task)}, loop: [w1, w2, w3]`)), ['all-drained']],
  'a variable for the name of the node': [
    play(ROLLING, ...[`${DRAIN}, ignore_errors: true`, REBOOT, READY, UNCORDON].map((task) => task.replace(HOST, '{{ node_name }}'))),
    ['drain-ignored'],
  ],
  'hosts that are not known to be nodes': [play('databases', REBOOT), []],
  'a mistake behind the vars of a block': [
    play(ROLLING, `block: ${list(REBOOT, READY)}, vars: { apply: false }, when: apply`),
    ['no-drain'],
  ],
  'a mistake behind a default': [play(`${ROLLING}, vars: { apply: false }`, `${REBOOT}, when: apply`, READY), ['no-drain']],
  'a value that the call fixes': [play(ROLLING, `${REBOOT}, when: apply | bool`, READY), [], { args: ['-e', 'apply=false'] }],
  'a mistake behind a tag': [play(ROLLING, `${REBOOT}, tags: [never, apply]`, READY), ['no-drain']],
  'an option that skips the drain': [play(ROLLING, `${DRAIN}, when: not skip_drain`, REBOOT, READY, UNCORDON), []],
  'one condition on every task': [play(ROLLING, PROBE, ...SOUND.map((task) => `${task}, when: probe.stat.exists`)), []],
  'an uncordon only after a reboot': [
    play(ROLLING, DRAIN, 'apt: { upgrade: dist }', PROBE, ...SOUND.slice(1).map((task) => `${task}, when: probe.stat.exists`)),
    ['left-cordoned'],
  ],
  'a host that ends while it is cordoned': [
    play(ROLLING, DRAIN, REBOOT, READY, PROBE, 'meta: end_host, when: probe.stat.exists', UNCORDON),
    ['left-cordoned'],
  ],
  'an uncordon that follows the result of the drain': [
    play(
      ROLLING,
      PROBE,
      `${DRAIN}, register: drain, when: probe.stat.exists`,
      `block: ${list(REBOOT, READY, UNCORDON)}, when: drain is changed`,
    ),
    [],
  ],
  'an uncordon in a later play': [
    play(ROLLING, `${DRAIN}, register: drain`, REBOOT, READY) + play('workers', `${UNCORDON}, when: drain is succeeded`),
    ['left-cordoned'],
  ],
  'an ignored drain whose status is tested': [
    play(ROLLING, `${DRAIN}, register: drain, failed_when: false`, 'fail: {}, when: drain.rc != 0', REBOOT, READY, UNCORDON),
    [],
  ],
  'a test for a failure that failed_when has hidden': [
    play(ROLLING, `${DRAIN}, register: drain, failed_when: false`, 'fail: {}, when: drain is failed', REBOOT, READY, UNCORDON),
    ['drain-ignored'],
  ],
  'an ignored drain whose output is tested': [
    play(
      ROLLING,
      `${DRAIN}, register: drain, ignore_errors: true`,
      `assert: { that: "'drained' in drain.stdout" }`,
      REBOOT,
      READY,
      UNCORDON,
    ),
    [],
  ],
  'a drain that its shell command ignores': [
    play(ROLLING, `shell: 'kubectl drain ${HOST} --ignore-daemonsets || true'`, REBOOT, READY, UNCORDON),
    ['drain-ignored'],
  ],
  'a rescue that goes on': [
    play(ROLLING, `block: ${list(DRAIN)}, rescue: ${list('debug: {}')}`, REBOOT, READY, UNCORDON),
    ['drain-ignored'],
  ],
  'a rescue that leaves the node cordoned': [
    play(ROLLING, `block: ${list(DRAIN, 'apt: { upgrade: dist }', REBOOT, UNCORDON)}, rescue: ${list('debug: {}')}`, 'pause: {}'),
    ['skipped-while-cordoned'],
  ],
  'a wait for the host after the reboot module': [play(ROLLING, DRAIN, REBOOT, 'wait_for_connection: {}', UNCORDON), ['no-check']],
  'a query of the next host about itself': [play(ROLLING, "command: 'uname -r', register: kernel", DRAIN, REBOOT, UNCORDON), ['no-check']],
  'such a query under a condition': [
    play(ROLLING, PROBE, "command: 'uname -r', register: kernel, when: probe.stat.exists", DRAIN, REBOOT, UNCORDON),
    ['no-check'],
  ],
  'a query of the next host about the cluster': [
    play(ROLLING, "command: 'etcdctl member list', register: etcd", DRAIN, REBOOT, UNCORDON),
    [],
  ],
  'a test for retries that have run out': [
    play(ROLLING, DRAIN, REBOOT, `${READY}, register: up, until: up.rc == 0, failed_when: false`, 'fail: {}, when: up is failed', UNCORDON),
    [],
  ],
  'a query of the host after the uncordon': [
    play("'workers[0]'", DRAIN, "shell: 'reboot', async: 1, poll: 0", UNCORDON, "command: 'uname -r'"),
    [],
  ],
  'an unknown module that may uncordon': [
    play(
      ROLLING,
      PROBE,
      ...[DRAIN, REBOOT, READY].map((task) => `${task}, when: probe.stat.exists`),
      'acme_node: { schedulable: true }, when: taken',
    ),
    [],
  ],
  'an uncordon in always': [play(ROLLING, `block: ${list(DRAIN, REBOOT, READY)}, always: ${list(UNCORDON)}`), []],
  'a handler that runs after the uncordon': [
    play(
      `${ROLLING}, handlers: ${list(`name: boot, ${REBOOT}`, `name: wait, listen: boot, ${READY}`)}`,
      DRAIN,
      'command: /bin/true, notify: boot',
      UNCORDON,
    ),
    ['uncordoned-early'],
  ],
  'handlers that do it all': [
    play(`${ROLLING}, handlers: ${list(...SOUND.map((task) => `${task}, listen: patched`))}`, 'apt: { upgrade: dist }, notify: patched'),
    [],
  ],
  'a missing role that may drain': [play(ROLLING, 'include_role: { name: acme.drain }', REBOOT, READY), []],
  'a comment that describes a wait': [
    play(
      ROLLING,
      DRAIN,
      "shell: 'reboot', async: 1, poll: 0",
      'command: ./await.sh }, # premortem: waits for the reboot\n    { debug: {}',
      UNCORDON,
    ),
    [],
  ],
};

for (const [title, [text, faults, options]] of Object.entries(CASES))
  test(`${title} has ${faults.join(' and ') || 'no fault'}`, () => assert.equal(faultsOf(text, options), faults));

test('every property holds for a rolling play, and none is decided by a number of hosts at once', () => {
  assert.equal(outcomesOf(play(ROLLING, ...SOUND)), []);
  for (const serial of ['2', "'{{ size }}'"])
    assert.equal(
      outcomesOf(play(`workers, serial: ${serial}`, ...SOUND)).map(({ property, fault, undecidedAt }) => [
        property,
        undecidedAt ? undefined : fault,
      ]),
      [['one-at-a-time', undefined]],
    );
});

test('generated playbooks without a mistake have no fault', () => {
  const sound = Array.from({ length: 60 }, (_, seed) => ansibleCase(seed + 1)).filter(({ mistake }) => mistake === 'none');
  assert.ok(sound.length >= 15);
  for (const { entry, files, seed } of sound) assert.equal(faultsOf(files[entry], { files }), [], `seed ${seed}`);
});

test.run();
