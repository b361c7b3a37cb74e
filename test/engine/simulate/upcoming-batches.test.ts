import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall } from './small.js';

const test = suite('rescheduled pods and upcoming batches');

const NODES = Array.from({ length: 12 }, (_, index) => `node-${index + 1}`);

/** Twelve nodes, patched in batches. Each workload has two pods, which start in different batches. */
const rolled = (batch: number, more: Record<string, unknown> = {}) =>
  simulateSmall({
    workers: NODES.map((name) => ({ name })),
    spec: {
      workloads: NODES.map((_, index) => ({
        name: `app-${index}`,
        namespace: 'shop',
        kind: 'Deployment',
        replicas: 2,
        labels: { app: `app-${index}` },
        pods: [index, (index + 5) % 12].map((node, pod) => ({
          name: `app-${index}-${pod}`,
          node: NODES[node],
          ip: `10.244.${index}.${pod + 1}`,
        })),
        ...more,
      })),
      services: NODES.map((_, index) => ({ name: `app-${index}`, namespace: 'shop', selector: { app: `app-${index}` } })),
    },
    steps: [
      {
        id: 'roll',
        each: { nodes: NODES, batch },
        steps: [
          { id: 'empty', action: 'drain', flags: { ignoreDaemonsets: true } },
          { id: 'boot', action: 'reboot', mode: 'graceful', duration: '5m' },
          { id: 'back', action: 'uncordon', duration: '1s' },
        ],
      },
    ],
  });

test('both replicas possibly move to nodes of one batch', () => {
  const outages = impactsOfKind(rolled(3), 'service-unreachable').filter(({ fraction }) => fraction === 1);
  assert.ok(outages.length > 0);
  assert.equal([...new Set(outages.map(({ certainty }) => certainty))], ['possible']);
  assert.match(outages[0]!.worst.when ?? '', /where rescheduled pods run: on nodes in the same batch/);
});

test('with one node at a time, or a budget, no Service loses its last pod', () => {
  for (const timeline of [rolled(1), rolled(3, { budget: { maxUnavailable: 1 } })])
    assert.is(impactsOfKind(timeline, 'service-unreachable').filter(({ fraction }) => fraction === 1).length, 0);
});

test.run();
