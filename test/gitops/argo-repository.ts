/** A repository whose root Application deploys the folder `argo`. */
import { object } from './pull-request.js';

export function application(name: string, path: string, spec: object = {}) {
  const own = {
    project: 'default',
    source: { repoURL: 'https://git.example.com/cluster.git', path },
    destination: { server: 'https://kubernetes.default.svc', namespace: 'shop' },
    syncPolicy: { automated: { prune: true } },
    ...spec,
  };
  return object('argoproj.io/v1alpha1', 'Application', name, own, 'argocd');
}

export const ROOT = { 'argo/root.yaml': application('root', 'argo') };
export const WEB = { ...ROOT, 'argo/web.yaml': application('web', 'web') };

export const listing = (resources: string[], fields: object = {}) => ({
  apiVersion: 'kustomize.config.k8s.io/v1beta1',
  kind: 'Kustomization',
  resources,
  ...fields,
});
