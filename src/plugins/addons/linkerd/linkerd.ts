/** Linkerd skips endpoints that are not ready (linkerd/linkerd2 `controller/api/destination/watcher/port_publisher.go`). */
import type { Addon } from '../../../kubernetes/addons/addon.js';

export const linkerd: Addon = {
  name: 'Linkerd',
  requests: [],
  // ProxyContainerName in `pkg/k8s/labels.go`
  meshContainer: /^linkerd-proxy$/,
  detect: () => [],
};
