/** A few seeds of the comparisons with real programs. `npm run lab -- options`, `modules` and `members` run many more. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires, requiresPrograms } from '../requires.js';
import { missing, startControlPlane } from './controllers/control-plane.js';
import { startCluster } from './differential/cluster.js';
import { compareMembers } from './programs/members.js';
import { compareModule, hasDrainModule } from './programs/modules.js';
import { compareOptions } from './programs/options.js';
import { type Comparison, describe, falseAlarms, falsePasses, seedsFrom } from './programs/tally.js';

const test = suite('lab: real programs');
const hasControlPlane = missing() === undefined;

function assertNoFalsePass(comparisons: readonly Comparison[]): void {
  assert.equal(falsePasses(comparisons).map(describe), []);
  assert.ok(
    comparisons.some(({ harm }) => harm !== undefined),
    'no case is harmful',
  );
}

requires(
  test,
  'a control plane and kubeadm',
  hasControlPlane,
)('a call that kubectl or kubeadm refuses is a mistake, and no other is', async () => {
  const plane = await startControlPlane({ controllers: false });
  const comparisons = await compareOptions(plane, seedsFrom(1, 20)).finally(plane.stop);
  assertNoFalsePass(comparisons);
  assert.equal(falseAlarms(comparisons).map(describe), []);
});

requires(
  test,
  'a control plane and kubernetes.core',
  hasControlPlane && hasDrainModule(),
)('a k8s_drain task that fails does not pass', async () => {
  const plane = await startCluster('daemonset');
  const compare = async () => [await compareModule(plane, 1), await compareModule(plane, 2)];
  const comparisons = await compare().finally(plane.stop);
  assertNoFalsePass(comparisons);
  assert.equal(falseAlarms(comparisons).map(describe), []);
});

requiresPrograms(
  test,
  'etcd',
  'etcdctl',
)('no script passes that costs etcd its quorum or its data', async () => {
  const comparisons: Comparison[] = [];
  for (const seed of seedsFrom(1, 3)) comparisons.push(await compareMembers(seed));
  assertNoFalsePass(comparisons);
});

test.run();
