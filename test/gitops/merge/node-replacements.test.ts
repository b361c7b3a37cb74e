import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { prepared } from '../prepared.js';
import { node, object, snapshot } from '../pull-request.js';

const test = suite('merge: nodes that Karpenter replaces');

const zones = (...values: string[]) => ({ requirements: [{ key: 'zone', operator: 'In', values }] });
const manifests = ({ template = {}, pool = {}, nodeClass = {} }) => ({
  'karpenter.yaml': [
    object('karpenter.sh/v1', 'NodePool', 'main', {
      template: { spec: { nodeClassRef: { name: 'main' }, ...zones('a', 'b'), ...template } },
      ...pool,
    }),
    object('karpenter.k8s.aws/v1', 'EC2NodeClass', 'main', { amiSelectorTerms: [{ id: 'ami-1' }], ...nodeClass }),
  ],
});
const nodes = ['a', 'a', 'b'].map((zone, index) => ({
  ...node(''),
  metadata: { name: `k-${index}`, labels: { zone, 'karpenter.sh/nodepool': 'main' } },
}));

const replaced = (change: object, hasSnapshot = true) =>
  prepared({ ...manifests({}), ...(hasSnapshot && { 'cluster.json': snapshot(...nodes) }) }, manifests(change))
    .effects.flatMap(({ objects }) => objects.filter((one) => one.object === 'Nodes of NodePool main'))
    .map(({ action, details }) => `${action} ${details.join('; ')}`)
    .join();

test('another image or template replaces all nodes of the pool, at the pace of its budget', () => {
  const nodeClass = { amiSelectorTerms: [{ id: 'ami-2' }] };
  assert.is(replaced({ nodeClass }), 'replace 3 nodes will drift, because EC2NodeClass main changes spec.amiSelectorTerms; 1 at a time');
  assert.match(replaced({ template: { expireAfter: '24h' } }, false), /^replace its nodes will drift, .*expireAfter$/);
  assert.match(replaced({ nodeClass, pool: { disruption: { budgets: [{ nodes: '0' }] } } }), /^skip .*allows no replacement$/);
});

test('narrower requirements replace the nodes that no longer meet them', () => {
  assert.match(replaced({ template: zones('a') }), /^replace 1 node will drift/);
  assert.match(replaced({ template: zones('a') }, false), /^replace its nodes may drift/);
});

test('a selector that may resolve to the same image may replace the nodes', () => {
  assert.match(replaced({ nodeClass: { amiSelectorTerms: [{ alias: 'al2023@latest' }] } }), /^replace 3 nodes may drift/);
});

test('limits, wider requirements, their order and a spelled-out default replace no node', () => {
  for (const change of [
    { pool: { limits: { cpu: 8 } } },
    ...[zones('a', 'b', 'c'), zones('b', 'a'), { expireAfter: '720h' }].map((template) => ({ template })),
  ])
    assert.is(replaced(change, false), '');
});

test.run();
