/** Contour gives Envoy only the endpoints that are ready (projectcontour/contour `internal/xdscache/v3/endpointslicetranslator.go`). */
import type { Addon } from '../../../kubernetes/addons/addon.js';

export const contour: Addon = {
  name: 'Contour',
  requests: [],
  // projectcontour/contour `apis/projectcontour/v1/httpproxy.go`
  routes: [
    { group: 'projectcontour.io', kind: 'HTTPProxy', plural: 'httpproxies', backends: ['spec.routes.services', 'spec.tcpproxy.services'] },
  ],
  apiClient: { image: /contour$/, role: 'ingress' },
  detect: () => [],
};
