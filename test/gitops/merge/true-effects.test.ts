import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { prepared } from '../prepared.js';
import { object } from '../pull-request.js';
import { CONTAINER, configMap, edited, kustomization, mergeManifests, web } from './repository.js';
import { long } from '../../long.js';

const test = suite('merge: only true effects are stated');
const IMAGE = { [`${CONTAINER}.image`]: 'example.com/web:2' };

long(test)('a base is deployed only while an overlay uses it', () => {
  const overlay = (...names: string[]) => ({
    'overlays/prod/kustomization.yaml': { resources: names.map((name) => `../../base/${name}`) },
  });
  const bases = {
    'base/web/kustomization.yaml': { resources: ['web.yaml'] },
    'base/web/web.yaml': web(),
    'base/settings/kustomization.yaml': { resources: ['settings.yaml'] },
    'base/settings/settings.yaml': configMap('settings'),
  };
  assert.equal(prepared({ ...bases, ...overlay('web', 'settings') }, overlay('settings')).actions, ['delete Deployment shop/web']);
  assert.equal(prepared({ ...bases, ...overlay('settings') }, overlay('web', 'settings')).actions, ['create Deployment shop/web']);
  assert.equal(prepared({ ...bases, ...overlay('settings') }, { 'base/web/web.yaml': web(IMAGE) }).effects, []);
});

test('if one side does not render, nothing is created or deleted, and the reason is given', () => {
  const listing = (...resources: string[]) => ({ 'apps/kustomization.yaml': { resources } });
  const [whole, broken] = [listing('web.yaml'), listing('web.yaml', 'absent.yaml')];
  for (const [side, { actions, unknown }] of [
    ['before', mergeManifests({ web: web(), ...broken }, whole)],
    ['after', mergeManifests({ web: web(), ...whole }, broken)],
  ] as const) {
    assert.equal(actions, []);
    assert.match(unknown.join(), new RegExp(`^Kustomization flux-system/apps: not rendered ${side} the change: .*absent.yaml`));
  }
});

test('another revision of a source has an unknown effect, and another interval has none beyond the source', () => {
  const source = (tag: string, interval: string) => ({
    'clusters/prod/source.yaml': object('source.toolkit.fluxcd.io/v1', 'GitRepository', 'other', { ref: { tag }, interval }, 'flux-system'),
    'clusters/prod/other.yaml': kustomization('elsewhere', { sourceRef: { kind: 'GitRepository', name: 'other' } }),
  });
  assert.match(mergeManifests(source('v1', '1m'), source('v2', '1m')).unknown.join(), /^GitRepository flux-system\/other: /);
  assert.equal(mergeManifests(source('v1', '1m'), source('v1', '5m')).unknown, []);
});

test('a default that is spelled out, or a quantity in another unit, changes nothing', () => {
  const memory = `${CONTAINER}.resources.limits.memory`;
  const respelled = web({ [memory]: '1024Mi', [`${CONTAINER}.imagePullPolicy`]: 'IfNotPresent', 'spec.revisionHistoryLimit': 10 });
  assert.equal(mergeManifests({ web: web({ [memory]: '1Gi' }) }, { web: respelled }).effects, []);
  assert.equal(mergeManifests({ web: web() }, { web: web({ [`${CONTAINER}.imagePullPolicy`]: 'Always' }) }).actions, [
    'restart Deployment shop/web',
  ]);
});

test('a list item that is added or removed is named once', () => {
  const depending = (...dependsOn: object[]) => ({ 'clusters/prod/apps.yaml': kustomization('apps', { dependsOn }) });
  const [{ objects }] = mergeManifests(depending({ name: 'db', namespace: 'data' }), depending()).effects;
  assert.equal(objects[0]?.details, ['spec.dependsOn[db]']);
});

test('an Argo Rollout is named by its own kind', () => {
  const rollout = (fields: object) => ({ web: edited(web(fields), { apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout' }) });
  assert.equal(mergeManifests(rollout({}), rollout(IMAGE)).actions, ['restart Rollout shop/web']);
});

test.run();
