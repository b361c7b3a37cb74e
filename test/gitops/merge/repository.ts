/** Manifests in a repository that Flux deploys, and what `diff` says about merging a change of them. */
import type { MergeEffect } from '../../../src/model/merge.js';
import { setValue } from '../../../src/gitops/desired/values.js';
import { prepared } from '../prepared.js';
import { deployment, diffOf, type Files, object } from '../pull-request.js';

export const CONTAINER = 'spec.template.spec.containers[0]';

export const edited = (value: object, fields: object) =>
  Object.entries(fields).reduce((all, [path, item]) => setValue(all, path, item), { ...value });

export const web = (fields: object = {}, replicas = 3) =>
  edited(deployment(replicas), { [`${CONTAINER}.ports`]: [{ name: 'http', containerPort: 8080 }], ...fields });

export const service = (targetPort: string | number = 'http', port = 80, name = 'web') =>
  object('v1', 'Service', name, { selector: { app: 'web' }, ports: [{ port, targetPort }] });

export const configMap = (name: string, data: object = { MODE: 'a' }, namespace = 'shop') => ({
  ...object('v1', 'ConfigMap', name, undefined, namespace),
  data,
});

export const NAMESPACE = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } };

export function kustomization(name: string, spec: object = {}) {
  const own = { path: `./${name}`, prune: true, sourceRef: { kind: 'GitRepository', name: 'flux-system' }, ...spec };
  return object('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, own, 'flux-system');
}

export function release(name: string, spec: object = {}, version = '15.5.0') {
  const chart = { spec: { chart: 'postgresql', version, sourceRef: { kind: 'HelmRepository', name: 'charts' } } };
  return object('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, { chart, ...spec });
}

/** A name without a folder is a file of the Kustomization `apps`. */
const inApps = (files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [name.includes('.') ? name : `apps/${name}.yaml`, content]));

export const repository = (files: Files) =>
  inApps({ 'clusters/prod/apps.yaml': kustomization('apps'), other: configMap('other'), ...files });

/** The effect and the findings of the manifests alone, in this process. */
export const mergeManifests = (base: Files, changes: Files) => prepared(repository(base), inApps(changes));

export function merge(base: Files, changes: Files) {
  const result = diffOf(repository(base), inApps(changes));
  const effects = ((result.json as { effects?: MergeEffect[] }).effects ?? []).flatMap(({ objects }) => objects);
  return {
    ...result,
    effects,
    actions: effects.map(({ action, object: name }) => `${action} ${name}`),
    messages: result.findings.map(({ severity, message }) => `${severity} ${message}`).join('\n'),
    reasons: result.json.unjudged.map(({ reason }) => reason),
  };
}
