/** No line that premortem writes loses data before its owner has given it up. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, DATA, filesOf, run } from '../engine/decision/cluster.js';
import { confirmed, container, web } from '../maintenance/volumes.js';
import { long, longExcept } from '../long.js';

const test = suite('advice that would lose data');

const FLAG = /kubectl drain .*--(?:delete-emptydir-data|force)|deleteEmptydirData: true|force: true/;
const loop = (...lines) => ['#!/bin/bash', 'set -e', 'for node in worker-1 worker-2; do', ...lines, 'sleep 300', 'done', ''].join('\n');
const REBOOT = 'ssh "$node" sudo reboot';
const plan = (...steps) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'plan' }, spec: { steps } }, undefined, 1);
const each = (...steps) => plan({ each: { nodes: ['worker-1', 'worker-2'], batch: 1 }, steps });
const CAREFUL = each({ action: 'drain' }, { action: 'reboot', gate: 'node-ready' }, { action: 'uncordon', gate: 'pods-ready' });

const outputOf = (files, ...args) => run(files, ...args, 'cluster.json', '--fail-on', 'error').stdout;
const addedLines = (text) => text.match(/^\s*\+.*/gm)?.join('\n') ?? '';

const STORE = app('shop/web', [1], { spec: DATA });
const TOLERATED = { tolerate: [{ workloads: ['shop/web'], dataLoss: 'ephemeral', downtime: '5m', reason: 'a cache' }] };

for (const [title, items, consent] of [
  ['a possible loss', STORE, TOLERATED],
  ['an unconfirmed volume', web(), confirmed('uploads')],
] as const) {
  const isWrittenAfterConsent = (more, read) =>
    assert.equal(
      [undefined, consent].map((config) => FLAG.test(read({ ...filesOf([items], config), ...more }))),
      [false, true],
    );

  for (const command of ['lint', 'fix']) {
    longExcept(test, ['lint adds a drain without the flag for an'])(`${command} adds a drain without the flag for ${title}`, () => {
      isWrittenAfterConsent({ 'patch.sh': loop(REBOOT) }, (files) => {
        const added = addedLines(outputOf(files, command, 'patch.sh'));
        assert.match(added, 'kubectl drain');
        return added;
      });
    });

    test(`${command} does not add the flag to a drain for ${title}`, () => {
      const script = loop('kubectl drain "$node" --ignore-daemonsets', 'kubectl uncordon "$node"');
      isWrittenAfterConsent({ 'patch.sh': script }, (files) => addedLines(outputOf(files, command, 'patch.sh')));
    });
  }

  test(`the step cards have no flag for ${title}`, () => {
    isWrittenAfterConsent({ 'plan.json': CAREFUL }, (files) => {
      const cards = run(files, 'simulate', 'plan.json', 'cluster.json', '--cards').stdout;
      assert.match(cards, 'kubectl drain');
      return cards;
    });
  });

  for (const source of [['plan.json'], ['--drill', 'patch-in-batches']])
    longExcept(test, ['patch-in-batches --emit has no flag for an'])(
      `fix ${source.join(' ')} --emit has no flag for ${title}, whatever the threshold`,
      () => {
        const more = source.length === 1 ? { 'plan.json': CAREFUL } : {};
        const emitted = (files) => run(files, 'fix', ...source, 'cluster.json', '--emit', 'shell', '--fail-on', 'never').stdout;
        isWrittenAfterConsent(more, emitted);
        assert.is(outputOf({ ...filesOf([items]), ...more }, 'fix', ...source, '--emit', 'shell'), '');
      },
    );
}

long(test)('a new drain has no flag if no pod needs it', () => {
  const added = addedLines(outputOf({ ...filesOf([web({})]), 'patch.sh': loop(REBOOT) }, 'fix', 'patch.sh'));
  assert.match(added, 'kubectl drain "$node" --ignore-daemonsets --timeout');
});

long(test)('fix prints what lets it add the flag', () => {
  const more = { 'patch.sh': loop('kubectl get node "$node"', REBOOT) };
  assert.match(
    outputOf({ ...filesOf([web()]), ...more }, 'fix', 'patch.sh'),
    '- { namespace: shop, name: web, disposableVolumes: [uploads] }',
  );
  assert.match(outputOf({ ...filesOf([STORE]), ...more }, 'fix', 'patch.sh'), '--tolerate shop/web=data-loss');
});

long(test)('fix --emit writes no script for a reported loss, also if the plan has the flag itself', () => {
  const own = CAREFUL.replace('"action": "drain"', '"action": "drain", "flags": { "ignoreDaemonsets": true, "deleteEmptydirData": true }');
  const { stdout, stderr } = run(
    { ...filesOf([STORE]), 'plan.json': own },
    'fix',
    'plan.json',
    'cluster.json',
    '--emit',
    'shell',
    '--fail-on',
    'error',
  );
  assert.equal([stdout, stderr.includes('--tolerate shop/web=data-loss')], ['', true]);
});

long(test)('no drain is added that moves a pod away from its data', () => {
  const spec = { volumes: [{ name: 'data', hostPath: { path: '/srv/db' } }], containers: [container({ data: '/var/lib/db' })] };
  const files = { ...filesOf([app('shop/db', [1], { kind: 'StatefulSet', spec }), web({})]), 'patch.sh': loop(REBOOT) };
  for (const command of ['lint', 'fix']) {
    const output = outputOf(files, command, 'patch.sh');
    assert.not.match(addedLines(output), 'kubectl drain');
    assert.match(output.replaceAll(/\s+/g, ' '), /shop\/db (?:leaves its data|may lose)/);
  }
  assert.match(addedLines(outputOf(files, 'fix', 'patch.sh', '--tolerate', 'shop/db=data-loss')), 'kubectl drain');
});

long(test)('a dry run is not made real if that loses data', () => {
  const script = loop(
    'kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --dry-run=client',
    REBOOT,
    'sleep 90',
    'kubectl wait --for=condition=Ready "node/$node" --timeout=20m',
    'kubectl uncordon "$node"',
  );
  const store = app('shop/web', [1], { spec: { ...DATA, tolerations: [{ operator: 'Exists' }] } });
  const edits = (config?) => addedLines(outputOf({ ...filesOf([store], config), 'patch.sh': script }, 'lint', 'patch.sh'));
  assert.equal([FLAG.test(edits()), FLAG.test(edits(TOLERATED))], [false, true]);
});

test('--force is never advised', () => {
  const files = {
    ...filesOf([app('shop/debug', [1], { kind: 'Pod', service: false })]),
    'patch.sh': loop('kubectl drain "$node" --ignore-daemonsets'),
  };
  const output = outputOf(files, 'lint', 'patch.sh', '--verbose');
  assert.match(output, 'no controller manages');
  assert.not.match(output, /use --force/);
});

test.run();
