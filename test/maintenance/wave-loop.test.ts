/** The text of the script and the playbook of `waves`, and how `lint` reads a loop around `waves --next`. The lab runs both. */
import { execFileSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { cluster, type Item, snapshot } from '../gate/cluster.js';

const test = suite('the loop of waves');

interface Variant {
  readonly version?: string;
  readonly osImage?: string;
}

function run(workers: number, args: string[], files: Record<string, string> = {}, { version = 'v1.34.0', osImage }: Variant = {}) {
  const text = JSON.stringify(snapshot(cluster(version, workers), 0), (key, value) =>
    key === 'nodeInfo' && osImage ? { ...value, osImage } : value,
  );
  const { folder, remove } = folderWith({ 'cluster.json': text, ...files });
  try {
    return premortem([...args, 'cluster.json'], { cwd: folder });
  } finally {
    remove();
  }
}
const emit = (workers: number, ...args: string[]) => run(workers, ['waves', '--emit', 'shell', ...args]);
const WORK = ['--run', 'sudo apt-get -y upgrade', '--reboot'];

test('the selection and the policy reach waves --next', () => {
  const { stdout } = emit(3, '-l', '!node-role.kubernetes.io/control-plane', '--max-wave', '2', '--tolerate', 'shop/web=30s', '--prepare');
  assert.match(
    stdout,
    "nodes=(-l '!node-role.kubernetes.io/control-plane')\noptions=(--max-wave 2 --reboot --prepare --tolerate shop/web=30s)\n",
  );
});

test('the scripts of all windows name each node once', () => {
  const { windows } = JSON.parse(run(3, ['waves', '--window', '20m', '-f', 'json']).stdout);
  const nodes = windows.flatMap((_: Item, index: number) =>
    /^nodes=\((.*)\)$/m.exec(emit(3, '--window', '20m', '--part', `${index + 1}`).stdout)![1].split(' '),
  );
  assert.equal([windows.length > 1, nodes.length, new Set(nodes).size], [true, 6, 6]);
});

const lint = (text: string, file = 'patch.sh', variant?: Variant) =>
  JSON.parse(run(3, ['lint', file, '-f', 'json'], { [file]: text }, variant).stdout);
const nodesOf = (wanted: string, { timelines }: Item) =>
  timelines[0].steps.flatMap(({ action, nodes }: Item) => (action === wanted ? nodes : [])).join(' ');
const rebooted = (report: Item) => nodesOf('reboot', report);
const [WORKERS, SERVERS] = ['worker-1 worker-2 worker-3', 'master-1 master-2 master-3'];

for (const [language, file] of [
  ['shell', 'patch.sh'],
  ['ansible', 'patch.yml'],
]) {
  const emitted = (workers: number, args: string[], variant?: Variant) => run(workers, ['waves', '--emit', language, ...args], {}, variant);
  const isShortLoop = (text: string) => text.split('\n').length <= 120 && text.includes('--next --marked');

  test(`the ${language} loop is the same for 3 and 30 workers, and has at most 120 lines`, () => {
    const [small, large] = [3, 30].map((workers) => emitted(workers, WORK).stdout);
    assert.equal([small === large, isShortLoop(small)], [true, true]);
  });

  test(`lint reads the ${language} loop as the work and a reboot on each node, the control plane last`, () => {
    const report = lint(emitted(3, WORK).stdout, file);
    assert.equal([nodesOf('run', report), rebooted(report), report.summary.error], [`${WORKERS} ${SERVERS}`, `${WORKERS} ${SERVERS}`, 0]);
  });

  for (const [name, variant, to, order] of [
    ['kubeadm', { osImage: 'Ubuntu 24.04 LTS' }, '1.35', `${WORKERS} ${SERVERS}`],
    ['prompts', { osImage: 'Arch Linux' }, '1.35', `${WORKERS} ${SERVERS}`],
    ['RKE2', { version: 'v1.34.0+rke2r1' }, 'v1.35.2+rke2r1', `${SERVERS} ${WORKERS}`],
  ] as const)
    test(`the ${language} loop for an upgrade with ${name} takes each node once, after a backup`, () => {
      const { stdout, stderr } = emitted(3, ['--to', to], variant);
      assert.ok(stdout.includes('--next --marked'), stderr);
      const report = lint(stdout, file, variant);
      const upgraded = nodesOf('upgrade', report).split(' ');
      assert.equal([nodesOf('uncordon', report), report.summary.error], [order, 0]);
      assert.equal([upgraded[0], new Set(upgraded).size], ['master-1', 6]);
      assert.match(stdout, /snapshot save[^]*--next --marked/);
    });

  test(`work that follows a reboot gets a fixed order in ${language}, and a note`, () => {
    const { stdout, stderr } = emitted(3, ['worker-1', 'worker-2', '--run', 'reboot', '--run', 'touch /tmp/done']);
    assert.equal([stdout.includes('kubectl drain'), stdout.includes('--next')], [true, false], stderr);
    assert.match(stderr, /has a fixed order.* a command follows the reboot/);
  });
}

test('$NODE in a command on the host is the node of the loop, also inside quotes', () => {
  const work = ['--run', "echo '{$NODE} {{ x }} $HOME' >/tmp/$NODE", '--reboot'];
  const line = emit(3, ...work)
    .stdout.split('\n')
    .find((one) => one.includes('remote "$host"') && one.includes('echo'));
  // The stubs parse the command as the remote shell does, and print the text for `sh -c`.
  const stubs = `wave=w-1; remote() { shift; eval "$*"; }; sudo() { printf %s "$3"; }`;
  assert.is(execFileSync('sh', ['-c', `${stubs}; ${line}`], { encoding: 'utf8' }), "echo '{w-1} {{ x }} $HOME' >/tmp/w-1");
  assert.match(
    run(3, ['waves', '--emit', 'ansible', ...work]).stdout,
    `echo '{{ '{' }}{{ item }}} {{ '{{' }} x }} $HOME' >/tmp/{{ item }}`,
  );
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
