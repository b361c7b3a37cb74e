import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { object } from '../pull-request.js';
import { APPS, clusterOf, describeMerge, named, observed, predict } from './predict.js';
import { CONTAINER, configMap, edited, kustomization, release, service, web } from './repository.js';

const test = suite('merge: created and changed objects');
const IMAGE = `${CONTAINER}.image`;
const SELECTOR = { 'spec.selector.matchLabels.tier': 'a', 'spec.template.metadata.labels.tier': 'a' };
const FORCED = { [APPS]: kustomization('apps', { force: true }) };

const change = (old: object, fields: object, others = {}) => predict({ value: old, ...others }, { value: edited(old, fields) });
const application = (spec: object, name = 'apps') =>
  object('argoproj.io/v1alpha1', 'Application', name, { destination: { namespace: 'shop' }, ...spec }, 'argocd');

test('a new object is created, unless the snapshot has it', () => {
  assert.equal(predict({}, { web: web() }).lines, ['create Deployment shop/web']);
  assert.equal(predict(observed(web()), { web: web() }).lines, ['update Deployment shop/web; it exists already and is now managed here']);
});

test('the summary is ordered by action, and is empty without a change', () => {
  const base = { a: configMap('a'), b: configMap('b'), web: web() };
  const { effects } = predict(base, { a: undefined, b: configMap('b', {}), c: configMap('c'), web: web(SELECTOR) });
  assert.equal(
    effects.map(({ action }) => action),
    ['reject', 'delete', 'update', 'create'],
  );
  assert.equal(predict(base, {}).effects, []);
});

test('an object that its deployer does not update is skipped', () => {
  const once = web({ 'metadata.annotations': { 'kustomize.toolkit.fluxcd.io/ssa': 'IfNotPresent' } });
  assert.equal(change(once, SELECTOR).lines, ['skip Deployment shop/web; changed, but its deployer does not update it']);
});

test('an invalid object is rejected, and its correction may change an immutable field', () => {
  const invalid = web({ 'spec.selector.matchLabels.app': 'typo' });
  assert.is(predict({}, { invalid }).effects[0].action, 'reject');
  assert.equal(change(invalid, { 'spec.selector.matchLabels.app': 'web' }).lines, [
    'update Deployment shop/web; spec.selector.matchLabels',
  ]);
});

test('replicas and images are described by their values, and other fields by their names', () => {
  const details = (old: object, fields: object) => change(web(old), fields).effects[0].details.filter((text) => !text.includes(' pod'));
  const digest = (digit: string) => `@sha256:${digit.repeat(64)}`;
  assert.equal(details({}, { 'spec.replicas': 5, 'spec.minReadySeconds': 1 }), ['replicas 3 to 5', 'spec.minReadySeconds']);
  assert.equal(details({}, { 'spec.replicas': undefined }), ['spec.replicas']);
  assert.equal(details({ 'spec.replicas': undefined }, { 'spec.replicas': 2 }), ['spec.replicas']);
  assert.equal(details({}, { [IMAGE]: `example.com/web:2${digest('a')}` }), ['image web:1 to web:2']);
  assert.equal(details({}, { [IMAGE]: `example.com/web${digest('a')}` }), ['image web:1 to web@sha256:aaaaaaaaaaaa']);
  assert.equal(details({}, { [IMAGE]: 'mirror.example.com/web:1' }), ['containers[web].image']);
  assert.equal(details({ [IMAGE]: undefined }, { [IMAGE]: 'web:1' }), ['containers[web].image']);
});

test('a changed ConfigMap names the workloads that read it', () => {
  const reader = web({ [`${CONTAINER}.envFrom`]: [{ configMapRef: { name: 'env' } }], 'spec.template.spec.serviceAccountName': 'web' });
  assert.equal(change(configMap('env'), { 'data.MODE': 'b' }, { reader }).effects[0].details, ['data.MODE', 'read by Deployment shop/web']);
  assert.equal(change(configMap('unread'), { 'data.MODE': 'b' }, { reader }).effects[0].details, ['data.MODE']);
  const account = object('v1', 'ServiceAccount', 'web');
  assert.equal(change(account, { automountServiceAccountToken: false }, { reader }).effects[0].details, ['automountServiceAccountToken']);
  const ingress = object('networking.k8s.io/v1', 'Ingress', 'web', { tls: [{ secretName: 'tls' }] });
  assert.equal(change({ ...object('v1', 'Secret', 'tls'), data: {} }, { 'data.a': 'Yg==' }, { ingress }).effects[0].details, ['data.a']);
});

const REJECTS = 'the API server rejects the update of Deployment shop/web: spec.selector is immutable';

test('a rejected update is an error at its field, and only a warning if it may never be sent', () => {
  const { messages, findings } = change(web(), SELECTOR);
  assert.equal(messages, [`error ${REJECTS}, which also blocks the rest of Kustomization flux-system/apps`]);
  assert.match(findings[0].evidence[0].place.pointer, /\/spec\/selector$/);
  const byArgo = (spec = {}) => ({ [APPS]: application({ source: { repoURL: 'https://example.com/ops.git', path: 'apps' }, ...spec }) });
  assert.equal(change(web(), SELECTOR, byArgo()).messages, [`error ${REJECTS}`]);
  assert.equal(change(web(), SELECTOR, byArgo({ ignoreDifferences: [{ kind: 'Deployment' }] })).messages, [
    `warning ${REJECTS}, unless Application argocd/apps ignores the field`,
  ]);
  assert.equal(predict({ web: web() }, { web: [web(), web(SELECTOR)] }).messages, [
    `warning ${REJECTS}, unless its other declaration is the one that is applied`,
  ]);
});

test('a Job may be gone if it expires or no controller applies it', () => {
  const job = (fields = {}) => ({ ...web(fields), apiVersion: 'batch/v1', kind: 'Job' });
  const severity = ({ findings }) => findings[0].severity;
  const image = { [IMAGE]: 'web:2' };
  const inFolder = (old: object, now: object) => describeMerge(clusterOf({ 'a.yaml': old }, { 'a.yaml': now }));
  assert.equal([change(job(), image), change(job({ 'spec.ttlSecondsAfterFinished': 0 }), image)].map(severity), ['error', 'warning']);
  assert.equal([inFolder(job(), job(image)), inFolder(web(), web(SELECTOR))].map(severity), ['warning', 'error']);
});

test('an object that is recreated loses all of its pods, or its data', () => {
  const again = (reason: string) => `deleted and created again, because ${reason} is immutable`;
  const recreated = change(web(), SELECTOR, FORCED);
  const details = [again('spec.selector'), '3 pods, all at once'];
  assert.equal(recreated.effects, [{ action: 'replace', object: 'Deployment shop/web', details, pods: 3, unavailable: 3 }]);
  const onlySelector = change(web({ 'spec.template.metadata.labels.tier': 'a' }), SELECTOR, FORCED);
  assert.equal(onlySelector.effects, recreated.effects);
  const claim = object('v1', 'PersistentVolumeClaim', 'files', { storageClassName: 'slow' });
  const { effects, findings } = change(claim, { 'spec.storageClassName': 'fast' }, FORCED);
  assert.equal([effects[0].action, effects[0].data, findings[0].rule], ['replace', 'at-risk', 'manifest/data-deleted']);
  assert.match(effects[0].details[1], 'the data of PersistentVolumeClaim shop/files is deleted');
});

test('a change names the kinds and fields that were not judged', () => {
  const selector = { 'spec.template.spec.nodeSelector': { disk: 'ssd' } };
  assert.equal(change(web(), selector).unjudged(), ['Deployment: nodeSelector.disk without a snapshot']);
  assert.equal(change(web(), selector, observed()).unjudged(), []);
  assert.equal(change(configMap('a'), { 'data.MODE': 'b' }).unjudged(), ['ConfigMap: data.MODE']);
  assert.equal(predict({ db: release('db') }, { a: configMap('a'), service: service() }).unjudged(), ['ConfigMap is not simulated']);
});

const CHART = 'spec.chart.spec.chart';
const fromGit = (spec = {}) => edited(release('db', spec), { 'spec.chart.spec.sourceRef.kind': 'GitRepository' });

test('a release is installed or upgraded, and the line of the release replaces that of its HelmRelease', () => {
  const upgraded = 'update Release shop/db; upgraded from chart postgresql 15.5.0 to';
  assert.equal(predict({}, { db: release('db') }).lines, ['create Release shop/db; installs chart postgresql 15.5.0']);
  assert.equal(change(release('db'), { 'spec.chart.spec.version': '16.0.0' }).lines, [`${upgraded} 16.0.0`]);
  assert.equal(change(release('db'), { 'spec.chart.spec.version': undefined }).lines, [`${upgraded} the latest`]);
  assert.equal(change(release('db'), { 'spec.interval': '1h' }).lines, ['update HelmRelease shop/db; spec.interval']);
  const inPlace = release('db', { upgrade: { chartNameChangeStrategy: 'InPlaceUpdate' } });
  assert.equal(change(inPlace, { [CHART]: 'mysql' }).lines, [`${upgraded} chart mysql 15.5.0`]);
  const unversioned = edited(release('db'), { 'spec.chart.spec.version': undefined });
  assert.equal(predict({}, { unversioned }).effects[0].details, ['installs chart postgresql']);
});

test('of the changed values of a release, only a different image tag is shown', () => {
  const details = (before: object, after: object) => change(release('db', { values: before }), { 'spec.values': after }).effects[0].details;
  const tag = (value?: string) => ({ app: { image: { tag: value } } });
  assert.equal(details(tag('1'), tag('2')), ['reconfigured: app.image.tag 1 to 2']);
  assert.equal(details({ password: 'a' }, { password: 'b' }), ['reconfigured: password']);
  for (const [before, after] of [
    ['1@sha256:a', '1@sha256:b'],
    [undefined, '2'],
    ['1', undefined],
  ])
    assert.equal(details(tag(before), tag(after)), ['reconfigured: app.image.tag']);
});

test('Flux reinstalls a release whose name, storage namespace or chart name changes', () => {
  const again = ['replace Release shop/db; uninstalled and installed again'];
  const renamed = change(release('db'), { 'spec.releaseName': 'orders' });
  assert.equal(renamed.lines, ['replace Release shop/db; uninstalled and installed as Release shop/orders']);
  assert.equal([renamed.effects[0].data, renamed.findings.map(({ rule }) => rule)], ['at-risk', ['manifest/release-reinstalled']]);
  assert.equal(change(release('db'), { 'spec.storageNamespace': 'helm' }).lines, again);
  assert.equal(change(release('db'), { [CHART]: 'mysql' }).lines, again);
  assert.equal(change(release('db'), { 'spec.storageNamespace': 'shop' }).messages, []);
  assert.equal(change(release('db'), { [CHART]: 'mysql', 'spec.chart.spec.sourceRef.kind': 'GitRepository' }).messages, []);
  assert.equal(change(fromGit(), { [CHART]: 'mysql' }).messages, []);
});

test('a new release replaces a deleted one of the same chart, if that is its only use or has the same name or values', () => {
  const own = (name: string, size: number, spec = {}) => release(name, { values: { size }, ...spec });
  const replaced = (base: object, db: object) =>
    predict(base, { db }).effects.flatMap(({ action, object: name }) => (action === 'replace' ? name : []));
  const two = { db: own('db', 1), second: own('second', 2) };
  const mysql = edited(own('mysql', 1), { [CHART]: 'mysql' });
  assert.equal(replaced({ db: own('db', 1), mysql }, own('orders', 3)), ['Release shop/db']);
  assert.equal(replaced(two, own('orders', 1)), ['Release shop/db']);
  assert.equal(replaced(two, named('db', own('db', 3), 'data')), ['Release shop/db']);
  assert.equal(replaced(two, own('orders', 2)), []);
  assert.equal(replaced({ db: own('db', 1) }, mysql), []);
  assert.equal(replaced({ db: own('db', 1, { suspend: true }) }, own('orders', 1)), []);
});

test('the charts of an Argo CD Application are paired by name, and a renamed release is not uninstalled', () => {
  const source = (chart: string, targetRevision = '1.0.0', releaseName = chart) => ({
    repoURL: 'https://charts.example.com',
    chart,
    targetRevision,
    helm: { releaseName },
  });
  const lines = (before: object[], after: object[]) => change(application({ sources: before }, 'db'), { 'spec.sources': after }).lines;
  assert.equal(lines([source('a'), source('b')], [source('b'), source('a', '2.0.0')]), [
    'update Release shop/a; upgraded from chart a 1.0.0 to 2.0.0',
  ]);
  assert.equal(lines([source('a')], [source('b')]), ['update Release shop/b; upgraded from chart a 1.0.0 to chart b 1.0.0']);
});

test.run();
