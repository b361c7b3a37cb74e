/** Istio counts only ready endpoints as healthy (istio/istio, endpointHealthStatus). Its gateways run the same proxy. */
import type { Addon } from '../../../kubernetes/addons/addon.js';

export const istio: Addon = {
  name: 'Istio',
  requests: [],
  meshContainer: /^istio-proxy$|\bistio.*\/(?:pilot|proxyv2|ztunnel)\b/,
  detect: () => [],
};
