/** `talosctl` commands are read as the steps that Talos performs. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { impactsOfKind, pairOf, simulateSmall } from '../../engine/simulate/small.js';

const test = suite('read/plan: talosctl');
const TALOS = { osImage: 'Talos (v1.10.7)' };
const workers = [1, 2, 3].map((n) => ({ name: `w-${n}`, internalIP: `10.0.0.2${n}`, ...TALOS }));
const small = (...commands: readonly string[]) => ({
  masters: TALOS,
  workers,
  steps: commands.map((command) => ({ action: 'run', command })),
});
const read = (command: string) =>
  actionsOf(pairOf(small(command)).plan.steps).map(({ action, nodes, mode }) =>
    [action, nodes?.names.join(), mode].filter((word) => word !== undefined).join(' '),
  );

test('talosctl nodes are matched by address, and a reboot does not drain', () => {
  assert.equal(read('talosctl -n 10.0.0.21,10.0.0.22 reboot --wait'), ['reboot w-1,w-2 graceful']);
  assert.equal(read('talosctl reboot --nodes=w-1 --mode=force'), ['reboot w-1 abrupt']);
  assert.equal(read('talosctl reboot -n w-1 --drain'), ['drain w-1', 'reboot w-1 graceful', 'uncordon w-1']);
});

test('talosctl upgrade drains, reboots and uncordons the node, after an etcd check on the control plane', () => {
  const upgrade = (node: string) => read(`talosctl upgrade -n ${node} --image ghcr.io/siderolabs/installer:v1.11.1`);
  assert.equal(upgrade('w-1'), ['drain w-1', 'reboot w-1 graceful', 'uncordon w-1']);
  assert.equal(upgrade('cp-1'), ['gate cp-1', 'drain cp-1', 'reboot cp-1 graceful', 'uncordon cp-1']);
});

test('talosctl reset removes the node, and removes its etcd member only if it is graceful', () => {
  assert.equal(read('talosctl reset -n cp-3'), ['drain cp-3', 'etcd-member cp-3', 'remove cp-3 graceful']);
  assert.equal(read('talosctl reset -n cp-3 --graceful=false --reboot'), ['remove cp-3 graceful']);
  const both = '--system-labels-to-wipe STATE --system-labels-to-wipe EPHEMERAL';
  assert.equal(read(`talosctl reset -n w-3 ${both} --reboot`), ['drain w-3', 'remove w-3 graceful']);
  assert.equal(read('talosctl reset -n w-3 --system-labels-to-wipe EPHEMERAL --reboot'), ['drain w-3', 'replace w-3 graceful']);
});

test('talosctl upgrade-k8s upgrades the whole cluster, whichever node it is sent to', () => {
  const [step] = actionsOf(pairOf(small('talosctl -n 10.0.0.21 upgrade-k8s --to 1.31.4')).plan.steps);
  assert.equal([step!.action, step!.component, step!.to, step!.nodes], ['upgrade', 'cluster', '1.31.4', undefined]);
});

test("a variable in --nodes is the loop's current node", () => {
  const { plan } = pairOf({
    ...small(),
    steps: [
      {
        each: { role: 'worker' },
        steps: [
          { action: 'run', command: 'talosctl -n $NODE reboot' },
          { action: 'run', command: 'talosctl -n $NODE health' },
        ],
      },
    ],
  });
  assert.equal(
    actionsOf(plan.steps).map(({ action, nodes }) => [action, nodes]),
    [
      ['reboot', undefined],
      ['gate', undefined],
    ],
  );
});

test('an unsupported talosctl command stays a run step', () => {
  for (const command of [
    'talosctl reboot',
    'talosctl -n $(./next-node) reboot',
    'talosctl -n w-1 apply-config -f w.yaml',
    'talosctl upgrade-k8s --to 1.31.4 --dry-run',
  ])
    assert.equal(read(command), ['run'], command);
});

test('rebooting two Talos control-plane nodes together loses the etcd quorum', () => {
  assert.ok(impactsOfKind(simulateSmall(small('talosctl -n cp-1,cp-2 reboot')), 'api-unavailable').some(({ fraction }) => fraction === 1));
  assert.not.ok(impactsOfKind(simulateSmall(small('talosctl -n cp-1 reboot')), 'api-unavailable').some(({ fraction }) => fraction === 1));
});

test.run();
