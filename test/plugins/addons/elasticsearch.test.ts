import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, lint, madeBy, NODES, nodes, object, pod, reboot, roll, run, suggestedGate } from './helpers.js';

const test = suite('Elasticsearch');

const labels = { 'elasticsearch.k8s.elastic.co/cluster-name': 'logs' };
const cluster = (health: string) => [
  ...nodes(),
  ...NODES.map((node, index) => pod(`logs-${index}`, node, labels, madeBy('StatefulSet', 'logs'))),
  budget('logs-es-default', labels, { minAvailable: 2 }),
  object('elasticsearch.k8s.elastic.co/v1', 'Elasticsearch', 'logs', { status: { health } }),
];

test('Elasticsearch pods can be evicted only while cluster health is green', () => {
  const { data, timeline } = lint(cluster('green'), [roll()]);
  assert.equal([data, timeline.stuck], [undefined, undefined]);
  assert.is(lint(cluster('yellow'), [drain('n1')]).blocked?.severity, 'error');
});

test('an Elasticsearch manifest without status does not hide the health in the dump', () => {
  const manifest = object('elasticsearch.k8s.elastic.co/v1', 'Elasticsearch', 'logs');
  assert.is(lint([...cluster('yellow'), manifest], [drain('n1')]).blocked?.severity, 'error');
});

test('kubectl wait for green Elasticsearch health counts as a gate', () => {
  const [first, second] = [reboot({ nodes: ['n1'] }), reboot({ nodes: ['n2'] })];
  const { data } = lint(cluster('green'), [first, second]);
  assert.is(data?.severity, 'warning');
  assert.is(lint(cluster('green'), [first, run(suggestedGate(data).command), second]).data, undefined);
});

test.run();
