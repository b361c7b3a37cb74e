/** `commands` in the configuration, in each format. Each row that settles a question has a twin that it must not settle. */
import { dump } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import {
  clusterWith,
  deployment,
  DRAIN,
  type Files,
  lint,
  loop,
  PAUSE,
  READY,
  REBOOT,
  run,
  UNCORDON,
  WORKERS,
} from '../../../advice/mistakes/cluster.js';
import { onFiles } from '../../../maintenance/shop.js';

const test = suite('the rows of commands');

const NOTHING = 'changes nothing in the cluster';
const withRows = (files: Files, ...commands: object[]): Files => ({
  ...files,
  'premortem.yaml': JSON.stringify({ commands }, undefined, 1),
});
const judged = (files: Files) => lint(files, '--no-mitigations');
const rulesOf = ({ findings }) => [
  ...new Set(findings.flatMap(({ rule, severity, doubt }) => (severity === 'info' && !doubt ? [] : rule))),
];
const script = (...body: string[]): Files => ({ 'p.sh': loop(WORKERS, ...body) });
const around = (...work: string[]): Files => script(DRAIN, ...work, REBOOT, PAUSE, READY, UNCORDON);

function assertPasses(files: Files): void {
  const report = judged(files);
  assert.is(report.status, 0, rulesOf(report).join());
}

function assertFails(files: Files, rule: string): void {
  const report = judged(files);
  assert.is(report.status, 1);
  assert.ok(rulesOf(report).includes(rule), rulesOf(report).join());
}

const NOTIFY = { run: './notify-team.sh *', does: NOTHING };
const CHAT = { run: 'chat *', does: NOTHING };

for (const command of [
  'chat "$node"',
  'ssh "$node" sudo /usr/local/bin/chat done',
  'id=$(chat new)',
  'chat "Rebooting $node now"',
  'chat "$node is drained, and restarts"',
  'chat "reboot of $node begins"',
  'chat "[ops] $node: reboot done; drained & rebooted"',
  'chat Rebooting',
])
  test(`a row settles ${command}`, () => {
    assertFails(around(command), 'input/plan');
    assertPasses(withRows(around(command), CHAT));
  });

for (const command of [
  'chat cp-1 reboot',
  'chat cp-1 stopped',
  'chat "sudo systemctl restart kubelet"',
  'chat "echo a; reboot"',
  'chat "rolling-restart all nodes"',
])
  test(`a row does not settle ${command}, and says why`, () => {
    const { status, findings } = judged(withRows(around(command), CHAT));
    assert.is(status, 1);
    assert.ok(findings.some(({ message }) => message.includes('is not applied, because its words suggest a disruption')));
  });

test('a row does not hide what a script of the repository is known to do', () => {
  const files = { ...around('./notify-team.sh'), 'notify-team.sh': 'post hello\nssh cp-1 reboot\nssh cp-2 reboot\n' };
  assertFails(withRows(files, NOTIFY), 'outage/etcd-no-quorum');
  assertPasses(withRows({ ...files, 'notify-team.sh': 'post hello\n' }, NOTIFY));
});

test('a row does not overrule a known command', () => {
  assertFails(withRows(around('ssh "$node" ufw enable'), { run: 'ufw enable', does: NOTHING }), 'input/plan');
  const weakWait = script(DRAIN, REBOOT, READY, UNCORDON);
  assertFails(withRows(weakWait, { run: 'kubectl wait *', does: 'waits for the reboot' }), 'plan/wrong-wait');
  assertFails(withRows(weakWait, { run: 'reboot', does: 'stops the node' }), 'plan/wrong-wait');
});

test('a label with an unknown value is a question only if a workload selects it', () => {
  const labelled = around('kubectl label node "$node" example.com/pool="$(cat pool)" --overwrite');
  const selecting = deployment('batch', [3, 4], { nodeSelector: { 'example.com/pool': 'batch' } });
  assertPasses(labelled);
  assertFails({ ...labelled, 'cluster.json': clusterWith([selecting]) }, 'input/plan');
});

const FLASH = { run: 'flash --url $node-bmc', does: 'stops $node for 8m' };
const FLASHING = 'flash --url "$node-bmc"';

test('a stop is simulated on the node that the command names', () => {
  assertPasses(withRows(script(DRAIN, FLASHING, READY, UNCORDON), FLASH));
  assertFails(withRows(script(FLASHING, READY), FLASH), 'plan/no-drain');
  assertFails(withRows(script(DRAIN, 'flash --url w-1-bmc', READY, UNCORDON), FLASH), 'plan/no-drain');
});

test('a stop counts on a path that is not simulated, and without a cluster', () => {
  const text = 'set -e\nfor node in $(cat "$LIST"); do\n  flash --url "$node-bmc"\ndone\n';
  const { findings } = JSON.parse(onFiles(withRows({ 'p.sh': text }, FLASH), 'lint', 'p.sh', '-f', 'json').stdout);
  assert.ok(findings.some(({ rule, mistake }) => rule === 'plan/no-drain' && !mistake.question));
});

test('the row with the most literal text applies, and a comment above a loop does not hide its stop', () => {
  const anything = { run: 'flash *', does: NOTHING };
  assertFails(withRows(script(FLASHING), FLASH, anything), 'plan/no-drain');
  const commented = { 'p.sh': script(FLASHING)['p.sh'].replace('for node', `# premortem: ${NOTHING}\nfor node`) };
  assertFails(withRows(commented, FLASH), 'plan/no-drain');
});

test('a comment is nearer than a row', () => {
  assertFails(withRows(script('chat "$node" # premortem: stops $node'), CHAT), 'plan/no-drain');
});

const AWAIT = { run: './await.sh $node', does: 'waits for the reboot of $node' };

for (const wait of ['./await.sh "$node"', './await.sh "$node" || exit 1', 'until ./await.sh "$node"; do sleep 5; done'])
  test(`a row makes a wait of ${wait}`, () => assertPasses(withRows(script(DRAIN, REBOOT, wait, UNCORDON), AWAIT)));

test('a wait protects neither another node nor a run that ignores it', () => {
  assert.is(judged(withRows(script(DRAIN, REBOOT, './await.sh w-1', UNCORDON), AWAIT)).status, 1);
  assert.is(judged(withRows(script(DRAIN, REBOOT, './await.sh "$node" || true', UNCORDON), AWAIT)).status, 1);
});

test('a row stands for steps, whose failure counts', () => {
  const row = { run: 'evacuate $node', does: { action: 'drain', node: '$node' } };
  assertPasses(withRows(script('evacuate "$node"', REBOOT, PAUSE, READY, UNCORDON), row));
  assertFails(withRows(script('evacuate "$node" || true', REBOOT, PAUSE, READY, UNCORDON), row), 'drain/failure-ignored');
});

test('rows apply to Markdown', () => {
  const page = {
    'p.md': '# Flash\n\n```sh\nkubectl cordon w-1\nflash --url w-1-bmc\nflash --url w-2-bmc\nchat done\nkubectl uncordon w-1\n```\n',
  };
  const rules = rulesOf(judged(withRows(page, FLASH, CHAT)));
  assert.ok(rules.includes('plan/no-drain') && !rules.includes('input/plan'), rules.join());
});

const kubectl = (text: string) => ({ command: text.replace('$node', '{{ inventory_hostname }}'), delegate_to: 'localhost' });
const playOf = (...tasks: object[]): Files => ({
  'p.yml': dump([{ hosts: 'workers', serial: 1, gather_facts: false, tasks }]),
  'hosts.ini': '[workers]\nw-[1:4]\n',
});
const drained = (...work: object[]) => playOf(kubectl(DRAIN), ...work, kubectl(READY), kubectl(UNCORDON));
const ROLE = { include_role: { name: 'acme.firmware.update' } };

for (const [task, row] of [
  [{ 'acme.dc.flash': {} }, { module: 'acme.dc.flash', does: 'stops the node' }],
  [
    { 'acme.dc.flash': { host: '{{ inventory_hostname }}' }, delegate_to: 'localhost' },
    { module: 'flash', does: 'stops $host' },
  ],
  [ROLE, { role: 'acme.firmware.update', does: 'stops the node' }],
  [{ command: 'flash --url {{ inventory_hostname }}-bmc', delegate_to: 'localhost' }, FLASH],
])
  test(`in a playbook, ${JSON.stringify(row)} is simulated`, () => {
    assertPasses(withRows(drained(task), row));
    assertFails(withRows(playOf(task), row), 'plan/no-drain');
  });

test('a module can be a wait, but a disruptive one is never harmless', () => {
  const tasks = [kubectl(DRAIN), { command: 'systemctl reboot', async: 1, poll: 0 }, { 'acme.dc.healthy': {} }, kubectl(UNCORDON)];
  assertPasses(withRows(playOf(...tasks), { module: 'acme.dc.healthy', does: 'waits for the reboot' }));
  assertFails(withRows(drained({ 'acme.dc.bmc': { state: 'reset' } }), { module: 'acme.dc.bmc', does: NOTHING }), 'input/plan');
  assertFails(withRows(drained({ include_role: { name: 'reboot_all' } }), { role: 'reboot_all', does: NOTHING }), 'input/plan');
});

test('the row of a role in the repository describes its unknown tasks, and no other', () => {
  const row = { role: 'cmdb', does: NOTHING };
  const withRole = (tasks: string) => ({ ...drained({ include_role: { name: 'cmdb' } }), 'roles/cmdb/tasks/main.yml': tasks });
  const unknown = '- command: cmdb-sync\n- acme.cmdb.host: {}\n';
  assertFails(withRole(unknown), 'input/plan');
  assertPasses(withRows(withRole(unknown), row));
  assertFails(withRows(withRole(`${unknown}- command: ufw enable\n`), row), 'input/plan');
});

test('an invalid row is an error at its line', () => {
  const configuration = 'commands:\n  - run: chat *\n    does: is harmless\n';
  const { status, findings } = judged({ ...around('chat a'), 'premortem.yaml': configuration });
  const { location } = findings.find(({ rule }) => rule === 'input/schema');
  assert.equal([status, location.file, location.line, location.column], [2, 'premortem.yaml', 3, 11]);
  assert.is(judged(withRows(around(), { run: 'a', module: 'b', does: NOTHING })).status, 2);
});

test('the ticket lists the rows that the plan relies on', () => {
  const { stdout } = run(withRows(around('chat a'), NOTIFY, CHAT), 'lint', '-f', 'ticket');
  assert.match(
    stdout,
    /DESCRIBED IN THE CONFIGURATION\n- premortem.yaml:8: the command `chat \*` changes nothing in the cluster\s+\(used at p.sh:5\)\n\n/,
  );
});

test('a run over the whole project reports a row that no runbook uses', () => {
  const files = withRows(around('chat a'), NOTIFY, CHAT);
  const unusedIn = (...paths: string[]) =>
    JSON.parse(onFiles(files, 'lint', ...paths, '-f', 'json').stdout).findings.flatMap(({ rule, location }) =>
      rule === 'suppression/unused' ? location.line : [],
    );
  assert.equal(unusedIn(), [4]);
  assert.equal(unusedIn('p.sh'), []);
});

test('JSON proposes rows that have no argument of the call but its subcommand and node', () => {
  const [{ everywhere }] = judged(around('sudo bmc flash --password hunter2 --url "$node-ilo" -v')).questions;
  assert.equal(everywhere, [
    { run: 'bmc flash *', does: NOTHING },
    { run: 'bmc flash --password * --url $node-ilo *', does: 'stops $node' },
  ]);
  const [ofModule] = judged(drained({ 'acme.cmdb.host': {} })).questions;
  assert.equal(ofModule.everywhere[0], { module: 'acme.cmdb.host', does: NOTHING });
});

test.run();
