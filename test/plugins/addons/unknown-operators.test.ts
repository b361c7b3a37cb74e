import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, lint, madeBy, nodes, pod } from './helpers.js';

const test = suite('unknown operators');

const owner = { ownerReferences: [{ apiVersion: 'example.com/v1', kind: 'Cache', name: 'c' }] };
const cluster = [
  ...nodes(),
  pod('db-0', 'n1', { app: 'db' }, madeBy('StatefulSet')),
  budget('db', { app: 'db' }, { minAvailable: 1 }, owner),
];
const isReported = ({ findings }: ReturnType<typeof lint>) => findings.some(({ rule }) => rule === 'drain/unknown-operator');

test('a PodDisruptionBudget of an unknown operator is reported on drained nodes, and relaxing it is never advised', () => {
  const result = lint(cluster, [drain('n1')], true);
  assert.equal([isReported(result), isReported(lint(cluster, [drain('n2')]))], [true, false]);
  assert.match(result.blocked!.remediation!, 'Cache.example.com');
  assert.not.match(result.fixes, /relax|scale/);
});

test.run();
