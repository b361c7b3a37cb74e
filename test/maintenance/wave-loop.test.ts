/** The text of the script of `waves`, and how `lint` reads a loop around `waves --next`. The lab runs the script. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { cluster, type Item, snapshot } from '../gate/cluster.js';

const test = suite('the loop of waves');

function run(workers: number, args: string[], files: Record<string, string> = {}) {
  const { folder, remove } = folderWith({ 'cluster.json': JSON.stringify(snapshot(cluster('v1.34.0', workers), 0)), ...files });
  try {
    return premortem([...args, 'cluster.json'], { cwd: folder });
  } finally {
    remove();
  }
}
const emit = (workers: number, ...args: string[]) => run(workers, ['waves', '--emit', 'shell', ...args]);
const WORK = ['--run', 'sudo apt-get -y upgrade', '--reboot'];

test('the script is the same for 3 and 30 workers, and has at most 120 lines', () => {
  const [small, large] = [3, 30].map((workers) => emit(workers, ...WORK).stdout);
  assert.equal([small === large, small.split('\n').length <= 120, small.includes('--next --marked')], [true, true, true]);
});

test('the selection and the policy reach waves --next', () => {
  const { stdout } = emit(3, '-l', '!node-role.kubernetes.io/control-plane', '--max-wave', '2', '--tolerate', 'shop/web=30s', '--prepare');
  assert.match(
    stdout,
    "nodes=(-l '!node-role.kubernetes.io/control-plane')\noptions=(--max-wave 2 --tolerate shop/web=30s --reboot --prepare)\n",
  );
});

test('the scripts of all windows name each node once', () => {
  const { windows } = JSON.parse(run(3, ['waves', '--window', '20m', '-f', 'json']).stdout);
  const nodes = windows.flatMap((_: Item, index: number) =>
    /^nodes=\((.*)\)$/m.exec(emit(3, '--window', '20m', '--part', `${index + 1}`).stdout)![1].split(' '),
  );
  assert.equal([windows.length > 1, nodes.length, new Set(nodes).size], [true, 6, 6]);
});

test('work that differs between nodes, or follows a reboot, gets a fixed order and a note', () => {
  for (const work of [
    ['--run', 'touch /tmp/$NODE', '--reboot'],
    ['--run', 'reboot', '--run', 'touch /tmp/done'],
  ]) {
    const { stdout, stderr } = emit(3, 'worker-1', 'worker-2', ...work);
    assert.equal(
      [stdout.includes('kubectl drain'), stdout.includes('--next'), stderr.includes('has a fixed order')],
      [true, false, true],
      stderr,
    );
  }
});

const lint = (script: string) => JSON.parse(run(3, ['lint', 'patch.sh', '-f', 'json'], { 'patch.sh': script }).stdout);
const rebooted = ({ timelines }: Item) =>
  timelines[0].steps.flatMap(({ action, nodes }: Item) => (action === 'reboot' ? nodes : [])).join(' ');

test('lint reads the script as a drain and a reboot of each node, the control plane last', () => {
  const report = lint(emit(3, ...WORK).stdout);
  assert.equal([rebooted(report), report.summary.error], ['worker-1 worker-2 worker-3 master-1 master-2 master-3', 0]);
});

test("lint finds the failed requests of a user's own loop that does not drain", () => {
  const report = lint(`#!/bin/bash
set -e
while wave=$(premortem waves worker-1 worker-2 --next --since before.json --wait 15m) || exit; [ -n "$wave" ]; do
  for node in $wave; do ssh "$node" sudo reboot || true; done
done
`);
  assert.is(rebooted(report), 'worker-1 worker-2');
  assert.match(
    report.findings.flatMap(({ rule, severity }: Item) => (severity === 'info' ? [] : rule)).join(),
    'outage/service-unreachable',
  );
});

test.run();
