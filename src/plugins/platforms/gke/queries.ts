import { cloudQuery, poolNames } from '../../../input/runbooks/cluster/clouds.js';
import type { Queries } from '../../../input/runbooks/cluster/view.js';
import { NODE_POOLS } from './platform.js';

export const queries: Queries = {
  gcloud: cloudQuery('table', {
    'container node-pools list': (inventory) => poolNames(inventory, [NODE_POOLS.poolLabel]).map((name) => ({ name })),
  }),
};
