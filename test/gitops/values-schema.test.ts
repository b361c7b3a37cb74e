import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { violationsIn, withConfinedSchemas } from '../../src/gitops/render/values-schema.js';
import { requires } from '../requires.js';
import { CHART, configMapOf, release, withChart } from './chart.js';
import { prepared } from './prepared.js';
import { diffOf, hasRenderers } from './pull-request.js';

const test = suite('gitops: the values schema of a chart');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const closed = (properties: object, more: object = {}) => JSON.stringify({ additionalProperties: false, properties, ...more });
const template = configMapOf('web', { a: '.Values' });

rendering('values that the schema refuses are errors at their line, unless the base had them too', () => {
  const base = withChart(
    template,
    { old: 1 },
    {
      'chart/values.schema.json': closed(
        { size: { $ref: '#/$defs/size' }, token: { pattern: '^a' }, zone: { type: 'integer' }, db: {} },
        { $defs: { size: { type: 'integer' } } },
      ),
      'chart/charts/db/Chart.yaml': { ...CHART, name: 'db' },
      'chart/charts/db/values.schema.json': closed({ global: {} }),
    },
  );
  const { status, findings, json } = diffOf(base, {
    'release.yaml': release({ old: 1, size: 'x', token: 'hunter2', zone: '${ZONE}', db: { a: 1, b: 1 } }),
  });
  assert.is(status, 1);
  assert.equal(
    findings
      .map(({ message, location }) => `${location.line} ${message.replace(/^the values schema of chart | in HelmRelease shop\/web/g, '')}`)
      .sort(),
    [
      '15 web refuses size: got string, want integer',
      "16 web refuses token: it does not match pattern '^a'",
      '19 db refuses db.a: the key is not allowed',
      '20 db refuses db.b: the key is not allowed',
    ],
  );
  assert.not.match(JSON.stringify(json.differences), 'hunter2');
});

rendering('a required value may come from a Secret, and a release may switch the schema off', () => {
  const base = {
    ...withChart(template, {}),
    'release.yaml': undefined,
    'chart/values.schema.json': closed({ token: {} }, { required: ['token'] }),
  };
  const releases = [
    release({}, { valuesFrom: [{ kind: 'Secret', name: 'values' }] }, 'secret'),
    release({ other: 1 }, { upgrade: { disableSchemaValidation: true } }, 'unchecked'),
    release({}, {}, 'plain'),
  ];
  const refusals = prepared(base, { 'release.yaml': releases }).fresh.filter((finding) => finding.includes('values-refused'));
  assert.equal(
    refusals.map((finding) => finding.replace(/.* refuses /, '')),
    ['token in HelmRelease shop/plain: the key is required'],
  );
});

test('helm gets no schema that names another document, and none that refuses more', () => {
  const confine = (schema: object) => {
    const { files, isWhole } = withConfinedSchemas(new Map([['chart/values.schema.json', JSON.stringify(schema)]]))!;
    return [JSON.parse(String(files.get('chart/values.schema.json'))), isWhole];
  };
  for (const key of ['$ref', '$dynamicRef', '$recursiveRef'])
    for (const target of ['https://schemas.example/a.json', 'file:///a.json', 'a.json#/b'])
      assert.equal(confine({ required: ['a'], default: [{ [key]: target, type: 'string' }] }), [{ required: ['a'], default: [{}] }, false]);
  assert.equal(confine({ $schema: 'https://schemas.example/meta', $id: 'https://schemas.example/', $ref: '#/a' }), [{ $ref: '#/a' }, true]);
  assert.equal(confine({ not: { $ref: 'a.json' } }), [{}, false]);
  assert.equal(confine({ items: { $id: 'a.json', $ref: '#/b' } }), [{}, false]);
  assert.is(
    withConfinedSchemas(
      new Map([
        ['chart/values.schema.json', '{}'],
        ['chart/charts/a.tgz', ''],
      ]),
    ),
    undefined,
  );
});

test('the errors of both validators of Helm are read', () => {
  const read = (lines: string) =>
    violationsIn(`Error: values don't meet the specifications of the schema(s) in the following chart(s):\nweb:\n${lines}`).map(
      ({ path, problem }) => `${path.join('.')}: ${problem}`,
    );
  assert.equal(
    read('- (root): Additional property a is not allowed\n- b: c is required\n- d.0: Invalid type. Expected: string, given: integer'),
    ['a: the key is not allowed', 'b.c: the key is required', 'd.0: Invalid type. Expected: string, given: integer'],
  );
  assert.equal(
    read("- at '': 'allOf' failed\n  - at '/a': 'anyOf' failed\n    - at '/a': got null, want string\n  - at '/b': missing property 'c'"),
    ["a: 'anyOf' failed", 'b.c: the key is required'],
  );
});

test.run();
