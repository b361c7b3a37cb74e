/** An Argo CD repository in which each component has an overlay for each cluster, and an ApplicationSet that merges the clusters with a list. */
import { application } from './prepared.js';
import { deployment, type Files, object } from './pull-request.js';

export const overlayOf = (component: string, cluster: string, newTag: string): Files => ({
  [`components/${component}/${cluster}/kustomization.yaml`]: {
    resources: ['../base'],
    images: [{ name: `example.com/${component}`, newTag }],
  },
});

export function fleet(components: number, clusters: number): Files {
  const names = Array.from({ length: clusters }, (_, index) => `site${index}`);
  const files: Files = { 'root.yaml': application({ path: 'sets' }, {}, { name: 'root' }) };
  for (const name of Array.from({ length: components }, (_, index) => `part${index}`)) {
    const elements = names.map((cluster) => ({ name: cluster, 'values.dir': cluster }));
    const generators = [
      { merge: { mergeKeys: ['name'], generators: [{ clusters: { values: { dir: 'base' } } }, { list: { elements } }] } },
    ];
    const { spec } = application({ path: `components/${name}/{{values.dir}}` }, { destination: { server: '{{server}}', namespace: name } });
    const template = { metadata: { name: `${name}-{{name}}` }, spec };
    files[`sets/${name}.yaml`] = object('argoproj.io/v1alpha1', 'ApplicationSet', name, { generators, template }, 'argocd');
    files[`components/${name}/base/kustomization.yaml`] = { resources: ['all.yaml'] };
    files[`components/${name}/base/all.yaml`] = [
      deployment(2, {}, name, name),
      object('v1', 'Service', name, { selector: { app: name }, ports: [{ port: 80 }] }, name),
    ];
    Object.assign(files, ...names.map((cluster) => overlayOf(name, cluster, '2')));
  }
  return files;
}
