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

const INGRESS_TARGET_TYPE = 'metadata.annotations[alb.ingress.kubernetes.io/target-type]';

export const LOAD_BALANCER_INGRESSES: ResourceRequest = { group: 'networking.k8s.io', kind: 'Ingress', paths: [INGRESS_TARGET_TYPE] };

/** Whether the load balancer of a Service or an Ingress sends traffic to pod addresses instead of nodes. */
export const targetsPods = (object: unknown): boolean =>
  [...TARGET_TYPES, INGRESS_TARGET_TYPE].some((path) => /^(?:nlb-)?ip$/.test(textAt(object, path) ?? ''));

/** Whether an Ingress says that its load balancer sends traffic to nodes. */
export const targetsInstances = (ingress: unknown): boolean => textAt(ingress, INGRESS_TARGET_TYPE) === 'instance';
