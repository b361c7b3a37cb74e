import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { readDocument } from '../../../src/input/read/kubectl/kubectl.js';
import { long } from '../../long.js';

const test = suite('replicas in a dump');

const container = (cpu = '100m', token = 'token') => ({
  name: 'main',
  image: 'db:1',
  resources: { requests: { cpu } },
  volumeMounts: [{ name: token, mountPath: '/token' }],
});
const pod = (spec = {}, labels = { app: 'db' }) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'db', labels },
  spec: { nodeName: 'w-1', containers: [container()], volumes: [{ name: 'token', projected: {} }], ...spec },
});
const podsOf = (...items: object[]) =>
  readDocument({ apiVersion: 'v1', kind: 'List', items }, { file: 'dump.json', pointer: '/0' }).fragments[0].pods.map(
    ({ at: _, ...rest }) => rest,
  );

const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'db' } } };
const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
const VARIANTS = [
  pod(),
  pod({ nodeName: 'w-2' }),
  pod({ containers: [container('2')] }),
  pod({ containers: [container(), container()] }),
  pod({ tolerations: [{ operator: 'Exists' }] }),
  pod({ priority: 5 }),
  pod({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-0' } }] }),
  pod({ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-1' } }] }),
  pod({ affinity }),
  pod({ affinity }, { app: 'other' }),
];

long(test)('reading a pod does not depend on the pod before it in the dump', () => {
  for (const first of VARIANTS) for (const second of VARIANTS) assert.equal(podsOf(first, structuredClone(second))[1], podsOf(second)[0]);
});

test('replicas that differ in their node and token volume are read once', () => {
  const other = pod({ nodeName: 'w-2', containers: [container('100m', 'token-2')], volumes: [{ name: 'token-2', projected: {} }] });
  const [first, second] = podsOf(pod(), other);
  assert.is(second.requests, first.requests);
  assert.is(second.node, 'w-2');
});

test.run();
