import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../cli/premortem.js';
import { configMap, kustomization } from './merge/repository.js';
import { budget, deployment, drill, type Files, IDLE_DRILL, object, snapshot, texts } from './pull-request.js';

const test = suite('gitops: one mistake is one item');

function printed(base: Files, changes: Files, format: string) {
  const { folder, remove } = folderWith({ ...texts(base, 'base/'), ...texts({ ...base, ...changes }, 'head/') });
  const { stdout } = premortem(['diff', join(folder, 'base'), join(folder, 'head'), '-f', format, '--fail-on', 'review-first']);
  remove();
  return stdout;
}

const NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const user = (name: string, tag = 1) =>
  deployment(2, { containers: [{ name, image: `example.com/web:${tag}`, envFrom: [{ configMapRef: { name } }] }] }, name);
const claim = (mode: string) =>
  object('v1', 'PersistentVolume', 'data', { accessModes: [mode], capacity: { storage: '1Gi' }, hostPath: { path: '/a' } });
const BASE = {
  'clusters/prod/apps.yaml': [kustomization('apps'), kustomization('settings', { targetNamespace: 'shop' })],
  'settings/maps.yaml': NAMES.map((name) => configMap(name)),
  'settings/kept.yaml': configMap('kept'),
  'apps/users.yaml': NAMES.map((name) => user(name)),
  'apps/volume.yaml': claim('ReadWriteOnce'),
};
const TYPO = {
  'clusters/prod/apps.yaml': [kustomization('apps'), kustomization('settings', { targetNamespace: 'default' })],
  'apps/users.yaml': NAMES.map((name) => user(name, name === 'a' ? 2 : 1)),
  'apps/volume.yaml': claim('ReadWriteMany'),
};
const rows = (text: string) => text.match(/^ {2}new .*/gm) ?? [];

test('the findings of one line are one item at that line, before the effect and the questions', () => {
  const text = printed(BASE, TYPO, 'pretty');
  const [harm, ...questions] = rows(text);
  assert.match(harm!, /clusters\/prod\/apps.yaml:\d+:\d+: error ConfigMap shop\/a is deleted/);
  assert.equal(
    questions.map((row) => /apps\/volume.yaml was not judged/.test(row)),
    [true],
  );
  assert.match(
    text,
    /The same edit also causes:\n +- error ConfigMap shop\/b .*and 3 more.*\nEffect of the merge.*\nQuestions for the reviewer:\n/s,
  );
  assert.match(text, 'it introduces 1 error (8 findings), new or worse than before, and it leaves 1 doubt');
});

test('the comment groups in the same way, and JSON has every finding', () => {
  const inView = printed(BASE, TYPO, 'markdown').split('<details>')[0]!;
  assert.equal(inView.match(/New error|Effect of the merge|Questions for the reviewer|New doubt/g), [
    'New error',
    'Effect of the merge',
    'Questions for the reviewer',
    'New doubt',
  ]);
  assert.is(JSON.parse(printed(BASE, TYPO, 'json')).summary.new, 9);
});

test('a deleted file is one item, and two deleted documents are two', () => {
  assert.is(rows(printed(BASE, { 'settings/maps.yaml': undefined }, 'pretty')).length, 1);
  assert.is(rows(printed(BASE, { 'settings/maps.yaml': NAMES.slice(2).map((name) => configMap(name)) }, 'pretty')).length, 2);
});

test('what a drill makes of a mistake is listed below it', () => {
  const base = {
    'cluster.json': snapshot(),
    ...drill({ action: 'drain', node: 'w-1' }),
    'apps/web.yaml': deployment(2),
    'apps/budget.yaml': budget({ minAvailable: 1 }),
  };
  const text = printed(base, { 'apps/budget.yaml': budget({ minAvailable: 2 }) }, 'pretty');
  assert.equal(
    rows(text).map((row) => /\[(\S+)\]$/.exec(row)?.[1]),
    ['manifest/budget-blocks-eviction'],
  );
  assert.match(text, /The same edit also causes:\n +- error .*\(own on /);
});

test('two mistakes in one object are two items, each at its line', () => {
  const base = {
    'cluster.json': snapshot(),
    ...IDLE_DRILL,
    'apps/web.yaml': deployment(2),
    'apps/budget.yaml': budget({ minAvailable: 1 }),
  };
  const text = printed(base, { 'apps/web.yaml': deployment(1, { nodeSelector: { disk: 'ssd' } }) }, 'pretty');
  const errors = rows(text).filter((row) => row.includes(': error '));
  assert.is(new Set(errors.map((row) => /web.yaml:\d+/.exec(row)![0])).size, 2, text);
  assert.match(text, 'it introduces 2 errors,');
});

test.run();
