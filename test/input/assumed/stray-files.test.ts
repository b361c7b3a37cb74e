/** Which files beside a runbook are taken for its cluster. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterWith } from '../../advice/mistakes/cluster.js';
import { DRAIN, lint, loop, oneLine, UNCORDON } from './helpers.js';

const test = suite('stray files');

const PLAN = { 'plan.sh': loop('w-1', DRAIN, UNCORDON) };
const node = (more = {}) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'w-1' }, ...more });
const DUMP = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [node({ status: { nodeInfo: { kubeletVersion: 'v1.34.3' } } })] });
const DEPLOYMENT = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web, namespace: shop }\nspec: { replicas: 1 }\n';

const filesOf = (files, ...args: string[]) => lint({ ...PLAN, ...files }, ...args).report.timelines[0].clusterFiles;

const STRAYS = {
  'a manifest': { 'deploy/web.yaml': DEPLOYMENT },
  'the manifest of a Node': { 'node.json': JSON.stringify(node()) },
  'a load balancer alone': { 'haproxy.cfg': 'listen api\n  bind *:6443\n  server a 10.0.0.1:6443 check\n' },
  'a Helm template': { 'chart/templates/web.yaml': DEPLOYMENT.replace('1 }', '{{ .Values.replicas }} }') },
  'a dump among tests': { 'pkg/testdata/nodes.json': DUMP },
  'an inventory among tests': { 'test/cluster.json': clusterWith() },
  'a dump that is called a fixture': { 'nodes.fixture.json': DUMP },
};

for (const [name, files] of Object.entries(STRAYS))
  test(`${name} is no cluster`, () => {
    const { status, cluster } = lint({ ...PLAN, ...files });
    assert.is(status, 2);
    assert.match(cluster, 'a typical cluster');
  });

test('a dump or an inventory is the cluster, together with the manifests beside it and without the test data', () => {
  assert.equal(filesOf({ 'nodes.json': DUMP, 'web.yaml': DEPLOYMENT }).toSorted(), ['nodes.json', 'web.yaml']);
  assert.equal(filesOf({ 'clusters/test/cluster.json': clusterWith(), 'tests/nodes.json': DUMP }), ['clusters/test/cluster.json']);
});

test('test data is used if it is named, as a note says', () => {
  const files = { 'test/cluster.json': clusterWith() };
  assert.match(oneLine({ ...PLAN, ...files }), 'test/cluster.json is not used as the cluster of plan.sh');
  assert.equal(filesOf(files, 'test/cluster.json'), ['test/cluster.json']);
  assert.equal(filesOf({ ...files, 'premortem.yaml': 'inventory: test/cluster.json\n' }), ['test/cluster.json']);
});

test.run();
