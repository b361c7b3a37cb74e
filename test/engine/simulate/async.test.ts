import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { run, simulateSteps } from '../../input/runbooks/commands/helpers.js';
import { stepsOf } from '../../input/runbooks/helpers.js';
import { long } from '../../long.js';

const test = suite('steps that do not wait');

const reboot = { action: 'reboot', async: true, mode: 'graceful', duration: '4m' };
const starts = (...steps: object[]) =>
  simulateSteps(...steps)
    .steps.filter(({ action }) => action === 'reboot')
    .map(({ from }) => from / 1000);

for (const nodes of [
  ['cp-1', 'cp-2'],
  ['pool-1', 'pool-2'],
])
  test(`each gate passes at its own stage of a reboot of ${nodes[0]}`, () => {
    const secondStart = (gate: string[], wait = '5s') =>
      starts({
        each: { nodes },
        steps: [
          { ...reboot, wait },
          { action: 'gate', gate },
        ],
      })[1];
    assert.is(secondStart(['node-ready']), 5, 'the Node is still Ready');
    assert.is(secondStart(['node-ready'], '1m'), 240, 'the grace period has expired');
    assert.is(secondStart(['node-not-ready']), 45, 'the grace period and one monitor period');
    assert.is(secondStart(['node-not-ready', 'node-ready']), 240);
    assert.is(secondStart(['host-down', 'host-up']), 120);
    assert.is(secondStart(['node-rebooted']), 240);
  });

test('batches of a node group overlap, and a gate checks only its own nodes', () => {
  assert.equal(starts({ ...reboot, nodes: { labels: { pool: 'a' } }, batch: 1, gate: 'node-ready', wait: '30s' }), [0, 30, 60, 90]);
});

long(test)('a reboot command followed by sleep or kubectl wait loses quorum', () => {
  for (const command of ['sleep 10', 'kubectl wait --for=condition=Ready node/$NODE']) {
    const { impacts } = simulateSteps({ each: { role: 'control-plane' }, steps: [run('sudo reboot'), run(command)] });
    assert.match(impacts.find(({ kind }) => kind === 'etcd-no-quorum')!.certainty, /likely|certain/, command);
  }
});

long(test)('a script that ignores failures continues when kubectl wait times out', () => {
  const wait = 'kubectl wait --for=condition=Ready node/cp-1';
  const timeoutIn = (script: string) => stepsOf('wait.sh', script).steps[0]!['continueAfter'];
  assert.equal([wait, `${wait} --timeout=2m`, `set -e; ${wait}`].map(timeoutIn), ['30s', '2m', undefined]);
  assert.equal(starts(run(`ssh cp-1 reboot; sleep 60; ${wait} || true; ssh cp-2 reboot`)), [0, 90]);
});

test('a sequence is one branch of parallel', () => {
  const awaited = (node: string) => ({ ...reboot, async: false, node });
  assert.equal(
    starts({ parallel: [awaited('w-1'), { sequence: [awaited('cp-1'), awaited('cp-2')], wait: '1m' }] }, awaited('w-2')),
    [0, 0, 240, 540],
  );
});

test('a host-up gate never passes after a shutdown', () => {
  assert.is(simulateSteps({ action: 'shutdown', node: 'w-1', gate: 'host-up' }).stuck?.gate, 'host-up');
});

test.run();
