import { backendsOf } from '../../../kubernetes/dependencies/selected-pods.js';
import { LOAD_BALANCER_SERVICES } from '../../../kubernetes/external-load-balancers.js';
import { runsImage } from '../../../kubernetes/pod-templates.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import { type Resource, type ResourceRequest, resourcesOf } from '../../../model/resource.js';
import { scalarAt, textAt, valuesAt } from '../../../model/values.js';
import { JVM_CGROUP_V2, type PlatformChange } from '../../../kubernetes/platforms/change.js';
import { providerOf } from '../../../kubernetes/platforms/detect.js';
import { aks } from './platform.js';

const isAks = (node: Node): boolean => providerOf(node)?.provider === aks;

const annotation = (name: string): string => `metadata.annotations[service.beta.kubernetes.io/${name}]`;
const PROBE_PATH = 'azure-load-balancer-health-probe-request-path';
const probeSettings = (port: string | number): { paths: string[]; protocols: string[] } => ({
  paths: [`port_${port}_health-probe_request-path`, PROBE_PATH].map(annotation),
  protocols: [`port_${port}_health-probe_protocol`, 'azure-load-balancer-health-probe-protocol'].map(annotation),
});
const AZURE_PROBES: ResourceRequest = {
  ...LOAD_BALANCER_SERVICES,
  paths: [80, 443].flatMap((port) => Object.values(probeSettings(port)).flat()),
};

function isProbedAtRoot({ content }: Resource): boolean {
  if (textAt(content, 'spec.type') !== 'LoadBalancer' || textAt(content, 'spec.externalTrafficPolicy') === 'Local') return false;
  const firstOf = (paths: readonly string[]): string | undefined => paths.map((path) => scalarAt(content, path)).find(Boolean);
  return valuesAt(content, 'spec.ports').some((port) => {
    const { paths, protocols } = probeSettings(scalarAt(port, 'port') ?? '');
    return !firstOf(paths) && !firstOf(protocols) && /^https?$/i.test(textAt(port, 'appProtocol') ?? '');
  });
}

function isIngressNginx(inventory: Inventory, { name, namespace }: Resource): boolean {
  const service = inventory.services.find((other) => other.name === name && other.namespace === namespace);
  return !!service && backendsOf(inventory, service).some(({ workload }) => runsImage(workload, /ingress-nginx\/controller/));
}

export const changes: readonly PlatformChange[] = [
  {
    id: 'aks-http-probe',
    isPlatform: isAks,
    trigger: { kubernetes: '1.24' },
    severity: 'error',
    request: AZURE_PROBES,
    affected: (inventory) =>
      resourcesOf(inventory, AZURE_PROBES).filter((service) => isProbedAtRoot(service) && isIngressNginx(inventory, service)),
    resolvedBy: 'probe-path',
    effect: 'AKS 1.24 probes / over HTTP, and the 404 stops all traffic',
    remedy: `Annotate the Service with service.beta.kubernetes.io/${PROBE_PATH}=/healthz`,
    source: 'https://github.com/Azure/AKS/issues/3503',
  },
  {
    ...JVM_CGROUP_V2,
    id: 'aks-cgroup-v2',
    isPlatform: isAks,
    trigger: { kubernetes: '1.25' },
    source: 'https://github.com/Azure/AKS/issues/3443',
  },
];
