import type { Workload } from '../model/inventory.js';

/**
 * Whether a workload adds and removes nodes. An operator that installs an autoscaler does not, nor does cluster-proportional-autoscaler,
 * which scales pods. RKE2's CoreDNS runs the latter from an image named `hardened-cluster-autoscaler`
 * (https://github.com/rancher/rke2-charts).
 */
export const isAutoscaler = ({ name, images = [] }: Workload): boolean =>
  !name.endsWith('-operator') &&
  (name.includes('cluster-autoscaler') ||
    name === 'karpenter' ||
    images.some((image) => image.includes('/cluster-autoscaler') || image.includes('/karpenter/controller')));
