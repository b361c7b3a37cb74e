import { readFileSync } from 'node:fs';
import { load, loadAll } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { withHealthFields } from '../../../src/input/collect/health.js';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { configMapsFor } from '../../../src/input/read/kubectl/allow-lists/config-maps.js';
import { builtInKinds, listableKinds } from '../../../src/input/read/kubectl/kinds.js';

const test = suite('collect: the documented role');

const read = (path) => readFileSync(new URL(path, import.meta.url), 'utf8');
const documented = load(/```yaml\r?\n([^`]+)/.exec(read('../../../docs/reference/snapshots.md'))![1]).rules;
const firstRelease = load(read('released-role.yaml')).rules;

/** Each permission as `verb resource.group` or `verb resource/name`. */
const permissionsOf = (rules): string[] =>
  rules.flatMap(({ verbs, apiGroups = [''], resources, nonResourceURLs, resourceNames = [''] }) =>
    apiGroups.flatMap((group) =>
      (resources ?? nonResourceURLs).flatMap((resource) =>
        resourceNames.map((name) => `${verbs.join()} ${resource}${group && `.${group}`}${name && `/${name}`}`),
      ),
    ),
  );

test('the documented RBAC role allows exactly what collect requests', () => {
  const requested = new Set([
    ...withHealthFields(collectedResources()).map(({ name }) => `list ${name}`),
    ...configMapsFor('v1.34.0').map(({ name }) => `get configmaps/${name}`),
    'get /metrics',
  ]);
  assert.equal(permissionsOf(documented).sort(), [...requested].sort());
});

test('the shipped role is the documented one', () => {
  assert.equal(loadAll(read('../../../examples/gate/rbac.yaml')).at(-1).rules, documented);
});

test('every kind that the first released RBAC role does not allow is optional', () => {
  const allowed = permissionsOf(firstRelease);
  assert.equal(
    listableKinds()
      .filter(({ name, supplementary }) => !supplementary && !allowed.includes(`list ${name}`))
      .map(({ name }) => name),
    [],
  );
});

test('every kind with a reader is collected with fields, unless no API server serves it', () => {
  const isServed = ({ group, kind }) => !/kubeadm|\.config\./.test(group) && kind !== 'Config';
  const uncollected = builtInKinds().filter(
    (one) => one.read && isServed(one) && !(one.fields && (one.plural || one.kind === 'ConfigMap')),
  );
  assert.equal(uncollected, []);
});

test.run();
