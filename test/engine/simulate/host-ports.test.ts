import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall } from './small.js';

const test = suite('host ports');

const flags = { ignoreDaemonsets: true };
const patch = [
  { id: 'empty', action: 'drain', node: 'a', flags },
  { id: 'boot', action: 'reboot', node: 'a', mode: 'graceful', duration: '20m' },
  { id: 'back', action: 'uncordon', node: 'a', duration: '1s' },
];
const HTTP = { hostPort: 80 };

/** A workload with host ports, and one pod on each of these nodes. */
const hostPortWorkload = (name: string, nodes: readonly string[], port: Record<string, unknown>, more: Record<string, unknown> = {}) => ({
  name,
  namespace: 'ingress',
  kind: 'Deployment',
  replicas: nodes.length,
  hostPorts: [port],
  pods: nodes.map((node, index) => ({ name: `${name}-${index + 1}`, node })),
  ...more,
});

const workers = ['a', 'b', 'c'].map((name) => ({ name }));
/** What stays Pending when the only pod of `edge` is drained from node `a`. */
const pending = (
  other: Record<string, unknown>,
  port: Record<string, unknown> = HTTP,
  more: Partial<Parameters<typeof simulateSmall>[0]> = {},
) =>
  impactsOfKind(
    simulateSmall({ workers, spec: { workloads: [hostPortWorkload('edge', ['a'], port), other] }, steps: patch, ...more }),
    'pods-pending',
  );

test('a pod waits for its node if its port is in use on all others', () => {
  const [waiting, ...others] = pending(hostPortWorkload('legacy', ['b', 'c'], HTTP));
  assert.is(others.length, 0);
  assert.is(waiting?.target, 'ingress/edge');
  assert.is(waiting!.certainty, 'certain');
  assert.ok(waiting!.to! - waiting!.from > 19 * 60_000);
  assert.match(waiting!.cause[1]!.event, /needs host port 80\/TCP, which pods of ingress\/legacy use on every eligible node/);
  assert.is(pending(hostPortWorkload('legacy', ['b'], HTTP)).length, 0, 'one node is free');
});

test('ports collide by number, protocol and address', () => {
  const legacy = (port: Record<string, unknown>, own?: Record<string, unknown>) =>
    pending(hostPortWorkload('legacy', ['b', 'c'], port), own).length;
  assert.is(legacy({ hostPort: 443 }), 0);
  assert.is(legacy({ hostPort: 80, protocol: 'UDP' }), 0);
  assert.is(legacy({ hostPort: 80, hostIP: '10.0.0.1' }), 1, 'the other one takes it at every address');
  assert.is(legacy({ hostPort: 80, hostIP: '10.0.0.1' }, { hostPort: 80, hostIP: '127.0.0.1' }), 0);
});

test('a DaemonSet uses its port on each of its nodes, whether its pods are listed or not', () => {
  const edge = { labels: { tier: 'edge' } };
  const of = (labelled: readonly string[], daemons: Record<string, unknown>) =>
    pending(hostPortWorkload('ingress', labelled, HTTP, { kind: 'DaemonSet', nodeSelector: edge.labels, ...daemons }), HTTP, {
      workers: workers.map((worker) => (labelled.includes(worker.name) ? { ...worker, ...edge } : { ...worker, labels: { tier: 'app' } })),
    });
  for (const daemons of [{}, { pods: undefined, replicas: undefined }]) {
    const [waiting] = of(['b', 'c'], daemons);
    assert.match(waiting?.cause[1]!.event ?? '', /pods of ingress\/ingress use/);
    assert.is(of(['b'], daemons).length, 0);
  }
});

test('each schedulable node of a group offers a host port exactly once', () => {
  const nodes = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, index) => `worker-${first + index}`);
  const of = (taken: readonly string[], ...before: Record<string, unknown>[]) =>
    pending(hostPortWorkload('legacy', taken, HTTP), HTTP, {
      workers: [{ name: 'a' }, { name: 'worker', count: 40 }],
      steps: [...before, ...patch],
    }).length;
  assert.is(of(nodes(1, 40)), 1);
  assert.is(of(nodes(1, 39)), 0);
  assert.is(of(nodes(1, 20), { id: 'close', action: 'cordon', nodes: nodes(1, 20) }), 0, 'the other twenty are free');
  assert.is(of(nodes(1, 20), { id: 'close', action: 'cordon', nodes: nodes(21, 40) }), 1);
});

test('a Pending pod takes a port that becomes free', () => {
  const steps = [patch[0]!, { id: 'less', action: 'scale', workload: 'ingress/Deployment/legacy', replicas: 1 }, ...patch.slice(1)];
  const [waiting, ...others] = pending(hostPortWorkload('legacy', ['b', 'c'], HTTP), HTTP, { steps });
  assert.is(others.length, 0);
  assert.ok(waiting!.to! - waiting!.from < 2 * 60_000);
});

test.run();
