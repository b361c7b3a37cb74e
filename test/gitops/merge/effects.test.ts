import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { rolloutPace } from '../../../src/kubernetes/rolling-update.js';
import { folderWith, premortem } from '../../cli/premortem.js';
import { budget, deployment, object, snapshot, texts } from '../pull-request.js';
import { CONTAINER, configMap, edited, kustomization, merge, release, repository, service, web } from './repository.js';
import { long } from '../../long.js';

const test = suite('merge: the effect of a change');
const IMAGE = { [`${CONTAINER}.image`]: 'example.com/web:2' };
const RECREATE = { ...IMAGE, 'spec.strategy.type': 'Recreate' };
const served = { web: web(), service: service(), budget: budget({ minAvailable: 2 }) };

test('computes the restarted, unavailable and surge pods of Deployment, DaemonSet and StatefulSet rollouts', () => {
  const pace = (workload: object, replicas: number) => Object.values(rolloutPace(workload, replicas));
  assert.equal(pace({}, 3), [3, 0, 1]);
  assert.equal(pace({}, 10), [10, 2, 3]);
  assert.equal(pace({ strategy: { maxSurge: 0, maxUnavailable: '10%' } }, 3), [3, 1, 0]);
  assert.equal(pace({ kind: 'DaemonSet' }, 25), [25, 1, 0]);
  assert.equal(pace({ kind: 'DaemonSet', strategy: { maxUnavailable: '10%' } }, 25), [25, 3, 0]);
  assert.equal(pace({ kind: 'DaemonSet', strategy: { maxSurge: 1, maxUnavailable: 0 } }, 25), [25, 0, 1]);
  assert.equal(pace({ kind: 'StatefulSet', partition: 2 }, 3), [1, 1, 0]);
  assert.equal(pace({ kind: 'StatefulSet', strategy: { type: 'OnDelete' } }, 3), [0, 0, 0]);
});

test('a rollout is reported if it stops all of several pods', () => {
  const rolling = merge(served, { web: web(IMAGE) });
  const details = ['3 pods, 1 at a time, each stopped after its replacement is Ready', 'image web:1 to web:2'];
  assert.equal(rolling.effects, [{ action: 'restart', object: 'Deployment shop/web', details, pods: 3, unavailable: 0 }]);
  assert.equal([rolling.rules, rolling.reasons], [[], []]);
  const recreated = merge(served, { web: web(RECREATE) });
  assert.equal([recreated.status, recreated.rules, recreated.effects[0]?.unavailable], [1, ['manifest/rollout-outage'], 3]);
  assert.equal(merge({ web: web({}, 1), service: service() }, { web: web(RECREATE, 1) }).rules, []);
});

long(test)('with a snapshot, a rollout outage is reported, and is an error only if the change sets the strategy', () => {
  const observed = (fields: object) => ({
    web: web(fields, 2),
    service: service(),
    'cluster.json': snapshot(service()),
    'premortem.yaml': { drills: ['dns-restarted'], failOn: 'error' },
  });
  const introduced = merge(observed({}), { web: web(RECREATE, 2) });
  assert.equal([introduced.status, introduced.lineOf('outage/service-unreachable')], [1, 'apps/web.yaml: type: Recreate']);
  const usual = merge(observed({ 'spec.strategy.type': 'Recreate' }), { web: web(RECREATE, 2) });
  assert.equal([usual.status, usual.rules.includes('outage/service-unreachable')], [0, true]);
  assert.equal(merge(observed({}), { web: web(IMAGE, 2) }).rules, []);
});

test('an immutable field is refused, unless the deployer recreates the object', () => {
  const label = { 'spec.template.metadata.labels.tier': 'front' };
  const selector = { web: web({ ...label, 'spec.selector.matchLabels.tier': 'front' }) };
  const refused = merge(served, selector);
  assert.equal([refused.status, refused.actions], [1, ['reject Deployment shop/web']]);
  assert.match(refused.messages, 'spec.selector is immutable, which also blocks the rest of Kustomization flux-system/apps');
  assert.equal(merge(served, { web: web(label) }).rules, []);
  const forced = merge({ ...served, 'clusters/prod/apps.yaml': kustomization('apps', { force: true }) }, selector);
  assert.equal([forced.rules, forced.actions], [['manifest/rollout-outage'], ['replace Deployment shop/web']]);
});

test('a changed Job is refused only if it is known to exist', () => {
  const job = (fields: object) => ({ job: { ...web(fields), apiVersion: 'batch/v1', kind: 'Job' } });
  const expiring = { 'spec.ttlSecondsAfterFinished': 60 };
  assert.match(merge(job({}), job(IMAGE)).messages, /^error .*spec.template is immutable/);
  assert.match(merge(job(expiring), job({ ...expiring, ...IMAGE })).messages, /^warning .*unless the Job was deleted/);
});

test('deleting a Kustomization lists the objects that are deleted with it, and whether data is lost', () => {
  const database = edited({ ...deployment(3, {}, 'db'), kind: 'StatefulSet' }, { 'spec.volumeClaimTemplates[0].metadata.name': 'data' });
  const remove = (content: object, prune = true) =>
    merge(
      { 'clusters/prod/data.yaml': kustomization('data', { prune }), 'data/db.yaml': content },
      { 'clusters/prod/data.yaml': undefined },
    );
  const { effects, rules } = remove(database);
  assert.equal(
    [effects[0]?.object, effects[0]?.cascades, effects[0]?.data, rules],
    ['Kustomization flux-system/data', ['StatefulSet shop/db'], 'kept', []],
  );
  const claim = object('v1', 'PersistentVolumeClaim', 'files', { storageClassName: 'fast' });
  const storageClass = (reclaimPolicy?: string) => ({ ...object('storage.k8s.io/v1', 'StorageClass', 'fast'), reclaimPolicy });
  const outcomes = [[claim], [claim, storageClass()], [claim, storageClass('Retain')]].map((content) => remove(content));
  assert.equal(
    outcomes.map((one) => `${one.effects[0]?.data} ${one.rules.join()}`),
    ['at-risk manifest/data-deleted', 'deleted manifest/data-deleted', 'kept '],
  );
  assert.equal(
    outcomes.map(({ findings }) => findings[0]?.severity),
    ['warning', 'error', undefined],
  );
  assert.equal(remove(database, false).actions, ['delete Kustomization flux-system/data', 'skip StatefulSet shop/db']);
});

long(test)('a release of a remote chart is upgraded, reconfigured, uninstalled or reinstalled', () => {
  const base = { db: release('db') };
  const upgraded = merge(base, { db: release('db', { values: { auth: { password: 'a' } } }, '16.0.0') });
  assert.equal(upgraded.effects, [
    {
      action: 'update',
      object: 'Release shop/db',
      details: ['upgraded from chart postgresql 15.5.0 to 16.0.0', 'reconfigured: auth.password'],
    },
  ]);
  const tagged = (tag: string) => ({ db: release('db', { values: { image: { tag } } }) });
  assert.equal(merge(tagged('1.0@sha256:a'), tagged('1.1@sha256:b')).effects[0]?.details, ['reconfigured: image.tag 1.0 to 1.1']);
  assert.equal(merge(base, { db: undefined }).effects[0]?.cascades, ['Release shop/db']);
  for (const db of [release('orders'), release('db', { releaseName: 'orders' }), release('db', { targetNamespace: 'data' })])
    assert.equal(merge(base, { db }).rules, ['manifest/release-reinstalled']);
  assert.equal(merge(base, { db: undefined, renamed: release('db') }).effects, []);
});

test('every changed field is either checked or listed as not checked', () => {
  const reasons = (fields: object) => merge(served, { web: web(fields) }).reasons;
  assert.equal(reasons({ 'spec.replicas': 4, 'metadata.labels.team': 'a', 'spec.revisionHistoryLimit': 1 }), []);
  assert.equal(reasons({ ...IMAGE, [`${CONTAINER}.env`]: [{ name: 'MODE', value: 'a' }], 'spec.template.spec.nodeSelector.disk': 'ssd' }), [
    'Deployment: containers[web].env[MODE]; nodeSelector.disk without a snapshot',
  ]);
});

test('every format shows the effect of the change, and none shows the value of a Secret', () => {
  const secret = (password: string) => ({ ...object('v1', 'Secret', 'login'), immutable: true, stringData: { password } });
  const side = (files: object, prefix: string) => texts(repository({ ...files }), prefix);
  const head = {
    web: web(IMAGE),
    secret: secret('hunter-two'),
    db: release('db', { values: { key: 'hunter-three' } }),
    more: configMap('more'),
  };
  const { folder, remove } = folderWith({
    ...side({ web: web(), secret: secret('hunter-one'), db: release('db') }, 'a/'),
    ...side(head, 'b/'),
  });
  try {
    for (const format of ['pretty', 'markdown', 'github', 'json']) {
      const { stdout } = premortem(['diff', 'a', 'b', '-f', format], { cwd: folder });
      assert.match(stdout, format === 'json' ? '"effects"' : 'on prod: 1 rejected, 1 restarted, 1 changed in place, 1 created');
      assert.not.match(stdout, 'hunter');
    }
  } finally {
    remove();
  }
});

test.run();
