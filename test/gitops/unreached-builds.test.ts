/** A build that a change does not touch is rendered if an edit can depend on its objects. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { configMap, kustomization, repository, web } from './merge/repository.js';
import { diffOf, hasRenderers, object } from './pull-request.js';

const real = suite('gitops: builds that only an edit reaches');
const test = requires(real, 'kustomize and helm', hasRenderers);

/** A further Flux Kustomization with one object, which kustomize has to build. */
const build = (content) => ({
  'clusters/prod/far.yaml': kustomization('far'),
  'far/kustomization.yaml': 'resources: [object.yaml]\n',
  'far/object.yaml': content,
});

function judged(base, changes) {
  const { status, findings, json } = diffOf(repository(base), changes, ['--fail-on', 'review-first']);
  return { status, text: [...findings.map(({ message }) => message), ...json.unjudged.map(({ reason }) => reason)].join('\n') };
}

const claim = object('v1', 'PersistentVolumeClaim', 'data', {
  accessModes: ['ReadWriteMany'],
  resources: { requests: { storage: '1Gi' } },
});

for (const label of ['keep', 'app'])
  test(`a selector of the label ${label} is found there`, () => {
    const labelled = { ...claim, metadata: { ...claim.metadata, labels: { [label]: 'nightly' } } };
    const schedule = (labels) => object('saver.test/v1', 'Schedule', 'daily', { labelSelector: { matchLabels: labels } });
    const without = (labels) => judged({ claim: labelled, ...build(schedule(labels)) }, { 'apps/claim.yaml': claim });
    assert.match(without({ [label]: 'nightly' }).text, 'it loses a label by which Schedule shop/daily selects it');
    assert.is(without({ other: 'weekly' }).status, 0);
  });

test('an object there shows that the new namespace of a workload exists', () => {
  const moved = { 'apps/web.yaml': { ...web(), metadata: { name: 'web', namespace: 'store' } } };
  const beside = (namespace) => judged({ web: web(), ...build(configMap('settings', {}, namespace)) }, moved).text;
  assert.is(beside('store'), '');
  assert.match(beside('other'), 'moves to the namespace store, which no rendered manifest declares');
});

test('a new health check may name a workload there', () => {
  const checking = (name) => ({
    'clusters/prod/apps.yaml': kustomization('apps', {
      healthChecks: [{ apiVersion: 'apps/v1', kind: 'Deployment', name, namespace: 'shop' }],
    }),
  });
  assert.is(judged(build(web()), checking('web')).status, 0);
  assert.match(judged(build(web()), checking('wbe')).text, 'Deployment shop/wbe is not in the repository');
});

real.run();
