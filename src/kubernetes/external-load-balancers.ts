import type { ResourceRequest } from '../model/resource.js';
import { textAt } from '../model/values.js';

/** Controllers check that it is present, whatever its value: https://github.com/metallb/metallb/issues/2274 */
export const EXCLUDE_LABEL = 'node.kubernetes.io/exclude-from-external-load-balancers';

const TARGET_TYPES = ['nlb-target-type', 'type'].map(
  (name) => `metadata.annotations[service.beta.kubernetes.io/aws-load-balancer-${name}]`,
);

export const LOAD_BALANCER_SERVICES: ResourceRequest = {
  group: '',
  kind: 'Service',
  paths: [...TARGET_TYPES, 'spec.loadBalancerClass'],
  when: (content) => textAt(content, 'spec.type') === 'LoadBalancer',
};

/** Whether a Service's load balancer sends traffic to pod addresses instead of nodes. */
export const targetsPods = (service: unknown): boolean => TARGET_TYPES.some((path) => /^(?:nlb-)?ip$/.test(textAt(service, path) ?? ''));
