import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../../src/check.js';
import { withRequests } from '../../../src/input/collect/requests.js';
import { trimObject } from '../../../src/input/collect/trim.js';
import { loadRules } from '../../../src/engine/judge/rule/load.js';
import { drain, inputs, type Json, nodes, object } from './helpers.js';

const test = suite('rules over any resource');

const binding = { group: 'example.com', kind: 'Cache', fields: { size: { path: 'spec.config[cluster.size]', type: 'int' } } };
function load(cache: Json, when = 'cache.size < 2') {
  const rule = {
    severity: 'error',
    confidence: 'high',
    for: { cache },
    when,
    say: '{{cache.name}}',
    blame: { 'cache.size': 'small' },
    why: 'w',
    fix: 'f',
    sources: ['s'],
  };
  return loadRules([{ id: 'own/small', file: 'rule.yaml', text: JSON.stringify(rule) }]);
}
const cache = (name: string, size: unknown, apiVersion = 'example.com/v1') =>
  object(apiVersion, 'Cache', name, { spec: { config: { 'cluster.size': size } } });
const judge = (items: Json[], own: Json = binding, header?: Json) =>
  check(inputs([...items, ...nodes()], [drain('n1')], header), load(own).rules).report;

test('a custom rule binds objects by group and kind, and its findings point at their fields', () => {
  const found = judge([cache('a', 1), cache('b', 3), cache('c', 1, 'example.org/v1')]).findings.filter(({ rule }) => rule === 'own/small');
  assert.equal(
    found.map(({ message, evidence }) => [message, evidence[0].place.pointer]),
    [['a', '/0/items/0/spec/config/cluster.size']],
  );
});

test('a custom rule is undecided if its objects are missing or a field has the wrong type', () => {
  for (const items of [[], [cache('a', undefined)], [cache('a', 'many')]]) assert.is(judge(items).summary.rules.unknown, 1);
  assert.is(judge([], { ...binding, optional: true }).summary.rules.unknown, 0);
  const snapshot = {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterSnapshot',
    collectedAt: '2026-01-01T00:00:00Z',
    sources: { 'cache.example.com': 'not-served' },
  };
  assert.is(judge([], binding, snapshot).summary.rules.unknown, 0);
});

test('a custom rule cannot bind Secrets or invalid kinds and fields', () => {
  const fields = [{ path: 'a[0]' }, { path: 'a', type: 'number' }, { path: 'a', type: 'int', default: '1' }, 'a'].map((size) => ({
    fields: { size },
  }));
  for (const change of [{ group: '', kind: 'Secret' }, { group: 'example.com/v1' }, { kind: '--all' }, { field: {} }, ...fields])
    assert.is(load({ ...binding, ...change }).problems.length, 1, JSON.stringify(change));
  assert.match(load(binding, 'cache.sise < 2').problems[0]!.message, 'sise');
});

test('collect keeps the fields that custom rules declare, without credentials', () => {
  const paths = ['size', 'password', 'url', 'config', 'env.value', 'auth'].map((path) => `spec.${path}`);
  const [resource, ...others] = withRequests(
    [],
    [
      { ...binding, paths },
      { group: '', kind: 'Secret', paths },
    ],
  );
  assert.equal([resource!.name, others], ['cache.example.com', []]);
  const spec = {
    size: 3,
    other: 'hunter2',
    password: 'hunter2',
    url: 'redis://a:hunter2@b',
    config: 'a\nhunter2',
    env: [{ value: 'hunter2' }],
    auth: { a: 'hunter2' },
  };
  const text = JSON.stringify(trimObject(object('example.com/v1', 'Cache', 'a', { spec }), resource!));
  assert.match(text, '"size":3');
  assert.not.match(text, 'hunter2');
});

test.run();
