/** keepalived and the proxy on a host stop and start separately. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { check, readInputs } from '../../../src/check.js';
import { LIKELY_SCENARIO } from '../../../src/engine/simulate/engine/choices.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { runbook } from '../../input/runbooks/helpers.js';
import { clusterOf } from '../../kubernetes/procedure/sites.js';
import { concernsOf } from '../../procedures/judge.js';
import { catalogueRules } from '../judge/rules.js';
import { long } from '../../long.js';

const BALANCER = {
  name: 'api',
  vendor: 'haproxy',
  fronts: 'kube-apiserver',
  address: '192.0.2.100',
  port: 8443,
  hosts: ['lb-1', 'lb-2'],
  members: ['cp-1', 'cp-2', 'cp-3'],
};

/** `script` has the settings of a tracked script, if there is one. */
const configurations = ({ script = undefined as string | undefined, more = '', hosts = BALANCER.hosts, port = 8443 } = {}) =>
  hosts.map((host, index) =>
    parseInput({
      file: `${host}/keepalived.conf`,
      text: `${script === undefined ? '' : `vrrp_script proxy {\n script "nc -z localhost ${port}"\n interval 2\n ${script}\n}`}
vrrp_instance api {\n state BACKUP\n priority ${128 - 64 * index}\n ${more}\n virtual_ipaddress {\n 192.0.2.100\n }
${script === undefined ? '' : ' track_script {\n proxy\n }\n'}}\n`,
    }),
  );

const cluster = (settings) =>
  parseInput({ file: 'cluster.json', text: clusterOf('kubeadm', { loadBalancers: [{ ...BALANCER, ...settings }] }) });

/** Each command has the form `HOST VERB UNIT...`, and takes 100 seconds. */
function planOf(commands: readonly string[]) {
  const steps = commands.map((line) => {
    const [node, ...words] = line.split(' ');
    if (words[0] === 'reboot') return { action: 'reboot', node, mode: 'graceful', duration: '100s' };
    return { action: 'run', nodes: node.split(','), command: `systemctl ${words.join(' ')}`, duration: '100s' };
  });
  const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } };
  return parseInput({ file: 'plan.json', text: JSON.stringify(plan) });
}

/** The outages of the likely scenario, in seconds. A stop acts when its step begins, and a start when its step ends. */
function outages(commands: readonly string[], files = configurations(), settings = {}) {
  const [{ inventory, plan }] = readInputs([planOf(commands), cluster(settings), ...files]).pairs;
  const { intervals } = simulateRun(inventory, plan, LIKELY_SCENARIO);
  return intervals.filter(({ kind }) => kind === 'api-unavailable').map(({ from, to }) => [from / 1000, to === null ? null : to / 1000]);
}

function judge(lines: readonly string[], files = configurations(), settings = {}) {
  const script = runbook('run.sh', `#!/bin/bash\nset -e\n${lines.join('\n')}\n`);
  return concernsOf(check([script, cluster(settings), ...files], catalogueRules, { changes: false }).report.findings);
}

test('a start of the proxy does not start keepalived, and the reverse', () => {
  assert.equal(outages(['lb-2 stop keepalived', 'lb-2 restart haproxy', 'lb-1 stop keepalived']), [[200, null]]);
  assert.equal(outages(['lb-2 stop haproxy', 'lb-2 restart keepalived', 'lb-1 stop keepalived']), [[200, null]]);
  assert.equal(outages(['lb-2 stop keepalived', 'lb-2 stop haproxy', 'lb-2 reboot', 'lb-1 stop keepalived']), []);
});

test('a disabled service does not start with its host', () => {
  const around = (...commands: string[]) => outages(['lb-2 disable --now keepalived', ...commands, 'lb-1 stop keepalived']);
  assert.equal(around('lb-2 reboot'), [[200, null]]);
  assert.equal(around('lb-2 reboot', 'lb-2 start keepalived'), []);
  assert.equal(around('lb-2 enable keepalived', 'lb-2 reboot'), []);
});

test('the processes of a load balancer of any vendor start separately', () => {
  assert.equal(outages(['lb-2 stop keepalived', 'lb-2 restart haproxy', 'lb-1 stop keepalived'], [], { vendor: 'generic' }), [[200, null]]);
});

test('a stop of keepalived moves the address away from a stopped proxy', () => {
  assert.equal(outages(['lb-1 stop haproxy', 'lb-1 stop keepalived']), [[0, 100]]);
});

test('keepalived takes the address back without a proxy, unless a script or nopreempt prevents it', () => {
  const commands = ['lb-1 stop keepalived', 'lb-1 stop haproxy', 'lb-1 start keepalived', 'lb-1 start haproxy'];
  assert.equal(outages(commands), [[303.5, 400]]);
  assert.equal(outages(commands, configurations({ script: 'weight -10' })), [[303.5, 400]]);
  for (const settings of [{ script: '' }, { script: 'weight -70' }, { more: 'nopreempt' }])
    assert.equal(outages(commands, configurations(settings)), [], JSON.stringify(settings));
});

test('a backup waits for three advertisements before it preempts a host with a lowered priority', () => {
  assert.equal(outages(['lb-1 stop haproxy'], configurations({ script: 'fall 2' })), [[0, 4]]);
  assert.equal(outages(['lb-1 stop haproxy'], configurations({ script: 'fall 2\n weight -70' })), [[0, 7.8]]);
});

test('a host can take the address only after its script has succeeded often enough', () => {
  const slow = configurations({ script: 'rise 15' });
  assert.equal(outages(['lb-2 restart haproxy', 'lb-1 stop keepalived'], slow), [[100, 133.8]]);
  const commands = ['lb-2 restart keepalived', 'lb-1 stop keepalived'];
  assert.equal(outages(commands, slow), []);
  assert.equal(outages(commands, configurations({ script: 'rise 15\n init_fail' })), [[100, 133.8]]);
});

test('one command stops and starts each of its units, on each of its hosts', () => {
  assert.equal(outages(['lb-1 stop haproxy keepalived', 'lb-1 start keepalived']), [[203.5, null]]);
  assert.equal(outages(['lb-1 stop keepalived', 'lb-1 stop haproxy', 'lb-1 restart keepalived haproxy']), []);
  assert.equal(outages(['lb-1,lb-2 stop keepalived', 'lb-2 start keepalived']), [[0, 203.8]]);
});

test('a script that connects to the local API server does not notice a stopped proxy', () => {
  const hosts = ['cp-1', 'cp-2'];
  const stopped = (port: number) => outages(['cp-1 stop haproxy'], configurations({ script: '', hosts, port }), { hosts });
  assert.equal([stopped(8443), stopped(6443)], [[[0, 2]], [[0, null]]]);
});

test('a field of the inventory overrides the files', () => {
  assert.equal(outages(['lb-1 stop haproxy'], configurations({ script: '' }), { addressStays: true }), [[0, null]]);
});

const rolling = (...commands: string[]) => [
  'for h in lb-1 lb-2; do',
  ...commands.map((one) => `ssh $h systemctl ${one}`),
  'sleep 60',
  'done',
];

long(test)('a script that leaves keepalived stopped on both hosts fails, and its twin passes', () => {
  assert.match(judge(rolling('stop keepalived', 'restart haproxy'), []).text, 'outage/api-unavailable');
  for (const careful of [
    rolling('stop keepalived', 'restart haproxy', 'start keepalived'),
    rolling('stop haproxy keepalived', 'start keepalived haproxy'),
    rolling('restart haproxy keepalived'),
  ]) {
    const { harms, doubts, text } = judge(careful, []);
    assert.equal([...harms, ...doubts], [], text);
  }
});

long(test)('a script that the input does not show protects nothing', () => {
  const lines = ['stop keepalived', 'stop haproxy', 'start keepalived', 'start haproxy'].map(
    (one) => `ssh lb-1 systemctl ${one}; sleep 300`,
  );
  assert.match(judge(lines, []).text, /api-unavailable: the API may be unavailable for \dm/);
  assert.equal(judge(lines, [], { checkFailover: '2s' }).harms, []);
});

test('with nopreempt, either host may have the address unless the inventory says which', () => {
  const lines = ['ssh lb-2 systemctl stop haproxy', 'sleep 300', 'ssh lb-2 systemctl start haproxy'];
  const files = configurations({ more: 'nopreempt' });
  assert.match(judge(lines, files, { hosts: undefined }).text, /api-unavailable: the API may be unavailable for \dm/);
  assert.equal(judge(lines, files).harms, []);
});

test.run();
