/** Deadlines, calls that are made once, and what a run leaves if it stops. */
import { applyPatch } from 'diff';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import {
  clusterWith,
  deployment,
  DRAIN,
  imported,
  lint,
  loop,
  mistakesOf,
  READY,
  REBOOT,
  run,
  SERVERS,
  UNCORDON,
  WORKERS,
} from './cluster.js';
import { long, longExcept } from '../../long.js';

const test = suite('a run that ends early');

const RULE = 'plan/deadline-too-short';
const NOT_READY = 'until kubectl get node "$node" | grep -qw NotReady; do sleep 5; done';
const IS_READY = 'kubectl get node "$node" | grep -qw Ready';
const ready = (timeout: string) => `kubectl wait --for=condition=Ready "node/$node" ${timeout}`;

/** The wait is line 7. */
const waiting = (wait: string, nodes = WORKERS) => ({ 'plan.sh': loop(nodes, DRAIN, REBOOT, NOT_READY, wait, UNCORDON) });

const task = (text: string, ...keywords: string[]) => [`    - ${text}`, ...keywords.map((line) => `      ${line}`), ''].join('\n');
const kubectl = (args: string, ...keywords: string[]) => task(`command: kubectl ${args} {{ inventory_hostname }}`, ...keywords);
const playbook = (hosts: string, ...tasks: string[]) => ({
  'plan.yml': `- hosts: ${hosts.replaceAll(' ', ',')}\n  serial: 1\n  tasks:\n${kubectl('drain --ignore-daemonsets')}${tasks.join('')}`,
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': `${hosts.replaceAll(' ', '\n')}\n`,
});

function withSpec(more, cluster = clusterWith()) {
  const document = JSON.parse(cluster);
  return { 'cluster.json': JSON.stringify({ ...document, spec: { ...document.spec, ...more } }) };
}

const strict = (files) => lint(files, '--no-mitigations', '--fail-on', 'review-first');
const findingOf = (files, rule = RULE) => strict(files).findings.find((finding) => finding.rule === rule);
const endsOf = (files) => (strict(files).timelines[0].earlyEnds ?? []).map(({ location, cordoned }) => [location.line, cordoned]);

/** Each takes its limit in seconds. */
const WAITS = {
  '--timeout': (seconds: number) => ready(`--timeout=${seconds}s`),
  timeout: (seconds: number) => `timeout ${seconds} bash -c "until kubectl get node $node | grep -qw Ready; do sleep 5; done"`,
  'a counter': (seconds: number) => `n=0; until ${IS_READY}; do n=$((n + 1)); [ $n -le ${seconds / 5} ] || exit 1; sleep 5; done`,
  'a for loop': (seconds: number) =>
    `for n in $(seq ${seconds / 5}); do ${IS_READY} && break; [ $n -lt ${seconds / 5} ] || exit 1; sleep 5; done`,
  'the clock': (seconds: number) => `end=$((SECONDS + ${seconds})); until ${IS_READY}; do ((SECONDS < end)) || exit 1; sleep 5; done`,
};

for (const [name, wait] of Object.entries(WAITS))
  longExcept(test, ['the clock'])(`${name} is compared with the shortest reboot, and five minutes cost nothing`, () => {
    assert.equal(mistakesOf(waiting(wait(30))), [`${RULE}:7`]);
    assert.equal(endsOf(waiting(wait(30))), [[7, ['w-1']]]);
    assert.is(strict(waiting(wait(300))).status, 0);
  });

test('kubectl wait has a deadline of 30s by default', () => {
  assert.match(findingOf(waiting(ready(''))).message, 'gives up after 30s');
});

test('a limit or a pause of unknown length is no deadline', () => {
  for (const wait of [ready('--timeout="$LIMIT"'), WAITS['a counter'](30).replace('sleep 5', 'sleep "$PAUSE"')])
    assert.is(findingOf(waiting(wait)), undefined);
});

long(test)('an assumed duration gives a possible mistake, which says how to state the real one', () => {
  const { status, stdout } = run(waiting(ready('--timeout=30s')), 'lint');
  const text = stdout.replaceAll(/\s+/g, ' ');
  assert.is(status, 1);
  assert.match(text, /warning\[plan\/deadline-too-short\].*assumed to take at least 2m.*may stop here, and leave w-1 cordoned/);
  assert.match(text, 'add rebootDuration');
});

long(test)('a stated duration decides, and a part of its range is a possibility', () => {
  const severityOf = (rebootDuration, timeout: string) =>
    findingOf({ ...waiting(ready(`--timeout=${timeout}`)), ...withSpec({ rebootDuration }) })?.severity;
  assert.is(severityOf('70s', '30s'), undefined);
  assert.is(severityOf('10m', '5m'), 'error');
  assert.is(severityOf({ least: '2m', likely: '3m', most: '10m' }, '5m'), 'warning');
});

test('a stated range must be in order', () => {
  const { status, stdout } = run({ ...waiting(READY), ...withSpec({ rebootDuration: { least: '5m', likely: '3m', most: '1m' } }) }, 'lint');
  assert.is.not(status, 0);
  assert.match(stdout, 'rebootDuration must satisfy least <= likely <= most');
});

long(test)('a wait for NotReady is compared with the grace period', () => {
  const plan = (timeout: string) => ({
    'plan.sh': loop(
      WORKERS,
      DRAIN,
      REBOOT,
      `kubectl wait --for=condition=Ready=Unknown "node/$node" --timeout=${timeout}`,
      READY,
      UNCORDON,
    ),
  });
  const slow = withSpec({ controlPlane: { controllerManager: { flags: { 'node-monitor-grace-period': '100s' } } } });
  assert.equal([findingOf(plan('30s')).severity, findingOf(plan('1m'))], ['warning', undefined]);
  assert.is(findingOf({ ...plan('1m'), ...slow }).severity, 'error');
});

test('a wait for a rollout is compared with the initial delay of its probe', () => {
  const cluster = { 'cluster.json': clusterWith([deployment('cart', [3, 4], { minStartSeconds: 90 })]) };
  const plan = (timeout: string) => ({
    'plan.sh': `set -e\nkubectl -n shop rollout restart deploy/cart\nkubectl -n shop rollout status deploy/cart --timeout=${timeout}\n`,
    ...cluster,
  });
  assert.match(findingOf(plan('1m')).message, 'a new pod of shop/cart is not Ready for at least 1m30s: the plan will stop');
  assert.is(findingOf(plan('10m')), undefined);
});

long(test)('the timeout of a drain is compared with the grace periods, also that of timeout(1)', () => {
  const cluster = { 'cluster.json': clusterWith([deployment('cart', [1, 3], { terminationGracePeriodSeconds: 120 })]) };
  for (const drain of [DRAIN.replace('10m', '1m'), `timeout 60 ${DRAIN}`]) {
    const files = { 'plan.sh': loop('w-1', drain, UNCORDON), ...cluster };
    assert.equal(mistakesOf(files), ['drain/timeout-too-short:4']);
    assert.equal(endsOf(files), [[4, ['w-1']]]);
  }
});

long(test)('Ansible: reboot_timeout, the timeout of a module, and retries times delay', () => {
  const uncordon = kubectl('uncordon');
  const detached = task('shell: reboot', 'async: 1', 'poll: 0');
  const polled = (retries: number) =>
    kubectl('get node', 'register: node', `until: "' Ready' in node.stdout"`, `retries: ${retries}`, 'delay: 5');
  const forms = [
    (seconds: number) => [task(`reboot: { reboot_timeout: ${seconds} }`)],
    (seconds: number) => [detached, task(`wait_for_connection: { delay: 60, timeout: ${seconds} }`)],
    (seconds: number) => [detached, task('pause: { seconds: 60 }'), polled(seconds / 5)],
  ];
  for (const form of forms) {
    assert.match(findingOf(playbook(WORKERS, ...form(30), uncordon)).message, /gives up after 30s.*leave w-1 cordoned/);
    assert.is(findingOf(playbook(WORKERS, ...form(300), uncordon)), undefined);
  }
});

long(test)('fix raises the limit and nothing else, and an imported plan keeps it', () => {
  const files = waiting(ready('--timeout=30s'));
  const { stdout } = run(files, 'fix', '--fail-on', 'review-first');
  const fixed = applyPatch(files['plan.sh'], stdout.slice(stdout.indexOf('--- a/')));
  assert.is(fixed, files['plan.sh'].replace('30s', '20m'));
  assert.match(findingOf({ 'imported.yaml': imported(files) }).message, 'after 30s');
});

long(test)('a handler that uncordons leaves only the other nodes cordoned', () => {
  const withHead = (head: string) => ({ 'plan.sh': waiting(ready(''), 'w-1 w-2')['plan.sh'].replace('set -e', `set -e; ${head}`) });
  const trap = `trap '${UNCORDON}' EXIT`;
  assert.equal(endsOf(withHead(trap)), [[7, []]]);
  assert.equal(endsOf(withHead(`${trap}; kubectl cordon w-1 w-2`)), [[7, ['w-2']]]);
});

test('a stop that leaves most nodes cordoned is a harm of its own', () => {
  const files = { 'plan.sh': waiting(ready(''), 'w-1')['plan.sh'].replace('set -e', 'set -e; kubectl cordon w-1 w-2 w-3') };
  assert.match(
    findingOf(files, 'plan/stop-leaves-degraded').message,
    'w-1, w-2 and w-3 cordoned: only 1 of 4 nodes still accepts new pods',
  );
});

long(test)('a stop names the members that stay out of their load balancer', () => {
  const balancer = { name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', pool: 'kube', members: SERVERS.split(' ') };
  const member = (verb: string) => `# premortem: { action: lb-member, operation: ${verb}, member: $node }\n  ./member.sh`;
  const plan = loop(SERVERS, member('disable'), DRAIN, REBOOT, NOT_READY, ready(''), UNCORDON, member('enable'));
  assert.match(findingOf({ 'plan.sh': plan, ...withSpec({ loadBalancers: [balancer] }) }).message, 'cp-1 out of the load balancer api');
});

long(test)('a stop in an upgrade leaves the control plane half upgraded', () => {
  const upgrade = 'ssh "$node" sudo kubeadm upgrade apply -y v1.34.4';
  const files = { 'plan.sh': loop(SERVERS, DRAIN, upgrade, REBOOT, NOT_READY, ready(''), UNCORDON) };
  assert.match(findingOf(files, 'plan/stop-leaves-degraded').message, /upgraded only on cp-1: the API servers run different versions/);
});

long(test)('leaving most workers cordoned is a harm, unlike leaving one or retiring a pool', () => {
  const node = (name: string, pool: string) => ({ name, roles: ['worker'], kubeletVersion: 'v1.34.3', labels: { pool } });
  const nodes = [...['w-1', 'w-2', 'w-3', 'w-4'].map((name) => node(name, 'old')), ...['n-1', 'n-2'].map((name) => node(name, 'new'))];
  const leaves = (names: string, ...work: string[]) =>
    findingOf({ 'plan.sh': loop(names, DRAIN, ...work), ...withSpec({ nodes, etcd: undefined }) }, 'plan/left-degraded') !== undefined;
  const reboot = [REBOOT, NOT_READY, READY];
  assert.equal([leaves(WORKERS, ...reboot), leaves('w-1 w-2 w-3 n-1')], [true, true]);
  assert.equal([leaves('w-1', ...reboot), leaves(WORKERS)], [false, false]);
});

const OWN = '--server https://127.0.0.1:6443';
const RETRIED = ['register: result', 'until: result.rc == 0', 'retries: 90', 'delay: 10'];
const ETCD = task('command: etcdctl endpoint health --cluster', ...RETRIED);
const afterReboot = (...tasks: string[]) => playbook(SERVERS, task('reboot:'), ...tasks, ETCD);

long(test)('a call that is made once through the API server of a rebooted node can be refused', () => {
  const once = afterReboot(kubectl(`${OWN} uncordon`));
  assert.equal(mistakesOf(once), ['plan/call-fails:6']);
  assert.equal(endsOf(once), [[6, ['cp-1']]]);
  assert.equal(mistakesOf(afterReboot(kubectl(`${OWN} get node`), kubectl('uncordon'))), [`${RULE}:6`]);
  assert.equal(mistakesOf(afterReboot(task('uri: { url: "https://127.0.0.1:6443/readyz" }'), kubectl('uncordon'))), [`${RULE}:6`]);
});

long(test)('a call passes if it is repeated, follows an answer, or may go to any API server', () => {
  const plans = [
    afterReboot(kubectl(`${OWN} uncordon`, ...RETRIED)),
    afterReboot(kubectl(`${OWN} get node`, ...RETRIED), kubectl(`${OWN} uncordon`)),
    afterReboot(kubectl('uncordon')),
  ];
  for (const plan of plans)
    assert.equal(
      strict(plan).findings.filter(({ severity }) => severity !== 'info'),
      [],
    );
});

test('a call to an API server that is down fails, although others serve', () => {
  const plan = loop('cp-1', DRAIN, REBOOT, NOT_READY, 'kubectl --server "https://$node:6443" uncordon "$node"');
  const { findings } = strict({ 'plan.sh': plan });
  assert.equal(
    findings.filter(({ severity }) => severity !== 'info').map(({ rule, severity }) => `${severity} ${rule}`),
    ['error plan/call-fails'],
  );
});

const rebootBlock = (node, attempts = 120) => [
  `boot=$(kubectl get node ${node} -o jsonpath='{.status.nodeInfo.bootID}')`,
  `kubectl drain ${node} --ignore-daemonsets --timeout=10m`,
  `ssh ${node} sudo reboot || true`,
  'n=0',
  `until [ "$(kubectl get node ${node} -o jsonpath='{.status.nodeInfo.bootID}')" != "$boot" ]; do`,
  `  n=$((n + 1)); [ $n -lt ${attempts} ] || exit 1`,
  '  sleep 10',
  'done',
  `kubectl wait --for=condition=Ready node/${node} --timeout=10m`,
  `kubectl uncordon ${node}`,
];
const rebootBlocks = (count) => Array.from({ length: count }, (_, index) => rebootBlock(`w-${(index % 4) + 1}`)).flat();
const lintLines = (lines) => lint({ 'p.sh': lines.join('\n') }, '--no-mitigations', '--fail-on', 'review-first');
const limitNotes = (findings) => findings.filter(({ message }) => message.startsWith('the script is too long'));

long(test)('in a script of 2,000 lines with a trap, only the last block with its short deadline gets a concern', () => {
  const { findings } = lintLines(['set -e', "trap 'echo ended' EXIT", ...rebootBlocks(199), ...rebootBlock('w-1', 2)]);
  const concerns = findings.filter(({ severity }) => severity !== 'info');
  assert.equal(
    concerns.map(({ location, message }) => [location.line, message.startsWith('this step gives up after 10s')]),
    [[1997, true]],
  );
  assert.equal(limitNotes(findings), []);
});

long(test)('a long function says where failures are no longer followed, and its polls still stop it', () => {
  const { status, findings } = lintLines(['set -e', 'main() {', ...rebootBlocks(120), '}', 'main']);
  assert.is(limitNotes(findings).length, 1);
  assert.is(status, 0);
});

long(test)('a stop among equivalent nodes leaves only the first batch cordoned', () => {
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'] },
    { name: 'w', roles: ['worker'], count: 12 },
  ];
  const names = Array.from({ length: 12 }, (_, index) => `w-${index + 1}`).join(' ');
  const files = { ...waiting(ready('--timeout=30s'), names), ...withSpec({ nodes, workloads: [], services: [] }) };
  assert.equal(endsOf(files), [[7, ['w-1']]]);
});

const NEW_BOOT = `kubectl get node "$node" -o jsonpath='{.status.nodeInfo.bootID}' | grep -qv "$old"`;
const OLD_BOOT = 'old=$(ssh "$node" cat /proc/sys/kernel/random/boot_id)';
/** The wait is line 7. */
const delayed = (command: string, seconds: number, giveUp = 'exit 1') => ({
  'plan.sh': loop(
    'w-1 w-2',
    DRAIN,
    OLD_BOOT,
    `ssh "$node" ${command}`,
    `end=$((SECONDS + ${seconds})); until ${NEW_BOOT} && ${IS_READY}; do ((SECONDS < end)) || ${giveUp}; sleep 30; done`,
    UNCORDON,
  ),
});

for (const command of [
  'sudo shutdown -r +30',
  'sudo systemctl reboot --when=+30min',
  `'sudo systemd-run --on-active="29min 60s" systemctl reboot'`,
  `'echo reboot | sudo at now + 30 minutes'`,
  `'nohup sh -c "sleep 30m; sudo reboot" >/dev/null 2>&1 &'`,
])
  test(`the delay of ${command} counts against the deadline`, () => {
    const { severity, message } = findingOf(delayed(command, 900));
    assert.equal([severity, /only after a delay of 30m/.test(message)], ['error', true]);
    assert.equal(mistakesOf(delayed(command, 2700)), []);
  });

long(test)('a delayed reboot needs its own time after the delay, and a pause uses the delay up', () => {
  assert.equal(mistakesOf(delayed('sudo shutdown -r +30', 1860)), [`${RULE}:7`]);
  assert.equal(mistakesOf(delayed('sudo shutdown -r +30; sleep 1500', 900)), []);
});

long(test)('a wait that gives up before a delayed reboot protects nothing', () => {
  const isEarly = (seconds: number) =>
    findingOf(delayed('sudo shutdown -r +30', seconds, 'break'), 'plan/uncordoned-too-early') !== undefined;
  assert.equal([isEarly(900), isEarly(2700)], [true, false]);
});

long(test)('reboots that are scheduled together share their delay', () => {
  const stops = (node: string, timeout: string) => `kubectl wait --for=condition=Ready=Unknown node/${node} --timeout=${timeout}`;
  const together = (first: string) => ({
    'plan.sh': ['set -e', 'for n in w-3 w-4; do ssh $n sudo shutdown -r +30; done', stops('w-3', first), stops('w-4', '5m')].join('\n'),
  });
  assert.is(findingOf(together('5m')).location.line, 3);
  assert.not(findingOf(together('35m')));
});

long(test)('a delay in a playbook counts against the timeout of a later task', () => {
  const stops = (timeout: number) =>
    playbook(
      'w-1 w-2',
      task('command: shutdown -r +10'),
      task(`wait_for: { host: "{{ inventory_hostname }}", port: 22, state: stopped, timeout: ${timeout} }`, 'delegate_to: localhost'),
    );
  assert.match(findingOf(stops(300)).message, 'delay of 10m');
  assert.not(findingOf(stops(900)));
});

long(test)('a delay counts in a document, and in the command of the reboot module', () => {
  const lines = (timeout: string) => [
    DRAIN,
    'ssh w-1 sudo shutdown -r +30',
    ready(`--timeout=${timeout}`).replace('Ready', 'Ready=Unknown'),
    READY,
  ];
  const document = (timeout: string) => ({ 'plan.md': ['# Reboot', '```sh', 'node=w-1', ...lines(timeout), UNCORDON, '```'].join('\n') });
  const module = (seconds: number) => playbook('w-1', task(`reboot: { reboot_command: shutdown -r +30, reboot_timeout: ${seconds} }`));
  assert.equal(
    [document('10m'), document('35m'), module(900), module(2700)].map((files) => findingOf(files) !== undefined),
    [true, false, true, false],
  );
});

long(test)('a new wait for a delayed reboot allows for the delay', () => {
  const files = { 'plan.sh': loop('w-1 w-2', DRAIN, 'ssh "$node" sudo shutdown -r +30', UNCORDON) };
  assert.match(run(files, 'fix').stdout, '$(date +%s) + 2700)');
});

const ETCD_HEALTHY = 'until ssh cp-1 sudo etcdctl endpoint health --cluster; do sleep 2; done';
const LABEL = 'kubectl label node w-1 example.test/done=yes';
const etcdRestart = (nodes: string, ...lines: string[]) => ({
  'plan.sh': [
    'set -e',
    `for n in ${nodes}; do ssh $n sudo mv /etc/kubernetes/manifests/etcd.yaml /root/; done; sleep 30`,
    `for n in ${nodes}; do ssh $n sudo mv /root/etcd.yaml /etc/kubernetes/manifests/; done`,
    ETCD_HEALTHY,
    ...lines,
  ].join('\n'),
});
const refusalOf = (files) => findingOf(files, 'plan/call-fails');

long(test)('a single call can be refused right after etcd has regained its quorum', () => {
  const { severity, message, location } = refusalOf(etcdRestart(SERVERS, LABEL));
  assert.equal([severity, location.line, /after etcd returns/.test(message)], ['warning', 5, true]);
});

for (const [name, lines] of Object.entries({
  'a wait for /readyz': ['until kubectl get --raw /readyz; do sleep 2; done', LABEL],
  'a poll of the API': ['until kubectl get nodes; do sleep 2; done', LABEL],
  'a repeated call': [`until ${LABEL}; do sleep 2; done`, `${LABEL}2 --overwrite`],
  'a long pause': ['sleep 120', LABEL],
}))
  test(`${name} after the return of etcd is enough`, () => assert.not(refusalOf(etcdRestart(SERVERS, ...lines))));

test('the restart of one member of three matters only to a call of its own API server', () => {
  assert.not(refusalOf(etcdRestart('cp-1', LABEL)));
  assert.ok(refusalOf(etcdRestart('cp-1', `${LABEL} --server https://cp-1:6443`)));
});

test.run();
