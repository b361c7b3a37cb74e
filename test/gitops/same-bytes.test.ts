import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { MergeEffect } from '../../src/model/merge.js';
import { requires } from '../requires.js';
import { application, listing, WEB } from './argo-repository.js';
import { clusterScoped } from './merge/predict.js';
import { CONTAINER, edited, kustomization, NAMESPACE, release, repository, web } from './merge/repository.js';
import { diffOf, type Files, hasRenderers, object } from './pull-request.js';

const test = suite('gitops: the same deployed bytes are no change');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

function strictly(base: Files, changes: Files) {
  const { status, json } = diffOf(base, changes, ['--fail-on', 'review-first']);
  const effects = ((json as { effects?: MergeEffect[] }).effects ?? []).flatMap(({ objects }) => objects);
  return { status, effects: effects.map(({ action, object: name }) => `${action} ${name}`), unjudged: json.unjudged };
}

const SEALED = { ...object('v1', 'Secret', 'login', undefined, 'kube-system'), stringData: { a: 'ENC[a]' }, sops: { mac: 'ENC[a]' } };
const NOTHING = { status: 0, effects: [], unjudged: [] };

test('an encrypted file may move within its deployment', () => {
  const base = repository({ old: SEALED, 'clusters/prod/data.yaml': kustomization('data'), 'data/namespace.yaml': NAMESPACE });
  assert.equal(strictly(base, { 'apps/old.yaml': undefined, 'apps/new.yaml': SEALED }), NOTHING);
  assert.is(strictly(base, { 'apps/old.yaml': undefined, 'apps/new.yaml': edited(SEALED, { 'stringData.a': 'ENC[b]' }) }).status, 1);
  const elsewhere = strictly(base, { 'apps/old.yaml': undefined, 'data/new.yaml': SEALED });
  assert.ok(elsewhere.unjudged.some(({ reason }) => reason === 'encrypted'));
});

rendering('a file that is encrypted whole may move, unless it then gets another namespace', () => {
  const text = '\0GITCRYPT\0secret';
  const at = (folder: string, namespace: string) => ({
    'apps/kustomization.yaml': listing([folder]),
    [`apps/${folder}/kustomization.yaml`]: listing(['login.yaml', 'web.yaml'], { namespace }),
    [`apps/${folder}/login.yaml`]: text,
    [`apps/${folder}/web.yaml`]: clusterScoped('scheduling.k8s.io/v1', 'PriorityClass', 'low', { value: 1 }),
  });
  const base = { 'clusters/prod/apps.yaml': kustomization('apps'), ...at('old', 'shop') };
  const removed = Object.fromEntries(Object.keys(at('old', 'shop')).map((file) => [file, undefined]));
  assert.equal(strictly(base, { ...removed, ...at('new', 'shop') }), NOTHING);
  assert.is(strictly(base, { ...removed, ...at('new', 'blog') }).status, 1);
});

test('a release whose chart is not rendered may move', () => {
  assert.equal(strictly(repository({ old: release('db') }), { 'apps/old.yaml': undefined, 'apps/new.yaml': release('db') }), NOTHING);
});

test('an object of cluster scope has no namespace', () => {
  const definition = clusterScoped('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'zones.example.com', {
    spec: { group: 'example.com', scope: 'Cluster', names: { kind: 'Zone', plural: 'zones' } },
  });
  const objects = [
    NAMESPACE,
    definition,
    clusterScoped('example.com/v1', 'Zone', 'a'),
    clusterScoped('cert-manager.io/v1', 'ClusterIssuer', 'a'),
  ];
  const moved = edited(application('web', 'web'), { 'spec.destination.namespace': 'blog' });
  const { status, effects } = strictly({ ...WEB, 'web/all.yaml': objects }, { 'argo/web.yaml': moved });
  assert.equal([status, effects], [0, ['update Application argocd/web']]);
});

rendering('the edit of a generated ConfigMap is one change and a restart, and no other build can use its name', () => {
  const generating = (mode: string) =>
    listing(['web.yaml'], { namespace: 'shop', configMapGenerator: [{ name: 'web', literals: [`MODE=${mode}`] }] });
  const base = {
    ...WEB,
    'argo/other.yaml': application('other', 'not/here', { source: { repoURL: 'https://git.example.com/other.git', path: 'not/here' } }),
    'web/kustomization.yaml': generating('a'),
    'web/web.yaml': web({ [`${CONTAINER}.envFrom`]: [{ configMapRef: { name: 'web' } }] }),
  };
  assert.equal(strictly(base, { 'web/kustomization.yaml': generating('b') }), {
    status: 0,
    effects: ['restart Deployment shop/web', 'update ConfigMap shop/web'],
    unjudged: [{ file: 'web/kustomization.yaml', reason: 'ConfigMap: data.MODE' }],
  });
});

test.run();
