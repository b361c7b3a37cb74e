import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { lintPlaybook, play } from './ansible/helpers.js';
import { doubtsOf, lintRunbook, lintSteps } from './helpers.js';
import { longExcept } from '../../long.js';

const test = suite('doubts about steps');

const DRAIN = { action: 'drain' };
const REBOOT = { action: 'reboot' };
const GATE = { action: 'gate', gate: 'node-ready' };
const UNCORDON = { action: 'uncordon' };
const WORK = { action: 'run', command: 'apt-get -y upgrade' };
const loop = (...steps) => ({ each: { nodes: ['worker-1', 'worker-4'] }, steps });

for (const [title, steps, count] of [
  ['a drain, a reboot and a gate', [loop(DRAIN, WORK, REBOOT, GATE, UNCORDON)], 0],
  ['a gate after the uncordon', [loop(DRAIN, WORK, REBOOT, UNCORDON, GATE)], 0],
  ['no drain', [loop(WORK, REBOOT, GATE)], 1],
  ['a gate on a stale Ready', [loop(DRAIN, WORK, GATE, UNCORDON)], 1],
  ['no gate', [loop(DRAIN, WORK, REBOOT, UNCORDON)], 1],
  ['a gate after the loop', [loop(DRAIN, WORK, REBOOT, UNCORDON), GATE], 1],
  ['a gate on another node', [loop(DRAIN, WORK, REBOOT, { ...GATE, node: 'cp-1' }, UNCORDON)], 1],
  ['a gate that gives up', [loop(DRAIN, WORK, REBOOT, { ...GATE, continueAfter: '1m' }, UNCORDON)], 1],
  ['a gate that passes before the node stops', [loop(DRAIN, WORK, { ...REBOOT, async: true }, GATE, UNCORDON)], 1],
  ['a script that cannot be read', [loop(DRAIN, { ...WORK, command: './patch.sh' }, REBOOT, GATE, UNCORDON)], 1],
  ['another node as an argument', [loop(DRAIN, { ...WORK, command: './patch.sh cp-1' }, REBOOT, GATE, UNCORDON)], 1],
  ['an effect beyond its host', [loop(DRAIN, { ...WORK, command: './tune-cluster.sh' }, REBOOT, GATE, UNCORDON)], 1],
] as const)
  test(`work on hosts with ${title} leaves ${count} doubts, and is not counted as simulated`, () => {
    const report = lintSteps(steps);
    const { unrecognized } = report.timelines[0].coverage;
    assert.is(unrecognized.length, 1);
    assert.equal(
      doubtsOf(report).map(({ evidence }) => evidence[0].place),
      unrecognized.slice(0, count),
    );
  });

const commandsOn = (node, reboot = 'sudo reboot') => [
  `kubectl drain ${node} --ignore-daemonsets`,
  `ssh ${node} 'sudo apt-get update && sudo apt-get upgrade -y'`,
  `ssh ${node} '${reboot}'`,
  'sleep 90',
  `kubectl wait --for=condition=Ready node/${node} --timeout=15m`,
  `kubectl uncordon ${node}`,
];
const withoutGate = (lines) => lines.filter((line) => !line.includes('kubectl wait'));
const script = (lines) => lintRunbook('roll.sh', `set -e\nfor n in worker-1 worker-4; do\n${lines.join('\n')}\ndone\n`);
const typed = (lines) =>
  lintSteps(
    lines.map((command) => ({ action: 'run', command })),
    { file: '<run>' },
  );
const local = (command) => `command: "${command}", delegate_to: localhost`;
const [drain, , , , wait, uncordon] = commandsOn('{{ inventory_hostname }}').map(local);
const playbook = (tasks) => lintPlaybook(play('worker-1:worker-4, serial: 1', ...tasks));

for (const [title, lint, lines] of [
  ['a script', script, commandsOn('$n')],
  ['a script with a conditional reboot', script, commandsOn('$n', 'if [ -f /var/run/reboot-required ]; then sudo reboot; fi')],
  ['--run', typed, ['worker-1', 'worker-4'].flatMap((node) => commandsOn(node))],
  ['a playbook', playbook, [drain, 'apt: { upgrade: dist }', 'reboot: {}', wait, uncordon]],
] as const)
  test(`a sound loop in ${title} has no doubt, unless its gate is missing`, () => {
    assert.equal(doubtsOf(lint(lines)), []);
    assert.ok(doubtsOf(lint(withoutGate(lines))).length > 0);
  });

test('no loop contains an unknown module', () => {
  assert.is(doubtsOf(playbook([drain, 'acme_tuning: {}', 'reboot: {}', wait, uncordon])).length, 1);
});

for (const [title, lint] of [
  ['a script', (line) => lintRunbook('a.sh', `${line}\nssh cp-1 ./bios-flash.sh\n`)],
  ['a playbook', (line) => lintPlaybook(`- hosts: cp-1\n  tasks:\n    ${line}\n    - command: ./bios-flash.sh\n`)],
  ['Markdown', (line) => lintRunbook('a.md', `# Work\n\n~~~sh\n${line}\nssh cp-1 ./bios-flash.sh\nkubectl cordon cp-1\n~~~\n`)],
  ['--run', (line) => typed([`ssh cp-1 ./bios-flash.sh${line}`])],
] as const)
  test(`the advised line settles an unknown command in ${title}`, () => {
    const [doubt] = doubtsOf(lint(''));
    const settled = lint(doubt.remediation.split('`')[1]);
    assert.equal(doubtsOf(settled), []);
    assert.equal(settled.timelines[0].coverage.unrecognized, []);
  });

const k8sDrain = (more) => `k8s_drain: { name: worker-1, delete_options: { wait_timeout: 60, ignore_daemonsets: true, ${more} } }`;
const onWorkers = (header) => lintPlaybook(play(header, 'reboot: {}'));
const PROBE = 'stat: { path: /x }, register: x';

for (const [title, lint, doubtful, harmless] of [
  ['an unknown module', (task) => playbook([task, 'reboot: {}']), 'acme_tuning: {}', 'debug: {}'],
  ['an argument of a module', (more) => playbook([`systemd: { name: kubelet, state: restarted, ${more}: true }`]), 'no_block', 'enabled'],
  ['an unknown switch of a drain', (value) => playbook([k8sDrain(`disable_eviction: ${value}`)]), '"{{ x }}"', 'false'],
  ['an unknown serial', (args) => onWorkers(`workers, serial: "{{ '2' | int(${args}) }}"`), 'base=8', 'default=1'],
  ['a random order', (order) => onWorkers(`workers, serial: 2, order: ${order}`), 'shuffle', 'sorted'],
  ['random batches', (filter) => onWorkers(`"{{ groups.workers | ${filter} }}", serial: 2`), 'shuffle', 'sort'],
  [
    'a drain that may be skipped',
    (when) => playbook([PROBE, `${drain}, when: x.stat.exists`, `reboot: {}, when: ${when}`]),
    'true',
    'x.stat.exists',
  ],
  [
    'a drain in an unknown loop',
    (items) => playbook([PROBE, `${drain}, loop: ${items}`, 'reboot: {}']),
    '"{{ x.stat.attributes }}"',
    '[1]',
  ],
  [
    'a branch that only drains',
    (rest) => script([`if ssh $n test -f /x; then kubectl drain $n --ignore-daemonsets; ${rest}`]),
    'fi; ssh $n reboot',
    'ssh $n reboot; fi',
  ],
] as const)
  longExcept(test, ['an argument of'])(`${title} is a doubt`, () => {
    assert.is(doubtsOf(lint(doubtful)).length, 1);
    assert.equal(doubtsOf(lint(harmless)), []);
  });

test('a keyword that a block does not have is refused', () => {
  assert.ok(playbook(['block: [{ reboot: {} }], serial: 1']).invalid);
  assert.not(playbook(['block: [{ reboot: {} }], throttle: 1']).invalid);
});

test('the module_defaults of a task add to those of its play', () => {
  const task = 'service: { name: kubelet }, module_defaults: { ping: {} }';
  const { timelines } = lintPlaybook(play('cp-1, module_defaults: [{ service: { state: restarted } }]', task));
  assert.is(timelines[0].steps[0].action, 'restart');
});

for (const [filter, twin] of [
  [`paste -sd ' ,'`, `paste -sd '\\n'`],
  ['head -n 1K', 'head -n 1'],
  [`sed 's/.*/"&"/' | jq -r 'select(test("1", "2"))'`, `sed 's/.*/"&"/' | jq -r 'select(test("1"))'`],
] as const)
  test(`the output of ${filter} is unknown`, () => {
    const lint = (text) =>
      lintRunbook('a.sh', `kubectl cordon cp-3\nfor n in $(printf 'cp-1\\ncp-2\\n' | ${text}); do ssh $n reboot; done\n`);
    assert.match(doubtsOf(lint(filter))[0].message, /unknown/);
    assert.equal(doubtsOf(lint(twin)), []);
  });

test.run();
