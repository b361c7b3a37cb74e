import { dump } from 'js-yaml';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { bundleGaps } from '../../../src/project/discovery/bundle-gaps.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { CLUSTER } from '../runbooks/helpers.js';

const object = (kind, name, namespace, spec = {}) => ({ apiVersion: 'v1', kind, metadata: { name, namespace }, spec });
const pod = (namespace) => object('Pod', 'a', namespace, { nodeName: 'worker-1', containers: [] });
const list = (...items) => ({ apiVersion: 'v1', kind: 'List', items: [object('Node', 'worker-1'), ...items] });
const isPartial = ({ message }) => message.includes('other namespaces');
const warns = (...texts) => read(texts.map((text, index) => parseInput({ file: `dump-${index}`, text }))).findings.some(isPartial);

test('a JSON or YAML dump is reported as partial if it has only kube-system pods, or no kube-system pods', () => {
  for (const print of [JSON.stringify, dump]) {
    assert.ok(warns(print(list(pod('kube-system')))));
    assert.ok(warns(print(list(pod('default'), pod('shop')))));
    assert.not.ok(warns(print(list(pod('kube-system'), pod('default')))));
  }
});

test('a kubectl table with pods of only some namespaces is reported as a partial dump', () => {
  const table = (...namespaces) =>
    [
      'NAMESPACE     NAME   READY   STATUS    RESTARTS   AGE   IP         NODE',
      ...namespaces.map((name) => `${name.padEnd(14)}a      1/1     Running   0          1d    10.0.0.1   worker-1`),
    ].join('\n');
  assert.ok(warns(JSON.stringify(list()), table('kube-system')));
  assert.not.ok(warns(JSON.stringify(list()), table('kube-system', 'shop')));
});

test('a list of namespaces distinguishes an empty cluster from a partial dump', () => {
  const dumpWith = (...names) => JSON.stringify(list(pod('kube-system'), ...names.map((name) => object('Namespace', name))));
  assert.not.ok(warns(dumpWith('default', 'kube-system')));
  assert.ok(warns(dumpWith('default', 'kube-system', 'shop')));
});

test('OpenShift, a dump of nodes and a hand-written inventory are not partial', () => {
  assert.not.ok(warns(JSON.stringify(list(pod('openshift-dns'), pod('shop')))));
  assert.not.ok(warns(JSON.stringify(list())));
  assert.not.ok(warns(CLUSTER, JSON.stringify(list(pod('kube-system')))));
});

test('a cluster-info dump needs at least the four initial namespaces', () => {
  const namespace = `${JSON.stringify({ kind: 'ReplicationControllerList', apiVersion: 'v1', items: [] })}\n`;
  const gaps = (count) => bundleGaps([parseInput({ file: 'dump.txt', text: namespace.repeat(count) })], []);
  assert.ok(gaps(2).some(isPartial));
  assert.not.ok(gaps(4).some(isPartial));
});

test.run();
