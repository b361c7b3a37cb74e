/** What runs only after a failure costs nothing if it is sound, and is reported with its condition if it does more harm than the plan. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { catalogueRules } from '../../engine/judge/rules.js';
import { CLUSTER, runbook, stepsOf } from './helpers.js';
import { fence } from './tickets/helpers.js';
import { long } from '../../long.js';

const cluster = parseInput({
  file: 'cluster.yaml',
  text: `${CLUSTER.replace('replicas: 2', 'replicas: 2\n      preStopSeconds: 5')}  services: [{ name: web, namespace: shop, selector: { app: web } }]\n`,
});

function doubtsIn(file, text) {
  const options = { files: { 'hosts.ini': '[workers]\nworker-[1:4]\n[servers]\ncp-1' } };
  const { findings } = check([runbook(file, text, options), cluster], catalogueRules, { changes: false, answers: false, runs: 1 }).report;
  return findings.filter(({ doubt, rule }) => doubt && /^input\/(?:plan|guess|reference)$/.test(rule)).map(({ message }) => message);
}

const DRAIN = 'kubectl drain worker-2 --ignore-daemonsets';
const REBOOT = 'ssh worker-2 sudo reboot\nkubectl wait --for=condition=Ready=Unknown node/worker-2';
const READY = 'kubectl wait --for=condition=Ready node/worker-2 --timeout=15m';
const UNCORDON = 'kubectl uncordon worker-2';
const CHECK = 'curl -fsS https://shop.example.com/healthz';
const ALL = 'for n in worker-1 worker-2 worker-3 worker-4; do ssh $n sudo reboot; done';

/** Each form runs the commands `@` after a failure, while worker-2 is drained. */
const script = (...lines) => ['plan.sh', ['set -e', ...lines, UNCORDON].join('\n')];
const PLAN = `# Plan\n## Steps${fence([DRAIN, REBOOT, READY, UNCORDON].join('\n'))}`;
const FORMS = {
  'if curl fails': script(DRAIN, `if ! ${CHECK}; then @; exit 1; fi`),
  'if curl fails, in a function': script(`verify() { ${CHECK} || { @; return 1; }; }`, DRAIN, 'verify'),
  'if kubectl fails': script(DRAIN, REBOOT, `${READY} || { @; exit 1; }`),
  'if ssh fails': script(DRAIN, 'ssh worker-2 sudo systemctl restart kubelet || { @; exit 1; }'),
  'if a check fails': script(
    DRAIN,
    'set +e',
    'ssh worker-2 sudo systemctl restart kubelet',
    'rc=$?',
    'if [ $rc -ne 0 ]; then @; exit 1; fi',
  ),
  'if a step fails': script(DRAIN, REBOOT, `${READY} || failed=1`, 'if [ -n "${failed:-}" ]; then @; fi', '[ -z "${failed:-}" ]'),
  'if this command fails': script(DRAIN, 'undo() { @; }', 'trap undo ERR', REBOOT, READY, 'trap - ERR'),
  'if this command fails, at the exit': script(
    DRAIN,
    'undo() { if [ $? -ne 0 ]; then @; fi; }',
    'trap undo EXIT',
    REBOOT,
    READY,
    'trap - EXIT',
  ),
  'if the script is interrupted': script(DRAIN, 'undo() { @; exit 1; }', 'trap undo INT TERM', REBOOT, READY, 'trap - INT TERM'),
  'if a task of the block fails': [
    'plan.yml',
    `- hosts: localhost
  tasks:
    - command: ${DRAIN}
    - block: [{ command: ssh worker-2 sudo systemctl restart kubelet }]
      rescue: [{ shell: "@" }, { fail: { msg: Stopped } }]
    - command: ${UNCORDON}`,
  ],
  'under "Rollback"': ['plan.md', `${PLAN}## Rollback${fence('@')}`],
  'under "The node stays down"': ['plan.md', `${PLAN}## Troubleshooting\n### The node stays down${fence('@')}`],
  'if the check fails': ['plan.md', `${fence(DRAIN)}If the check fails, run:${fence('@')}Then:${fence(UNCORDON)}`],
  'if it fails': ['plan.md', `${fence(DRAIN)}If it fails, run \`@\`.\n\nThen:${fence(UNCORDON)}`],
  'if it hangs': ['plan.md', fence(`${DRAIN}\n# If it hangs:\n@\n\n${UNCORDON}`)],
  'if curl fails, in a code block': ['plan.md', `${fence(DRAIN)}${fence(`${CHECK} || { @; exit 1; }\n${UNCORDON}`)}`],
};

for (const [name, [file, text]] of Object.entries(FORMS)) {
  const condition = name.split(',')[0];
  const doubtsWith = (commands) =>
    doubtsIn(
      file,
      text.replace('@', () => commands),
    );
  test(`${name}: work on the drained node is no doubt`, () =>
    assert.equal(doubtsWith('ssh worker-2 sudo /opt/boot-old-kernel && ssh worker-2 sudo reboot'), []));
  test(`${name}: a reboot of all workers is reported`, () =>
    assert.match(doubtsWith(ALL).join('\n'), new RegExp(`^${condition}, the steps from here on do more harm than the plan: [^\\n]+$`)));
  test(`${name}: unknown work on another node is a doubt`, () =>
    assert.match(doubtsWith('ssh worker-3 sudo /opt/repair').join('\n'), new RegExp(`^${condition}, .*not simulated`)));
}

const afterCheck = (plan, handler) => doubtsIn('plan.sh', `set -e\n${plan}\n${CHECK} || { ${handler}; exit 1; }`);
const REPAIR = 'ssh worker-2 sudo /opt/repair';
const block = (rescue, tasks = `{ command: ssh worker-2 sudo systemctl restart kubelet }`) => [
  'plan.yml',
  `- hosts: localhost\n  tasks:\n    - command: ${DRAIN}\n    - block: [${tasks}]\n      rescue: [${rescue}]\n    - command: ${UNCORDON}`,
];
const GOES_ON = {
  'a handler without an exit': script(DRAIN, `ssh worker-2 sudo apt-get -y upgrade || ${REPAIR}`),
  'a return that the caller ignores': script(`verify() { ${CHECK} || { ${REPAIR}; return 1; }; }`, DRAIN, 'verify || true'),
  'the exit of a subshell': script(DRAIN, `(${CHECK} || { ${REPAIR}; exit 1; }) || true`),
  'an ERR trap without set -e': script('set +e', DRAIN, `trap '${REPAIR}' ERR`, REBOOT, READY, 'trap - ERR'),
  'a signal trap without an exit': script(DRAIN, `trap '${REPAIR}' INT`, REBOOT, READY, 'trap - INT'),
  'a rescue that does not fail': block(`{ shell: ${REPAIR} }`),
  'a rescue that fails only sometimes': block(`{ shell: ${REPAIR} }, { fail: { msg: Stopped }, when: strict }`),
  'a rescue of tasks after the uncordon': block(
    `{ shell: ${REPAIR} }, { fail: { msg: Stopped } }`,
    `{ command: ${UNCORDON} }, { command: ssh worker-2 sudo systemctl restart kubelet }`,
  ),
};

for (const [name, [file, text]] of Object.entries(GOES_ON))
  test(`a drain does not contain the work of ${name}`, () => assert.match(doubtsIn(file, text).join(), /^if .*not simulated/));

const onHosts = (hosts, header, rescue) => `- hosts: ${hosts}\n${header}  tasks:
    - { command: 'kubectl drain {{ inventory_hostname }} --ignore-daemonsets', delegate_to: localhost }
    - block: [{ command: systemctl restart kubelet, register: restarted }]
      rescue: [${rescue}, { fail: { msg: Stopped } }]
`;
const ONE = '  serial: 1\n';

test('a rescue that fails stops the play only if no other host goes on', () => {
  const doubtsWith = (header) => doubtsIn('plan.yml', onHosts('worker-1,worker-2', header, '{ shell: /opt/repair }')).length;
  assert.equal([ONE, '  any_errors_fatal: true\n', '  max_fail_percentage: 0\n', ''].map(doubtsWith), [0, 0, 0, 1]);
});

test('a drain contains a change of files by a module only on a worker', () => {
  const doubtsOn = (host) => doubtsIn('plan.yml', onHosts(host, ONE, '{ file: { path: /srv/data, state: absent } }')).join();
  assert.is(doubtsOn('worker-2'), '');
  assert.match(doubtsOn('cp-1'), '/srv/data');
});

test('a rescue is also read with the results of its block', () => {
  const rescue = '{ shell: ssh worker-3 /opt/repair, when: restarted is defined }';
  assert.match(doubtsIn('plan.yml', onHosts('worker-2', ONE, rescue)).join(), 'not simulated');
});

test('a child process that exits with success does not stop the script', () => {
  const doubtsAfter = (status) => doubtsIn(...script(DRAIN, `(ssh worker-2 sudo apt-get -y upgrade || { ${REPAIR}; exit ${status}; })`));
  assert.equal([doubtsAfter(1).length, doubtsAfter(0).length], [0, 1]);
});

test('a handler that exits is read even if its check passes on the input', () => {
  const check = `kubectl get node worker-1 | grep -qw Ready || { ${ALL}; exit 1; }`;
  assert.match(doubtsIn(...script(DRAIN, check)).join(), 'more harm');
});

test('a handler that was harmful only later is not taken for harmless', () => {
  const undo = `trap 'ssh worker-1 /opt/repair; exit 1' ERR`;
  const loop = `for n in worker-1 worker-2; do eval "kubectl drain $n --ignore-daemonsets"; ${undo}; ${CHECK}; trap - ERR; kubectl uncordon $n; done`;
  assert.match(doubtsIn('plan.sh', `set -e\n${loop}`).join(), 'not simulated');
});

long(test)('a handler that is too long to be read is a doubt', () => {
  const endless = 'for a in {1..400}; do for b in {1..400}; do :; done; done';
  assert.match(doubtsIn(...script(DRAIN, `trap '${endless}' ERR`, READY, 'trap - ERR')).join(), 'too many to be read');
});

test('an assumption in a handler is a doubt there too', () => {
  const handler = 'if [ -f /run/busy ]; then kubectl drain worker-3 --ignore-daemonsets; fi';
  assert.match(doubtsIn(...script(DRAIN, `${CHECK} || { ${handler}; exit 1; }`)).join(), 'known only at run time');
});

test('unknown work is not contained because the plan has other unknown work', () => {
  const doubts = afterCheck('ssh worker-2 sudo /opt/harden', 'ssh worker-3 sudo /opt/repair');
  assert.match(doubts.join('\n'), /^if curl fails/m);
});

test('the work of a handler is a doubt beside another rule at its line, and in a plan without findings', () => {
  assert.match(afterCheck('kubectl -n shop get pods\nkubectl cordon worker-2', 'ssh worker-3 $TOOL').join(), 'if curl fails');
});

test('a drain does not contain work on the data of etcd, even if the script then stops', () => {
  const after = (node) =>
    `set -e\nkubectl drain ${node} --ignore-daemonsets\n${CHECK} || { ssh ${node} sudo rm -rf /var/lib/etcd/member; exit 1; }`;
  assert.match(doubtsIn('plan.sh', after('cp-1')).join(), 'if curl fails');
  assert.equal(doubtsIn('plan.sh', after('worker-2')), []);
});

const loopWith = (handler) =>
  `set -e\ndone=\ntrap '${handler}' ERR\nfor n in worker-1 worker-2 worker-3 worker-4; do\nkubectl drain $n --ignore-daemonsets\nkubectl uncordon $n\ndone="$done $n"\ndone`;

test('a trap is read in every iteration', () => {
  assert.match(doubtsIn('plan.sh', loopWith('for d in $done; do ssh $d sudo reboot; done')).join(), 'more harm');
  assert.match(doubtsIn('plan.sh', loopWith('[ $n != worker-4 ] || ssh worker-1 /opt/repair')).join(), 'not simulated');
  assert.equal(doubtsIn('plan.sh', loopWith('for d in $done $n; do kubectl uncordon $d; done')), []);
});

test('a trap is read where a query fails and where a branch exits, with the values that hold there', () => {
  const around = (line) => `set -e\nr=0\ntrap 'kubectl -n shop scale deploy/web --replicas=$r' EXIT\n${line}\nr=3`;
  assert.match(doubtsIn('plan.sh', around(CHECK)).join(), 'if this command fails, the steps from here on do more harm');
  assert.match(doubtsIn('plan.sh', around('if [ -f /run/skip ]; then exit 0; fi')).join(), 'if the script exits here');
  assert.equal(doubtsIn('plan.sh', around('echo start')), []);
});

const RELEASE = 'kubectl -n shop rollout restart deploy/web\nkubectl -n shop rollout status deploy/web';
const UNDO = 'kubectl -n shop rollout undo deploy/web';

test('an undo is no doubt only if the plan has rolled that workload out', () => {
  assert.equal(afterCheck(RELEASE, UNDO), []);
  assert.match(afterCheck(DRAIN, UNDO).join(), 'if curl fails');
});

test('the restoration of a file is no doubt only if the plan has changed that file', () => {
  const edit = "ssh worker-2 sudo sed -i 's/a/b/' /etc/chrony/chrony.conf";
  const own = (handler) => afterCheck(edit, handler).filter((message) => message.startsWith('if curl fails'));
  assert.equal(own('ssh worker-2 sudo cp /var/backups/chrony.conf /etc/chrony/chrony.conf'), []);
  assert.is(own('ssh worker-2 sudo cp /var/backups/fstab /etc/fstab').length, 1);
});

test('a change of the same workload is still simulated', () =>
  assert.match(
    afterCheck('kubectl -n shop scale deploy/web --replicas=3', 'kubectl -n shop scale deploy/web --replicas=0').join(),
    'more harm',
  ));

test('a node whose drain has failed does not count as drained', () => {
  const drains = `kubectl drain worker-2 worker-3 --ignore-daemonsets --timeout=5m`;
  assert.match(doubtsIn('plan.sh', `${drains} || { ssh worker-2 /opt/repair; exit 1; }`).join(), 'if kubectl fails');
});

test('a node that is back in service does not count as drained', () =>
  assert.match(afterCheck(`${DRAIN}\n${UNCORDON}`, 'ssh worker-2 /opt/repair').join(), 'if curl fails'));

test('a recovery adds no step to the plan', () => {
  const { steps } = stepsOf('plan.sh', `${CHECK} || { ${DRAIN}; exit 1; }\nssh worker-2 sudo reboot`);
  assert.equal(
    steps.map(({ action }) => action),
    ['reboot'],
  );
});

test('a gate with an undo and an exit stops the plan', () => {
  const { steps } = stepsOf('plan.sh', `${RELEASE} --timeout=5m || { ${UNDO}; exit 1; }\n${DRAIN}`);
  assert.not.match(JSON.stringify(steps), 'continueAfter');
});

test('an instruction in words is followed too', () =>
  assert.match(doubtsIn('plan.md', `${PLAN}## Rollback\nReboot all workers at once.`).join(), 'under "Rollback", the steps'));

for (const [text, isDoubt] of [
  [`## Rollback${fence('./rollback.sh')}`, true],
  [`## Rollback${fence('sudo reboot')}`, false],
  ['## Troubleshooting\n|Problem|Fix|\n|-|-|\n|Errors|`kubectl -n shop scale deploy/web --replicas=0`|', true],
  ['## Troubleshooting\n|Problem|Action|\n|-|-|\n|Node is NotReady|Restart the kubelet|\n|Drain hangs|Check the budgets|', false],
])
  test(`${JSON.stringify(text)} is ${isDoubt ? 'a' : 'no'} doubt`, () => assert.is(doubtsIn('plan.md', PLAN + text).length > 0, isDoubt));

long(test)('recoveries beyond the limit stay doubts', () => {
  const handlers = Array.from(
    { length: 21 },
    (_, index) => `${CHECK} || { kubectl -n shop scale deploy/web --replicas=${index + 3}; exit 1; }`,
  );
  assert.match(doubtsIn('plan.sh', [DRAIN, ...handlers].join('\n')).join(), /^if curl fails, [^\n]*too many/);
});

const LEAVE = ['kubectl drain cp-2 --ignore-daemonsets', 'ssh cp-2 sudo kubeadm reset -f', 'kubectl delete node cp-2'];
const KUBEADM_JOIN = 'kubeadm join lb:6443 --token a.b --control-plane';
const JOIN = `ssh cp-4 sudo ${KUBEADM_JOIN}`;
const REPLACE = `# Replace cp-2${fence([...LEAVE, JOIN, 'kubectl wait --for=condition=Ready node/cp-4 --timeout=10m'].join('\n'))}`;
const tasksOf = (lines) => lines.map((line) => `{ command: ${JSON.stringify(line)} }`).join();
/** Each form runs its lines if the join fails. */
const AFTER_JOIN = {
  'a rollback that names the join': (lines) => ['plan.md', `${REPLACE}## Rollback\n\nIf the join fails:${fence(lines.join('\n'))}`],
  'a general rollback': (lines) => ['plan.md', `${REPLACE}## Rollback${fence(lines.join('\n'))}`],
  'a sentence below the join': (lines) => ['plan.md', `${REPLACE}\nIf this fails, run:${fence(lines.join('\n'))}`],
  'a branch': (lines) => ['plan.sh', ['set -e', ...LEAVE, `${JOIN} || { ${lines.join('; ')}; exit 1; }`].join('\n')],
  'a trap': (lines) => ['plan.sh', ['set -e', LEAVE[0], `trap '${lines.join('; ')}' ERR`, ...LEAVE.slice(1), JOIN].join('\n')],
  'a rescue': (lines) => [
    'plan.yml',
    `- hosts: localhost\n  tasks:\n    - block: [${tasksOf([...LEAVE, JOIN])}]\n      rescue: [${tasksOf(lines)}, { fail: {} }]\n`,
  ],
};

for (const [name, form] of Object.entries(AFTER_JOIN))
  test(`${name} runs without the member whose join has failed`, () => {
    const harmsOf = (...lines) => doubtsIn(...form(lines)).filter((message) => message.includes('more harm'));
    assert.match(harmsOf('ssh cp-1 sudo reboot').join(), /quorum|API/);
    assert.equal(harmsOf('ssh cp-4 sudo kubeadm reset -f', JOIN), []);
  });

test('a sentence about a later step keeps the new member', () => {
  const later = `${REPLACE}\nThen drain a worker:${fence(DRAIN)}\nIf this fails, run:${fence('ssh cp-1 sudo reboot')}`;
  assert.not.match(doubtsIn('plan.md', later).join(), 'quorum');
});

test.run();
