/** Careful scripts and their careless twins, which differ in how their steps wait and fail. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { doubtsOf, lintRunbook, lintScript, lintSteps } from '../input/runbooks/helpers.js';
import { filesOf } from './files.js';
import { lint } from './judge.js';
import { long, longExcept } from '../long.js';

const SERVERS = 'cp-1 cp-2 cp-3';
const WORKERS = 'worker-1 worker-2 worker-3 worker-4';
const DRAIN = 'kubectl drain $n --ignore-daemonsets';
const UNCORDON = 'kubectl uncordon $n';
const WORK = 'ssh $n sudo apt-get -y upgrade';
const REBOOT = 'ssh $n sudo reboot || true';
const KUBELET = 'ssh $n sudo systemctl restart kubelet';
const GONE = 'until kubectl get node $n | grep -qw NotReady; do sleep 5; done';
const READY = 'kubectl wait --for=condition=Ready node/$n --timeout=20m';
const READYZ = 'until ssh $n curl -ksf https://127.0.0.1:6443/readyz; do sleep 5; done';
const EDIT = `ssh $n "sudo sed -i '/- kube-apiserver/a\\    - --profiling=false' /etc/kubernetes/manifests/kube-apiserver.yaml"`;

const loop = (nodes, ...lines) => `for n in ${nodes}; do\n${lines.join('\n')}\ndone`;
const together = (nodes, ...lines) => `${loop(nodes, '(', ...lines, ') &')}\nwait`;
const scriptOf = (...parts) => `set -euo pipefail\n${parts.join('\n')}\n`;
const reportOf = (...parts) => lintRunbook('plan.sh', scriptOf(...parts));
const severityOf = ({ findings }, rule) => findings.find((one) => one.rule === rule && one.severity !== 'info')?.severity;

const RESTARTS = {
  'an edit': EDIT,
  pkill: 'ssh $n sudo pkill -f kube-apiserver',
  killall: 'ssh $n sudo killall -s SIGTERM kube-apiserver',
  'crictl stop': `ssh $n 'sudo crictl stop $(sudo crictl ps --name kube-apiserver -q)'`,
  'a move':
    'ssh $n sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/\nssh $n sudo mv /tmp/kube-apiserver.yaml /etc/kubernetes/manifests/',
};

for (const [name, command] of Object.entries(RESTARTS))
  longExcept(test, ['crictl stop'])(`${name} does not wait for the API server`, () => {
    assert.is(severityOf(reportOf(loop(SERVERS, command)), 'outage/api-unavailable'), 'error');
    assert.is(severityOf(reportOf(loop(SERVERS, command, 'sleep 30', READYZ, 'sleep 30')), 'outage/api-unavailable'), undefined);
  });

test('a check directly after an edit may reach the old process', () => {
  assert.is(severityOf(reportOf(loop(SERVERS, EDIT, READYZ)), 'outage/api-unavailable'), 'warning');
});

long(test)('an unknown command is no pause between two reboots', () => {
  assert.is(severityOf(reportOf(loop(SERVERS, 'ssh $n sudo /opt/tune', REBOOT)), 'outage/etcd-no-quorum'), 'error');
});

test('a loop that finds the leader at run time leaves out no follower', () => {
  const sorting = loop(SERVERS, 'if ssh $n test -f /run/leader; then leader=$n; else followers+=($n); fi');
  const { timelines } = reportOf('followers=()', sorting, loop('"${followers[@]}" "$leader"', 'kubectl cordon $n'));
  assert.equal(timelines[0].steps.flatMap(({ nodes }) => nodes).sort(), ['cp-1', 'cp-2', 'cp-3']);
});

const CHECK = ['sleep 60', READY];
const CONTAINED = {
  'without a restart': loop(WORKERS, DRAIN, WORK, ...CHECK, UNCORDON),
  'with a restart of the kubelet': loop(WORKERS, DRAIN, WORK, KUBELET, ...CHECK, UNCORDON),
  'with a reboot': loop(WORKERS, DRAIN, WORK, REBOOT, GONE, READY, UNCORDON),
  'on the control plane': loop(SERVERS, DRAIN, WORK, ...CHECK, UNCORDON),
};

for (const [name, text] of Object.entries(CONTAINED))
  test(`routine work is a note ${name}`, () => {
    const report = reportOf(text);
    assert.equal(doubtsOf(report), []);
    assert.match(report.findings.find(({ rule }) => rule === 'input/plan').message, 'only that drained node is down');
  });

const UNNOTICED = 'nothing stops the plan in time';
const TWO = 'cp-1 cp-2';
const UNCONTAINED = {
  'a stale Ready': [loop(WORKERS, DRAIN, WORK, KUBELET, READY, UNCORDON), '4 hosts go down'],
  'a short pause': [loop(WORKERS, DRAIN, WORK, 'sleep 30', READY, UNCORDON), UNNOTICED],
  'an ignored wait': [loop(WORKERS, DRAIN, WORK, 'sleep 60', `${READY} || true`, UNCORDON), UNNOTICED],
  'a wait for another node': [loop(WORKERS, DRAIN, WORK, 'sleep 60', READY.replace('$n', 'cp-1'), UNCORDON), UNNOTICED],
  'a wait before the restart': [loop(WORKERS, DRAIN, WORK, ...CHECK, KUBELET, UNCORDON), UNNOTICED],
  'a wait after the loop': [`${loop(WORKERS, DRAIN, WORK, UNCORDON)}\n${loop(WORKERS, ...CHECK)}`, UNNOTICED],
  'a later restart of all': [`${CONTAINED['without a restart']}\n${loop(WORKERS, KUBELET)}`, UNNOTICED],
  'work in the background': [loop(WORKERS, DRAIN, `${WORK} &`, ...CHECK, UNCORDON), 'If the work breaks'],
  'no drain': [loop(WORKERS, WORK, ...CHECK), 'may still have pods'],
  'an ignored drain': [loop(WORKERS, `${DRAIN} || true`, WORK, ...CHECK, UNCORDON), 'may still have pods'],
  'no wait on the control plane': [loop(SERVERS, DRAIN, WORK, UNCORDON), 'etcd has no quorum'],
  'two servers in one batch': [
    [loop(TWO, DRAIN, WORK), loop(TWO, ...CHECK, UNCORDON)].join('\n'),
    'the plan stops, but etcd has no quorum',
  ],
  'all nodes at once': [together(WORKERS, WORK), UNNOTICED],
  'a deleted folder': [loop(WORKERS, DRAIN, 'ssh $n sudo rm -rf /var/lib/longhorn', ...CHECK, UNCORDON), 'would not notice'],
  'a formatted disk': [loop(WORKERS, DRAIN, 'ssh $n sudo mkfs.xfs /dev/sdb', ...CHECK, UNCORDON), 'would not notice lost data'],
  'the deleted state of the network plugin': [
    loop(WORKERS, DRAIN, 'ssh $n sudo rm -rf /var/lib/cni', ...CHECK, UNCORDON),
    'would not notice',
  ],
  'a script that cannot be read': [loop(WORKERS, DRAIN, 'ssh $n sudo /opt/tune', ...CHECK, UNCORDON), 'would not notice'],
  'a call of the API': [loop(WORKERS, DRAIN, 'ssh $n kubectl frobnicate', ...CHECK, UNCORDON), /not simulated$/],
};

for (const [name, [text, expected]] of Object.entries(UNCONTAINED))
  test(`work on hosts stays a doubt with ${name}`, () => {
    const messages = doubtsOf(reportOf(text)).map(({ message }) => message);
    assert.match(messages.join('\n'), expected, messages.join('\n'));
  });

for (const [onFailure, rebooted] of Object.entries({ stop: [], continue: ['worker-2', 'worker-4'], 'skip-node': ['worker-4'] }))
  test(`after a failed drain with onFailure: ${onFailure}, the plan reboots [${rebooted.join()}]`, () => {
    const spec = '    - { name: db, namespace: shop, replicas: 1, budget: { minAvailable: 1 }, pods: [{ name: db-0, node: worker-2 }] }\n';
    const drain = { action: 'drain', onFailure, flags: { ignoreDaemonsets: true, timeout: '5m' } };
    const { timelines } = lintSteps([{ each: { nodes: ['worker-2', 'worker-4'] }, steps: [drain, { action: 'reboot' }] }], { spec });
    assert.equal(
      timelines[0].steps.flatMap(({ action, nodes }) => (action === 'reboot' ? nodes : [])),
      rebooted,
    );
  });

test('after a failed drain in a background job, the other jobs of its batch finish, and the plan stops', () => {
  const spec = '    - { name: db, namespace: shop, replicas: 1, budget: { minAvailable: 1 }, pods: [{ name: db-0, node: worker-2 }] }\n';
  const jobs = loop('worker-2 worker-4', `(${DRAIN} --timeout=5m; ${REBOOT}) &`, 'pids="$pids $!"');
  const text = scriptOf('pids=', jobs, 'for p in $pids; do wait $p; done', 'ssh worker-3 sudo reboot');
  const report = lintScript(text, spec);
  assert.equal(
    report.timelines[0].steps.flatMap(({ action, nodes }) => (action === 'reboot' ? nodes : [])),
    ['worker-4'],
  );
  assert.is(severityOf(report, 'outage/drain-blocked'), 'error');
});

test('an uncordon needs the webhooks for Nodes', () => {
  const specOf = (resource, failurePolicy) => `    - name: guard
      namespace: policy
      labels: { app: guard }
      replicas: 1
      nodeSelector: { pool: a }
      pods: [{ name: guard-0, node: worker-1 }]
  services: [{ name: guard, namespace: policy, selector: { app: guard } }]
  webhooks: [{ name: guard, service: policy/guard, failurePolicy: ${failurePolicy}, rules: [{ operations: [UPDATE], resources: [${resource}] }] }]
`;
  const steps = ['drain', 'uncordon'].map((action) => ({ action, nodes: ['worker-1', 'worker-2'] }));
  const severityWith = (resource, policy) => severityOf(lintSteps(steps, { spec: specOf(resource, policy) }), 'plan/call-fails');
  assert.is(severityWith('nodes', 'Fail'), 'error');
  assert.is(severityWith('nodes', 'Ignore'), undefined);
  assert.is(severityWith('configmaps', 'Fail'), undefined);
});

const powerOff = (nodes) => `${loop(nodes, 'ssh $n sudo poweroff || true')}\nsleep 120`;
const powerOn = (nodes) => loop(nodes, 'ipmitool -H $n-ipmi chassis power on');
const SERVERS_UP = [powerOn(SERVERS), 'until kubectl get nodes; do sleep 5; done'];
const WORKERS_UP = [powerOn(WORKERS), loop(WORKERS, READY)];
const CORDON = loop(WORKERS, 'kubectl cordon $n');
const scale = (replicas) => `kubectl -n shop scale deployment/web deployment/api statefulset/ledger --replicas=${replicas}`;
const DOWN = [scale(0), 'sleep 120', CORDON, powerOff(WORKERS), powerOff(SERVERS), 'sleep 1800'];
const UP = [...SERVERS_UP, ...WORKERS_UP, loop(WORKERS, UNCORDON), scale(3)];

function lintOutage(downtime, ...parts) {
  const settings = `failOn: review-first\ntolerate: [{ downtime: ${downtime}, reason: announced power work }]\n`;
  return lint({ 'plan.sh': scriptOf(...parts), 'premortem.yaml': settings, ...filesOf('kubeadm') });
}

long(test)('an announced outage passes with a toleration of its length', () => {
  const { status, text } = lintOutage('2h', ...DOWN, ...UP);
  assert.is(status, 0, text);
  assert.is(lintOutage('20m', ...DOWN, ...UP).status, 1);
});

long(test)('a loop around kubectl waits for the API', () => {
  const severityWith = (wait) => severityOf(reportOf(powerOff(SERVERS), powerOn(SERVERS), wait, CORDON), 'plan/call-fails');
  assert.is(severityWith('until kubectl get nodes; do sleep 5; done'), undefined);
  assert.is(severityWith('until kubectl get --raw /readyz; do sleep 5; done'), undefined);
  assert.is(severityWith('sleep 5'), 'error');
});

long(test)('an announced outage in the wrong order fails for that reason', () => {
  assert.match(lintOutage('2h', powerOff(SERVERS), CORDON, powerOff(WORKERS), ...UP).text, /plan\/call-fails: .*the API is unavailable/);
  assert.match(lintOutage('2h', ...DOWN, ...WORKERS_UP, ...SERVERS_UP).text, /plan\/gate-never-holds: .*the API is unavailable/);
});

test.run();
