/** Manifests that reach a cluster through a chart of a kustomization or through a generated artifact. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { requires } from '../requires.js';
import { CHART } from './chart.js';
import { kustomization } from './merge/repository.js';
import { BLOCKS, budget, deployment, diffOf, hasRenderers, object, texts } from './pull-request.js';

const all = suite('gitops: indirect sources');
const test = requires(all, 'kustomize and helm', hasRenderers);

test('a chart in helmCharts is rendered with its inline values over those of its values file', () => {
  const inflating = (valuesInline: object) => ({
    'apps/kustomization.yaml': {
      helmCharts: [{ name: 'web', releaseName: 'web', namespace: 'shop', valuesFile: 'own.yaml', valuesInline }],
    },
  });
  const { template } = texts({ template: [deployment('COUNT'), budget({ minAvailable: 1 })] });
  const base = {
    'clusters/prod/apps.yaml': kustomization('apps'),
    'apps/charts/web/Chart.yaml': CHART,
    'apps/charts/web/templates/all.yaml': template!.replace('COUNT', '{{ .Values.replicas }}'),
    'apps/own.yaml': { replicas: 3 },
    ...inflating({}),
  };
  assert.ok(diffOf(base, inflating({ replicas: 1 })).rules.includes(BLOCKS));
  assert.not.ok(diffOf(base, inflating({ replicas: 4 })).rules.includes(BLOCKS));
});

test('a path in a generated artifact leads to the folder that is copied there', () => {
  const sources = [{ alias: 'repo', kind: 'GitRepository', name: 'flux-system' }];
  const artifacts = [{ name: 'apps', copy: [{ from: '@repo/teams/shop/**', to: '@artifact/deploy/' }] }];
  const patches = [{ target: { kind: 'Deployment' }, patch: '- { op: replace, path: /spec/replicas, value: 1 }' }];
  const deploying = (more = {}) => ({
    'clusters/prod/apps.yaml': kustomization('apps', {
      path: './deploy/prod',
      sourceRef: { kind: 'ExternalArtifact', name: 'apps' },
      ...more,
    }),
  });
  const base = {
    'clusters/prod/generator.yaml': object(
      'source.extensions.fluxcd.io/v1beta1',
      'ArtifactGenerator',
      'all',
      { sources, artifacts },
      'flux-system',
    ),
    'teams/shop/prod/web.yaml': [deployment(3), budget({ minAvailable: 1 })],
    ...deploying(),
  };
  assert.ok(diffOf(base, deploying({ patches })).rules.includes(BLOCKS));
});

all.run();
