/** What kubectl and a real API server make of `set selector` and `label`. A command that is read must have the real result. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { parseCommand } from '../../src/input/runbooks/commands/parse.js';
import { selectorChange } from '../../src/input/runbooks/objects/changes.js';
import { labelsAfter } from '../../src/kubernetes/pod-labels.js';
import { valueAt } from '../../src/model/values.js';
import { requires } from '../requires.js';
import { missing, startControlPlane } from './controllers/control-plane.js';

const test = suite('lab: selectors');
const withControlPlane = requires(test, 'a control plane', missing() === undefined);

const EXPRESSIONS = ['a=b', 'a=b,c=d', 'a==b', 'a=', 'a=b,a=c', 'a=b, c = d', 'x.io/a=b', 'a!=b', 'a', '!a', 'a in (b)', 'a=b-', 'a=b,'];
const LABELLINGS = [
  'pod one a=b',
  'pod/one pod/two a=b c=d',
  'pods -l app=web a=b',
  'pods -l app!=web a=b',
  'pods --all app=web a=b',
  'pods --all app=web a=b --overwrite',
  'pod one app-',
  'pod one a= missing-',
];
const JSON_PATCH = 'application/json-patch+json';
const SHOP = '/api/v1/namespaces/shop';
const PODS = { one: { app: 'web' }, two: { app: 'db' } };

withControlPlane('set selector replaces the selector, and label changes the pods that it selects', async () => {
  const plane = await startControlPlane({ controllers: false });
  const kubectl = (words: string[]) => plane.kubectl(['-n', 'shop', ...words]);
  const stored = async (object: string, path: string) =>
    valueAt(JSON.parse((await plane.ask('GET', `${SHOP}/${object}`, undefined, 'application/json')).text), path);
  try {
    await kubectl(['create', 'namespace', 'shop']);
    await kubectl(['create', 'serviceaccount', 'default']);
    for (const [index, expression] of EXPRESSIONS.entries()) {
      const name = `web-${index}`;
      const service = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { selector: { old: 'x' }, ports: [{ port: 80 }] } };
      assert.is(await plane.call('POST', `${SHOP}/services`, service), 201);
      const { status } = await kubectl(['set', 'selector', 'service', name, expression]);
      const real = status === 0 ? await stored(`services/${name}`, 'spec.selector') : undefined;
      assert.equal(valueAt(selectorChange(expression)?.(service), 'spec.selector'), real, expression);
    }
    for (const name of Object.keys(PODS)) await kubectl(['run', name, '--image=app']);
    for (const labelling of LABELLINGS) {
      for (const [name, value] of Object.entries(PODS))
        assert.is(await plane.call('PATCH', `${SHOP}/pods/${name}`, [{ op: 'add', path: '/metadata/labels', value }], JSON_PATCH), 200);
      await kubectl(['label', ...labelling.split(' ')]);
      const edit = parseCommand(`kubectl -n shop label ${labelling}`).calls[0]!.podLabels!;
      for (const [name, labels] of Object.entries(PODS))
        assert.equal(
          labelsAfter(edit, { name, namespace: 'shop' }, labels),
          (await stored(`pods/${name}`, 'metadata.labels')) ?? {},
          labelling,
        );
    }
  } finally {
    plane.stop();
  }
});

test.run();
