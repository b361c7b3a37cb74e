/** How a report groups its findings into mistakes, standing risks and questions. */
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../../cli/premortem.js';
import { onFiles } from '../../maintenance/shop.js';
import { clusterWith, deployment, DRAIN, lint, loop, PAUSE, READY, REBOOT, run, SERVERS, UNCORDON, WORKERS } from './cluster.js';
import { long } from '../../long.js';

const test = suite('a report with a mistake');

const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ');
const STALE = { 'plan.sh': loop(SERVERS, DRAIN, REBOOT, READY, UNCORDON) };
const SINGLE = { 'cluster.json': clusterWith([deployment('cart', [3])]) };
const NO_DRAIN = { 'plan.sh': loop(WORKERS, REBOOT, PAUSE, READY), ...SINGLE };
const CAREFUL = { 'plan.sh': loop(WORKERS, DRAIN, REBOOT, PAUSE, READY, UNCORDON), ...SINGLE };
const UNREAD = {
  'plan.sh': loop(SERVERS, DRAIN, REBOOT, './wait-for-node.sh "$node" --patience high --report-to ops@example.com', UNCORDON),
};

/** Replaces the configuration by one with the entries that --verbose prints. */
function accepting(files) {
  const entries = run(files, 'lint', '--verbose').stdout.match(/^ {2}- \{ rule: .*/gm);
  return { ...files, 'premortem.yaml': `ignores:\n${entries.join('\n').replaceAll('REASON', 'agreed with the owner')}\n` };
}

long(test)('it opens with the line, has its harms and shell lines below, and fits 40 lines', () => {
  const { stdout, status } = run(STALE, 'lint');
  assert.is(status, 1);
  assert.equal(stdout.match(/^(?:error|warning)\[.*?\]/gm), ['error[plan/wrong-wait]']);
  assert.match(stdout, /--> plan\.sh:6:3\n[^]*As a result:\n[^]*etcd has no quorum[^]*^ +\+ .*bootID/m);
  assert.match(oneLine(stdout), 'DO NOT START: line 6 does not wait for the reboot, so the API server is unavailable');
  assert.not.match(stdout, 'gate:');
  assert.ok(stdout.trimEnd().split('\n').length <= 40, stdout);
});

long(test)('of two harms of one kind, the worse is listed', () => {
  const { stdout } = onFiles({ 'plan.sh': loop(SERVERS, REBOOT, READY) }, 'lint', 'plan.sh', join(root, 'examples/shop/cluster.yaml'));
  assert.match(stdout, /As a result:\n +- The API server is unavailable for about \dm\./);
});

long(test)('lint and fix name the same repair', () => {
  for (const files of [STALE, NO_DRAIN]) {
    const { repair } = lint(files).findings.find(({ mistake }) => mistake).mistake;
    for (const command of ['lint', 'fix']) assert.match(oneLine(run(files, command).stdout), repair);
  }
});

long(test)('JSON and SARIF keep each harm, and link it to the mistake', () => {
  const { findings } = lint(STALE);
  const index = findings.findIndex(({ mistake }) => mistake);
  const harms = findings[index].mistake.consequences.map((one) => findings[one]);
  assert.ok(harms.some(({ rule, severity }) => rule === 'outage/api-unavailable' && severity === 'error'));
  for (const { causedBy } of harms) assert.equal(causedBy, [{ finding: index, fingerprint: findings[index].fingerprint, targets: [] }]);
  const { results } = JSON.parse(run(STALE, 'lint', '-f', 'sarif').stdout).runs[0];
  const result = results.find(({ ruleId }) => ruleId === 'outage/api-unavailable');
  assert.is(result.properties.causedBy[0].fingerprint, findings[index].fingerprint);
});

long(test)('Markdown, HTML and annotations put the harms under the mistake', () => {
  for (const format of ['markdown', 'html'])
    assert.match(run(STALE, 'lint', '-f', format).stdout, /this wait passes at once[^]*As a result[^]*etcd has no quorum/);
  const errors = run(STALE, 'lint', '-f', 'github').stdout.match(/^::error .*/gm);
  assert.is(errors.length, 1);
  assert.match(errors[0], /line=6.*this wait passes at once.*etcd has no quorum/);
});

long(test)('merged shards give the same report', () => {
  const { folder, remove } = folderWith({ ...STALE, 'cluster.json': clusterWith() });
  const inFolder = (...args: string[]) => premortem(args, { cwd: folder }).stdout;
  try {
    inFolder('lint', 'plan.sh', 'cluster.json', '--shard', '1/1', '-o', 'shard.out');
    const beforeFooter = (text: string) => text.split('\nNot checked')[0];
    assert.is(beforeFooter(inFolder('merge', 'shard.out')), beforeFooter(inFolder('lint', 'plan.sh', 'cluster.json')));
  } finally {
    remove();
  }
});

long(test)('accepting its harms settles the mistake', () => {
  const { status, findings } = lint(accepting(STALE));
  assert.is(status, 0);
  assert.equal(
    findings.filter(({ severity }) => severity === 'error'),
    [],
  );
});

long(test)('the lines of a repair have no credential of the runbook', () => {
  const files = { 'plan.sh': loop(SERVERS, DRAIN, REBOOT, `${READY} --token=hunter2hunter2`, UNCORDON) };
  for (const format of ['pretty', 'json', 'sarif', 'markdown', 'html', 'github']) {
    const { stdout } = run(files, 'lint', '-f', format);
    assert.match(stdout, 'new boot ID');
    assert.not.match(stdout, 'hunter2');
  }
});

long(test)('the only pod of a workload is a standing risk of a careful plan, which has no mistake', () => {
  const { findings } = lint(CAREFUL);
  assert.equal(
    findings.filter(({ mistake }) => mistake),
    [],
  );
  assert.equal(findings.find(({ rule }) => rule === 'outage/service-unreachable').standingRisk, { targets: ['shop/cart'] });
});

long(test)('a standing risk takes one line beside a mistake, and does not veto its repair', () => {
  const files = { 'plan.sh': loop(WORKERS, `${DRAIN} || true`, REBOOT, PAUSE, READY, UNCORDON), ...SINGLE };
  const { stdout } = run(files, 'lint');
  assert.match(stdout, /drain\/failure-ignored[^]*does this too:\n.*shop\/cart.*\n.*premortem review cluster\.json/);
  assert.match(run(NO_DRAIN, 'fix').stdout, /^\+ +kubectl drain/m);
});

long(test)('an outage that the plan makes longer than a drain does is the harm of its mistake', () => {
  const { causedBy, standingRisk } = lint(NO_DRAIN).findings.find(({ rule }) => rule === 'outage/service-unreachable');
  assert.is(standingRisk, undefined);
  assert.ok(causedBy[0].targets.includes('shop/cart'));
});

long(test)('a harm that an unread line may prevent is one question, with the severity of the harm', () => {
  const { status, findings } = lint(UNREAD);
  assert.is(status, 1);
  const errors = findings.filter(({ severity }) => severity === 'error');
  assert.equal(
    errors.map(({ rule, location, question }) => [rule, location.line, question !== undefined]),
    [['input/plan', 6, true]],
  );
  const { stdout } = run(UNREAD, 'lint');
  assert.match(stdout, '--patience high --report-to ops@example.com');
  assert.match(stdout, /^INCOMPLETE: does line 6 wait until/m);
});

long(test)('an unknown program may be the missing drain only if it is given the node', () => {
  const asks = (command: string) =>
    lint({ 'plan.sh': loop(WORKERS, command, REBOOT, PAUSE, READY) }).findings.some(({ question }) => question);
  assert.equal([asks('./prepare.sh "$node"'), asks('./notify.sh begin')], [true, false]);
});

long(test)('an unread line after a loop prevents no harm inside it', () => {
  const { findings } = lint({ 'plan.sh': `${loop(SERVERS, REBOOT)}ssh "$OTHER" reboot\n` });
  assert.is(findings.find(({ rule }) => rule === 'outage/api-unavailable').severity, 'error');
});

long(test)('accepting only the question restores the harm, and accepting the harms settles the question', () => {
  const asked = accepting(UNREAD);
  const { status, stdout } = run(asked, 'lint');
  assert.equal([status, /^DO NOT START/m.test(stdout)], [1, true]);
  const { findings } = lint(accepting(asked));
  assert.equal(
    findings.filter(({ severity, question }) => severity === 'error' || question),
    [],
  );
});

long(test)('a comment answers the question', () => {
  const comment = '# premortem: { action: gate, gate: [node-rebooted, node-ready], node: $node }';
  const { findings } = lint({ 'plan.sh': loop(SERVERS, DRAIN, REBOOT, comment, './wait-for-node.sh "$node"', UNCORDON) });
  assert.equal(
    findings.filter(({ severity, question }) => severity === 'error' || question),
    [],
  );
});

test('the verdict about a drain that may time out says so', () => {
  const files = {
    'plan.sh': 'kubectl drain w-1 --ignore-daemonsets --timeout=2m\n',
    'cluster.json': clusterWith([deployment('slow', [1, 2], { terminationGracePeriodSeconds: 600 })]),
  };
  assert.match(oneLine(run(files, 'lint').stdout), /REVIEW FIRST: line 1 gives up after 2m, so the drain may fail/);
});

test.run();
