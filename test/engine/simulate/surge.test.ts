import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { impactsOfKind, simulateSmall } from './small.js';
import { long } from '../../long.js';

const test = suite('the surge step');

const NODES = Array.from({ length: 12 }, (_, index) => `node-${index + 1}`);
const NAMES = ['web', 'api'];

/** Two single replicas start on the first node, and then move to nodes that the simulation does not name. */
function outagesWith(surged: readonly string[], more: object = {}) {
  const timeline = simulateSmall({
    workers: NODES.map((name) => ({ name })),
    spec: {
      workloads: NAMES.map((name) => ({
        name,
        namespace: 'shop',
        kind: 'Deployment',
        replicas: 1,
        labels: { app: name },
        pods: [{ name: `${name}-0`, node: NODES[0] }],
        ...more,
      })),
      services: NAMES.map((name) => ({ name, namespace: 'shop', selector: { app: name } })),
    },
    steps: [
      {
        id: 'roll',
        each: { nodes: NODES, batch: 4 },
        steps: [
          ...(surged.length > 0 ? [{ action: 'surge', pods: surged }] : []),
          { action: 'drain', flags: { ignoreDaemonsets: true } },
          { action: 'uncordon', wait: '5m' },
        ],
      },
    ],
  });
  return impactsOfKind(timeline, 'service-unreachable').map(({ target }) => target);
}

long(test)('a surge protects its workloads in every batch, and hides no outage of another', () => {
  const ofApi = outagesWith([]).filter((target) => target === 'shop/api');
  assert.ok(ofApi.length > 1);
  assert.equal(outagesWith(['web']), ofApi);
  assert.equal(outagesWith(NAMES), []);
});

test('a Deployment that is recreated is down during its restart', () => {
  assert.ok(outagesWith(NAMES, { strategy: { type: 'Recreate' } }).includes('shop/web'));
});

test.run();
