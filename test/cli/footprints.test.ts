/** The verdicts of lint, fix and waves about work that is not simulated. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { checkedLoop, CLUSTER_FILES, DRAIN, loop, onNode, UNCORDON } from '../input/runbooks/footprints/plans.js';
import { planText } from '../properties/verdicts/spellings.js';
import { folderWith, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('work that is not simulated');
const UPGRADE = onNode('sudo apt-get -y upgrade');
const STRICT = ['--fail-on', 'review-first'];

function run(plan, command, ...args) {
  const file = plan.startsWith('#!') ? 'plan.sh' : 'plan.yaml';
  const { folder, remove } = folderWith({ ...CLUSTER_FILES, [file]: plan, 'fix.diff': 'earlier' });
  const ended = premortem([command, file, 'cluster.yaml', ...args], { cwd: folder });
  const diff = readFileSync(join(folder, 'fix.diff'), 'utf8');
  remove();
  return { ...ended, diff, text: ended.stdout.replaceAll(/\s+/g, ' ') };
}

const lint = (script, ...args) => run(script, 'lint', '--no-mitigations', ...args);

test('a checked upgrade of packages passes with a note that states the assumption', () => {
  const { status, text } = lint(checkedLoop(UPGRADE), ...STRICT, '--verbose');
  assert.is(status, 0);
  assert.match(text, 'either to succeed or to take its host down. If it fails, the plan stops there, and only that drained node is down');
});

test('turning forwarding off fails by default, whatever the plan checks', () => {
  const { status, text } = lint(checkedLoop(onNode('sudo sysctl -w net.ipv4.ip_forward=0')));
  assert.is(status, 1);
  assert.match(text, 'error[node/requirement-removed]');
});

long(test)('only a plan for several nodes needs a check after routine work, and each needs a drain', () => {
  const settle = 'kubectl -n shop rollout status deploy/web --timeout=5m';
  assert.is(lint(loop([DRAIN, settle, UPGRADE, UNCORDON], 'worker-1'), ...STRICT).status, 0);
  assert.is(lint(loop([UPGRADE], 'worker-1'), ...STRICT).status, 1);
  assert.is(lint(loop([DRAIN, UPGRADE, UNCORDON]), ...STRICT).status, 1);
});

test('fix contains routine work', () => {
  const { text } = run(loop([UPGRADE]), 'fix', '--mitigate', ...STRICT);
  assert.match(text, /After: .* no predicted impact /);
  assert.match(text, /only a suggestion.*\+ +kubectl drain /);
});

for (const work of ['sudo sysctl -w net.ipv4.ip_forward=0', 'sudo ufw enable', 'sudo /opt/harden.sh'])
  test(`fix puts nothing around ${work}, and leaves its patch file empty`, () => {
    const { status, stderr, diff } = run(loop([onNode(work)]), 'fix', ...STRICT, '-o', 'fix.diff');
    assert.is(status, 1);
    assert.is(diff, '');
    assert.match(stderr, /^(?:NOT FIXED|EDIT THE RUNBOOK): lint fails/m);
  });

long(test)('fix does not call a plan fixed while a doubt about its work remains', () => {
  const steps = (command) => [{ each: { nodes: ['worker-1', 'worker-2'] }, steps: [{ action: 'run', command }, { action: 'reboot' }] }];
  const fix = (command) => run(planText(steps(command)), 'fix', '--fail-on', 'error').text;
  assert.match(fix('/opt/harden.sh'), /Doubts that no edit answers: - \S+ runs an unrecognized command .* PARTLY FIXED: lint passes/);
  assert.match(fix('tar czf /var/backups/etc.tgz /etc'), /(?<!PARTLY) FIXED: lint passes/);
});

test('waves writes its script for work that it cannot read, and says so', () => {
  const { status, stdout, stderr } = premortem([
    'waves',
    'examples/shop/cluster.yaml',
    'worker-6',
    '--run-on-node',
    '/opt/harden.sh',
    '--emit',
    'shell',
  ]);
  assert.is(status, 0, stderr);
  assert.match(stdout, '/opt/harden.sh');
  assert.match(stderr, /harden\.sh/);
});

test.run();
