/** A pipeline that has lost its snapshot does not pass. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith } from '../../advice/mistakes/cluster.js';
import { put, repository } from '../../cli/git.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { onFiles } from '../../maintenance/shop.js';
import { DRAIN, lint, loop, NOT_READY, READY, REBOOT, run, UNCORDON } from './helpers.js';
import { long } from '../../long.js';

const test = suite('the exit status without a cluster');

const SOUND = { 'plan.sh': loop('w-1 w-2', DRAIN, REBOOT, NOT_READY, READY, UNCORDON) };
const WRONG = { 'plan.sh': loop('w-1 w-2', REBOOT) };
const ASKED = { 'premortem.yaml': 'assumeCluster: true\n' };

function outcomeOf(files, ...args: string[]) {
  const { status, verdict } = lint(files, ...args);
  return `${status} ${verdict}`;
}

long(test)('a mistake that is an error gives 1, and anything else 2', () => {
  assert.is(outcomeOf(WRONG), '1 do-not-start');
  for (const threshold of ['error', 'never', 'review-first']) assert.is(outcomeOf(SOUND, '--fail-on', threshold), '2 no-verdict');
  assert.is(lint(WRONG, '--fail-on', 'never').status, 2);
  assert.is(lint({ ...WRONG, 'premortem.yaml': 'disable: ["plan/*", "outage/*", "workload/*"]\n' }).status, 2);
});

long(test)('the option and the setting give a verdict, which is never clean', () => {
  assert.is(outcomeOf(SOUND, '--assume-cluster'), '0 incomplete');
  assert.is(outcomeOf({ ...SOUND, ...ASKED }), '0 incomplete');
  assert.is(outcomeOf({ ...WRONG, ...ASKED }), '1 do-not-start');
  for (const strict of ['--fail-on=review-first', '--fail-on-doubt', '--fail-on-unknown'])
    assert.is(outcomeOf({ ...SOUND, ...ASKED }, strict), '1 incomplete');
});

test('a cluster that is there is used, even if the assumed one is asked for', () => {
  const { cluster, verdict } = lint({ ...SOUND, ...ASKED, 'cluster.json': clusterWith() });
  assert.equal([cluster, verdict], [undefined, 'no-impact-predicted']);
});

test('a cluster that is named and missing stays an error', () => {
  const results = [
    lint(SOUND, '--assume-cluster', 'lost.json'),
    lint(SOUND, '--assume-cluster', '--inventory', 'lost.json'),
    lint({ ...SOUND, 'premortem.yaml': 'assumeCluster: true\ninventory: lost.json\n' }),
  ];
  for (const { status, report } of results) assert.equal([status, report.timelines], [2, []]);
});

test('an empty or truncated snapshot does not give way to the assumed cluster', () => {
  for (const text of ['', clusterWith().slice(0, 200)]) {
    const { status, cluster } = lint({ ...SOUND, ...ASKED, 'snapshot.json': text });
    assert.equal([status, cluster], [2, undefined]);
  }
});

test('JUnit shows no success either, and SARIF has a warning with which code scanning still takes its results', () => {
  assert.match(run(SOUND, '-f', 'junit').stdout, 'failures="0" errors="1" skipped="0"');
  assert.match(run(SOUND, '-f', 'junit', '--assume-cluster').stdout, 'failures="0" errors="0" skipped="1"');
  const [invocation] = JSON.parse(run(SOUND, '-f', 'sarif').stdout).runs[0].invocations;
  assert.is(invocation.executionSuccessful, true);
  assert.match(invocation.toolExecutionNotifications[0].message.text, 'No cluster was given');
});

test('a change that deletes the snapshot cannot itself ask for the assumed cluster', () => {
  const { folder, remove } = folderWith({ ...SOUND, 'cluster.json': clusterWith(), 'premortem.yaml': 'plans: [plan.sh]\n' });
  repository(folder);
  rmSync(join(folder, 'cluster.json'));
  const statuses = () => [premortem(['lint', '--changed-since', 'HEAD'], { cwd: folder }), premortem(['diff', 'HEAD'], { cwd: folder })];
  const before = statuses();
  put(folder, { 'premortem.yaml': 'plans: [plan.sh]\nassumeCluster: true\n' });
  const after = statuses();
  remove();
  assert.equal(
    [...before, ...after].map(({ status }) => status),
    [2, 2, 2, 2],
  );
});

test('a command that needs a real cluster names the one that takes a snapshot', () => {
  for (const args of [['simulate'], ['fix', '--emit', 'shell']]) {
    const { status, stdout, stderr } = onFiles(WRONG, ...args, 'plan.sh');
    assert.is(status, 2);
    assert.match((stdout + stderr).replaceAll(/\s+/g, ' '), 'premortem collect');
  }
});

test.run();
