import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import '../../../src/plugins/registry/all.js';
import { addonsIn } from '../../../src/kubernetes/versions/addons.js';
import { BUILT_IN_TABLES } from '../../../src/kubernetes/versions/tables.js';
import { registered } from '../../../src/model/registry.js';
import { deployment, drainOf, lintScript, workers } from './cli-lint.js';
import { type Json, madeBy, pod } from './helpers.js';
import { long } from '../../long.js';

const test = suite('the modelled releases of add-ons');

const hasDoubt = (items: readonly Json[], script: string): boolean => /which the simulation follows/.test(lintScript(items, script).lines);

const longhorn = (...tags: string[]): Json[] => [
  ...workers(),
  pod('instance-manager-1', 'n1', { 'longhorn.io/component': 'instance-manager' }, madeBy('InstanceManager', 'im-1')),
  ...tags.flatMap((tag, index) => deployment(`manager-${index}`, ['n3'], { image: `longhornio/longhorn-manager:${tag}` })),
];

long(test)('a release that is much older or newer than the simulated one is a doubt', () => {
  const doubts = ['v1.1.1', 'v1.4.4', 'v1.5.0', 'v1.12.0', 'v1.14.2', 'v1.15.0', 'v2.0.0'].map((tag) =>
    hasDoubt(longhorn(tag), drainOf('n1')),
  );
  assert.equal(doubts, [true, true, false, false, false, true, true]);
});

test('the doubt counts only if a step stops a pod of the add-on, and not for a leftover image', () => {
  assert.not(hasDoubt(longhorn('v1.1.1'), drainOf('n2')));
  assert.not(hasDoubt(longhorn('v1.1.1', 'v1.12.0'), drainOf('n1')));
});

test('the release of Karpenter counts only for the steps that it carries out', () => {
  const cluster = (tag: string): Json[] => [
    ...workers(() => ({ labels: { 'karpenter.sh/nodepool': 'main' } })),
    ...deployment('karpenter', ['n3'], { image: `public.ecr.aws/karpenter/controller:${tag}` }),
  ];
  assert.ok(hasDoubt(cluster('v0.27.3'), 'kubectl delete node n1'));
  assert.not(hasDoubt(cluster('v0.27.3'), drainOf('n1')));
  assert.not(hasDoubt(cluster('1.8.1'), 'kubectl delete node n1'));
});

test('every add-on with modelled releases names a support table', () => {
  const tables = addonsIn(BUILT_IN_TABLES).map(({ name }) => name);
  const named = registered('addons').flatMap(({ modelled }) => modelled?.table ?? []);
  assert.equal(
    named.filter((table) => tables.includes(table)),
    ['CloudNativePG', 'ECK', 'Karpenter', 'Longhorn', 'MetalLB', 'Rook', 'Strimzi'],
  );
});

test.run();
