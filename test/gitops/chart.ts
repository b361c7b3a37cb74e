/** A Flux repository with one local chart. */
import { type Files, object } from './pull-request.js';

export const CHART = { apiVersion: 'v2', name: 'web', version: '1.0.0' };

export const release = (values: object, spec: object = {}, name = 'web') =>
  object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, {
    chart: { spec: { chart: './chart', sourceRef: { kind: 'GitRepository', name: 'flux-system' } } },
    values,
    ...spec,
  });

export const withChart = (template: string, values: object, more: Files = {}): Files => ({
  'chart/Chart.yaml': CHART,
  'chart/templates/all.yaml': template,
  'release.yaml': release(values),
  ...more,
});

/** The template of a ConfigMap whose values are these pipelines. */
export const configMapOf = (name: string, pipelines: Record<string, string>) =>
  `---\napiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\ndata:\n` +
  Object.entries(pipelines)
    .map(([key, pipeline]) => `  ${key}: {{ ${pipeline} | toJson | quote }}\n`)
    .join('');
