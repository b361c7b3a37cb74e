import type { Workload } from '../../model/inventory.js';
import { provisioners } from './installations.js';

/**
 * Whether a workload adds and removes nodes. An operator that installs an autoscaler does not, nor does cluster-proportional-autoscaler,
 * which scales pods. RKE2's CoreDNS runs the latter from an image named `hardened-cluster-autoscaler`
 * (https://github.com/rancher/rke2-charts).
 */
export const isAutoscaler = ({ name, images = [] }: Pick<Workload, 'name' | 'images'>): boolean =>
  !name.endsWith('-operator') &&
  (name.includes('cluster-autoscaler') ||
    images.some((image) => image.includes('/cluster-autoscaler')) ||
    provisioners().some(({ controller }) => name === controller.name || images.some((image) => image.includes(controller.image))));
