/** The comments `changes nothing in the cluster` and `stops NAME`. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Files, lint, loop, run, SERVERS } from '../../advice/mistakes/cluster.js';
import { long } from '../../long.js';

const test = suite('comments that state an effect');

const NOTHING = '# premortem: changes nothing in the cluster';
const judged = (files: Files) => lint(files, '--no-mitigations', '--fail-on', 'review-first');
const rulesOf = (files: Files) => [...new Set(judged(files).findings.flatMap(({ rule, severity }) => (severity === 'info' ? [] : rule)))];
const script = (...lines: string[]) => ({ 'p.sh': ['set -e', 'kubectl cordon w-4', ...lines, 'kubectl uncordon w-4', ''].join('\n') });
const play = (...tasks: string[]) => ({
  'p.yml': ['- hosts: cp-1,cp-2', '  gather_facts: false', '  tasks:', ...tasks.map((line) => `    ${line}`), ''].join('\n'),
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': 'cp-1\ncp-2\n',
});

for (const command of [
  './cmdb.py --host w-4',
  'ssh w-4 /opt/agent report',
  'id=$(./ticket-id)',
  './list | ./post',
  'curl -X POST https://cmdb.example.com/hosts -d state=patched',
  'tell() { ./chat "$1"; }; tell x',
])
  test(`${command} is a doubt until a comment says that it changes nothing`, () => {
    assert.equal(rulesOf(script(command)), ['input/plan']);
    assert.is(judged(script(`${command} ${NOTHING}`)).status, 0);
  });

for (const [command, rule] of [
  ['./cmdb.py && ssh cp-1 sudo reboot; ssh cp-2 sudo reboot', 'outage/etcd-no-quorum'],
  ['ssh w-4 sudo ufw enable', 'input/plan'],
  ['ssh cp-1 "./report.sh; sudo rm -rf /var/lib/etcd"', 'input/plan'],
  ['kubectl -n shop delete statefulset db --cascade=orphan', 'input/plan'],
  ['./reboot-everything.sh', 'input/plan'],
  ['kubectl -n shop set serviceaccount deployment web other', 'input/plan'],
  ['ssh cp-1 sudo kubeadm frobnicate', 'input/plan'],
  ['ssh cp-1 sudo etcdctl frobnicate', 'input/plan'],
  ['talosctl -n cp-1 frobnicate', 'input/plan'],
])
  test(`the comment does not hide ${command}`, () => {
    const { status, findings } = judged(script(NOTHING, command));
    assert.is(status, 1);
    assert.ok(findings.some((finding) => finding.rule === rule && finding.severity !== 'info'));
  });

long(test)('a command that changes nothing is no pause', () => {
  const text = loop(SERVERS, 'ssh "$node" sudo reboot', NOTHING, './notify.sh');
  assert.ok(rulesOf({ 'p.sh': text }).includes('outage/etcd-no-quorum'));
});

for (const [comment, command, rule] of [
  ['stops cp-1 and cp-2', './firmware.sh', 'outage/etcd-no-quorum'],
  ['stops cp-1, cp-2 for 10m', './power-cycle.sh', 'outage/etcd-no-quorum'],
  ['stops etcd on cp-1 and cp-2', './tune.sh', 'outage/etcd-no-quorum'],
  ['stops cp-1 and cp-2', 'cat /etc/hosts', 'outage/etcd-no-quorum'],
  ['stops shop/web', './migrate.sh', 'outage/service-unreachable'],
])
  test(`"${comment}" above ${command} is simulated, and leaves no question`, () => {
    const report = judged(script(`# premortem: ${comment}`, command));
    assert.ok(report.findings.some((finding) => finding.rule === rule));
    assert.is(report.questions, undefined);
  });

long(test)('"the node" is where the command runs, and a variable is that of the loop', () => {
  const isDown = (nodes: string, ...body: string[]) => rulesOf({ 'p.sh': loop(nodes, ...body) }).includes('outage/service-unreachable');
  for (const body of [['# premortem: stops the node', 'ssh "$node" ./flash.sh'], ['./flash.sh "$node" # premortem: stops $node']])
    assert.equal([isDown('w-1 w-2', ...body), isDown('w-3 w-4', ...body)], [true, false]);
});

for (const [comment, message] of [
  ['stops the node', /runs on no node/],
  ['stops w-1 and kubelet', /expected nodes/],
  ['stops w-1 for ever', /expected a duration/],
  ['changes little', /expected "changes nothing in the cluster"/],
] as const)
  test(`"${comment}" is refused at its line`, () => {
    const { status, stdout } = run(script(`./job.sh # premortem: ${comment}`), 'lint', '-f', 'concise');
    assert.is(status, 2);
    assert.match(stdout, new RegExp(`^p\\.sh:3:\\d+: error .*${message.source}`, 'm'));
  });

long(test)('in a playbook, the comment settles an unknown command or module, and hides no other', () => {
  const base = ['- command: kubectl cordon w-4', '- command: kubectl uncordon w-4'];
  for (const task of ['- command: /opt/report.sh', '- acme.cmdb.host: { state: patched }']) {
    assert.is(judged(play(task, ...base)).status, 1, task);
    assert.is(judged(play(NOTHING, task, ...base)).status, 0, task);
  }
  assert.ok(rulesOf(play(NOTHING, '- reboot:')).includes('outage/etcd-no-quorum'));
  assert.ok(rulesOf(play('# premortem: stops the node', '- acme.bmc.flash:')).includes('outage/etcd-no-quorum'));
  const included = { ...play(NOTHING, '- include_tasks: boot.yml'), 'boot.yml': '- reboot:\n' };
  assert.ok(rulesOf(included).includes('outage/etcd-no-quorum'));
});

long(test)('what a command stops is down for minutes, unless the comment says how long', () => {
  const outageOf = (comment: string) => judged(script(`./job.sh # premortem: ${comment}`)).verdict.reasons[0];
  assert.match(outageOf('stops cp-1 and cp-2'), /about \d+m/);
  assert.match(outageOf('stops cp-1 and cp-2 for 3h'), /about 3h/);
});

test('the stored form of the comment still replaces its command', () => {
  const stored = '# premortem: { action: run, command: ufw, duration: 1s, affects: {} }';
  assert.is(judged(script(stored, 'ssh w-4 sudo ufw enable')).status, 0);
});

test.run();
