import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, lint, madeBy, NODES, nodes, object, pod, roll, suggestedGate } from './helpers.js';

const test = suite('Strimzi');

const labels = { 'strimzi.io/name': 'events-kafka' };
const cluster = (minAvailable: number, minInSync = 2) => [
  ...nodes(),
  ...NODES.map((node, index) => pod(`events-kafka-${index}`, node, labels, madeBy('StrimziPodSet', 'events-kafka'))),
  budget('events-kafka', labels, { minAvailable }),
  object('kafka.strimzi.io/v1beta2', 'Kafka', 'events', {
    spec: { kafka: { config: { 'default.replication.factor': 3, 'min.insync.replicas': minInSync } } },
  }),
];
const webhook = (name: string) =>
  object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', name, { webhooks: [{ name, failurePolicy: 'Ignore' }] });

test('the PodDisruptionBudget does not wait for a Kafka broker to catch up, but the recovery gate does', () => {
  const { data } = lint(cluster(2), [drain('n1'), drain('n2')]);
  assert.match(data!.message, 'db/events-kafka');
  const spare = nodes({}, ['n4', 'n5']);
  assert.is(
    lint([...cluster(2), ...spare], [{ action: 'cordon', nodes: NODES }, { ...drain('n1'), gate: suggestedGate(data) }, drain('n2')]).data,
    undefined,
  );
});

test('Drain Cleaner moves brokers whose PodDisruptionBudget blocks eviction', () => {
  const { data, timeline } = lint([...cluster(3), webhook('strimzi-drain-cleaner')], [roll()]);
  assert.equal([data, timeline.stuck], [undefined, undefined]);
  assert.is(lint([...cluster(3), webhook('other')], [drain('n1')]).blocked?.severity, 'error');
});

test('draining one broker is an error if min.insync.replicas equals the replication factor', () => {
  assert.is(lint(cluster(2, 3), [drain('n1')]).data?.severity, 'error');
});

test('waiting for Drain Cleaner is harmless, unless the drain times out', () => {
  const more = [3, 4].map((index) => pod(`events-kafka-${index}`, 'n1', labels, madeBy('StrimziPodSet', 'events-kafka')));
  const items = [...cluster(5), ...more, webhook('strimzi-drain-cleaner')];
  assert.is(lint(items, [drain('n1')]).blocked, undefined);
  assert.ok(lint(items, [{ ...drain('n1'), flags: { ignoreDaemonsets: true, timeout: '30s' } }]).blocked);
});

test.run();
