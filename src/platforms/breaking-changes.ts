/** Breaking changes of platforms that the objects of a cluster reveal. */
import type { Remedy } from '../model/effects.js';
import type { Inventory, Node, Workload } from '../model/inventory.js';
import type { Located } from '../model/place.js';
import { type Resource, type ResourceRequest, resourcesOf } from '../model/resource.js';
import { scalarAt, textAt, valuesAt } from '../model/values.js';
import { imageTag, versionOfTag } from '../kubernetes/addon-support.js';
import { backendsOf } from '../kubernetes/dependencies/selected-pods.js';
import { LOAD_BALANCER_SERVICES } from '../kubernetes/external-load-balancers.js';
import { claimedVolumes } from '../kubernetes/in-tree-volumes.js';
import { AWS_LOAD_BALANCER_CONTROLLER, AWS_VPC_FLAG, runsImage, templateValues, usesHostNetwork } from '../kubernetes/pod-templates.js';
import { compareMinors, parseVersion } from '../kubernetes/versions.js';
import { REMOVED_VOLUMES } from '../kubernetes/versions/removals.js';

export interface PlatformChange {
  readonly id: string;
  readonly isPlatform: (node: Node) => boolean;
  /** It takes effect when the control plane reaches a version, or when nodes with an operating system are first added. */
  readonly trigger: { readonly kubernetes: string } | { readonly osImage: string; readonly defaultSince: string };
  readonly severity: 'error' | 'warning';
  readonly affected: (inventory: Inventory) => readonly (Located & { readonly name: string; readonly namespace?: string })[];
  readonly resolvedBy: Remedy;
  readonly effect: string;
  readonly remedy: string;
  readonly source: string;
}

const isAks = ({ labels = {} }: Node): boolean => Object.keys(labels).some((key) => key.startsWith('kubernetes.azure.com/'));
const isEks = ({ kubeletVersion = '' }: Node): boolean => kubeletVersion.includes('-eks-');

const annotation = (name: string): string => `metadata.annotations[service.beta.kubernetes.io/${name}]`;
const PROBE_PATH = 'azure-load-balancer-health-probe-request-path';
const probeSettings = (port: string | number): { paths: string[]; protocols: string[] } => ({
  paths: [`port_${port}_health-probe_request-path`, PROBE_PATH].map(annotation),
  protocols: [`port_${port}_health-probe_protocol`, 'azure-load-balancer-health-probe-protocol'].map(annotation),
});
export const AZURE_PROBES: ResourceRequest = {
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

const JAVA_IMAGE = /(?:^|\/)(?:openjdk|adoptopenjdk|eclipse-temurin|amazoncorretto)$/;

/** OpenJDK supports cgroup v2 from 8u372, 11.0.16 and 15 on (https://kubernetes.io/docs/concepts/architecture/cgroups/). */
function ignoresCgroupV2(workload: Workload): boolean {
  const tag = imageTag(workload, JAVA_IMAGE) ?? '';
  return Number(/^8u(\d+)/.exec(tag)?.[1]) < 372 || Number(/^11\.0\.(\d+)/.exec(tag)?.[1]) < 16 || /^(?:9|10|12|13|14)\b/.test(tag);
}

const OLD_JAVA = {
  severity: 'warning',
  affected: ({ workloads }: Inventory) => workloads.filter(ignoresCgroupV2),
  resolvedBy: 'cgroup-limits',
  effect: 'the new nodes use cgroup v2, where this JVM sizes its heap for the whole node and is OOM-killed',
  remedy: 'Use OpenJDK 8u372, 11.0.16, 15 or later, or set -Xmx',
} as const;

const AMAZON_LINUX_2023 = { osImage: 'Amazon Linux 2023', defaultSince: '1.30' };
const EKS_GUIDE = 'https://github.com/awsdocs/amazon-eks-user-guide/blob/HEAD/latest/ug';

export const PLATFORM_CHANGES: readonly PlatformChange[] = [
  {
    id: 'aks-http-probe',
    isPlatform: isAks,
    trigger: { kubernetes: '1.24' },
    severity: 'error',
    affected: (inventory) =>
      resourcesOf(inventory, AZURE_PROBES).filter((service) => isProbedAtRoot(service) && isIngressNginx(inventory, service)),
    resolvedBy: 'probe-path',
    effect: 'AKS 1.24 probes / over HTTP, and the 404 stops all traffic',
    remedy: `Annotate the Service with service.beta.kubernetes.io/${PROBE_PATH}=/healthz`,
    source: 'https://github.com/Azure/AKS/issues/3503',
  },
  {
    id: 'eks-vpc-cni',
    isPlatform: isEks,
    trigger: { kubernetes: '1.26' },
    severity: 'error',
    affected: ({ workloads }) =>
      workloads.filter((workload) => {
        const version = versionOfTag(imageTag(workload, /amazon-k8s-cni$/));
        return version && compareMinors(version, parseVersion('1.12')!) < 0;
      }),
    resolvedBy: 'vpc-cni',
    effect: 'the VPC CNI before 1.12 crashes on EKS 1.26',
    remedy: 'Upgrade the VPC CNI to 1.12 or later',
    source: `${EKS_GUIDE}/clusters/kubernetes-versions-extended.adoc`,
  },
  {
    id: 'eks-metadata-hop-limit',
    isPlatform: isEks,
    trigger: AMAZON_LINUX_2023,
    severity: 'warning',
    affected: (inventory) =>
      inventory.workloads.filter((workload) => {
        if (!runsImage(workload, AWS_LOAD_BALANCER_CONTROLLER) || usesHostNetwork(inventory, workload)) return false;
        const flags = ['command', 'args'].flatMap((field) => templateValues(inventory, workload, `containers.${field}`));
        return !flags.some((flag) => AWS_VPC_FLAG.test(String(flag)));
      }),
    resolvedBy: 'vpc-id',
    effect: 'it cannot read its VPC from instance metadata on Amazon Linux 2023',
    remedy: 'Set --aws-vpc-id and --aws-region on the controller, or use a launch template with a hop limit of 2',
    source: 'https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/3695',
  },
  {
    id: 'eks-ebs-csi-migration',
    isPlatform: isEks,
    trigger: { kubernetes: '1.23' },
    severity: 'error',
    // Without DaemonSets, the input does not show whether the driver is installed.
    affected: (inventory) =>
      inventory.workloads.some(({ kind }) => kind === 'DaemonSet') && !inventory.workloads.some((one) => runsImage(one, /ebs-csi-driver/))
        ? claimedVolumes(inventory, 'awsElasticBlockStore')
        : [],
    resolvedBy: 'ebs-csi',
    effect: 'EKS 1.23 attaches in-tree EBS volumes through the EBS CSI driver, which is not installed',
    remedy: 'Install the aws-ebs-csi-driver add-on',
    source: `${EKS_GUIDE}/storage/ebs-csi-migration-faq.adoc`,
  },
  {
    ...OLD_JAVA,
    id: 'aks-cgroup-v2',
    isPlatform: isAks,
    trigger: { kubernetes: '1.25' },
    source: 'https://github.com/Azure/AKS/issues/3443',
  },
  { ...OLD_JAVA, id: 'eks-cgroup-v2', isPlatform: isEks, trigger: AMAZON_LINUX_2023, source: `${EKS_GUIDE}/nodes/al2023.adoc` },
  ...REMOVED_VOLUMES.filter(({ name }) => ['cephfs', 'glusterfs', 'rbd'].includes(name)).map(
    ({ name, in: kubernetes, source }): PlatformChange => ({
      id: `${name}-removed`,
      isPlatform: () => true,
      trigger: { kubernetes },
      severity: 'error',
      affected: (inventory) => claimedVolumes(inventory, name),
      resolvedBy: 'volume-migration',
      effect: `its PersistentVolume uses the ${name} plugin, which Kubernetes ${kubernetes} has removed`,
      remedy: 'Migrate the data to a volume of a CSI driver',
      source,
    }),
  ),
];
