/** The fields are those in the examples of the AWS CLI (`eks list-nodegroups`) and the EKS user guide. */
import type { Inventory } from '../../../model/inventory.js';
import { cloudQuery, poolNames, versionPart } from '../../../input/runbooks/cluster/clouds.js';
import type { Queries } from '../../../input/runbooks/cluster/view.js';
import { poolLabelsOf } from '../../../kubernetes/platforms/rollouts.js';
import { NODE_GROUPS } from './platform.js';

const groups = (inventory: Inventory): unknown => poolNames(inventory, poolLabelsOf(NODE_GROUPS)).map((Name) => ({ Name }));

export const queries: Queries = {
  aws: cloudQuery('json', {
    'eks list-nodegroups': (inventory) => ({ nodegroups: poolNames(inventory, [NODE_GROUPS.poolLabel]) }),
    'eks describe-cluster': (inventory) => ({ cluster: { version: versionPart(inventory, /\d+\.\d+/) } }),
  }),
  eksctl: cloudQuery('table', { 'get nodegroup': groups }, 'name', 'n'),
};
