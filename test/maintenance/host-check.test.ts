/** `waves --check-hosts`, and the step that makes the script call it. The lab runs the script. */
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { cluster, snapshot } from './gate/cluster.js';
import { long } from '../long.js';

const test = suite('the check of hosts');

const SAME = ['pair swap - false false', 'pair hostname - a a'];
const DISABLED = 'pair unit kubelet.service active disabled runs=kubelet';
const report = (node: string, ...lines: string[]) =>
  ['begin 2', ...lines, `end ${lines.length + 1}`].map((line) => `premortem-host ${node} ${line}\n`).join('');

function waves(hosts: string, args: string[], files = {}) {
  const { folder, remove } = folderWith({
    'before.json': JSON.stringify(snapshot(cluster('v1.34.0', 3), 0)),
    'hosts.facts': hosts,
    ...files,
  });
  try {
    const { status, stdout, stderr } = premortem(['waves', ...args], { cwd: folder });
    return { status, text: (stdout + stderr).replaceAll(/\s+/g, ' ') };
  } finally {
    remove();
  }
}
const check = (hosts: string, args: string[], files = {}) =>
  waves(hosts, [...args, '--current', 'before.json', '--check-hosts', 'hosts.facts'], files);

test('a host that would not come back fails, with its fix and with the option that accepts only that host', () => {
  const hosts = report('worker-1', ...SAME, DISABLED) + report('worker-2', ...SAME, DISABLED);
  const { status, text } = check(hosts, ['worker-1']);
  assert.equal([status, text.includes('`sudo systemctl enable kubelet.service`')], [1, true], text);
  const accept = ['--accept', /--accept '([^']+)'/.exec(text)![1]];
  assert.equal([check(hosts, ['worker-1', ...accept]).status, check(hosts, ['worker-1', 'worker-2', ...accept]).status], [0, 1]);
});

test('swap and a warning fail too', () => {
  for (const lines of [
    ['pair swap - false true', SAME[1]],
    [...SAME, 'pair unit ufw.service inactive starts'],
  ])
    assert.is(check(report('worker-1', ...lines), ['worker-1']).status, 1);
});

test('a warning from before the work is accepted once, but no error, no new warning and no other node', () => {
  const { folder, remove } = folderWith({});
  const file = join(folder, 'warnings');
  const statusOf = (option: string, node: string, ...lines: string[]) =>
    check(report(node, ...SAME, 'pair unit ufw.service inactive starts', ...lines), [node, `--${option}-warnings`, file]).status;
  const statuses = [
    statusOf('known', 'worker-1'),
    statusOf('save', 'worker-1'),
    statusOf('save', 'worker-1', DISABLED),
    statusOf('known', 'worker-1'),
    statusOf('known', 'worker-1', DISABLED),
    statusOf('known', 'worker-1', 'pair selinux - permissive enforcing'),
    statusOf('known', 'worker-2'),
  ];
  remove();
  assert.equal(statuses, [2, 0, 1, 0, 1, 1, 1]);
});

long(test)('only a check after the work says PASSED, and the forecast names a reboot that has none', () => {
  const headline = (...work: string[]) => check(report('worker-1', ...SAME), ['worker-1', ...work]).text.split(':')[0];
  const forecast = (...work: string[]) => waves('', ['worker-1', 'before.json', ...work]).text;
  const joined = ['--run', 'apt-get -y dist-upgrade && reboot'];
  const outside = ['--reboot-with', './fence.sh "$NODE"'];
  assert.equal([headline('--reboot'), headline(...outside), headline(...joined)], ['PASSED', 'PASSED', 'BEFORE THE WORK']);
  assert.match(forecast(...joined), 'what that command does to the next boot is not checked');
  assert.match(forecast(...outside), /does not check that the hosts will come back.*--run-on-node true/);
  assert.match(forecast('--run-on-node', 'true', ...outside, '--emit', 'shell'), /^(?!.*The script does not check).*checks_hosts=true/);
});

test('work that makes the state last, and work without a reboot, pass', () => {
  const hosts = report('worker-1', ...SAME, DISABLED);
  for (const work of [
    ['--run', 'systemctl enable kubelet', '--reboot'],
    ['--run', 'systemctl enable kubelet && reboot'],
    ['--run', 'apt-get update'],
  ])
    assert.is(check(hosts, ['worker-1', ...work]).status, 0, work.join());
  assert.is(check(hosts, ['worker-1', '--run', 'reboot', '--run', 'systemctl enable kubelet']).status, 1);
});

test('a reboot under a condition is checked', () => {
  assert.is(check(report('worker-1', ...SAME, DISABLED), ['worker-1', '--run', '[ ! -f /run/reboot-required ] || reboot']).status, 1);
});

test('a host without output fails, a truncated output is invalid, and what the script could not tell is named', () => {
  assert.equal(check(report('worker-2', ...SAME), ['worker-1', 'worker-2']).status, 1);
  assert.is(check(report('worker-1', ...SAME).slice(0, -20), ['worker-1']).status, 2);
  assert.ok(check('', ['worker-1']).status > 0);
  const { status, text } = check(report('worker-1', ...SAME, 'pair kernel - 6.1 unknown'), ['worker-1']);
  assert.equal([status, /Not checked: .* worker-1 \(kernel\)/.test(text)], [0, true], text);
});

test('an older output among the files of the maintenance is not read', () => {
  const old = { 'old.txt': report('worker-1', 'pair swap - false true', DISABLED) };
  assert.is(check(report('worker-1', ...SAME), ['worker-1', '--inventory', 'old.txt'], old).status, 0);
});

test('waves refuses an order for such a host, and prints the fix', () => {
  const { status, text } = waves(report('worker-1', ...SAME, DISABLED), ['worker-1', 'before.json', 'hosts.facts']);
  assert.equal([status, /DO NOT START/.test(text), text.includes('`sudo systemctl enable kubelet.service`')], [1, true, true], text);
});

test.run();
