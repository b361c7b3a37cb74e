import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { restoreRemovedFacts } from '../../../src/report/compare/restored-facts.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { INVENTORY } from '../../cli/premortem.js';

const test = suite('compare/restored-facts');

const cluster = (text: string) => read([{ ...parseInput({ file: 'inventory.yaml', text }), factsOnly: true }]).inventories[0]!;
const facts = (after: string, before = INVENTORY) => restoreRemovedFacts(cluster(before), cluster(after))?.facts;

test('the comparison restores facts that a change removed from an inventory, but not changed values or deleted objects', () => {
  assert.is(facts(INVENTORY), undefined);
  assert.equal(facts(INVENTORY.replace('  etcd: { topology: stacked }\n', '')), ['etcd']);
  assert.equal(facts(INVENTORY.replace(', kubeProxyVersion: v1.29.4', '')), ['nodes/cp-1/kubeProxyVersion']);
  assert.is(facts(INVENTORY.replace('interval: 2s', 'interval: 20s')), undefined);
  assert.is(facts(INVENTORY.replace(/ {4}- \{ name: cp-3.*\n/, '')), undefined, 'a node that is gone');
  assert.is(facts(INVENTORY.replace('name: worker, count: 4', 'name: worker')), undefined, 'one node now');
  assert.is(facts(INVENTORY.replace('vendor: haproxy', 'vendor: f5-bigip').replace(/ {6}monitor: .*\n/, '')), undefined, 'another product');
});

test('the comparison restores a list that a change omitted, but not an emptied list or a removed budget', () => {
  const workloads = (budget: string) => `${INVENTORY}  workloads:\n    - { name: shop, kind: Deployment, replicas: 2${budget} }\n`;
  assert.equal(facts(INVENTORY, workloads('')), ['workloads']);
  assert.is(facts(`${INVENTORY}  workloads: []\n`, workloads('')), undefined);
  assert.is(facts(workloads(''), workloads(', budget: { name: shop, minAvailable: 1 }')), undefined);
});

test.run();
