/** The output of `aws eks describe-nodegroup` (the shape Nodegroup in boto/botocore `botocore/data/eks`). */
import { valueAt } from '../../../model/values.js';
import type { PoolFormat } from '../../../input/read/pools/configuration.js';

export const descriptions: PoolFormat = {
  platform: 'eks',
  accepts: () => true,
  name: 'nodegroup.nodegroupName',
  labels: 'nodegroup.labels',
  taints: 'nodegroup.taints',
  // The user data of a launch template can pass labels and taints to the kubelet.
  hasOtherLabels: (document) => valueAt(document, 'nodegroup.launchTemplate') !== undefined,
  root: 'nodegroup',
};
