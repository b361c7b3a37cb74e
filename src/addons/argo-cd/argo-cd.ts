/** Follows ApplicationCondition in argoproj/argo-cd `pkg/apis/application/v1alpha1/types.go`: it has no status, and is an error or a warning. */
import type { Addon } from '../addon.js';

export const argoCd: Addon = {
  name: 'Argo CD',
  requests: [],
  apiClient: { image: /(argocd|argo-cd)$/, role: 'operator' },
  conditions: {
    kind: 'Application.argoproj.io',
    isTrueIfPresent: true,
    meaningOf: (type) => (type.endsWith('Error') ? 'bad' : 'activity'),
    controllerImage: /\/argocd[:@]/,
  },
  detect: () => [],
};
