import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { onFiles } from '../../maintenance/shop.js';
import { CLUSTER, lintSteps } from './helpers.js';

const test = suite('names of steps, and the window');

const wait = (fields) => ({ action: 'wait', duration: '1m', ...fields });
const idsOf = (steps) => lintSteps(steps).timelines[0].steps.map(({ step }) => step.id);

test('a name gives the id, unless the step has one', () => {
  const steps = [
    wait({ name: 'Let etcd settle!', description: 'See the ticket.' }),
    wait({ name: 'Again', id: 'own' }),
    wait({ name: '等待' }),
  ];
  assert.equal(idsOf(steps), ['let-etcd-settle', 'own', '等待']);
});

test('an id from a name collides with no other id', () => {
  const steps = [wait({ name: 'Wait' }), wait({ name: 'wait' }), wait({ id: 'wait' }), wait({ name: 'Step 5' }), wait({ name: '...' })];
  assert.equal(idsOf(steps), ['wait-2', 'wait-3', 'wait', 'step-4', 'step-5']);
});

test('groups and compound commands take names too', () => {
  const steps = [
    { name: 'Both', description: 'x', parallel: [{ name: 'Left', description: 'x', sequence: [wait({})] }] },
    { name: 'Loop', description: 'x', each: { nodes: ['worker-1'] }, steps: [wait({ name: 'Inner' })] },
    { name: 'Two', description: 'x', action: 'run', command: 'kubectl cordon worker-1 && kubectl uncordon worker-1' },
  ];
  assert.equal(idsOf(steps), ['left/1', 'inner', 'two/1', 'two/2']);
});

test('a window can be only a duration', () => {
  const lint = (window) => {
    const spec = { window, steps: [wait({ duration: '20m' })] };
    const plan = { apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'change' }, spec };
    return onFiles({ 'cluster.yaml': CLUSTER, 'plan.json': JSON.stringify(plan) }, 'lint');
  };
  for (const window of ['15m', '15 min', { duration: '15m' }]) assert.match(lint(window).stdout, 'but the window is 15m long');
  assert.is(lint('tonight').status, 2);
  assert.match(lint(15).stdout, 'has no unit');
  assert.match(lint({ duraton: '15m' }).stdout, 'did you mean "duration"');
});

test.run();
