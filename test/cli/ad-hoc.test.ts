import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, FRAGILE, INVENTORY, PLAN, premortem } from './premortem.js';
import { long } from '../long.js';

const test = suite('--run and --drill');
const REBOOT = 'ssh cp-1 sudo reboot';
const CORDON = 'kubectl cordon worker-3';
const DRILL = PLAN.replace('ChangePlan', 'Drill').replace(/ {2}(inventory|window):.*\n/g, '');

function run(files, args, options = {}) {
  const { folder, remove } = folderWith(files);
  try {
    return premortem(args, { cwd: folder, ...options });
  } finally {
    remove();
  }
}
function lint(files, ...args) {
  const { status, stdout, stderr } = run(files, ['lint', '-f', 'json', ...args]);
  assert.ok(stdout, stderr);
  const { findings, timelines } = JSON.parse(stdout);
  return {
    status,
    findings: findings.map(({ rule, message }) => `${rule}: ${message}`).sort(),
    simulated: timelines.map(({ plan, cluster }) => `${plan}@${cluster}`),
  };
}

long(test)('--run reports the same findings as a plan file with the same commands, except plan/left-cordoned', () => {
  const plan = `${PLAN.replace('restart-dns', 'command-line').split('  window')[0]}  steps:\n    - action: run\n      command: ${CORDON}\n    - action: run\n      command: ${REBOOT}\n`;
  const result = lint({ 'inventory.yaml': FRAGILE }, '--run', CORDON, '--run', REBOOT);
  assert.is(result.status, 1);
  const { findings, ...rest } = lint({ 'inventory.yaml': FRAGILE, 'plan.yaml': plan });
  const others = findings.filter((finding) => !finding.startsWith('plan/left-cordoned'));
  assert.is(others.length, findings.length - 1);
  assert.equal(result, { ...rest, findings: others });
});

long(test)('with --run or --drill, other plans and configured drills are not simulated', () => {
  const files = {
    'inventory.yaml': INVENTORY,
    'plan.yaml': PLAN,
    'own.yaml': DRILL.replace('restart-dns', 'own'),
    'premortem.yaml': 'drills: [balancer-lost]\n',
  };
  assert.equal(lint(files, '--run', CORDON).simulated, ['command-line@small']);
  assert.is(run(files, ['lint', 'plan.yaml', '--run', CORDON]).status, 2);
  assert.equal(lint(files, '--drill', 'dns-restarted', '--drill', 'own.yaml').simulated, ['dns-restarted@small', 'own@small']);
});

test('clusters are selected by path, --inventory or the configuration', () => {
  const files = { 'a/inventory.yaml': INVENTORY, 'b/inventory.yaml': INVENTORY.replace('small', 'other') };
  const other = ['command-line@other'];
  assert.equal(lint(files, '--run', CORDON).simulated, ['command-line@small', ...other]);
  for (const args of [['b'], ['--inventory', 'b'], ['.', '--inventory', 'b']])
    assert.equal(lint(files, ...args, '--run', CORDON).simulated, other);
  assert.equal(lint(files, 'a', '--inventory', 'b', '--run', CORDON).simulated, ['command-line@small', ...other]);
  assert.equal(lint({ ...files, 'premortem.yaml': 'inventory: [b/*.yaml]\n' }, '--run', CORDON).simulated, other);
});

long(test)("--run applies the configuration in the inventory's directory", () => {
  assert.is(lint({ 'a/inventory.yaml': FRAGILE, 'a/premortem.yaml': 'failOn: never\n' }, 'a', '--run', REBOOT).status, 0);
});

test('--run and --drill exit with 2 if the request cannot be simulated', () => {
  const files = { 'inventory.yaml': INVENTORY.split('  loadBalancers')[0] };
  for (const [given, args, message] of [
    [{}, ['--run', CORDON], /premortem collect/],
    [{ 'inventory.yaml': `${INVENTORY}  nods: []\n` }, ['--run', CORDON], /inventory\.yaml:\d+/],
    [files, ['--run', ' '], /needs a value/],
    [files, ['--drill', 'balancer-lots'], /did you mean.*balancer-lost/],
    [files, ['--drill', 'balancer-lost'], /no balancer/],
    [files, ['--drill', 'inventory.yaml'], /kind Drill/],
    [files, ['--run', CORDON, '--changed-since', 'HEAD'], /cannot be combined/],
  ] as const) {
    const { status, stdout, stderr } = run(given, ['lint', ...args]);
    assert.is(status, 2, args.join(' '));
    assert.match(stdout + stderr, message);
  }
});

long(test)('review also accepts --run', () => {
  const { status, stdout } = run({ 'inventory.yaml': FRAGILE }, ['review', '--plain', '--run', REBOOT], { input: 'q\n' });
  assert.is(status, 0);
  assert.match(stdout, /outage\/dns|DNS|names fail/);
});

test.run();
