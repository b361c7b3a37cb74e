import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { fluxKustomization, prepared } from './prepared.js';
import { budget, deployment, type Files, hasRenderers, object, snapshot } from './pull-request.js';

const test = suite('gitops: rendering only what a change reaches');
const rendering = requires(test, 'kustomize and helm', hasRenderers);

const unit = (name: string, objects: object, fields = {}) => ({
  [`apps/${name}/kustomization.yaml`]: { resources: ['all.yaml'], ...fields },
  [`apps/${name}/all.yaml`]: objects,
});
const settings = (N: string) => ({ ...object('v1', 'ConfigMap', 'settings', undefined, 'flux-system'), data: { N } });
const postBuild = { substituteFrom: [{ kind: 'ConfigMap', name: 'settings' }] };
const base = {
  'clusters/prod/apps.yaml': [
    ...['front', 'guards', 'routes', 'config', 'other', 'far'].map((name) => fluxKustomization(name)),
    fluxKustomization('scaled', { postBuild }),
  ],
  ...unit('front', deployment(2)),
  ...unit('guards', budget({ minAvailable: 1 }, 'guard', 'web')),
  ...unit('routes', object('v1', 'Service', 'entry', { selector: { app: 'web' } })),
  ...unit('config', settings('2')),
  ...unit('scaled', [
    deployment('${N}', {}, 'queue', 'jobs'),
    { ...budget({ minAvailable: 1 }, 'queue'), metadata: { name: 'queue', namespace: 'jobs' } },
  ]),
  ...unit('other', [deployment(1, {}, 'db'), budget({ minAvailable: 1 }, 'db')], { namePrefix: 'x-' }),
  ...unit('far', deployment(2, {}, 'web', 'blog')),
};

// A change, a finding that it causes, and Kustomizations that it does not need.
const CHANGES: [Files, string, string[]][] = [
  [{ 'apps/front/all.yaml': deployment(1) }, 'shop/guard allows no eviction', ['other', 'far', 'scaled']],
  [{ 'apps/front/all.yaml': deployment(2, {}, 'site') }, 'service-without-pods', ['other', 'far', 'scaled']],
  [{ 'apps/routes/all.yaml': budget({ maxUnavailable: 1 }, 'second', 'web') }, 'budget-blocks-eviction', ['other', 'far']],
  [{ 'apps/config/all.yaml': settings('1') }, 'jobs/queue allows no eviction', ['front', 'other']],
];

rendering('rendering only what a change affects gives the same findings as a full render', () => {
  for (const [change, finding, unneeded] of CHANGES) {
    const [partial, full] = (['reached', 'all'] as const).map((scope) => prepared(base, change, scope));
    for (const key of ['fresh', 'gone', 'changed', 'unjudged'] as const) assert.equal(partial![key], full![key], key);
    assert.match(partial!.fresh.join(), finding);
    for (const name of unneeded)
      assert.is(
        partial!.clusters[0]!.deployers.head.get(`Kustomization.kustomize.toolkit.fluxcd.io flux-system/${name}`)?.rendering,
        'unrelated',
        name,
      );
  }
});

rendering('a definition, a webhook and a Service in another namespace are rendered only for the objects that need them', () => {
  const schema = {
    openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object', properties: { size: { type: 'integer' } } } } },
  };
  const definition = object(
    'apiextensions.k8s.io/v1',
    'CustomResourceDefinition',
    'widgets.acme.dev',
    {
      group: 'acme.dev',
      scope: 'Namespaced',
      names: { kind: 'Widget', plural: 'widgets' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
    'operators',
  );
  const webhook = {
    ...object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'check', undefined, 'operators'),
    webhooks: [{ name: 'check.acme.org', failurePolicy: 'Fail', clientConfig: { service: { namespace: 'shop', name: 'entry' } } }],
  };
  const service = object('v1', 'Service', 'feed', { ports: [{ port: 80 }] }, 'blog');
  const more = { ...base, ...unit('other', definition), ...unit('guards', webhook), ...unit('far', service) };
  const client = deployment(
    2,
    { containers: [{ name: 'a', image: 'a', env: [{ name: 'URL', value: 'http://feed.blog:81' }] }] },
    'reader',
    'news',
  );
  for (const [change, needed] of [
    [unit('front', [deployment(2), object('acme.dev/v1', 'Widget', 'a', { size: 'big' }, 'news')]), 'other'],
    [unit('front', deployment(1)), 'guards'],
    [unit('front', [deployment(2), client]), 'far'],
  ] as const) {
    const [partial, full] = (['reached', 'all'] as const).map((scope) => prepared(more, change, scope));
    assert.equal([partial.fresh, partial.unjudged], [full.fresh, full.unjudged]);
    const rendered = [...partial.clusters[0].deployers.head.values()].filter(({ rendering }) => rendering !== 'unrelated');
    assert.equal(
      rendered.flatMap(({ id }) => /other|guards|far/.exec(id) ?? []),
      [needed],
    );
  }
});

rendering('a changed cluster with a snapshot is rendered whole, and other clusters are not', () => {
  const clusters = { ...base, 'snapshots/prod/all.json': snapshot(), 'clusters/test/apps.yaml': fluxKustomization('other') };
  const rendered = prepared(clusters, CHANGES[0]![0]).clusters.map(({ head }) => head.has('Deployment shop/x-db'));
  assert.equal(rendered, [true, false]);
});

rendering('after a change of premortem.yaml, every object is rendered', () => {
  assert.ok(prepared(base, { 'premortem.yaml': { failOn: 'warning' } }).head('Deployment blog/web'));
});

test.run();
