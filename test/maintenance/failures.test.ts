import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { inventoryText } from './clusters.js';
import { ask, onCluster, shop, workload } from './shop.js';
import { longExcept } from '../long.js';

const test = suite('the loss of a node or a zone');

const { spec } = JSON.parse(shop(6, [workload('db', [1]), workload('web', [2, 3, 4])]));
const ZONED = inventoryText({ ...spec, nodes: spec.nodes.map((node, index) => ({ ...node, zone: 'abc'[index % 3] })) });

for (const drill of ['zone-lost', 'node-lost'])
  longExcept(test, ['zone-lost'])(`${drill} is one plan whose outages are reported once, with no advice to drain first`, () => {
    const { findings, timelines } = ask(ZONED, 'lint', '--drill', drill);
    const outages = findings.filter(({ rule, severity }) => rule.startsWith('outage/') && severity !== 'info');
    assert.equal([timelines.length, outages.filter(({ message }) => message.includes('shop/db')).length], [1, 1]);
    assert.not.ok(outages.some(({ rule }) => rule === 'outage/pod-eviction'));
    assert.not.match(outages.map(({ remediation }) => remediation).join(), /drain/i);
    assert.not.match(onCluster(ZONED, 'lint', '--drill', drill).stdout, 'drain the nodes');
  });

test('node-lost names the node of a volume, and has no advice on its own steps', () => {
  const servers = ['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'] }));
  const cluster = shop(3, [workload('db', [2], { kind: 'StatefulSet', volumes: [{ type: 'persistentVolumeClaim' }] })], { nodes: servers });
  const { findings } = ask(cluster, 'lint', '--drill', 'node-lost');
  assert.match(findings.find(({ rule }) => rule === 'workload/volume-stuck-attached').message, 'stops w-2 with a volume of shop/db');
  assert.not.ok(findings.some(({ rule }) => rule.startsWith('plan/')));
});

test('the help lists the drills', () => {
  assert.match(onCluster(ZONED, 'lint', '--help').stdout, /patch-in-batches,[^]*node-lost,\s+zone-lost/);
});

test('the impact of a zone or a pool has what runs there', () => {
  for (const name of ['zone/a', 'a', 'topology.kubernetes.io/zone=a'])
    assert.match(onCluster(ZONED, 'impact', name).stdout, /zone=a\n.*Deployment shop\/db[^]*Deployment shop\/web, 1 of 3 pods/);
  const { stdout } = onCluster(ZONED, 'impact', 'pool/even');
  assert.equal([stdout.includes('shop/web, 2 of 3 pods'), stdout.includes('shop/db')], [true, false], stdout);
});

test.run();
