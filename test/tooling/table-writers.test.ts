import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import table from '../../src/gitops/validation/deployer-types.json' with { type: 'json' };
import { withDefinitions } from '../../src/tooling/type-table.js';
import { git, repository } from '../cli/git.js';
import { folderWith, root } from '../cli/premortem.js';

const test = suite('table writers');

const definition = (name, properties) => ({
  spec: {
    group: 'acme.example',
    names: { kind: 'Release' },
    versions: [{ name, schema: { openAPIV3Schema: { properties: { spec: { type: 'object', properties } } } } }],
  },
});

test('the table of field types is unchanged without definitions', () => {
  assert.is(JSON.stringify(withDefinitions(table, [])), JSON.stringify(table));
});

test('a definition replaces its own API versions, and keeps the others', () => {
  const paths = { type: 'array', items: { type: 'string' } };
  const labels = { type: 'object', additionalProperties: { type: 'string' } };
  const earlier = withDefinitions({ specs: {}, types: [] }, [definition('v1', { old: {} }), definition('v1beta1', { paths })]);
  assert.equal(withDefinitions(earlier, [definition('v1', { labels, paths })]), {
    specs: { 'acme.example/v1 Release': 2, 'acme.example/v1beta1 Release': 3 },
    types: [{ '*': 'string' }, ['string'], { labels: 0, paths: 1 }, { paths: 1 }],
  });
});

test('a clone that lacks releases does not replace the table of bundles', () => {
  const read = () => readFileSync(join(root, 'versions/bundles/talos.yaml'), 'utf8');
  const before = read();
  const { folder, remove } = folderWith({ 'pkg/machinery/constants/constants.go': 'DefaultEtcdVersion = "v3.5.2"' });
  try {
    repository(folder);
    git(folder, 'tag', 'v1.0.0');
    const args = ['--import', 'tsx', 'src/tooling/derive-bundles.ts', 'talos', folder];
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
    assert.is(status, 2);
    assert.match(stderr, /lacks \d+ of the table's releases, such as 1\.0\.1:/);
    assert.is(read(), before);
  } finally {
    remove();
  }
});

test.run();
