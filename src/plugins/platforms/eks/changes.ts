import { imageTag, versionOfTag } from '../../../kubernetes/image-tags.js';
import { claimedVolumes } from '../../../kubernetes/in-tree-volumes.js';
import {
  AWS_LOAD_BALANCER_CONTROLLER,
  AWS_VPC_FLAG,
  runsImage,
  templateValues,
  usesHostNetwork,
} from '../../../kubernetes/pod-templates.js';
import { compareMinors, parseVersion } from '../../../kubernetes/versions.js';
import type { Node } from '../../../model/inventory.js';
import { JVM_CGROUP_V2, type PlatformChange } from '../../../kubernetes/platforms/change.js';
import { providerOf } from '../../../kubernetes/platforms/detect.js';
import { eks } from './platform.js';

const isEks = (node: Node): boolean => providerOf(node)?.provider === eks;

const AMAZON_LINUX_2023 = { osImage: 'Amazon Linux 2023', defaultSince: '1.30' };
const EKS_GUIDE = 'https://github.com/awsdocs/amazon-eks-user-guide/blob/HEAD/latest/ug';

export const changes: readonly PlatformChange[] = [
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
  { ...JVM_CGROUP_V2, id: 'eks-cgroup-v2', isPlatform: isEks, trigger: AMAZON_LINUX_2023, source: `${EKS_GUIDE}/nodes/al2023.adoc` },
];
