/** The text of the script and the playbook of `waves`, and how `lint` reads a loop around `waves --next`. The lab runs both. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem, root } from '../cli/premortem.js';
import { cluster, type Item, snapshot } from './gate/cluster.js';
import { requiresPrograms } from '../requires.js';
import { long, longExcept } from '../long.js';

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

long(test)('the selection and the policy reach waves --next', () => {
  const { stdout } = emit(3, '-l', '!node-role.kubernetes.io/control-plane', '--max-wave', '2', '--tolerate', 'shop/web=30s', '--prepare');
  assert.match(stdout, "nodes=(-l '!node-role.kubernetes.io/control-plane')\noptions=(--prepare --tolerate shop/web=30s)\nmax_wave=2\n");
});

long(test)('the scripts of all windows name each node once', () => {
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
  const body = readFileSync(join(root, 'src/kubernetes/procedure/waves', file.replace('patch', 'maintain')), 'utf8');

  longExcept(test, ['ansible'])(`every ${language} form is the file of the repository below its settings`, () => {
    for (const args of [
      ['worker-1', '--run', `kubectl label node "$NODE" 'a=b'`],
      ['--to', '1.35', '--window', '1m', '--part', '1'],
    ]) {
      const { stdout, stderr } = emitted(3, args);
      assert.ok(stdout.endsWith(body) && stdout.length < body.length + 1500, stderr);
    }
  });

  const linter = language === 'shell' ? ['shellcheck'] : ['ansible-lint', '--offline', '--skip-list', 'yaml[line-length]'];
  requiresPrograms(test, linter[0])(`${linter[0]} accepts the file, alone and with settings`, () => {
    const { folder, remove } = folderWith({ [file]: emitted(3, ['worker-1', ...WORK]).stdout, [`plain-${file}`]: body });
    const env = { ...process.env, HOME: folder, LC_ALL: 'C.UTF-8' };
    const { status, stdout, stderr } = spawnSync(linter[0], [...linter.slice(1), file, `plain-${file}`], {
      cwd: folder,
      env,
      encoding: 'utf8',
    });
    remove();
    assert.is(status, 0, stdout + stderr);
  });

  longExcept(test, ['shell'])(`lint reads the ${language} loop as the work and a reboot on each node, the control plane last`, () => {
    const report = lint(emitted(3, WORK).stdout, file);
    assert.equal([nodesOf('run', report), rebooted(report), report.summary.error], [`${WORKERS} ${SERVERS}`, `${WORKERS} ${SERVERS}`, 0]);
  });

  for (const [name, variant, to, order] of [
    ['kubeadm', { osImage: 'Ubuntu 24.04 LTS' }, '1.35', `${WORKERS} ${SERVERS}`],
    ['prompts', { osImage: 'Arch Linux' }, '1.35', `${WORKERS} ${SERVERS}`],
    ['RKE2', { version: 'v1.34.0+rke2r1' }, 'v1.35.2+rke2r1', `${SERVERS} ${WORKERS}`],
  ] as const)
    longExcept(test, ['shell loop for an upgrade with RKE2'])(
      `the ${language} loop for an upgrade with ${name} takes each node once, after a backup`,
      () => {
        const { stdout, stderr } = emitted(3, ['--to', to], variant);
        assert.ok(stdout.endsWith(body), stderr);
        const report = lint(stdout, file, variant);
        const upgraded = nodesOf('upgrade', report).split(' ');
        assert.equal([nodesOf('uncordon', report), report.summary.error], [order, 0]);
        assert.equal([upgraded[0], new Set(upgraded).size], ['master-1', 6]);
        assert.match(
          run(3, ['import', file], { [file]: stdout }, variant).stdout,
          /^(?:(?!upgrade|drain)[^])*(?:action: backup|snapshot save)/,
        );
      },
    );

  test(`stated work gets a ${language} form whatever its name, and lint sees its reboot`, () => {
    const work = ['--run-on-node', '/usr/local/sbin/patch-node.sh', '--reboot-with', './fence.sh "$NODE"'];
    const report = lint(emitted(3, ['worker-1', ...work]).stdout, file);
    assert.equal([rebooted(report), report.summary.error], ['worker-1', 0]);
  });

  test(`work that follows a reboot precedes the uncordon in ${language}`, () => {
    const { steps } = lint(emitted(3, ['worker-1', '--run', 'reboot', '--run', 'touch /tmp/done']).stdout, file).timelines[0];
    assert.match(steps.map(({ action }: Item) => action).join(), /drain,reboot,(?:gate,)*run,(?:gate,)*uncordon/);
  });
}

long(test)('a wave takes about as long as one node, unless its commands run in turn on this machine', () => {
  function ratio(...work) {
    const { waves } = JSON.parse(run(9, ['waves', '-l', '!node-role.kubernetes.io/control-plane', ...work, '-f', 'json']).stdout);
    return Math.round(waves.find(({ nodes }) => nodes.length === 3).seconds / waves[0].seconds);
  }
  const local = ['--run-locally', './work.sh', '--reboots', 'never'];
  assert.equal([ratio(...WORK), ratio(...local) > 1, ratio(...local, '--local-jobs', '3')], [1, true, 1]);
});

long(test)('lint notices a script whose drain was removed', () => {
  const { findings } = lint(emit(3, 'worker-1').stdout.replace(/drain\) retry .*/, 'drain) ;;'));
  assert.match(findings.flatMap(({ rule, severity }: Item) => (severity === 'info' ? [] : rule)).join(), 'outage/');
});

test('the ssh options of the work become the settings for every connection', () => {
  const { stdout } = emit(3, 'worker-1', '--run', 'ssh -t -J bastion ubuntu@$NODE.corp.example -p 2222 sudo reboot');
  assert.match(stdout, "ssh_command=(ssh -J bastion -p 2222) ssh_target='ubuntu@%s.corp.example'");
});

test('a command for both the node and the operator gets no script', () => {
  const { status, stdout, stderr } = emit(3, '--run', 'kubectl label node "$NODE" a=b && sudo reboot');
  assert.equal([status, stdout, stderr.includes('its own --run')], [2, '', true]);
});

test('a credential is masked in the table and the script, which then refuses to run', () => {
  const { stdout, stderr } = emit(3, 'worker-1', '--run', 'register-host --token=Zx81hq7Lm2Pw');
  assert.equal([(stdout + stderr).includes('Zx81hq7Lm2Pw'), /^is_masked=true/m.test(stdout)], [false, true]);
});

long(test)('the published incident is named, and its script avoids it', () => {
  const inventory = join(root, 'examples/master-reboot/inventory.yaml');
  const { stdout, stderr } = premortem(['waves', 'master-1', 'master-2', 'master-3', inventory, '--emit', 'shell']);
  assert.match(stderr.replace(/\s+/g, ' '), /Precaution: stop kube-apiserver gracefully .* Without that, .*DNS lookups may fail/);
  const { folder, remove } = folderWith({ 'safe.sh': stdout, 'plain.sh': stdout.replace('(stop-api-server)', '()') });
  const statuses = ['safe.sh', 'plain.sh'].map((name) => premortem(['lint', name, '--inventory', inventory], { cwd: folder }).status);
  remove();
  assert.equal(statuses, [0, 1]);
});

long(test)("lint finds the failed requests of a user's own loop that does not drain", () => {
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
